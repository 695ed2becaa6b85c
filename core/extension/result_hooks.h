#pragma once

#include "core/extension/rows.h"

namespace loom {

struct ResultHooks {};

}  // namespace loom

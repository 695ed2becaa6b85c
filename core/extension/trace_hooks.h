#pragma once

#include "core/extension/rows.h"

namespace loom {

struct TraceHooks {};

}  // namespace loom

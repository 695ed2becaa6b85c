#pragma once

#include "core/extension/rows.h"

namespace loom {

struct RegistryHooks {};

}  // namespace loom

#pragma once

#include "core/extension/rows.h"

namespace loom {

struct ScenarioHooks {};

}  // namespace loom

// The sentences for what every system of ranks records.
#pragma once

#include "core/features/ranks/gang/rank_rules.h"
#include "core/systems/system_messages.h"

namespace loom {

// The gang's rules, gauges and metrics, followed by those of `own`.
SystemTexts gangTexts(SystemTexts own);

}  // namespace loom

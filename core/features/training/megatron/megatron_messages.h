// What a run under `megatron` records beside the gang. The enumeration is append only: its numbers are stored.
#pragma once

#include <cstdint>

#include "core/features/ranks/gang/gang_messages.h"

namespace loom {

// The amounts of a pass, and of a wait for it, are its micro-batch and its chunk.
enum class MegatronRule : std::uint16_t {
    forwardPass = kGangRules,
    backwardPass,
    awaitsActivations,
    awaitsGradients,
    awaitsExchange,
    straggles,
};

SystemTexts megatronTexts();

}  // namespace loom

// What `ddp` and `parameter-server` record. The numbers are stored.
#pragma once

#include <cstdint>

#include "core/features/ranks/gang/gang_messages.h"

namespace loom {

enum class DataParallelRule : std::uint16_t {
    straggles = kGangRules,  // amounts: factor, step
    waitedFor,               // exchange; `other` is the worker that had it ready last
    exchanged,               // exchange, B, s from the step's begin until it was ready, s it took
    pulled,                  // the worker's clock, updates so far
    applied,                 // the worker's clock, staleness, updates so far
    held,                    // the worker's clock, the least clock, the slack; `other` has the least
    dropped,                 // step, gradients needed
    updated,                 // step, gradients; the task is the last to deliver
    assessed,                // updates so far, loss, accuracy or -1
    reachedTarget,           // updates so far, loss, target
    diverged,                // updates so far, loss, first loss
};

enum class DataParallelGauge : std::uint16_t { samples = kGangGauges, gradients, loss, accuracy, staleness };

SystemTexts dataParallelTexts();

}  // namespace loom

// What a service records. The enumerations are append only: their numbers are stored.
#pragma once

#include "core/systems/system_messages.h"

namespace loom {

// From `arrived` to `failed`, the `b` of a record is the number of a request. After that it is a ServicePlan::callCode().
enum class ServiceRule : std::uint8_t {
    started,
    retired,
    arrived,
    answered,
    failed,
    held,  // at the balancer; this, `forwarded` and `refused` name the tier's first instance
    forwarded,
    refused,
    queued,
    admitted,  // without waiting
    dequeued,
    left,
    lostWaiting,
    lostRunning,
    unreachable,
    timedOut,
    retried,
    sleeps,  // this and `computes` are only in real runs, directly before the timer that a thread carries out
    computes,
};

// All but `held` are set for the nodes of the first tier.
enum class ServiceGauge : std::uint8_t { running, waiting, utilisation, held };

SystemTexts serviceTexts();

}  // namespace loom

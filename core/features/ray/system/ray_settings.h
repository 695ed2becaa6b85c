// The parameters of the system `ray`, and their presets by version.
#pragma once

#include <cstdint>
#include <string>

#include "core/base/spec.h"
#include "core/base/time.h"

namespace loom {

// What an error of the failure plan is to Ray.
enum class RayTaskErrors : std::uint8_t { crash, exception, retriedException };

// Named as the parameters; sizes in B.
struct RaySettings {
    std::string head;
    bool headWorks = true;

    Time submitCost, rpcTime, executeCost, putCost, getCost, actorCost;
    double putRate = 0, firstPutRate = 0;

    double spreadThreshold = 0, topFraction = 0;
    Time viewDelay, leaseTimeout;
    std::uint32_t pendingRequests = 0;  // 0: by the number of nodes
    bool locality = true, workerCap = true;
    Time workerStart;
    double workerMemory = 0;

    double inlineBytes = 0, objectStore = 0, storeFraction = 0;
    double spillThreshold = 0, spillBatch = 0, bytesInFlight = 0;
    std::uint32_t ioWorkers = 0;
    Time pullTimeout;

    std::uint32_t maxRetries = 0;
    RayTaskErrors taskErrors = RayTaskErrors::crash;
    double lineageBytes = 0;
    Time deadAfter, hungAfter;
    double memoryThreshold = 0;
    Time memoryPeriod;  // zero: no monitor
};

RegistryEntry rayEntry();
Result<RaySettings> raySettings(const Params& params);

}  // namespace loom

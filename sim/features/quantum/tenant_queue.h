// The jobs of the other tenants of one QPU: Poisson arrivals with exponential lengths, served one at a time.
#pragma once

#include <deque>
#include <vector>

#include "core/base/rng.h"
#include "core/features/quantum/quantum_settings.h"

namespace loom {

// It sets no timers, but catches up when it is asked, so tenants never keep a stalled run alive. The settings must outlive it.
class TenantQueue {
public:
    TenantQueue(const QuantumSettings& settings, RandomStream stream);

    // When the tenant's job ends that runs now, or that starts now ahead of the loop's job. Not after `now` if there is none.
    Time busyUntil(Time now, Time submitted);
    // The loop has had the QPU to itself from `since` until now.
    void release(Time since, Time now);
    // The QPU is back after an outage, during which it accepted no jobs.
    void resume(Time now);

private:
    struct Job {
        Time arrival, length;
    };
    struct Tenant {
        Time usage;
        std::deque<Job> jobs;
    };

    Time drawGap();
    void add(Time arrival);
    // The tenant whose job would start at that time; null if none waits.
    Tenant* nextAt(Time time);
    void run(Tenant& tenant, Time start);
    // The lowest rank goes first.
    [[nodiscard]] Time rank(const Tenant& tenant) const {
        return settings_.fairShare ? tenant.usage : tenant.jobs.front().arrival;
    }

    const QuantumSettings& settings_;
    RandomStream stream_;
    std::vector<Tenant> tenants_;
    std::size_t waiting_ = 0;
    Time nextArrival_ = Time::never(), freeAt_, loopUsage_;
};

}  // namespace loom

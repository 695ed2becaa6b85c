#include "sim/features/quantum/tenant_queue.h"

#include <algorithm>
#include <cassert>

namespace loom {

// The queue begins in the steady state of M/M/1, in which the number of jobs is geometric.
TenantQueue::TenantQueue(const QuantumSettings& settings, RandomStream stream) : settings_(settings), stream_(stream) {
    if (settings.tenantLoad == 0) return;
    tenants_.resize(settings.tenants);
    while (stream_.uniform() < settings.tenantLoad) add(Time::zero());
    nextArrival_ = drawGap();
}

Time TenantQueue::drawGap() { return Time::fromSeconds(stream_.exponential(settings_.tenantJob / settings_.tenantLoad)); }

void TenantQueue::add(Time arrival) {
    Tenant& tenant = tenants_[stream_.below(tenants_.size())];
    const Time length = Time::fromSeconds(stream_.exponential(settings_.tenantJob));
    tenant.jobs.push_back({arrival, std::max(length, Time::fromNanoseconds(1))});
    ++waiting_;
}

TenantQueue::Tenant* TenantQueue::nextAt(Time time) {
    for (; nextArrival_ <= time; nextArrival_ += drawGap()) add(nextArrival_);
    Tenant* next = nullptr;
    for (Tenant& tenant : tenants_)
        if (!tenant.jobs.empty() && (next == nullptr || rank(tenant) < rank(*next))) next = &tenant;
    return next;
}

void TenantQueue::run(Tenant& tenant, Time start) {
    const Job job = tenant.jobs.front();
    assert(start >= freeAt_ && start >= job.arrival && settings_.afterCalibration(start) == start);
    tenant.jobs.pop_front();
    --waiting_;
    tenant.usage += job.length;
    freeAt_ = start + job.length;
}

Time TenantQueue::busyUntil(Time now, Time submitted) {
    const auto nextStart = [&] { return settings_.afterCalibration(waiting_ > 0 ? freeAt_ : std::max(freeAt_, nextArrival_)); };
    for (Time start = nextStart(); start <= now; start = nextStart()) {
        Tenant* next = nextAt(start);
        assert(next != nullptr);
        if (start == now && rank(*next) > (settings_.fairShare ? loopUsage_ : submitted)) break;
        run(*next, start);
    }
    return freeAt_;
}

void TenantQueue::release(Time since, Time now) {
    assert(freeAt_ <= since && since <= now);
    loopUsage_ += now - since;
    freeAt_ = now;
}

void TenantQueue::resume(Time now) {
    freeAt_ = std::max(freeAt_, now);
    if (nextArrival_ < now) nextArrival_ = now + drawGap();
}

}  // namespace loom

#include "app/features/services/course/service_history.h"

#include <algorithm>
#include <numeric>

#include "core/base/ranges.h"
#include "core/results/trace/replay.h"

namespace loom::picture {

namespace {

constexpr double kMaxServiceIntervals = 100'000;

}  // namespace

bool isServiceRun(const Run& run) { return servicePlanIn(*run.scenario) != nullptr; }

ServiceHistory::ServiceHistory(const Run& run)
    : plan(*servicePlanIn(*run.scenario)),
      instances(plan.instances.size()),
      tiers(plan.job->tiers.size()),
      instanceOn_(run.scenario->platform->nodeCount(), Record::kNone) {
    constexpr double kIntervalsOfRow = 5, kLeastRequests = 40;
    const double rate = plan.job->meanRate;
    width = std::max(plan.interval / kIntervalsOfRow, rate > 0 ? std::min(plan.interval, kLeastRequests / rate) : 0);
    for (std::uint32_t i = 0; i < plan.replicas.size(); ++i) instanceOn_[plan.replicas[i].front().index()] = i;
}

ServiceHistory::Interval& ServiceHistory::intervalAt(double time) {
    const auto index = static_cast<std::size_t>(std::clamp(time / width, 0.0, kMaxServiceIntervals));
    while (intervals.size() <= index) {
        if (!intervals.empty()) std::ranges::sort(intervals.back().latencies);
        for (std::size_t tier = 0; tier < tiers.size() && !intervals.empty(); ++tier)
            countBusyTime(tier, static_cast<double>(intervals.size()) * width);
        intervals.push_back({.busy = std::vector<double>(tiers.size())});
    }
    return intervals.back();
}

void ServiceHistory::countBusyTime(std::size_t tier, double now) {
    intervals.back().busy[tier] += static_cast<double>(tiers[tier].running) * (now - std::exchange(tiers[tier].since, now));
}

void ServiceHistory::foldNode(const Record& record) {
    if (record.subject >= instanceOn_.size() || instanceOn_[record.subject] == Record::kNone) return;
    Instance& instance = instances[instanceOn_[record.subject]];
    if (record.kind == RecordKind::nodeSpeed) {
        instance.speed = record.a / 1e6;
        return;
    }
    instance.isUp = record.kind == RecordKind::nodeUp;
    instance.hasCrashed = !instance.isUp && !isByAutoscaler(downCauseOf(record));
}

void ServiceHistory::fold(const Record& record) {
    using enum ServiceRule;
    if (record.kind == RecordKind::nodeUp || record.kind == RecordKind::nodeDown || record.kind == RecordKind::nodeSpeed)
        return foldNode(record);
    const auto rule = static_cast<ServiceRule>(record.extra);
    if (record.kind != RecordKind::ruleApplied || rule < arrived || rule > lostRunning) return;
    const double now = record.time.seconds();
    Interval& interval = intervalAt(now);
    const std::uint32_t number = rule <= failed ? record.b % plan.codedRequests() : record.b / plan.instanceCount();
    Request& request = requests_.try_emplace(number, Request{now}).first->second;
    request.parts[static_cast<std::size_t>(stateOf(number))] += now - std::exchange(request.since, now);
    if (rule > failed) foldCall(rule, number, record.b % plan.instanceCount(), now);
    interval.arrived += rule == arrived ? 1 : 0;
    interval.failed += rule == failed ? 1 : 0;
    if (rule == answered) {
        const auto sumOf = [](const Parts& parts) { return std::accumulate(parts.begin(), parts.end(), 0.0); };
        interval.latencies.push_back(static_cast<float>(sumOf(request.parts)));
        if (sumOf(request.parts) > sumOf(interval.slowest)) interval.slowest = request.parts;
    }
    if (rule != arrived && rule <= failed) request.hasEnded = true;
    if (request.hasEnded && request.workers + request.waitingCalls + request.runningCalls == 0) requests_.erase(number);
}

void ServiceHistory::foldCall(ServiceRule rule, std::uint32_t number, std::uint32_t instance, double now) {
    using enum ServiceRule;
    constexpr std::size_t kKeptDeliveries = 200;
    const std::uint32_t place = plan.instances[instance].tier;
    Tier& tier = tiers[place];
    Instance& own = instances[instance];
    Request& request = requests_[number];
    const auto change = [](std::size_t& count, int by) { count = by > 0 ? count + 1 : count - std::min<std::size_t>(count, 1); };
    if (rule == queued || rule == admitted) deliveries.push_back({now, instance});
    if (deliveries.size() > kKeptDeliveries) deliveries.pop_front();
    if (const int by = rule == held || rule == queued                                 ? 1
                       : rule == forwarded || rule == dequeued || rule == lostWaiting ? -1
                                                                                      : 0) {
        change(tier.waiting, by);
        change(rule <= forwarded ? tier.held : own.waiting, by);
        request.waitingCalls += place > 0 ? by : 0;
    }
    if (const int by = rule == admitted || rule == dequeued ? 1 : rule == left || rule == lostRunning ? -1 : 0) {
        countBusyTime(place, now);
        change(tier.running, by);
        (place > 0 ? request.runningCalls : request.workers) += by;
        if (by > 0) return own.running.push_back(number);
        if (const auto found = ranges::find(own.running, number); found != own.running.end()) own.running.erase(found);
    }
}

RequestState ServiceHistory::stateOf(std::uint32_t request) const {
    const auto found = requests_.find(request);
    if (found == requests_.end() || found->second.workers == 0) return RequestState::queued;
    return found->second.waitingCalls > 0   ? RequestState::blocked
           : found->second.runningCalls > 0 ? RequestState::called
                                            : RequestState::working;
}

Message ServiceHistory::titleOf(RequestState state, const Drawing& out) const {
    return Message("%select{waits for a worker|works|waits for %2|in %2}1",
                   {static_cast<int>(state),
                    tiers.size() == 2 ? Message::verbatim(out.nameOf(plan.job->tiers.back().name)) : Message("a later tier")});
}

std::size_t ServiceHistory::intervalsUntil(double now) const {
    return std::min(static_cast<std::size_t>(now / width), std::max<std::size_t>(intervals.size(), 1) - 1);
}

double ServiceHistory::busyShare(std::size_t tier, double now) const {
    const std::size_t end = intervalsUntil(now), count = std::min<std::size_t>(end, 3);
    double up = 0, busy = 0;
    for (std::uint32_t i = plan.firstOfTier[tier]; i < plan.firstOfTier[tier + 1]; ++i) up += instances[i].isUp ? 1 : 0;
    for (std::size_t i = end - count; i < end; ++i) busy += intervals[i].busy[tier] / width / static_cast<double>(count);
    return std::min(
        1.0, (count > 0 ? busy : static_cast<double>(tiers[tier].running)) / (std::max(1.0, up) * plan.job->tiers[tier].workers));
}

std::optional<std::size_t> ServiceHistory::bottleneckAt(double now) const {
    constexpr double kSaturated = 0.97;
    for (std::size_t tier = tiers.size(); tier-- > 0;)
        if (tiers[tier].waiting > 0 && intervalsUntil(now) > 0 && busyShare(tier, now) >= kSaturated) return tier;
    return std::nullopt;
}

}  // namespace loom::picture

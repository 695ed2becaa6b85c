#include "sim/features/programs/host/flood_guard.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"

namespace loom {

namespace {

// Each limit is about a hundred times what a large run needs.
constexpr std::uint64_t kMaxAtOneInstant = 1'000'000;      // or a hundred for each process, where that is more
constexpr std::uint64_t kMaxWithoutProgress = 20'000'000;  // in a run without a time limit

// Of several programs, one may rightly wait for hours while another sends.
Time partedForGoodFrom(const Scenario& scenario) {
    if (scenario.file.programs.size() > 1) return Time::never();
    FailurePlan others = scenario.file.failures;
    if (scenario.graph->taskCount() > 0 || (others.partitions.empty() && others.cuts.empty())) return Time::never();
    Time last;
    const auto staysForGood = [&last](const auto& fault, Time end) {
        last = std::max(last, fault.at);
        return end.isNever() && fault.moment == FaultMoment{};
    };
    ranges::erase_if(others.partitions,
                     [&](const Partition& each) { return staysForGood(each, each.duration) && each.every == 0; });
    ranges::erase_if(others.cuts, [&](const LinkCut& each) { return staysForGood(each, each.repair); });
    ranges::erase_if(others.crashes, [&](const NodeCrash& each) { return staysForGood(each, each.repair); });
    for (const ScheduledInput& input : scenario.population->inputs) last = std::max(last, input.at);
    return others.empty() ? last : Time::never();
}

}  // namespace

FloodGuard::FloodGuard(const Scenario& scenario)
    : maxAtOneInstant_(std::max<std::uint64_t>(kMaxAtOneInstant, 100 * scenario.population->processes.size())),
      hasTimeLimit_(!scenario.file.until.isNever()),
      partedFrom_(partedForGoodFrom(scenario)) {}

bool FloodGuard::countMessage(Time now) {
    if (instant_ < partedFrom_ && now >= partedFrom_) noteProgress();
    if (std::exchange(instant_, now) != now) atThisInstant_ = 0;
    ++messages_;
    const std::uint64_t most = now >= partedFrom_ ? maxAtOneInstant_ : kMaxWithoutProgress;
    return ++atThisInstant_ >= maxAtOneInstant_ || (!hasTimeLimit_ && messages_ - atProgress_ >= most);
}

Message FloodGuard::failure(const std::string& process, bool isDetector) const {
    if (atThisInstant_ >= maxAtOneInstant_)
        return Message("the process '%1' and those it speaks with have sent %2 messages without any time passing",
                       {process, maxAtOneInstant_});
    if (instant_ >= partedFrom_)
        return Message(
            "the network is partitioned permanently, and processes such as '%1' have sent %2 messages without progress; give the "
            "partition a 'duration', or the run a time limit (\"until\")",
            {process, maxAtOneInstant_});
    if (isDetector)
        return Message(
            "the failure detector has sent 20,000,000 messages while no task began, saved or ended; give it a longer interval");
    return Message(
        "processes such as '%1' have sent 20,000,000 messages while nothing that must be done got on; a time limit (\"until\") "
        "ends such a run",
        {process});
}

}  // namespace loom

#include "sim/features/ranks/gang/gang_checkpoints.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "core/features/ranks/gang/gang_messages.h"
#include "core/scenario/failures/crash_rates.h"

namespace loom {

namespace {

// The mean seconds between interruptions, from the parameter `stops` and the random crashes of the failure plan.
double gangMtbf(const SystemRuntime& runtime, const GangPlan& plan) {
    double rate = plan.gang.stopRate * plan.servers;
    if (const Result<CrashRates> crashes = CrashRates::make(runtime.scenario().file.failures, runtime.platform()))
        rate += crashes->of(plan.rankNodes).rate;
    return rate > 0 ? 1 / rate : std::numeric_limits<double>::infinity();
}

}  // namespace

GangCheckpoints::GangCheckpoints(SystemRuntime& runtime, const GangPlan& plan, GangPlacement& placement)
    : runtime_(runtime),
      settings_(plan.gang),
      placement_(placement),
      interval_(Time::fromSeconds(gangSaveInterval(plan.gang, gangMtbf(runtime, plan)))) {}

Time GangCheckpoints::dueAt() const { return hurried_ ? runtime_.now() : since_ + interval_; }

bool GangCheckpoints::isDue(std::uint64_t position) const {
    if (position <= begun_) return false;
    return runtime_.now() >= dueAt() ||
           (settings_.saveRule == GangSaveRule::steps && position / settings_.saveEvery > begun_ / settings_.saveEvery);
}

void GangCheckpoints::begin(std::uint64_t position, Time blocks) {
    begun_ = position;
    hurried_ = false;
    runtime_.because(GangRule::saves, {}, {}, {static_cast<double>(position), blocks.seconds()});
}

// An asynchronous checkpoint that is still being written holds up the next.
void GangCheckpoints::save(std::uint64_t position, bool marks, SystemRuntime::Then then) {
    const Time blocks = std::max(storeFreeAt_ - runtime_.now(), Time::zero()) + Time::fromSeconds(settings_.saveBlocks);
    begin(position, blocks);
    if (marks) placement_.mark(AttemptPhase::saving, false);
    blocking_ = runtime_.after(blocks, [this, position, blocks, then = std::move(then)] {
        blocked_ += blocks;
        handOver(position, Time::fromSeconds(settings_.saveBehind));
        then();
    });
}

void GangCheckpoints::saveBeside(std::uint64_t position) {
    if (!behind_.empty()) return;
    begin(position, Time::zero());
    handOver(position, Time::fromSeconds(settings_.saveBlocks + settings_.saveBehind));
}

void GangCheckpoints::handOver(std::uint64_t position, Time behind) {
    since_ = runtime_.now();
    storeFreeAt_ = since_ + behind;
    runtime_.because(GangRule::written, {}, {});
    if (behind == Time::zero()) return complete(position);
    behind_.push_back(runtime_.after(behind, [this, position] {
        behind_.pop_front();
        complete(position);
    }));
}

void GangCheckpoints::complete(std::uint64_t position) {
    whole_ = position;
    runtime_.because(GangRule::saved, {}, {}, {static_cast<double>(position)});
}

void GangCheckpoints::halt() {
    runtime_.cancel(blocking_);
    for (const Ticket ticket : std::exchange(behind_, {})) runtime_.cancel(ticket);
    storeFreeAt_ = runtime_.now();
    begun_ = whole_;
    hurried_ = false;
}

}  // namespace loom

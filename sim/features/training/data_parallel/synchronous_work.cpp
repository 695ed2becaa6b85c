#include "sim/features/training/data_parallel/synchronous_work.h"

#include <algorithm>
#include <utility>

#include "core/features/training/data_parallel/data_parallel_messages.h"

namespace loom {

double drawWorkerLoad(SystemRuntime& runtime, const Gang& gang, std::uint32_t rank, std::uint64_t samples, std::uint64_t step) {
    const auto& plan = static_cast<const DataParallelPlan&>(runtime.plan());
    const double factor = plan.straggling(rank, step);
    if (factor > 1)
        runtime.because(DataParallelRule::straggles, TaskId(rank), gang.node(rank), {factor, static_cast<double>(step)});
    return static_cast<double>(samples) * plan.slowness(rank, runtime.platform().node(gang.node(rank))) * factor;
}

SynchronousWork::SynchronousWork(SystemRuntime& runtime, Gang& gang)
    : runtime_(runtime), gang_(gang), plan_(static_cast<const DataParallelPlan&>(runtime.plan())), progress_(runtime) {
    if (plan_.settings.stragglers.chance > 0) law_.emplace(plan_, runtime.platform());
}

void SynchronousWork::callRoll() {
    present_.clear();
    for (std::uint32_t rank = 0; rank < plan_.workers(); ++rank)
        if (gang_.has(rank)) present_.push_back(rank);
}

std::vector<double> SynchronousWork::conditions() const {
    const Platform& platform = runtime_.platform();
    std::vector<double> all{static_cast<double>(runtime_.links().changes())};
    const auto add = [&all](MessageCost cost) { all.insert(all.end(), {cost.alpha, cost.beta}); };
    ShardLayout layout = plan_.layout;
    std::vector<NodeId> taken;
    for (std::uint32_t rank = 0; rank < plan_.ranks(); ++rank) {
        if (!gang_.has(rank)) continue;
        const NodeId node = layout.rankNodes[rank] = gang_.node(rank);
        all.insert(all.end(), {static_cast<double>(rank), runtime_.pace(gang_.attempt(rank)), platform.node(node).speed});
        if (!taken.empty()) add(messageCost(platform, taken.back(), node));
        taken.push_back(node);
    }
    if (taken.empty()) return all;
    const CollectiveGroup group(platform, taken);
    const Contention& meeting = group.contention();
    all.insert(all.end(), {meeting.halves, meeting.ring, meeting.lanes, static_cast<double>(group.domains()),
                           static_cast<double>(group.widest())});
    add(shardWaveCost(layout, platform, {}, layout.teams.size()));
    return all;
}

void SynchronousWork::resume(std::uint64_t position) {
    progress_.restore(position);
    if (progress_.updates() < position) repeated(position);
    callRoll();
    sharing_ = std::min(plan_.gradientsOfStep(), static_cast<std::uint32_t>(present_.size()));
    regroup();
    gang_.runSteps(position, plan_.simulatedSteps - 1);
}

void SynchronousWork::step(std::uint64_t position) {
    position_ = position;
    begun_ = runtime_.now();
    std::vector<double> fresh = conditions();
    if (fresh != sampled_ || speedChanges_ != runtime_.nodes().speedChanges()) lawErrors_ = samples_ = 0;
    sampled_ = std::move(fresh);
    speedChanges_ = runtime_.nodes().speedChanges();
    callRoll();
    if (law_) {
        steadyLoads_.clear();
        for (const std::uint32_t rank : present_) {
            const auto samples = static_cast<double>(plan_.samplesOf(static_cast<std::uint32_t>(steadyLoads_.size()), sharing_));
            const double pace = runtime_.pace(gang_.attempt(rank));
            steadyLoads_.push_back(samples * plan_.slowness(rank, runtime_.platform().node(gang_.node(rank))) /
                                   (pace > 0 ? pace : 1));
        }
        steadySeconds_ = law_->seconds(law_->decisive(steadyLoads_));
    }
    beginStep();
}

double SynchronousWork::drawLoad(std::uint32_t rank, std::uint32_t place) const {
    return drawWorkerLoad(runtime_, gang_, rank, plan_.samplesOf(place, sharing_), position_);
}

void SynchronousWork::endStep() {
    if (law_) lawErrors_ += (runtime_.now() - begun_).seconds() - lawSeconds(position_);
    ++samples_;
    repeated(position_ + 1);
    gang_.stepDone();
}

void SynchronousWork::repeated(std::uint64_t position) {
    progress_.stepTo(position, plan_.costs.batchFor(sharing_), sharing_);
    if (gang_.isSaveDue(position)) progress_.keep();
}

double SynchronousWork::lawSeconds(std::uint64_t position) const {
    std::vector<double> loads = steadyLoads_;
    std::size_t stragglers = 0;
    for (std::size_t place = 0; place < loads.size(); ++place) {
        const double factor = plan_.straggling(present_[place], position);
        loads[place] *= factor;
        stragglers += factor > 1 ? 1 : 0;
    }
    return stragglers == 0 ? steadySeconds_
                           : std::max(steadySeconds_, law_->stragglingSeconds(law_->decisive(std::move(loads)), stragglers));
}

double SynchronousWork::stepSeconds(std::uint64_t position, double /*sampled*/) const {
    return lawSeconds(position) + lawErrors_ / samples_;
}

Message SynchronousWork::waitsFor() const {
    return Message("step %1 waits for the gradients of workers that do not answer", {position_});
}

}  // namespace loom

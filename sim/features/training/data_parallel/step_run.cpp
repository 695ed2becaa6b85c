#include "sim/features/training/data_parallel/step_run.h"

#include <algorithm>
#include <utility>

#include "core/features/training/data_parallel/data_parallel_messages.h"

namespace loom {

StepWorkers stepWorkersOf(const SystemRuntime& runtime, const Gang& gang, const std::vector<std::uint32_t>& ranks) {
    std::vector<TaskId> tasks;
    std::vector<NodeId> nodes;
    std::vector<AttemptId> attempts;
    for (const std::uint32_t rank : ranks) {
        tasks.emplace_back(rank);
        nodes.push_back(gang.node(rank));
        attempts.push_back(gang.attempt(rank));
    }
    return {collectiveMembers(runtime, std::move(tasks), std::move(nodes)), std::move(attempts)};
}

TrainingStepRun::TrainingStepRun(SystemRuntime& runtime, StepWorkers stepWorkers, std::shared_ptr<const StepProgram> program,
                                 Hooks hooks)
    : runtime_(runtime),
      members_(std::move(stepWorkers.members)),
      attempts_(std::move(stepWorkers.attempts)),
      program_(std::move(program)),
      hooks_(std::move(hooks)) {}

void TrainingStepRun::begin(const std::vector<double>& loads) {
    cancel();
    exchanges_.resize(program_->exchanges.size());
    for (const double load : loads) workers_.push_back({load});
    begun_ = lastOver_ = runtime_.now();
    for (std::uint32_t place = 0; place < workers_.size(); ++place) advance(place);
}

void TrainingStepRun::cancel() {
    runtime_.cancel(showing_);
    exchanges_.clear();
    workers_.clear();
    stalled_.clear();
    through_ = 0;
}

void TrainingStepRun::advance(std::uint32_t place) {
    Worker& worker = workers_[place];
    while (worker.segment < program_->segments.size()) {
        const StepSegment& segment = program_->segments[worker.segment];
        while (worker.released < segment.releases) release(place);
        if (worker.left < segment.needs) return stall(place);
        ++worker.segment;
        const Time time = Time::fromSeconds(segment.seconds(worker.load));
        if (time == Time::zero()) continue;
        worker.computes = true;
        show(place, segment.phase);
        return runtime_.spend(attempts_[place], time, [this, place] {
            workers_[place].computes = false;
            advance(place);
        });
    }
    worker.through = true;
    ++through_;
    stall(place);
}

void TrainingStepRun::release(std::uint32_t place) {
    Worker& worker = workers_[place];
    const std::uint32_t index = worker.released++;
    if (workers_.size() == 1) {
        worker.left = worker.released;
        if (hooks_.firstLeft) hooks_.firstLeft(program_->exchanges[index]);
        return;
    }
    if (Exchange& exchange = exchanges_[index]; ++exchange.ready == workers_.size()) {
        exchange.readyAt = runtime_.now();
        for (const std::uint32_t other : std::exchange(exchange.waiting, {})) {
            runtime_.because(DataParallelRule::waitedFor, members_->tasks[other], members_->nodes[other],
                             {static_cast<double>(index)}, members_->tasks[place].value);
            stall(other);
        }
    }
    enterNext(place);
}

void TrainingStepRun::enterNext(std::uint32_t place) {
    Worker& worker = workers_[place];
    if (worker.entered > worker.left || worker.entered == worker.released) return;
    const StepExchange& order = program_->exchanges[worker.entered];
    std::unique_ptr<CollectiveRun>& run = exchanges_[worker.entered++].run;
    // The gang hears of a flow that breaks.
    if (!run)
        run = std::make_unique<CollectiveRun>(runtime_, members_,
                                              CollectiveOrder{order.collective, order.purpose, order.costs, program_->foldAbove},
                                              [](std::uint32_t, std::uint32_t, Reason) {});
    run->enter(place, attempts_[place], [this, place] { leave(place); });
}

void TrainingStepRun::leave(std::uint32_t place) {
    const std::uint32_t index = workers_[place].left++;
    if (Exchange& exchange = exchanges_[index]; exchange.run->isOver()) {
        const Time begun = std::max(exchange.readyAt, std::exchange(lastOver_, runtime_.now()));
        if (hooks_.notesExchanges)
            runtime_.because(DataParallelRule::exchanged, members_->tasks[place], members_->nodes[place],
                             {static_cast<double>(index), program_->exchanges[index].collective.bytes,
                              (exchange.readyAt - begun_).seconds(), (runtime_.now() - begun).seconds()});
        exchange.run.reset();
    }
    if (place == 0 && hooks_.firstLeft) hooks_.firstLeft(program_->exchanges[index]);
    enterNext(place);
    if (!workers_[place].computes) advance(place);
}

// Its phase is decided when all that happens in this instant is known, so that none lasts for no time.
void TrainingStepRun::stall(std::uint32_t place) {
    if (stalled_.empty()) showing_ = runtime_.after(Time::zero(), [this] { showStalled(); });
    stalled_.push_back(place);
}

void TrainingStepRun::showStalled() {
    const bool done = through_ == workers_.size();
    for (const std::uint32_t place : std::exchange(stalled_, {})) {
        const Worker& worker = workers_[place];
        if (worker.computes || (done && hooks_.done)) continue;
        if (worker.through) {
            show(place, hooks_.afterwards);
            continue;
        }
        Exchange& exchange = exchanges_[worker.left];
        const bool late = exchange.ready < workers_.size();
        if (late && (exchange.waiting.empty() || exchange.waiting.back() != place)) exchange.waiting.push_back(place);
        show(place, late ? AttemptPhase::waiting : AttemptPhase::collective);
    }
    if (done && hooks_.done) hooks_.done();
}

void TrainingStepRun::show(std::uint32_t place, AttemptPhase phase) {
    if (runtime_.facts(attempts_[place]).phase != phase) runtime_.enter(attempts_[place], phase);
}

}  // namespace loom

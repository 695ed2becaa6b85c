// The life of a gang: it waits for its nodes, runs, stops, notices why, and restarts.
#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/features/ranks/gang/gang_messages.h"
#include "sim/features/ranks/gang/gang.h"
#include "sim/features/ranks/gang/gang_faults.h"
#include "sim/features/ranks/gang/gang_steps.h"

namespace loom {

namespace {

// In a larger gang a stop is shown on the simulated ranks alone.
constexpr std::uint32_t kMaxRanksMarked = 1024;

class GangDriver final : public SystemDriver, public Gang {
public:
    GangDriver(SystemRuntime& runtime, const Function<std::unique_ptr<GangWork>(Gang&)>& maker)
        : runtime_(runtime),
          plan_(static_cast<const GangPlan&>(runtime.plan())),
          placement_(runtime, plan_),
          saves_(runtime, plan_, placement_),
          faults_(runtime, plan_, placement_, [this](std::uint32_t rank, Reason reason) { err(rank, reason); }),
          joining_(plan_.ranks()),
          work_(maker(*this)),
          steps_(runtime, plan_, placement_, saves_, *work_) {}

    void start() override {
        for (std::uint32_t rank = 0; rank < plan_.ranks(); ++rank) runtime_.ready(TaskId(rank));
    }

    void schedule() override {
        reviewNodes();
        for (const CutFlow& flow : runtime_.takeCutFlows()) cutOff(flow);
        if (state_ == State::running && finishing_ && !steps_.isAnyPaused()) end();
        if (runtime_.finished()) return;
        if (placedAt_ != changes() || state_ == State::noticing) relocate();
        if (state_ != State::running || runtime_.finished()) return;
        steps_.review();
        work_->schedule();
    }

    void attemptFailed(AttemptId attempt, Reason reason) override {
        const std::uint32_t rank = runtime_.facts(attempt).task.value;
        if (placement_.attempt(rank) == attempt) lose(rank, GangRule::nodeStops, reason);
    }
    void nodeLost(NodeId, Reason) override {}
    void nodeJoined(NodeId) override {}
    void diskLost(NodeId) override {}
    [[nodiscard]] Time expiry() const override { return Time::fromSeconds(plan_.gang.detection); }
    [[nodiscard]] Time pauseExpiry() const override { return Time::fromSeconds(plan_.gang.timeout); }

    [[nodiscard]] Message waitsFor() const override {
        if (state_ == State::running || placement_.vacant().empty()) return work_->waitsFor();
        return Message("the job waits for a place for %1: no server is free, and none comes back; give it spares",
                       {runtime_.graph().name(TaskId(*placement_.vacant().begin()))});
    }

    [[nodiscard]] bool has(std::uint32_t rank) const override { return placement_.attempt(rank).valid() && !joining_[rank]; }
    [[nodiscard]] AttemptId attempt(std::uint32_t rank) const override { return placement_.attempt(rank); }
    [[nodiscard]] NodeId node(std::uint32_t rank) const override { return placement_.nodes()[rank]; }
    // Finishing waits until the faults of this instant are known.
    void finish() override {
        timer_ = runtime_.after(Time::zero(), [this] { finishing_ = true; });
    }

    void runSteps(std::uint64_t position, std::uint64_t warmUp) override {
        warmUp_ = warmUp;
        advance(position);
    }
    void stepDone() override {
        steps_.endSample();
        const std::uint64_t position = steps_.position() + 1;
        steps_.reach(position);
        if (position < plan_.steps && saves_.isDue(position))
            return saves_.save(position, true, [this, position] { advance(position); });
        timer_ = runtime_.after(Time::zero(), [this, position] { advance(position); });
    }

    void reach(std::uint64_t position) override { steps_.reach(position); }
    [[nodiscard]] bool isSaveDue(std::uint64_t position) const override { return saves_.isDue(position); }
    void save(std::uint64_t position, Then then) override { saves_.save(position, true, std::move(then)); }
    void saveBeside(std::uint64_t position) override { saves_.saveBeside(position); }
    void beginSample(std::uint64_t position) override { steps_.beginSample(position); }
    void endSample() override { steps_.endSample(); }
    [[nodiscard]] bool canRepeat() override { return steps_.canRepeat(); }
    void repeat(const GangStretch& stretch, Function<void(std::uint64_t)> then) override {
        steps_.repeat(stretch, std::move(then));
    }

private:
    enum class State : std::uint8_t { noticing, waiting, restarting, running };

    void advance(std::uint64_t position) {
        if (position >= plan_.steps) return finish();
        if (steps_.samples() > warmUp_ && steps_.canRepeat())
            return steps_.repeat({position, std::clamp(work_->stretchEnd(position), position + 1, plan_.steps)},
                                 [this](std::uint64_t reached) { advance(reached); });
        steps_.beginSample(position);
        work_->step(position);
    }

    void mark(AttemptPhase phase) { placement_.mark(phase, plan_.ranks() <= kMaxRanksMarked); }
    [[nodiscard]] std::uint32_t placed() const { return plan_.ranks() - static_cast<std::uint32_t>(placement_.vacant().size()); }
    [[nodiscard]] std::uint64_t changes() const {
        return runtime_.nodes().changes() + runtime_.links().changes() + placement_.moves();
    }
    [[nodiscard]] bool outlives(std::uint32_t rank) const { return state_ == State::running && work_->survives(rank); }

    // The work ends with the crash. The restart begins when the crash is noticed.
    void reviewNodes() {
        if (std::exchange(reviewedAt_, runtime_.nodes().changes()) == runtime_.nodes().changes()) return;
        const std::size_t away = serversAway();
        for (const NodeId node : runtime_.takeChangedNodes()) {
            if (!runtime_.platform().computes(node)) continue;
            const std::pair place(placement_.servers().of(node), node);
            if (runtime_.nodes().isDown(node) && !runtime_.nodes().isGivenBack(node))
                down_.insert(place);
            else
                down_.erase(place);
            if (runtime_.nodes().isCordoned(node) && !runtime_.runningOn(node).empty() && state_ == State::running) {
                saves_.hurry();
                steps_.breakLeg();
            }
            for (const AttemptId attempt : runtime_.runningOn(node)) {
                const std::uint32_t rank = runtime_.facts(attempt).task.value;
                if (runtime_.isAlive(attempt)) continue;
                unnoticed_.insert(attempt);
                if (!outlives(rank)) stop(GangRule::nodeStops, rank);
            }
        }
        if (serversAway() != away && !runtime_.finished())
            runtime_.gauge(GangGauge::serversAway, static_cast<double>(serversAway()));
    }

    [[nodiscard]] std::size_t serversAway() const {
        std::size_t count = 0;
        for (auto each = down_.begin(); each != down_.end(); each = down_.lower_bound({each->first + 1, NodeId(0U)})) ++count;
        return count;
    }

    // The end that is nearer to the cut link is taken for the faulty one.
    void cutOff(const CutFlow& flow) {
        if (state_ != State::running || runtime_.finished()) return;
        const Platform& platform = runtime_.platform();
        std::vector<LinkId> route;
        if (!platform.route(flow.from, flow.to, route))
            return runtime_.fail(
                Message("there is no route from %1 to %2", {platform.node(flow.from).name, platform.node(flow.to).name}));
        const auto cut = ranges::find_if(route, [this](LinkId link) { return runtime_.links().rate(link) == 0; });
        const NodeId node = cut != route.end() && cut - route.begin() >= route.end() - cut ? flow.to : flow.from;
        placement_.shun(node, cut != route.end() ? *cut : LinkId::none());
        for (const AttemptId attempt : std::vector(runtime_.runningOn(node)))
            if (!runtime_.finished()) lose(runtime_.facts(attempt).task.value, GangRule::cutStops, flow.reason);
    }

    void err(std::uint32_t rank, Reason reason) {
        lose(rank, GangRule::errorStops, reason);
        if (reason == Reason::permanentError)
            runtime_.fail(Message("%1 has an error that a restart cannot fix", {runtime_.graph().name(TaskId(rank))}));
    }

    void lose(std::uint32_t rank, GangRule cause, Reason reason) {
        const bool goesOn = outlives(rank), wasIn = has(rank);
        if (!goesOn) stop(cause, rank);
        placement_.vacate(rank, reason);
        joining_[rank] = false;
        if (!goesOn) return;
        anySurvived_ = true;
        runtime_.because(GangRule::survives, TaskId(rank), node(rank));
        runtime_.gauge(GangGauge::ranks, placed());
        faults_.resume();
        if (wasIn) work_->lost(rank);
    }

    void stop(GangRule cause, std::uint32_t rank) {
        const State before = std::exchange(state_, State::noticing);
        runtime_.cancel(timer_);
        if (before == State::running) halt();
        if (!hasRun_ || before == State::noticing || before == State::waiting) return;
        runtime_.because(cause, TaskId(rank), node(rank),
                         {static_cast<double>(steps_.position()), static_cast<double>(saves_.whole())});
        steps_.reach(saves_.whole());
        runtime_.gauge(GangGauge::ranks, 0);
        mark(AttemptPhase::restarting);
        if (++stops_ > plan_.gang.maxInterruptions)
            runtime_.fail(Message("the job has been interrupted %1 times, more than maxStops allows", {stops_}));
    }

    void halt() {
        finishing_ = false;
        steps_.halt();
        saves_.halt();
        faults_.halt();
        work_->halt();
        for (const std::uint32_t rank : placement_.shown())
            if (placement_.attempt(rank).valid()) runtime_.interrupt(placement_.attempt(rank));
    }

    [[nodiscard]] bool hasEnoughRanks() const {
        if (plan_.minRanks > 0) return placed() >= plan_.minRanks;
        return ranges::all_of(placement_.vacant(), [this](std::uint32_t rank) { return anySurvived_ && work_->survives(rank); });
    }

    void relocate() {
        ranges::erase_if(unnoticed_, [this](AttemptId attempt) { return !runtime_.isRunning(attempt); });
        if (state_ == State::noticing && !unnoticed_.empty()) return;
        const std::vector<std::uint32_t> fresh = placement_.fill(state_ != State::running && unnoticed_.empty());
        placedAt_ = changes();
        if (state_ == State::running) takeIn(fresh);
        if (state_ == State::running || runtime_.finished()) return;
        const bool enough = hasEnoughRanks();
        if (enough && state_ != State::restarting) restart();
        if (!enough && std::exchange(state_, State::waiting) != State::waiting) {
            runtime_.because(GangRule::waits, TaskId(*placement_.vacant().begin()), {},
                             {static_cast<double>(placement_.vacant().size())});
            mark(AttemptPhase::waiting);
        }
        if (enough && !hasRun_) return;
        const AttemptPhase phase = enough ? AttemptPhase::restarting : AttemptPhase::waiting;
        for (const std::uint32_t rank : fresh)
            if (runtime_.facts(attempt(rank)).phase != phase) runtime_.enter(attempt(rank), phase);
    }

    // Takes in ranks that have found a node while the others run.
    void takeIn(const std::vector<std::uint32_t>& fresh) {
        for (const std::uint32_t rank : fresh) {
            if (!work_->survives(rank)) return stop(GangRule::growthStops, rank);
            joining_[rank] = true;
            runtime_.enter(attempt(rank), AttemptPhase::restarting);
            runtime_.pause(attempt(rank), Time::fromSeconds(plan_.gang.restart), [this, rank] {
                joining_[rank] = false;
                runtime_.because(GangRule::rejoins, TaskId(rank), node(rank));
                runtime_.gauge(GangGauge::ranks, placed());
                faults_.expose(rank);
                faults_.resume();
                steps_.spoilSample();
                work_->joined(rank);
            });
        }
    }

    void restart() {
        state_ = State::restarting;
        const double starting = hasRun_ ? plan_.gang.restart : 0, loading = saves_.whole() > 0 ? plan_.gang.load : 0;
        if (hasRun_) {
            runtime_.because(GangRule::restarts, {}, {}, {starting, loading});
            mark(AttemptPhase::restarting);
        }
        timer_ = runtime_.after(Time::fromSeconds(starting), [this, loading] {
            if (loading > 0) mark(AttemptPhase::loading);
            timer_ = runtime_.after(Time::fromSeconds(loading), [this] { run(); });
        });
    }

    void run() {
        reviewNodes();  // one may have crashed in this very instant
        if (state_ != State::restarting) return;
        state_ = State::running;
        hasRun_ = true;
        joining_.assign(joining_.size(), false);
        if (!placement_.vacant().empty())
            runtime_.because(GangRule::shrinks, {}, {}, {static_cast<double>(placed()), static_cast<double>(plan_.ranks())});
        runtime_.because(GangRule::runs, {}, {}, {static_cast<double>(saves_.whole()), static_cast<double>(placed())});
        runtime_.gauge(GangGauge::ranks, placed());
        for (std::uint32_t rank = 0; rank < plan_.ranks(); ++rank) {
            if (!has(rank)) continue;
            if (faults_.hasErrors()) faults_.expose(rank);
            if (!plan_.isShown(rank) && runtime_.facts(attempt(rank)).phase != AttemptPhase::repeating)
                runtime_.enter(attempt(rank), AttemptPhase::repeating);
        }
        saves_.resume();
        faults_.resume();
        work_->resume(saves_.whole());
    }

    void end() {
        faults_.judge();
        if (state_ != State::running || runtime_.finished()) return;
        runtime_.because(GangRule::done, {}, {});
        for (std::uint32_t rank = 0; rank < plan_.ranks(); ++rank) {
            if (has(rank) && runtime_.isAlive(attempt(rank)) && runtime_.pace(attempt(rank)) > 0)
                runtime_.commit(attempt(rank));
            else
                runtime_.drop(TaskId(rank), Reason::notNeeded);
        }
        runtime_.finish();
    }

    SystemRuntime& runtime_;
    const GangPlan& plan_;
    GangPlacement placement_;
    GangCheckpoints saves_;
    GangFaults faults_;
    std::vector<bool> joining_;  // by rank: it restarts while the others run
    std::unique_ptr<GangWork> work_;
    GangSteps steps_;
    State state_ = State::noticing;
    bool hasRun_ = false, finishing_ = false, anySurvived_ = false;
    std::uint32_t stops_ = 0;
    std::uint64_t warmUp_ = 0;
    std::uint64_t reviewedAt_ = 0, placedAt_ = 0;  // the counts of changes at the last review and placement
    Ticket timer_;
    std::set<AttemptId> unnoticed_;
    std::set<std::pair<std::uint32_t, NodeId>> down_;  // server and node
};

}  // namespace

std::unique_ptr<SystemDriver> makeGangDriver(SystemRuntime& runtime, const Function<std::unique_ptr<GangWork>(Gang&)>& maker) {
    return std::make_unique<GangDriver>(runtime, maker);
}

}  // namespace loom

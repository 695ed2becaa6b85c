#include "sim/features/ranks/real/trace_script.h"

#include <algorithm>
#include <deque>
#include <utility>
#include <variant>

#include "core/base/stable_sort.h"
#include "sim/features/systems/system_part.h"
#include "sim/real/event_queue.h"
#include "sim/session/conduct.h"

namespace loom {

namespace {

// A world in which it is known beforehand when each transfer arrives.
class ScriptedWorld final : public World {
public:
    void expectTransfer(Time arrives) { arrivals_.push_back(arrives); }

    [[nodiscard]] Time now() const override { return now_; }
    void apply(LogicId from, const Effect& effect) override {
        if (const auto* compute = std::get_if<Compute>(&effect)) {
            calendar_.push(now_ + compute->duration, Phase::completion, {from, ComputeDone{compute->id}});
        } else if (const auto* timer = std::get_if<Timer>(&effect)) {
            calendar_.push(now_ + timer->delay, Phase::timer, {from, TimerFired{timer->id}});
        } else if (const auto* transfer = std::get_if<Transfer>(&effect)) {
            calendar_.push(arrivals_.front(), Phase::completion, {from, Arrived{transfer->id}});
            arrivals_.pop_front();
        }
    }
    std::span<const Delivery> next() override {
        delivered_.clear();
        if (!calendar_.empty()) now_ = calendar_.top().time;
        while (!calendar_.empty() && calendar_.top().time == now_) delivered_.push_back(calendar_.pop().payload);
        return delivered_;
    }
    void control(ControlKind, NodeId) override {}

private:
    Time now_;
    EventQueue<Delivery> calendar_;
    std::deque<Time> arrivals_;
    std::vector<Delivery> delivered_;
};

class ScriptedWork final : public GangWork {
public:
    ScriptedWork(const std::vector<TraceScript::Line>& lines, ScriptedWorld& world, SystemRuntime& runtime, Gang& gang)
        : lines_(lines), world_(world), runtime_(runtime), gang_(gang) {}

    void resume(std::uint64_t) override { play(); }
    void halt() override {}
    [[nodiscard]] Message waitsFor() const override { return Message("the log of the real run ends early"); }

private:
    void play() {
        for (; next_ < lines_.size() && lines_[next_].at <= runtime_.now().nanoseconds(); ++next_) {
            if (lines_[next_].arrives >= 0) world_.expectTransfer(Time::fromNanoseconds(lines_[next_].arrives));
            lines_[next_].act(runtime_, gang_);
        }
        if (next_ == lines_.size()) return gang_.finish();
        runtime_.after(Time::fromNanoseconds(lines_[next_].at) - runtime_.now(), [this] { play(); });
    }

    const std::vector<TraceScript::Line>& lines_;
    ScriptedWorld& world_;
    SystemRuntime& runtime_;
    Gang& gang_;
    std::size_t next_ = 0;
};

}  // namespace

void TraceScript::add(std::int64_t at, Act act) { lines_.push_back({at, -1, std::move(act)}); }

void TraceScript::enter(std::int64_t at, std::uint32_t rank, AttemptPhase phase) {
    add(at, [=](SystemRuntime& runtime, Gang& gang) {
        if (runtime.facts(gang.attempt(rank)).phase != phase) runtime.enter(gang.attempt(rank), phase);
    });
}

void TraceScript::endStep(std::int64_t at, std::uint64_t step, std::uint64_t steps) {
    add(at, [=](SystemRuntime&, Gang& gang) {
        gang.endSample();
        gang.reach(step + 1);
        if (step + 1 < steps) gang.beginSample(step + 1);
    });
}

// The clocks of two machines may put an arrival before its send.
void TraceScript::move(std::int64_t begin, std::int64_t end, const Flow& flow) {
    lines_.push_back({begin, std::max(begin, end), [flow](SystemRuntime& runtime, Gang& gang) {
                          runtime.move({.purpose = flow.purpose,
                                        .from = gang.node(flow.from),
                                        .to = gang.node(flow.to),
                                        .bytes = flow.bytes,
                                        .attempt = gang.attempt(flow.from),
                                        .receiver = TaskId(flow.to)},
                                       {});
                      }});
}

RunPtr TraceScript::record(ScenarioPtr scenario) {
    stableSort(lines_, {}, &Line::at);
    const auto run = std::make_shared<Run>();
    run->scenario = std::move(scenario);
    run->trace = std::make_shared<Trace>();
    run->world = WorldKind::real;
    ScriptedWorld world;
    RunControl control;
    const PartMaker scripted = systemPart(run->scenario->system->system->entry.name, [&](SystemRuntime& runtime) {
        return makeGangDriver(runtime, [&](Gang& gang) { return std::make_unique<ScriptedWork>(lines_, world, runtime, gang); });
    });
    Conduct(*run, {}, &scripted).play(world, control);
    run->wallSeconds = run->trace->end().seconds();
    return run;
}

}  // namespace loom

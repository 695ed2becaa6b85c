#include "core/features/programs/protocols/load/load.h"

#include <algorithm>
#include <array>

#include "core/io/archive/run_schema.h"

namespace loom {

namespace {

enum LoadState : std::uint32_t { resting, working };

// Round i is due at i * every, and begins no sooner than the one before it has ended. A crash costs the round under way.
class LoadProcess final : public Process {
public:
    explicit LoadProcess(const Params& params)
        : work_(Time::fromSeconds(params.number("work"))),
          every_(params.number("every")),
          times_(static_cast<std::uint64_t>(params.integer("times"))) {}

    void start(ProcessContext& context) override {
        if (context.stored().size() > 0) rounds_ = context.stored()[0][0];
        rest(context);
    }
    void hear(const ProcessMessage&, ProcessContext&) override {}
    void elapsed(WaitId wait, ProcessContext& context) override {
        if (wait != due_) {
            ++rounds_;
            return rest(context);
        }
        context.enter(working, static_cast<std::uint32_t>(rounds_ + 1));
        context.spend(work_);
        context.save(std::array{rounds_ + 1}, Time::zero(), true);
    }
    [[nodiscard]] bool finished() const override { return rounds_ == times_; }
    [[nodiscard]] std::uint64_t done() const override { return rounds_; }

private:
    void rest(ProcessContext& context) {
        context.enter(resting, static_cast<std::uint32_t>(rounds_));
        const Time due = Time::fromSeconds(every_ * static_cast<double>(rounds_));
        if (!finished()) due_ = context.after(std::max(due, context.now()) - context.now());
    }

    Time work_;
    double every_;  // s
    std::uint64_t times_;
    std::uint64_t rounds_ = 0;  // completed rounds
    WaitId due_ = 0;
};

class LoadFigures final : public FigureFold {
public:
    explicit LoadFigures(const ProgramInstance& instance)
        : first_(instance.first), every_(instance.params.number("every")), done_(instance.count) {}

    void read(std::size_t, const Record& record) override {
        if (record.kind != RecordKind::stateEntered || record.a != resting) return;
        std::uint32_t& done = done_[record.subject - first_.value];
        if (record.b == done) return;
        response_ += record.time.seconds() - every_ * done;
        done = record.b;
        ++rounds_;
    }
    [[nodiscard]] std::vector<Figure> figures(Time) const override {
        return {{"rounds", rounds_}, {"meanResponse", rounds_ > 0 ? response_ / rounds_ : 0}};
    }

private:
    ProcessId first_;
    double every_;
    std::vector<std::uint32_t> done_;  // completed rounds of each member
    double rounds_ = 0;
    double response_ = 0;  // response time in s, summed over all rounds
};

}  // namespace

Program loadProgram() {
    Program program;
    program.entry = {
        "load",
        "background load: processes compute at regular times, on cores that tasks cannot have meanwhile",
        "periodic tasks: Liu and Layland, JACM 20(1), 1973",
        {
            {"work", ParamType::quantity, "1 s", "compute time per round, in s", 1e-6, 1e6, {}, Dimension::time},
            {"every", ParamType::quantity, "2 s", "time from one round to the next, in s", 0, 1e6, {}, Dimension::time},
            {"times", ParamType::integer, "10", "rounds of each process", 1, 1e7, {}, Dimension::number},
        },
        kWithShapes};
    program.words.states = {{"resting", Tone::quiet}, {"busy", Tone::active}};
    program.words.detail = "round";
    program.words.figures = {{"rounds", Text(), MeasureUnit::number, Better::neither},
                             {"meanResponse", Text(), MeasureUnit::seconds, Better::less}};
    program.ends = true;
    program.cores = 1;
    program.background = true;
    program.make = [](const Population&, const ProgramInstance& instance, std::size_t) -> std::unique_ptr<Process> {
        return std::make_unique<LoadProcess>(instance.params);
    };
    program.figures = [](const Population&, const ProgramInstance& instance) -> std::unique_ptr<FigureFold> {
        return std::make_unique<LoadFigures>(instance);
    };
    return program;
}

}  // namespace loom

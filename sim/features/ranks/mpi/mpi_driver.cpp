// What the ranks of an MPI job do together: checkpoints, the reuse of steps, and the end.
#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <utility>

#include "core/base/ranges.h"
#include "sim/features/ranks/mpi/mpi_driver.h"
#include "sim/features/ranks/mpi/mpi_mistakes.h"
#include "sim/features/ranks/mpi/mpi_ranks.h"

namespace loom {

namespace {

// Where steps do not repeat exactly, their mean is looked for after so many, in loops that have more operations left than that.
constexpr std::uint64_t kStepsBeforeMean = 24;
constexpr double kMaxOperationsSimulatedWhole = 1e6;

class MpiWork final : public GangWork {
public:
    MpiWork(SystemRuntime& runtime, Gang& gang)
        : runtime_(runtime),
          gang_(gang),
          plan_(static_cast<const MpiPlan&>(runtime.plan())),
          state_(plan_, runtime.scenario().file.seed),
          ranks_(runtime, gang, plan_, state_,
                 [this](StepBorder& border, std::uint64_t step, LoopRole role) { decide(border, step, role); }),
          working_(static_cast<std::uint32_t>(
              ranges::count_if(plan_.programs->ranks, [](const auto& program) { return !program.empty(); }))) {}

    void resume(std::uint64_t position) override {
        restore(position);
        savedAt_ = position;
        for (MpiRank& rank : state_.ranks) rank.nextSend = {};
        forgetSteps();
        goOn();
    }

    void halt() override { ranks_.halt(); }

    void schedule() override {
        while (!withGang_ && !runtime_.finished()) {
            ranks_.run();
            while (const std::optional<StepBorder> border = state_.borders.takePassed(working_)) review(*border);
            if (runtime_.finished() || !ranks_.isIdle()) return;
            meet();
        }
    }

    [[nodiscard]] Message waitsFor() const override { return Message("the ranks wait for a node or a link that does not go on"); }

private:
    // Steps of a steady loop that can be reused.
    struct Reusable {
        std::uint64_t stride = 1, meanOf = 1;  // as in GangStretch
        std::uint64_t before = 0;              // a stretch is not worth beginning from this step on
    };
    // The search for reusable steps, since the loop began or was disturbed.
    struct Search {
        double operationsBefore = 0;
        std::uint64_t steps = 0;
        std::uint64_t sampleSteps = 1, sampleLeft = 0;
        SteadySteps steady = {};
        MeanStep mean = {};
        std::optional<Reusable> found = {};
    };

    void restore(std::uint64_t position) {
        if (position == 0) {
            saved_.clear();
            state_ = MpiState(plan_, runtime_.scenario().file.seed);
            return;
        }
        const auto kept = std::prev(saved_.upper_bound(position));
        state_ = kept->second;
        state_.skipSteps(position - kept->first);  // the gang has written it while it repeated steps
        saved_ = {{position, state_}};
    }

    // All ranks go on at once.
    void goOn() {
        withGang_ = false;
        held_.reset();
        stepBegun_ = runtime_.now();
        ranks_.showEnded();
        for (std::uint32_t rank = 0; rank < plan_.ranks(); ++rank)
            if (state_.ranks[rank].activity != RankActivity::ended) ranks_.release(rank, Time::zero());
    }

    void forgetSteps() { search_ = {.operationsBefore = ranks_.operations()}; }

    void decide(StepBorder& border, std::uint64_t step, LoopRole role) {
        const bool ownSave = role == LoopRole::savingSteps;
        border.saves = ownSave || (step + 1 < plan_.steps && gang_.isSaveDue(step + 1 + state_.savesBetweenSteps));
        border.reuses = search_.found && step < search_.found->before;
        savesEveryStep_ = ownSave;
    }

    // All ranks have passed the border. Every step is a sample, or every cycle of them, until one can be repeated.
    void review(const StepBorder& border) {
        gang_.reach(state_.position());
        const Time duration = runtime_.now() - std::exchange(stepBegun_, runtime_.now());
        search_.steady.see(border, duration);
        search_.mean.see(border, duration);
        ++search_.steps;
        if (border.holds()) held_ = border;
        const bool sampled = search_.sampleLeft > 0 && --search_.sampleLeft == 0;
        if (sampled) gang_.endSample();
        if (border.stepsLeft == 0) return forgetSteps();
        if (search_.sampleLeft > 0 || search_.found) return;
        const std::optional<std::uint64_t> cycle = plan_.settings.reuses ? search_.steady.cycle() : std::nullopt;
        if (sampled && judgeSample(border, cycle)) return;
        search_.sampleLeft = search_.sampleSteps = cycle.value_or(stepsOfMean(border));
        gang_.beginSample(state_.position());
    }

    // The steps of the next sample where there is no cycle: each is twice the last. 1: the loop is short enough to be simulated
    // whole.
    [[nodiscard]] std::uint64_t stepsOfMean(const StepBorder& border) const {
        if (!plan_.settings.reuses || plan_.settings.reuseTolerance == 0 || search_.steps < kStepsBeforeMean) return 1;
        const double eachStep = (ranks_.operations() - search_.operationsBefore) / static_cast<double>(search_.steps);
        const std::uint64_t steps = std::max(kStepsBeforeMean, 2 * search_.sampleSteps);
        const bool isLong = eachStep * static_cast<double>(border.stepsLeft) > kMaxOperationsSimulatedWhole;
        return isLong && 2 * steps < border.stepsLeft ? steps : 1;
    }

    // A stretch must be longer than the first rank is ahead, and leaves the last step of the loop: what follows may differ.
    bool judgeSample(const StepBorder& border, std::optional<std::uint64_t> cycle) {
        const std::uint64_t passed = state_.borders.passed(), steps = search_.sampleSteps;
        const std::uint64_t ahead = std::ranges::max_element(state_.ranks, {}, &MpiRank::steps)->steps - passed;
        const double error = search_.mean.takeError(ahead);
        const bool byMean = !cycle && steps > 1 && error <= plan_.settings.reuseTolerance;
        const std::uint64_t stride = byMean ? 1 : steps, least = (ahead / stride + 2) * stride;
        if ((cycle != steps && !byMean) || border.stepsLeft <= ahead + 1 + least || !gang_.canRepeat()) return false;
        search_.found = Reusable{stride, steps / stride, passed + border.stepsLeft - least};
        if (byMean) runtime_.because(MpiRule::averaged, {}, {}, {static_cast<double>(steps), 100 * error});
        return true;
    }

    [[nodiscard]] std::uint32_t countOf(RankActivity activity) const {
        return static_cast<std::uint32_t>(ranges::count(state_.ranks, activity, &MpiRank::activity));
    }

    // Call this when nothing is under way.
    void meet() {
        if (held_) return held_->saves ? save() : reuse();
        if (countOf(RankActivity::atBorder) > 0 && !savesEveryStep_) return giveUpHolding();
        if (countOf(RankActivity::ended) == plan_.ranks()) return end();
        if (countOf(RankActivity::atSave) == working_) return save();
        const MpiDeadlock deadlock = findMpiDeadlock(state_, ranks_.collectives());
        for (const auto& [rank, other] : deadlock.waits)
            runtime_.because(MpiRule::stuck, TaskId(rank), gang_.node(rank), {}, other);
        runtime_.fail(deadlock.sentence);
    }

    // Some rank needs what another does only after the border.
    void giveUpHolding() {
        state_.borders.holdNone();
        held_.reset();
        forgetSteps();
        for (std::uint32_t rank = 0; rank < plan_.ranks(); ++rank)
            if (state_.ranks[rank].activity == RankActivity::atBorder) ranks_.release(rank, Time::zero());
    }

    void save() {
        if (const std::optional<MissedCollective> missed = ranks_.collectives().missed())
            return held_ && !savesEveryStep_ ? giveUpHolding()
                                             : runtime_.fail(missedSentence(*missed, Message("before a checkpoint")));
        ranks_.meet(MpiMeeting::save);
        if (state_.position() == savedAt_) {
            ++state_.savesBetweenSteps;
            gang_.reach(state_.position());
        }
        if (!held_) forgetSteps();
        withGang_ = true;
        saved_.insert_or_assign(state_.position(), state_);
        gang_.save(state_.position(), [this] {
            // The previous checkpoint is complete by now, and nothing older is needed.
            saved_.erase(saved_.begin(), saved_.lower_bound(std::exchange(savedAt_, state_.position())));
            for (MpiRank& rank : state_.ranks) rank.since = runtime_.now();
            if (held_ && held_->reuses) return reuse();
            goOn();
        });
    }

    // The gang repeats from the moment at which the first rank came, and each rank leaves as long after that as it came.
    void reuse() {
        const StepBorder border = *held_;
        const std::optional<Reusable> reusable = search_.found;
        forgetSteps();
        if (!reusable || !border.isClosed() || !gang_.canRepeat()) return goOn();
        const Time begun = runtime_.now(), first = border.saves ? begun : border.first;
        const std::uint64_t from = state_.position();
        withGang_ = true;
        saved_.insert_or_assign(from, state_);
        GangStretch stretch{.position = from,
                            .end = from + border.stepsLeft - 1,
                            .stride = reusable->stride,
                            .lead = begun - first,
                            .meanOf = reusable->meanOf};
        if (savesEveryStep_) stretch.saveEvery = 1;
        gang_.repeat(stretch, [this, from, first](std::uint64_t reached) {
            state_.skipSteps(reached - from);
            goOnAsTheyCame(first);
        });
    }

    void goOnAsTheyCame(Time first) {
        withGang_ = false;
        held_.reset();
        stepBegun_ = runtime_.now();
        ranks_.showEnded();
        for (std::uint32_t r = 0; r < plan_.ranks(); ++r) {
            MpiRank& rank = state_.ranks[r];
            if (rank.activity != RankActivity::atBorder) continue;
            if (!savesEveryStep_) rank.nextSend += runtime_.now() - first;
            if (rank.since > first) runtime_.enter(gang_.attempt(r), AttemptPhase::repeating);
            ranks_.release(r, rank.since - first);
        }
    }

    void end() {
        if (const std::optional<Message> leftover = leftoverSentence(state_, ranks_.collectives()))
            return runtime_.fail(*leftover);
        ranks_.meet(MpiMeeting::end);
        withGang_ = true;
        gang_.finish();
    }

    SystemRuntime& runtime_;
    Gang& gang_;
    const MpiPlan& plan_;
    MpiState state_;
    MpiRanks ranks_;
    std::uint32_t working_;  // ranks with a program
    bool withGang_ = false;  // the gang is checkpointing, repeating or finishing

    std::map<std::uint64_t, MpiState> saved_;  // by position: checkpoints, and where stretches of reused steps begin
    std::uint64_t savedAt_ = 0;
    std::optional<StepBorder> held_;  // the border at which all ranks are held
    bool savesEveryStep_ = false;     // the loop of the last border that a rank has come to

    Time stepBegun_;
    Search search_;
};

}  // namespace

std::unique_ptr<SystemDriver> makeMpiDriver(SystemRuntime& runtime) {
    return makeGangDriver(runtime, [&runtime](Gang& gang) { return std::make_unique<MpiWork>(runtime, gang); });
}

}  // namespace loom

// Training for real, and its record. The loss curve is recorded as in a simulation, by making the updates again in their real
// order; that this ends with the loss of the ranks' own weights proves both.
#include <algorithm>
#include <bit>
#include <cmath>
#include <limits>
#include <optional>

#include "core/base/hash.h"
#include "core/base/packed_fields.h"
#include "core/base/ranges.h"
#include "core/base/statistics.h"
#include "core/features/ranks/collectives/collective_schedule.h"
#include "core/features/training/data_parallel/data_parallel_messages.h"
#include "sim/features/ranks/real/machine_costs.h"
#include "sim/features/ranks/real/matched_logs.h"
#include "sim/features/training/data_parallel/training_progress.h"
#include "sim/features/training/real/training_parts.h"
#include "sim/features/training/real/training_work.h"

namespace loom {

namespace {

// What the acts of one script share while it is recorded.
struct TrainingReplay {
    std::optional<TrainingProgress> progress;
    std::vector<Weights> pulled;  // by worker
};

class TrainingReporter {
public:
    TrainingReporter(const DataParallelPlan& plan, const std::vector<RankLog>& logs) : plan_(plan), logs_(logs), matched_(logs) {
        replay_->pulled.resize(plan.workers());
        script_.add(0, [replay = replay_, samples = plan.settings.isSynchronous()](SystemRuntime& runtime, Gang& gang) {
            replay->progress.emplace(runtime).restore(0);
            if (samples) gang.beginSample(0);
        });
    }

    // A step is over when its last worker has updated.
    void tellReplicas() {
        const std::vector<std::int64_t> ends = matched_.stepEnds();
        for (const MatchedLogs::Delay& delay : matched_.delays())
            script_.because(delay.end, DataParallelRule::waitedFor, delay.rank, delay.culprit, 0);
        for (std::uint64_t step = 0; step < plan_.steps; ++step) {
            const MatchedLogs::Meeting& meeting = matched_.meetings()[step];
            const std::int64_t begun = step > 0 ? ends[step - 1] : 0, ready = meeting.entry->begin;
            script_.because(std::max(begun, meeting.end), DataParallelRule::exchanged, meeting.lastOut, Record::kNone, 0,
                            plan_.costs.bytes, loggedSeconds(begun, ready), loggedSeconds(ready, meeting.end));
            endStep(ends[step], step);
        }
    }

    void tellServer() {
        std::vector<std::uint64_t> clocks(plan_.workers()), versions(plan_.workers());
        std::uint64_t updates = 0;
        const bool synchronous = plan_.settings.isSynchronous();
        for (const RankEvent& event : logs_.back()) {
            if (event.kind == RankEvent::Kind::send && event.bytes > 0) {
                versions[event.peer] = updates;
                pull(event.begin, event.peer, synchronous ? updates : clocks[event.peer], updates);
            } else if (event.kind == RankEvent::Kind::mark && synchronous) {
                script_.because(event.begin, DataParallelRule::updated, event.subject, Record::kNone, updates, plan_.workers());
                endStep(event.begin, updates++);
            } else if (event.kind == RankEvent::Kind::mark) {
                apply(event.begin, event.subject, clocks[event.subject]++, updates - versions[event.subject], updates + 1);
                ++updates;
            }
        }
    }

    TraceScript finish() {
        matched_.tell(script_);
        return std::move(script_);
    }

private:
    void endStep(std::int64_t at, std::uint64_t step) {
        script_.add(at, [replay = replay_, &plan = plan_, step](SystemRuntime&, Gang&) {
            replay->progress->stepTo(step + 1, plan.batch(), plan.workers());
        });
        script_.endStep(at, step, plan_.steps);
    }

    void pull(std::int64_t at, std::uint32_t worker, std::uint64_t clock, std::uint64_t version) {
        script_.because(at, DataParallelRule::pulled, worker, Record::kNone, clock, version);
        script_.add(at,
                    [replay = replay_, worker](SystemRuntime&, Gang&) { replay->pulled[worker] = replay->progress->weights(); });
    }

    void apply(std::int64_t at, std::uint32_t worker, std::uint64_t clock, std::uint64_t staleness, std::uint64_t updates) {
        script_.because(at, DataParallelRule::applied, worker, Record::kNone, clock, staleness, updates);
        script_.gauge(at, DataParallelGauge::staleness, static_cast<double>(staleness));
        script_.add(at, [=, replay = replay_, &plan = plan_](SystemRuntime&, Gang& gang) {
            replay->progress->apply(replay->pulled[worker], samplesOfWorker(plan, worker, clock),
                                    plan.settings.servers->dampingAt(static_cast<double>(staleness), plan.workers()));
            if (updates % plan.workers() != 0) return;
            replay->progress->show();
            gang.reach(updates / plan.workers());
        });
    }

    const DataParallelPlan& plan_;
    const std::vector<RankLog>& logs_;
    MatchedLogs matched_;
    std::shared_ptr<TrainingReplay> replay_ = std::make_shared<TrainingReplay>();
    TraceScript script_;
};

double finalLossOf(const Run& run) {
    return figureValue(run.systemFigures, "finalLoss").value_or(std::numeric_limits<double>::quiet_NaN());
}

class TrainingWork final : public RankWork {
public:
    explicit TrainingWork(const DataParallelPlan& plan)
        : plan_(plan), learner_(makeLearner(*plan.job->learning)), group_(*plan.platform, plan.rankNodes) {
        if (!plan.settings.servers) allReduce_ = plan.programOf(group_).exchanges.front().collective;
    }

    [[nodiscard]] bool reducesInSwitches() const { return allReduce_ && needsSwitches(allReduce_->algorithm); }

    [[nodiscard]] double usualBytes() const override {
        if (!allReduce_ || group_.size() == 1) return plan_.costs.bytes;
        CollectiveStep first;
        CollectiveSchedule(*allReduce_, group_).next(0, 0, first);
        return (first.sends.empty() ? first.receives : first.sends).front().bytes;
    }
    [[nodiscard]] double events() const override {
        const double messages = allReduce_ ? CollectiveSchedule(*allReduce_, group_).messages() : 2.0 * plan_.workers();
        return static_cast<double>(plan_.steps) * (2 * messages + 6.0 * plan_.workers());
    }
    [[nodiscard]] bool hasLibraryForm() const override { return allReduce_.has_value(); }

    // Times the first steps of the first worker. The cost of a sample depends on the weights, so the model keeps learning
    // meanwhile.
    void calibrate(MachineCosts& costs) const override {
        constexpr std::uint64_t kMaxTimedSamples = 256;
        Weights weights = learner_->firstWeights();
        Gradient gradient(weights.size());
        const std::uint64_t samples = std::min(samplesOfWorker(plan_, 0, 0).count, kMaxTimedSamples);
        std::uint64_t step = 0;
        std::vector<double> updates;
        const double passes = medianOfTrials([&] {
            const double begun = threadSeconds();
            std::ranges::fill(gradient, 0);
            learner_->addGradient(weights, batchOf(step++, samples), gradient);
            const double computed = threadSeconds();
            Learner::descend(weights, gradient, samples, plan_.job->learning->rate);
            updates.push_back(threadSeconds() - computed);
            return computed - begun;
        });
        costs.sample = passes / static_cast<double>(samples);
        costs.update = upperMedian(updates);
    }

    [[nodiscard]] std::unique_ptr<RankPart> part(LoggedRank& rank) const override {
        return allReduce_ ? replicaPart(plan_, *learner_, *allReduce_, rank) : serverOrClientPart(plan_, *learner_, rank);
    }

    [[nodiscard]] TraceScript script(const std::vector<RankLog>& logs) const override {
        TrainingReporter reporter(plan_, logs);
        allReduce_ ? reporter.tellReplicas() : reporter.tellServer();
        return reporter.finish();
    }

    void judge(const std::vector<std::string>& outcomes, const Run& real, const Run& simulated,
               RankFindings& findings) const override {
        Weights weights;
        if (!unpackFields(outcomes.back(), weights) || weights.size() != learner_->weightCount()) {
            findings.wrong = Message("the last rank has sent no weights");
            return;
        }
        Hasher hasher;
        for (const double weight : weights) hasher.add(std::bit_cast<std::uint64_t>(weight));
        const auto [loss, accuracy] = learner_->assess(weights);
        const bool exact = plan_.settings.isSynchronous();
        findings.learnt = {plan_.steps, plan_.batch(), loss, finalLossOf(simulated), accuracy, hasher.value(), exact};
        if (allReduce_ && ranges::count(outcomes, outcomes.back()) != std::ssize(outcomes))
            findings.wrong = Message("the workers end with different weights");
        else if (exact && loss != findings.learnt->simulatedLoss)
            findings.wrong = Message("the loss differs from that of the simulation");
        else if (loss != finalLossOf(real))
            findings.wrong = Message("the recorded updates do not lead to the loss of the real weights");
    }

private:
    const DataParallelPlan& plan_;
    std::unique_ptr<const Learner> learner_;
    CollectiveGroup group_;
    std::optional<Collective> allReduce_;  // none if there is a server
};

}  // namespace

Result<std::unique_ptr<RankWork>> trainingWork(const DataParallelPlan& plan) {
    auto work = std::make_unique<TrainingWork>(plan);
    if (work->reducesInSwitches())
        return failure("a real run cannot have switches that reduce; this scenario can only be simulated");
    return std::unique_ptr<RankWork>(std::move(work));
}

}  // namespace loom

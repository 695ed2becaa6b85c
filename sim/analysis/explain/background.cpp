#include "sim/analysis/explain/background.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "core/scenario/failures/failures_file.h"
#include "sim/extension/sim_feature.h"
#include "sim/session/logged_run.h"

namespace loom {

namespace {

class AllTasksLog final : public RunLog {
public:
    explicit AllTasksLog(const Run& run) : decisions_(run.scenario->graph->taskCount()), retried_(decisions_.size()) {
        for (std::size_t i = 0; i < run.trace->size(); ++i) {
            const Record& record = (*run.trace)[i];
            if (record.kind == RecordKind::taskRetry && record.subject < retried_.size()) retried_[record.subject] = true;
        }
    }
    [[nodiscard]] bool wants(TaskId task) const override { return heard_ < kMaxHeard || retried_[task.index()]; }
    void record(Decision decision) override { add(&TaskDecisions::made, std::move(decision), false); }
    void moment(Time now) override { now_ = now; }
    void recovered(Decision decision) override { add(&TaskDecisions::made, std::move(decision), true); }
    void secondAttempt(const Decision& decision) override { add(&TaskDecisions::secondAttempts, decision, false); }
    std::vector<TaskDecisions> take() { return std::move(decisions_); }

private:
    // A limit on the candidates that are logged. A decision lists up to all nodes, so hearing every one costs tasks times nodes.
    static constexpr std::size_t kMaxHeard = 50'000'000, kMaxKept = 200'000;

    void add(std::vector<MadeDecision> TaskDecisions::*list, Decision decision, bool recovery) {
        const std::size_t compared = decision.candidates.size();
        std::vector<Candidate> best(std::min(compared, std::clamp<std::size_t>(kMaxKept / decisions_.size(), 2, 16)));
        const auto rank = [&](const Candidate& each) {
            return std::tuple(each.node != decision.chosen, each.score, each.node.value);
        };
        std::ranges::partial_sort_copy(decision.candidates, best, {}, rank, rank);
        decision.candidates = std::move(best);
        heard_ += compared;
        TaskDecisions& own = decisions_[decision.task.index()];
        (own.*list).push_back({std::move(decision), now_, recovery});
    }

    std::vector<TaskDecisions> decisions_;
    std::vector<bool> retried_;
    std::size_t heard_ = 0;
    Time now_ = Time::zero();
};

bool isByFailurePlan(Reason reason) {
    return reason == Reason::nodeCrashed || (reason >= Reason::rackFailed && reason <= Reason::restarted);
}

bool hasCrash(const Trace& trace) {
    for (std::size_t i = 0; i < trace.size(); ++i)
        if (trace[i].kind == RecordKind::nodeDown && isByFailurePlan(static_cast<Reason>(trace[i].a))) return true;
    return false;
}

// Returns null if the run cannot begin.
RunPtr simulateWithin(const Progress& progress, const ScenarioPtr& scenario, RecordDetail detail, RunLog* log) {
    RunControl control;
    control.progress.isPartOf(progress);
    const Result<RunPtr> run = simulateLogged(scenario, control, {}, detail, log);
    return run ? *run : nullptr;
}

}  // namespace

RunBackground backgroundOf(const Run& run, const Progress& progress) {
    if (run.world == WorldKind::real || run.outcome == Outcome::cancelled || run.scenario->graph->taskCount() == 0) return {};
    AllTasksLog log(run);
    if (const RunPtr again = simulateWithin(progress, run.scenario, run.detail, &log);
        !again || fingerprint(*again->trace) != fingerprint(*run.trace))
        return {};
    RunBackground background{log.take()};
    if (!hasCrash(*run.trace)) return background;
    const auto calm = std::make_shared<Scenario>(*run.scenario);
    calm->file.failures = failuresWithoutLogFile(*run.scenario);
    calm->file.failures.crashes.clear();
    calm->file.failures.restarts.clear();
    calm->file.failures.random.clear();
    if (RunPtr before = simulateWithin(progress, calm, RecordDetail::tasks, nullptr); before && before->complete())
        background.withoutCrashes = std::move(before);
    return background;
}

Messages answerOf(const Run& run) { return firstAnswer(simFeatures(), &SimFeature::answerOfRun, run); }

}  // namespace loom

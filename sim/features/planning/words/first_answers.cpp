#include "sim/features/planning/words/first_answers.h"

#include <cmath>

#include "core/results/prediction/scenario_laws.h"
#include "sim/features/planning/words/cluster_summary.h"
#include "sim/features/planning/words/wait_report.h"

namespace loom {

Message firstEstimateOf(const Scenario& scenario, const WaitSplit* waits) {
    constexpr std::size_t kTasksOfSlowRun = 2000;
    if (waits != nullptr) return Message("So far: ") += Message("%1.", {waitVerdict(waits->all)});
    if (scenario.graph->taskCount() < kTasksOfSlowRun) return {};
    const double bound = formulaMakespan(scenario).lowerBound;
    if (!(bound > 0) || !std::isfinite(bound) || scenario.work.arrives) return {};
    return Message("First estimate, by formula: today's %1 %plural{node needs|nodes need}1 at least %2.",
                   {scenario.platform->nodeCount(), roughDuration(bound)});
}

Message preliminarySentence(const PlanResult& result) {
    return joinSentences(
        {summaryOf(result).answer, Message("This answer is preliminary: nothing has been learnt from the log yet.")});
}

}  // namespace loom

// What an analysis says below its times on other numbers of workers.
#include "core/base/ranges.h"
#include "core/scenario/cluster/kept_nodes.h"
#include "sim/features/analysis/analysis_report.h"
#include "sim/features/planning/verdict/shards.h"
#include "sim/features/planning/words/bottleneck.h"
#include "sim/features/planning/words/sentence.h"

namespace loom {

Message keptNodesSentence(const RunAnalysis& analysis) {
    std::vector<std::pair<std::uint32_t, Message>> sizes;
    sizes.reserve(analysis.curve.size());
    for (const WorkerPoint& point : analysis.curve) sizes.emplace_back(point.workers, point.keptNodes);
    return keptNodesSentence(sizes);
}

Message movedFailuresSentence(const RunAnalysis& analysis) {
    return ranges::any_of(analysis.curve, &WorkerPoint::movesFailures) ? kMovedFailures : Message();
}

Message enoughWorkersSentence(const RunAnalysis& analysis) {
    if (!analysis.enough)
        return analysis.curve.size() > 1 ? Message("Still more would help.") : Message("This cluster has no other size.");
    const Message size = workersPhrase(analysis.enough->workers, analysis.unit);
    if (const std::vector<TaskContention::Record>& runs = analysis.contention().runs;
        !runs.empty() && analysis.enough->workers > analysis.curve.back().workers)
        return Message("The runs tell little about more than %1.", {workersPhrase(analysis.curve.back().workers, analysis.unit)});
    if (analysis.run->scenario->report.assumesDependencies())
        return Message("Beyond %1, more hardly help if the assumed dependencies hold.", {size});
    const Message before = timeBeforeTasksSentence(*analysis.run->scenario, analysis.leastTime);
    if (const std::string file = longestTestFile(*analysis.run->scenario); !file.empty())
        return joinSentences({Message("Beyond %1, more hardly help while files stay whole: the best is %2, for %3%hint{; "
                                      "--assume 'split=*' spreads their "
                                      "tests}.",
                                      {size, analysis.timeText(analysis.leastTime), shortStepName(file)}),
                              before});
    if (const Message pool = analysis.limit == Bottleneck::load ? poolSentence(*analysis.run->scenario) : Message();
        !pool.empty())
        return joinSentences(
            {Message("Beyond %1, more hardly help: the best is %2.", {size, analysis.timeText(analysis.leastTime)}), pool});
    if (analysis.limit != Bottleneck::load || analysis.contention().cores > 0)
        return joinSentences({Message("Beyond %1, more hardly help: the best is %select{|about }3%2.",
                                      {size, analysis.timeText(analysis.leastTime), analysis.contention().cores > 0}),
                              analysis.run->scenario->report.replay ? before : Message()});
    if (constexpr double kLeastShareOfChain = 0.85; analysis.chainTime < kLeastShareOfChain * analysis.leastTime)
        return Message("Beyond %1, more hardly help: the best is %2, although the longest chain needs only %3.",
                       {size, analysis.timeText(analysis.leastTime), analysis.timeText(analysis.chainTime)});
    return joinSentences(
        {Message("Beyond %1, more hardly help: the best is %2, as the longest chain is %3.",
                 {size, analysis.timeText(analysis.leastTime), mainSteps(stepsOfLongestChain(*analysis.run->scenario->graph))}),
         before});
}

}  // namespace loom

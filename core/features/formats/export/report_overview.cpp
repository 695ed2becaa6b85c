// What a reader takes along: the figures of the run, and what held it up.
#include <algorithm>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/extension/core_feature.h"
#include "core/features/formats/export/report_parts.h"
#include "core/results/trace/metrics/least_makespan.h"
#include "core/systems/system_figures.h"
#include "core/systems/system_text.h"
#include "core/io/text/text_escape.h"
#include "core/systems/system.h"
#include "core/results/trace/limiting_path.h"
#include "core/results/trace/path_split.h"
#include "core/results/trace/explain/task_account.h"
#include "core/results/trace/task_fates.h"

namespace loom {

namespace {

// Where the time on the chain went that set the end.
std::string chainSentences(const ReportView& view) {
    const std::vector<ChainStep> chain = criticalChain(view.run);
    std::size_t cores = 0, inputs = 0;
    for (const ChainStep& step : chain) {
        cores += step.cause == ChainCause::core ? 1 : 0;
        inputs += step.cause == ChainCause::input ? 1 : 0;
    }
    const PathSplit split = pathSplitOf(chain);
    const auto of = [&](PathPart part) { return secondsText(split[part]); };
    std::string said = view.say(Message("The critical path computed for %1 and waited for %2.",
                                        {of(PathPart::computing), of(PathPart::waiting)}));
    if (split[PathPart::moving] > Time::zero())
        said += " " + view.say(Message("Its inputs were in transit for %1.", {of(PathPart::moving)}));
    if (split.lost() > Time::zero())
        said += " " + view.say(Message("It spent %1 on recovery and %2 on work that was wasted.",
                                       {of(PathPart::recovering), of(PathPart::wasted)}));
    if (view.run.scenario->system != nullptr && !view.run.scenario->system->graphShowsJob) return said;
    said += " " + view.say(Message("Its tasks waited %1 %plural{time|times}1 for a busy core and %2 %plural{time|times}2 for an input.", {cores, inputs}));
    if (cores == 0) return said;
    const PathTimes own = limitingPathOf(view.run).total;
    return said + " " + view.say(Message("It includes the tasks that held those cores. Through dependencies alone, it has %1 of work and %2 of waiting for a core.",
                                         {secondsText(Time::fromSeconds(own.work)), secondsText(Time::fromSeconds(own.waitingForCore))}));
}

// What a reader must not miss, whatever the makespan.
std::string harmParagraphs(const ReportView& view) {
    Listing<Message> harms;
    if (triesMatter(view.run.scenario->file) || rejectedJobs(view.measures) > 0) {
        const TaskFates& fates = view.measures.fates();
        if (fates.dropped > 0) harms.add(kAtEnd, {Message("Tasks that were dropped: %1.", {fates.dropped})});
        if (fates.wrong > 0) harms.add(kAtEnd, {Message("Results that are wrong: %1.", {fates.wrong})});
    }
    callEach(coreFeatures(), &CoreFeature::addHarms, view, harms);
    std::string out;
    for (const Message& harm : harms.ordered([](const Message&) { return ""; })) out += paragraph(view.say(harm));
    return out;
}

}  // namespace

std::string keyTile(const std::string& value, const std::string& what) {
    return "<div><b>" + xmlText(value) + "</b>" + xmlText(what) + "</div>\n";
}

std::string overviewHtml(const ReportView& view) {
    const Metrics& m = view.metrics;
    if (m.committed == 0) return harmParagraphs(view) + paragraph(view.say(Text("Nothing ran.")));
    const double least = leastMakespanOf(view.run, m).seconds;
    std::string out = "<div class=\"key\">\n" + keyTile(secondsText(m.makespan), view.say(Text("Makespan"))) +
                      keyTile(std::to_string(m.committed) + " / " + std::to_string(m.tasks), view.say(Text("Tasks committed"))) +
                      keyTile(view.percent(m.utilisation), view.say(Text("Utilisation")));
    // Tasks that slow each other would be shorter on one core.
    if ((m.speedup > 0 || view.run.scenario->system == nullptr) && view.run.scenario->file.taskChanges.contention.steps.empty())
        out +=
            keyTile(formatNumber(m.speedup, 3) + " ×", view.say(Message("Speed-up on %1 cores", {view.platform.totalCores()})));
    if (least > 0) out += keyTile(formatNumber(m.makespan / least, 3) + " ×", view.say(Text("of the least possible time")));
    out += keyTile(formatQuantity(m.bytesMoved, Dimension::bytes), view.say(Text("Bytes moved")));
    if (m.wastedSeconds > 0) out += keyTile(secondsText(m.wastedSeconds), view.say(Text("Lost computing time")));
    out += "</div>\n" + harmParagraphs(view);
    const bool whole = view.run.complete() && least > 0;
    return out +
           paragraph((whole ? view.say(Message(
                                  "No scheduler can finish this workload on this platform in less than %1; this run took %2.",
                                  {secondsText(least), secondsText(m.makespan)})) +
                                  " "
                            : "") +
                     chainSentences(view));
}

std::string keyFigureTiles(const ReportView& view) {
    const SystemPlan& plan = *view.run.scenario->system;
    const std::vector<Figure>& figures = view.run.systemFigures;
    std::string out = "<div class=\"key\">\n";
    for (const std::string& name : plan.keyFigures)
        if (const auto found = ranges::find(figures, name, &Figure::name); found != figures.end())
            out += keyTile(systemFigureText(plan, *found), view.say(systemFigureTitle(*plan.system, name)));
    return out + keyTile(secondsText(view.metrics.makespan), view.say(Text("makespan"))) + "</div>\n";
}

}  // namespace loom

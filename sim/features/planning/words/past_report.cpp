#include "sim/features/planning/words/past_report.h"

#include <cmath>
#include <tuple>
#include <utility>

#include "core/io/text/shell_text.h"
#include "sim/features/planning/words/past_sentences.h"
#include "sim/features/planning/words/sentence.h"

namespace loom {

namespace {

// A group has no quantiles.
ReportValue pastFiguresData(const PastFigures& figures, bool withQuantiles = true) {
    ReportValue data = ReportValue::object({{"jobs", figures.jobs},
                                            {"startsAgree", figures.startsAgree},
                                            {"recordedWait", figures.recordedWait},
                                            {"simulatedWait", figures.simulatedWait}});
    if (withQuantiles)
        data.merge(
            ReportValue::object({{"recordedP95Wait", figures.recordedP95Wait}, {"simulatedP95Wait", figures.simulatedP95Wait}}));
    data.merge(ReportValue::object({{"recordedRun", figures.recordedRun},
                                    {"simulatedRun", figures.simulatedRun},
                                    {"waitError", figures.waitError},
                                    {"runError", figures.runError},
                                    {"error", figures.error}}));
    return data;
}

ReportValue pastGroupData(const PastGroup& group) {
    ReportValue data = ReportValue::object({{"by", wordOf(group.aspect)}, {"name", pastGroupText(group)}});
    if (group.name.empty()) data["from"] = group.low;
    if (group.name.empty() && std::isfinite(group.high)) data["to"] = group.high;
    data["share"] = group.share;
    data.merge(pastFiguresData(group.figures, false));
    return data;
}

ReportValue pastReplayData(const PastReplay& replay) {
    ReportValue data = ReportValue::object({{"sentence", pastHeadline(replay)}, {"findings", pastFindings(replay)}});
    if (replay.recordedSpan) data["recordedSpan"] = replay.recordedSpan;
    if (replay.simulatedSpan) data["simulatedSpan"] = replay.simulatedSpan;
    data.merge(pastFiguresData(replay.all));
    data.merge(ReportValue::object({{"tolerance", replay.tolerance},
                                    {"killed", replay.killed},
                                    {"untimed", replay.untimed},
                                    {"unfinished", replay.unfinished}}));
    if (const std::optional<PastDifference>& first = replay.firstDifference)
        data["firstDifference"] = ReportValue::object(
            {{"task", first->name}, {"recordedStart", first->recordedStart}, {"simulatedStart", first->simulatedStart}});
    data.merge(ReportValue::object({{"clusterCores", replay.clusterCores},
                                    {"peakCores", replay.use.peakCores},
                                    {"peakAt", replay.use.peakAt},
                                    {"aboveCluster", replay.use.secondsAbove},
                                    {"idle", ReportValue::list()},
                                    {"groups", ReportValue::list()}}));
    for (const PastStretch& stretch : replay.use.idle)
        data["idle"].add(ReportValue::object({{"from", stretch.from}, {"to", stretch.to}}));
    for (const PastGroup& group : replay.groups) data["groups"].add(pastGroupData(group));
    return data;
}

ReportTable pastGroupsTable(const PastReplay& replay) {
    ReportTable table({{.title = Text("by", "replay")},
                       {.title = Text("group", "replay")},
                       {.title = Text("jobs")},
                       {.title = Text("starts agree")},
                       {.title = Text("recorded wait", "replay"), .format = seconds},
                       {.title = Text("simulated wait", "replay"), .format = seconds},
                       {.title = Text("run time", "replay")},
                       {.title = Text("of the difference")}});
    for (const PastGroup& group : replay.groups) {
        const PastFigures& figures = group.figures;
        table.add({wordOf(group.aspect), pastGroupText(group), figures.jobs, figures.startsAgree, figures.recordedWait,
                   figures.simulatedWait, percentDifference(figures.simulatedRun, figures.recordedRun),
                   Message(kInPercent, {std::lround(100 * group.share)})});
    }
    return table;
}

}  // namespace

ReportSection pastReplaySection(const PastReplay& replay, bool showsGroups) {
    ReportSection section;
    section.line(pastHeadline(replay));
    section.details(pastFindings(replay));
    if (showsGroups && !replay.lacksWaits && (replay.firstDifference || replay.all.runError >= replay.tolerance))
        section.table(pastGroupsTable(replay));
    section.data["past"] = pastReplayData(replay);
    return section;
}

ReportSection pastFitSection(const PastFit& fit) {
    ReportTable settings(
        {{"path", Text("setting", "fit")}, {.title = Text("given", "fit")}, {"value", Text("fitted", "fit")}, {"before"}});
    std::vector<std::string> words;
    for (const auto& [setting, before] : fit.settings) {
        settings.add({setting.path, before, setting.value, before});
        words.insert(words.end(), {"--set", setting.path + "=" + setting.value});
    }
    ReportValue data = ReportValue::object(
        {{"sentence", pastFitVerdict(fit)}, {"helps", fit.helps}, {"runs", fit.runs}, {"settings", settings.data()}});
    ReportTable parts({{.title = Text("part of the log")},
                       {.title = Text("error before"), .format = seconds},
                       {.title = Text("error after"), .format = seconds},
                       {.title = Text("starts agree before")},
                       {.title = Text("starts agree after")}});
    const auto agreeing = [](const PastFigures& figures) { return Message("%1 of %2", {figures.startsAgree, figures.jobs}); };
    for (const auto& [key, name, part] :
         {std::tuple("fitted", Text("first, fitted"), &fit.fitted), {"judged", Text("rest, judged"), &fit.judged}}) {
        parts.add({name, part->before.error, part->after.error, agreeing(part->before), agreeing(part->after)});
        data[key] = ReportValue::object({{"before", pastFiguresData(part->before)}, {"after", pastFiguresData(part->after)}});
    }
    if (const std::optional<WaitForecast>& forecast = fit.forecast)
        for (const auto& [key, wait] : {std::pair("meanWait", forecast->mean), {"p95Wait", forecast->p95}})
            data["forecast"][key] = ReportValue::object({{"value", wait.value}, {"low", wait.low}, {"high", wait.high}});
    ReportSection section;
    section.data["fit"] = data;
    section.line(pastFitVerdict(fit));
    if (!fit.settings.empty()) {
        section.table(std::move(settings));
        section.table(std::move(parts));
        if (fit.helps) section.paragraph(Message("to use it: %1", {shellLine(words)}));
    }
    section.line(fit.ofBatchModel ? Text("The plan learns these settings again from the whole log.")
                 : fit.helps      ? Text("The plan counts with the fitted values.")
                                  : Text("The plan counts without them."));
    return section;
}

}  // namespace loom

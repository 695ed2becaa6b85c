// Several workloads, work that was added during the run, and schedulers that live on a node.
#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "core/base/units.h"
#include "core/export/report_parts.h"
#include "core/scenario/task_workload.h"
#include "core/trace/workload_figures.h"

namespace loom {

namespace {

constexpr std::size_t kMostListed = 60;  // additions, and stretches of schedulers
constexpr const char* kNoFigure = "–";

std::string secondsOrDash(const std::optional<double>& seconds) { return seconds ? secondsText(*seconds) : kNoFigure; }

std::string lostDuring(const SchedulerHistory& history, const SchedulerSpan& span, RecordKind kind) {
    const auto from = [&](Time time) { return std::ranges::lower_bound(history.lostMessages, time, {}, &Record::time); };
    return std::to_string(std::ranges::count(from(span.begin), from(std::max(span.begin, span.end)), kind, &Record::kind));
}

}  // namespace

std::string workloadsSection(const ReportView& view) {
    const std::vector<WorkloadFigures> all = workloadFigures(view.run);
    if (all.empty()) return {};
    HtmlTable table({view.say(Phrase::workload), view.say(Phrase::scheduler), view.say(Phrase::priority),
                     view.say(Phrase::mostCores), view.say(Phrase::tasksDone), view.say(Phrase::submitted),
                     view.say(Phrase::begin), view.say(Phrase::response), view.say(Phrase::coreTime)},
                    "ttnnnnnnn");
    for (std::size_t w = 0; w < all.size(); ++w) {
        const WorkloadFigures& figures = all[w];
        const WorkloadSpec& spec = view.run.scenario->file.workloads[w];
        table.add({figures.name, figures.scheduler, formatNumber(spec.priority),
                   spec.most > 0 ? std::to_string(spec.most) : kNoFigure,
                   std::to_string(figures.committed) + " / " + std::to_string(figures.tasks), secondsText(figures.submit),
                   secondsOrDash(figures.firstStart), secondsOrDash(figures.response),
                   view.say(Phrase::counted, secondsText(figures.coreSeconds), view.percent(figures.share))});
    }
    return heading(view.say(Phrase::workloads)) + table.html() + paragraph(view.say(Phrase::workloadsNote));
}

std::string additionsSection(const ReportView& view) {
    const std::span<const Addition> pieces = view.graph.additions();
    if (pieces.empty()) return {};
    const std::vector<std::optional<double>> added = additionTimes(view.run);
    HtmlTable table({view.say(Phrase::addition), view.say(Phrase::tasks), view.say(Phrase::waitedFor), view.say(Phrase::addedAt)},
                    "tntn");
    const std::size_t shown = std::min(pieces.size(), kMostListed);
    for (std::size_t i = 0; i < shown; ++i) {
        const Addition& piece = pieces[i];
        table.add({piece.name, std::to_string(piece.tasks),
                   std::string(piece.after.valid() ? view.graph.name(piece.after) : kNoFigure),
                   added[i] ? secondsText(*added[i]) : view.say(Phrase::notAdded)});
    }
    return heading(view.say(Phrase::additions)) + table.html() + leftOut(view, shown, pieces.size());
}

std::string hostsSection(const ReportView& view) {
    const Scenario& scenario = *view.run.scenario;
    HtmlTable table({view.say(Phrase::scheduler), view.say(Phrase::node), view.say(Phrase::begin), view.say(Phrase::end),
                     view.say(Phrase::lostOrders), view.say(Phrase::lostReports)},
                    "ttnnnn");
    std::size_t rows = 0;
    for (const auto& [workload, history] : view.timeline.schedulers()) {
        std::string name = schedulerOf(scenario.file, workload).text();
        if (!scenario.members.empty()) name = view.say(Phrase::labelled, workloadName(scenario, workload), name);
        for (const SchedulerSpan& span : history.spans) {
            if (++rows > kMostListed) continue;
            table.add({name, span.up ? view.platform.node(span.node).name : view.say(Phrase::schedulerDown),
                       secondsText(span.begin), secondsText(std::min(span.end, view.run.trace->end())),
                       lostDuring(history, span, RecordKind::orderLost), lostDuring(history, span, RecordKind::reportLost)});
        }
    }
    if (rows == 0) return {};
    return heading(view.say(Phrase::hosts)) + table.html() + leftOut(view, std::min(rows, kMostListed), rows);
}

}  // namespace loom

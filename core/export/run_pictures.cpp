#include "core/export/run_pictures.h"

#include <vector>

#include "core/base/units.h"
#include "core/export/report_parts.h"

namespace loom {

std::string timelinePicture(const Run& run, ReportLanguage language, double leastEnd) {
    ReportView view(run, language);
    view.leastEnd = leastEnd;
    return bareGanttSvg(view) + processesSvg(view);
}

std::string queuePicture(const Run& run, ReportLanguage language, double leastEnd, double most) {
    ReportView view(run, language);
    view.leastEnd = leastEnd;
    return queueSvg(view, most);
}

std::string graphTable(const TaskGraph& graph, ReportLanguage language) {
    constexpr std::size_t kMostColumns = 12;
    if (graph.taskCount() > kMostColumns || graph.edgeCount() == 0) return {};
    std::vector<std::string> names{phrase(Phrase::task, language)}, work{phrase(Phrase::work, language)},
        waits{phrase(Phrase::waitsFor, language)};
    for (std::size_t t = 0; t < graph.taskCount(); ++t) {
        const TaskId task(t);
        names.emplace_back(graph.name(task));
        work.push_back(graph.work(task) > 0 ? formatQuantity(graph.work(task), Dimension::work) : "");
        std::string& before = waits.emplace_back();
        for (const TaskId each : graph.predecessors(task)) before.append(before.empty() ? "" : ", ").append(graph.name(each));
    }
    const std::string kinds(names.size(), 't');
    HtmlTable table(names, kinds);
    table.add(work);
    table.add(waits);
    return table.html();
}

}  // namespace loom

#include "core/features/formats/export/run_pictures.h"

#include <utility>

#include "core/base/units.h"
#include "core/features/storage/block_sample.h"
#include "core/features/formats/export/report_parts.h"
#include "core/features/storage/storage_layout.h"
#include "core/io/report/write_html.h"

namespace loom {

std::string timelinePicture(const Run& run, Language language, double leastEnd) {
    ReportView view(run, language);
    view.leastEnd = leastEnd;
    return bareGanttSvg(view) + processesSvg(view);
}

std::string queuePicture(const Run& run, Language language, double leastEnd, double most) {
    ReportView view(run, language);
    view.leastEnd = leastEnd;
    return queueSvg(view, most);
}

std::string replicaPicture(const Run& run, Language language, Time at) {
    constexpr std::size_t kRows = 6;
    constexpr double kLine = 18, kTop = 2 * kLine;
    const StorageLayout* layout = run.scenario->part<StorageLayout>().get();
    if (layout == nullptr || !layout->fileSystem) return {};
    const StorageState state = storageAt(*layout, *run.trace, at);
    const BlockSample sample = sampleBlocks(*layout, state, blocksToSample(*layout, state, kRows));
    const ReportView view(run, language);
    const double pitch = kPlotWidth / static_cast<double>(sample.columns.size());
    const double bottom = kTop + kLine * static_cast<double>(sample.rows.size());
    const auto leftOf = [pitch](std::size_t column) { return kPlotLeft + pitch * static_cast<double>(column); };
    const auto box = [&](std::size_t first, std::size_t count, const char* look) {
        return "<rect x=\"" + svgNumber(leftOf(first)) + "\" y=\"" + svgNumber(kLine) + "\" width=\"" +
               svgNumber(pitch * static_cast<double>(count)) + "\" height=\"" + svgNumber(bottom - kLine) + "\" " + look + "/>\n";
    };
    const std::string centred = R"(text-anchor="middle")", red = R"( fill="#b00020")";
    const std::string caption = view.say(Message("Lost: %1 of %2 blocks. A dot is a replica.", {sample.lost, sample.blocks}));
    std::string svg = svgOpen(bottom + kLine, caption);
    for (std::size_t i = 0; i < sample.columns.size(); ++i) {
        if (!sample.columns[i].live) svg += box(i, 1, R"(fill="#f3d1d1")");
        if (pitch > 30) svg += svgText(leftOf(i) + pitch / 2, kTop - 5, view.platform.node(sample.columns[i].node).name, centred);
    }
    for (const BlockSample::Rack& rack : sample.racks)
        svg += box(rack.first, rack.count, R"(fill="none" stroke="#57606a")") +
               svgText(leftOf(rack.first) + 3, kLine - 5, rack.name);
    double y = kTop - 5;
    for (const BlockSample::Row& row : sample.rows) {
        y += kLine;
        svg += svgText(kPlotLeft - 6, y, (row.lost ? "× " : "") + view.say(Message("block %1", {row.block + 1})),
                       R"(text-anchor="end")" + (row.lost ? red : ""));
        for (const std::size_t column : row.replicas)
            svg += sample.columns[column].live ? svgText(leftOf(column) + pitch / 2, y, "●", centred)
                                               : svgText(leftOf(column) + pitch / 2, y, "×", centred + red);
    }
    return svg + svgText(kPlotLeft, bottom + kLine - 4, caption) + svgClose();
}

std::string graphTable(const TaskGraph& graph, Language language) {
    constexpr std::size_t kMaxColumns = 12;
    if (graph.taskCount() > kMaxColumns || graph.edgeCount() == 0) return {};
    ReportTable table;
    table.columns.push_back({"", Text("Task")});
    ReportRow work{Text("Work")}, waits{Text("Waits for")};
    for (std::size_t t = 0; t < graph.taskCount(); ++t) {
        const TaskId task(t);
        table.columns.push_back({"", Message::verbatim(graph.name(task))});
        work.emplace_back(graph.work(task) > 0 ? formatQuantity(graph.work(task), Dimension::work) : "");
        std::string before;
        for (const TaskId each : graph.predecessors(task)) before.append(before.empty() ? "" : ", ").append(graph.name(each));
        waits.emplace_back(before);
    }
    table.add(std::move(work));
    table.add(std::move(waits));
    ReportSection section;
    section.table(std::move(table));
    return writeHtml(section, language);
}

}  // namespace loom

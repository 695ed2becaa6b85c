#include "core/features/storage/storage_exports.h"

#include "core/features/formats/export/report_parts.h"
#include "core/features/storage/block_sample.h"
#include "core/features/storage/storage_history.h"
#include "core/features/storage/storage_layout.h"
#include "core/features/storage/storage_measures.h"
#include "core/results/trace/explain/task_account.h"

namespace loom {

std::string sampledBlocksSvg(const Run& run, Language language, Time at) {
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

void addLostData(const ReportView& view, Listing<Message>& harms) {
    const StorageHistory* history = measuredStorage(view.measures);
    if (history == nullptr || history->lostFiles.empty()) return;
    std::vector<std::string> files;
    files.reserve(history->lostFiles.size());
    for (const LostFile& lost : history->lostFiles)
        files.push_back(view.run.scenario->part<StorageLayout>()->fileName(lost.file));
    harms.add(kAtFront, {Message("Data was lost. Blocks: %1. Files: %2.", {history->lostBlocks, listedNames(files)})});
}

std::vector<double> objectBytesOfFiles(const Scenario& scenario) {
    std::vector<double> bytes;
    if (const StorageLayout* layout = scenario.part<StorageLayout>().get())
        for (const auto& file : layout->files) bytes.push_back(file.data.valid() ? file.bytes : 0);
    return bytes;
}

}  // namespace loom

#include "core/features/storage/storage_report.h"

#include <algorithm>
#include <map>
#include <span>
#include <utility>
#include <vector>

namespace loom {

namespace {

constexpr std::size_t kMaxLostFilesNamed = 5;
constexpr std::size_t kMaxStorageRows = 1000;  // limit on the rows of a JSON list

Message countedBlocks(std::size_t count) { return Message("%1 %plural{block|blocks}1", {count}); }
Message countedCopies(std::size_t count) { return Message("%1 %plural{replica|replicas}1", {count}); }
Message countedFiles(std::size_t count) { return Message("%1 %plural{file|files}1", {count}); }

// Keeps from each stretch the sample with the most under-replicated blocks, so that no peak is lost.
ReportValue storageSeriesData(const std::vector<StorageSample>& series) {
    ReportTable rows({{"time"}, {"underReplicated"}, {"missing"}, {"lost"}, {"repairBytes"}});
    const auto add = [&](const StorageSample& sample) {
        rows.add({sample.time, sample.underReplicated, sample.missing, sample.lost, sample.repairBytes});
    };
    add(series.front());
    const std::size_t stride = series.size() / kMaxStorageRows + 1;
    for (std::size_t first = 1; first + 1 < series.size(); first += stride)
        add(std::ranges::max(std::span(series).subspan(first, std::min(stride, series.size() - 1 - first)), {},
                             [](const StorageSample& sample) { return sample.underReplicated + sample.missing; }));
    if (series.size() > 1) add(series.back());
    return rows.data();
}

// One row for each node and time at which it lost replicas.
ReportValue storageRecoveriesData(const StorageHistory& history, const Platform& platform) {
    std::map<std::pair<Time, NodeId>, std::pair<StorageRecovery, std::size_t>> losses;
    for (const StorageRecovery& each : history.recoveries) {
        auto& [sum, nodes] = losses[{each.lostAt, each.lostOn}];
        sum.first = nodes++ == 0 ? each.first : sum.first;
        sum.last = std::max(sum.last, each.last);
        sum.copies += each.copies;
        sum.bytes += each.bytes;
    }
    ReportTable rows({{"node"}, {"lostAt"}, {"copies"}, {"bytes"}, {"madeOnNodes"}, {"first"}, {"last"}});
    for (const auto& [loss, made] : losses) {
        if (rows.size() == kMaxStorageRows) break;
        const auto& [sum, nodes] = made;
        rows.add({platform.node(loss.second).name, loss.first, sum.copies, sum.bytes, nodes, sum.first, sum.last});
    }
    return rows.data();
}

void sayDataLoss(ReportSection& section, const StorageLayout& layout, const StorageHistory& history) {
    const std::size_t files = history.lostFiles.size();
    if (files == 0) return section.line(Text("no data were lost"));
    section.line(Message("DATA LOSS: %1 of %2 (%3) in %4",
                         {countedBlocks(history.lostBlocks), history.blocks, bytesText(history.lostBytes), countedFiles(files)}));
    for (const LostFile& file : std::span(history.lostFiles).first(std::min(files, kMaxLostFilesNamed)))
        section.details({Message("%1: %2, from %3 on, with node %4%select{|; its task made it again}5",
                                 {layout.fileName(file.file), countedBlocks(file.blocks), seconds(file.at.seconds()),
                                  layout.platform->node(file.with).name, file.madeAgain})});
    if (files > kMaxLostFilesNamed) section.details({Message("and %1 more", {files - kMaxLostFilesNamed})});
}

void addFileSystemRows(ReportTable& table, const StorageHistory& history) {
    const StorageSample& last = history.series.back();
    const double read = history.localBytes + history.rackBytes + history.remoteBytes;
    const auto share = [&](double bytes) { return percentOf(bytes / std::max(read, 1.0)); };
    if (read > 0)
        table.add(
            {Text("read from"), Message("own disk %1, own rack %2, other racks %3",
                                        {share(history.localBytes), share(history.rackBytes), share(history.remoteBytes)})});
    if (history.degradedReads > 0)
        table.add({Text("degraded reads"), Message("%1 parity %plural{unit|units}1", {history.degradedReads})});
    table.add(
        {Text("at the end"), Message("%1 in %2; the fullest node has %3 times the mean",
                                     {countedBlocks(history.blocks), bytesText(history.usedBytes), figure(history.skew, 3)})});
    if (history.deadNodes > 0)
        table.add({Text("declared dead"), Message("%1 %plural{node|nodes}1, after %2 of silence",
                                                  {history.deadNodes, seconds(history.detection.value_or(0))})});
    if (history.peakUnderReplicated > 0)
        table.add({Text("under-replicated"),
                   Message("at most %1, %2 at the end; some for %3",
                           {countedBlocks(history.peakUnderReplicated), last.underReplicated, seconds(history.exposedSeconds)})});
    if (history.peakMissing > 0)
        table.add(
            {Text("unavailable"), Message("at most %1, %2 at the end", {countedBlocks(history.peakMissing), last.missing})});
    if (history.repairBytes > 0)
        table.add({Text("repaired"),
                   Message("%1 in %2, with %3 of traffic", {countedCopies(history.repairedCopies), seconds(history.repairSeconds),
                                                            bytesText(history.repairBytes)})});
    if (history.surplusCopies > 0) table.add({Text("deleted as surplus"), countedCopies(history.surplusCopies)});
    if (history.corruptCopies > 0)
        table.add({Text("corrupt"),
                   Message("%1, %2 found by checksums", {countedCopies(history.corruptCopies), history.condemnedCopies})});
    if (history.balancedBytes > 0) table.add({Text("balanced"), bytesText(history.balancedBytes)});
    if (history.nameServerDownSeconds > 0)
        table.add({Text("no name server"), Message(Text("for %1", "duration"), {seconds(history.nameServerDownSeconds)})});
}

ReportTable storageTable(const StorageLayout& layout, const StorageHistory& history) {
    ReportTable table = ReportTable::ofFacts(Text("storage"));
    const auto files = [](std::uint32_t count, double bytes, double took) {
        return Message("%1, %2, %3 per file", {countedFiles(count), bytesText(bytes), seconds(took / count)});
    };
    if (history.writes > 0)
        table.add(
            {Text("written"), Message("%1; the last at %2", {files(history.writes, history.writtenBytes, history.writeSeconds),
                                                             seconds(history.lastWrite.seconds())})});
    if (history.reads > 0) table.add({Text("read", "storage"), files(history.reads, history.readBytes, history.readSeconds)});
    if (history.failedReads > 0) table.add({Text("failed reads"), history.failedReads});
    if (history.wrongReads > 0) table.add({Text("reads of corrupt data"), history.wrongReads});
    if (layout.fileSystem) addFileSystemRows(table, history);
    if (!layout.objectStore) return table;
    const bool hasCache = layout.objectStore->cache > 0;
    const ObjectTraffic& objects = history.objects;
    table.add({Text("requests"), Message("%1 GET, %2 PUT", {objects.gets, objects.puts})});
    if (objects.throttled > 0) table.add({Text("throttled"), countedFiles(objects.throttled)});
    if (hasCache) table.add({Text("cache hits"), percentOf(objects.hitRate()) + ", " + bytesText(objects.hitBytes)});
    table.add({Text("stored at the end"), bytesText(objects.storedBytes)});
    return table;
}

}  // namespace

ReportSection storageSection(const std::optional<Spec>& use, const StorageLayout& layout, const StorageHistory& history) {
    ReportSection section(Text("Storage"));
    section.table(storageTable(layout, history));
    if (layout.fileSystem) sayDataLoss(section, layout, history);
    ReportTable lost({{"name"}, {"at"}, {"node"}, {"blocks"}, {"madeAgain"}});
    for (const LostFile& file : std::span(history.lostFiles).first(std::min(history.lostFiles.size(), kMaxStorageRows)))
        lost.add({layout.fileName(file.file), file.at, layout.platform->node(file.with).name, file.blocks, file.madeAgain});
    ReportValue& data = section.data["storage"];
    if (use) data["use"] = use->text();
    data["dataLoss"] = !history.lostFiles.empty();
    data["lostFiles"] = lost.data();
    data["recoveries"] = storageRecoveriesData(history, *layout.platform);
    data["series"] = storageSeriesData(history.series);
    return section;
}

}  // namespace loom

#include "core/features/storage/storage_measures.h"

#include <iterator>
#include <type_traits>

#include "core/features/storage/storage_layout.h"

namespace loom {

namespace {

template <auto figure>
std::optional<double> ofStore(const RunMeasures& of) {
    const StorageHistory* history = measuredStorage(of);
    if (history == nullptr) return std::nullopt;
    if constexpr (std::is_member_pointer_v<decltype(figure)>)
        return history->*figure;
    else
        return figure(*history);
}

template <auto figure>
std::optional<double> ofFileSystem(const RunMeasures& of) {
    return measuredStorage(of) != nullptr && of.run().scenario->part<StorageLayout>()->fileSystem ? ofStore<figure>(of)
                                                                                                  : std::nullopt;
}

std::optional<double> storeRatio(double part, double whole) { return whole > 0 ? std::optional(part / whole) : std::nullopt; }

using Stored = StorageHistory;
double anyDataLoss(const Stored& of) { return of.lostBlocks > 0 ? 1 : 0; }
double lostFileCount(const Stored& of) { return static_cast<double>(of.lostFiles.size()); }
std::optional<double> lostBlockShare(const Stored& of) { return storeRatio(of.lostBlocks, of.blocks); }
double lastUnderReplicated(const Stored& of) { return of.series.back().underReplicated; }
double lastMissing(const Stored& of) { return of.series.back().missing; }
std::optional<double> nodeLocalShare(const Stored& of) {
    return storeRatio(of.localBytes, of.localBytes + of.rackBytes + of.remoteBytes);
}
std::optional<double> rackLocalShare(const Stored& of) {
    return storeRatio(of.rackBytes, of.localBytes + of.rackBytes + of.remoteBytes);
}
std::optional<double> meanFileRead(const Stored& of) { return storeRatio(of.readSeconds, of.reads); }
std::optional<double> meanFileWrite(const Stored& of) { return storeRatio(of.writeSeconds, of.writes); }
std::optional<double> lastFileWrite(const Stored& of) {
    return of.writes > 0 ? std::optional(of.lastWrite.seconds()) : std::nullopt;
}

std::optional<double> nameServerMemory(const RunMeasures& of) {
    const StorageLayout* layout = of.run().scenario->part<StorageLayout>().get();
    return layout != nullptr && layout->fileSystem ? std::optional(layout->namespaceBytes()) : std::nullopt;
}

constexpr Text kNeedsStore("the key 'storage' and the records of tasks");
constexpr Text kNeedsBlocks("a file system (the key 'storage') and the records of tasks");

constexpr MeasureDef storeMeasure(const char* name, MeasureUnit unit, Better better, const char* description,
                                  std::optional<double> (*read)(const RunMeasures&), Text needs = kNeedsBlocks) {
    // A run that fails for lost data is what these metrics are to count.
    return {.name = name,
            .unit = unit,
            .better = better,
            .description = description,
            .read = read,
            .needs = needs,
            .countsFailedRuns = true};
}

constexpr MeasureDef kStorageMeasures[] = {
    storeMeasure("dataLoss", MeasureUnit::share, Better::less,
                 "1 if a block was lost, else 0; its mean over seeds is the chance of a loss", ofStore<anyDataLoss>, kNeedsStore),
    storeMeasure("lostBlocks", MeasureUnit::count, Better::less, "blocks of which too few good replicas or units were left",
                 ofFileSystem<&Stored::lostBlocks>),
    storeMeasure("lostShare", MeasureUnit::share, Better::less, "lostBlocks / blocks", ofFileSystem<lostBlockShare>),
    storeMeasure("lostFiles", MeasureUnit::count, Better::less, "files with a lost block", ofFileSystem<lostFileCount>),
    storeMeasure("lostBytes", MeasureUnit::bytes, Better::less, "data in lost blocks", ofFileSystem<&Stored::lostBytes>),
    storeMeasure("blocks", MeasureUnit::count, Better::neither, "blocks of written files, at the end",
                 ofFileSystem<&Stored::blocks>),
    storeMeasure("storedBytes", MeasureUnit::bytes, Better::less, "disk space of all replicas and units, at the end",
                 ofFileSystem<&Stored::usedBytes>),
    storeMeasure("storageSkew", MeasureUnit::number, Better::less, "data of the fullest live node / their mean, at the end",
                 ofFileSystem<&Stored::skew>),
    storeMeasure("underReplicated", MeasureUnit::count, Better::less, "under-replicated but readable blocks, at the end",
                 ofFileSystem<lastUnderReplicated>),
    storeMeasure("peakUnderReplicated", MeasureUnit::count, Better::less, "under-replicated but readable blocks, at most",
                 ofFileSystem<&Stored::peakUnderReplicated>),
    storeMeasure("missingBlocks", MeasureUnit::count, Better::less, "blocks that cannot be read until a node returns, at the end",
                 ofFileSystem<lastMissing>),
    storeMeasure("peakMissingBlocks", MeasureUnit::count, Better::less,
                 "blocks that cannot be read until a node returns, at most", ofFileSystem<&Stored::peakMissing>),
    storeMeasure("exposedSeconds", MeasureUnit::seconds, Better::less, "time in which some block was under-replicated",
                 ofFileSystem<&Stored::exposedSeconds>),
    storeMeasure("unreadableSeconds", MeasureUnit::seconds, Better::less, "time in which some block was missing or lost",
                 ofFileSystem<&Stored::unavailableSeconds>),
    storeMeasure("deadNodes", MeasureUnit::count, Better::less, "times the name server declared a node dead",
                 ofFileSystem<&Stored::deadNodes>),
    storeMeasure("timeToDead", MeasureUnit::seconds, Better::less, "from a node's silence until it is declared dead, mean",
                 ofFileSystem<&Stored::detection>, Text("a file system whose name server declared a node dead")),
    storeMeasure("repairedCopies", MeasureUnit::count, Better::neither, "replicas and units made again",
                 ofFileSystem<&Stored::repairedCopies>),
    storeMeasure("repairBytes", MeasureUnit::bytes, Better::less, "traffic of repairs", ofFileSystem<&Stored::repairBytes>),
    storeMeasure("repairSeconds", MeasureUnit::seconds, Better::less, "from the first repair after a loss to the last, added up",
                 ofFileSystem<&Stored::repairSeconds>),
    storeMeasure("surplusCopies", MeasureUnit::count, Better::less, "replicas and units deleted because there were too many",
                 ofFileSystem<&Stored::surplusCopies>),
    storeMeasure("balancedBytes", MeasureUnit::bytes, Better::less, "traffic of the balancer",
                 ofFileSystem<&Stored::balancedBytes>),
    storeMeasure("corruptCopies", MeasureUnit::count, Better::less,
                 "replicas and units that became corrupt, or were made from such", ofFileSystem<&Stored::corruptCopies>),
    storeMeasure("condemnedCopies", MeasureUnit::count, Better::less, "corrupt replicas and units that a checksum found",
                 ofFileSystem<&Stored::condemnedCopies>),
    storeMeasure("nameServerDownSeconds", MeasureUnit::seconds, Better::less, "time without a name server",
                 ofFileSystem<&Stored::nameServerDownSeconds>),
    storeMeasure("nameServerMemory", MeasureUnit::bytes, Better::less, "150 B for each file and block", nameServerMemory),
    storeMeasure("locality", MeasureUnit::share, Better::more,
                 "of the blocks' bytes that were read, those from the reader's own disk", ofFileSystem<nodeLocalShare>,
                 Text("a read from a file system")),
    storeMeasure("rackLocality", MeasureUnit::share, Better::more,
                 "of the blocks' bytes that were read, those from others in the reader's rack", ofFileSystem<rackLocalShare>,
                 Text("a read from a file system")),
    storeMeasure("degradedReads", MeasureUnit::count, Better::less, "parity units read in place of data units",
                 ofFileSystem<&Stored::degradedReads>),
    storeMeasure("fileReads", MeasureUnit::count, Better::neither, "files read from the store", ofStore<&Stored::reads>,
                 kNeedsStore),
    storeMeasure("failedReads", MeasureUnit::count, Better::less, "reads from the store that broke off",
                 ofStore<&Stored::failedReads>, kNeedsStore),
    storeMeasure("wrongReads", MeasureUnit::count, Better::less, "reads from the store that gave corrupt data",
                 ofStore<&Stored::wrongReads>, kNeedsStore),
    storeMeasure("fileWrites", MeasureUnit::count, Better::neither, "files written to the store", ofStore<&Stored::writes>,
                 kNeedsStore),
    storeMeasure("meanReadTime", MeasureUnit::seconds, Better::less, "of a file from the store", ofStore<meanFileRead>,
                 Text("a read from a store")),
    storeMeasure("meanWriteTime", MeasureUnit::seconds, Better::less, "of a file to the store", ofStore<meanFileWrite>,
                 Text("a write to a store")),
    storeMeasure("lastWrite", MeasureUnit::seconds, Better::less, "when the last file was written to the store",
                 ofStore<lastFileWrite>, Text("a write to a store")),
};

}  // namespace

const StorageHistory* measuredStorage(const RunMeasures& measures) {
    return measures.cached<StorageHistory>([](const Run& run) -> std::optional<StorageHistory> {
        const StorageLayout* layout = run.scenario->part<StorageLayout>().get();
        if (layout == nullptr || !keeps(run.detail, RecordKind::blockChanged)) return std::nullopt;
        return storageHistoryOf(*layout, *run.trace);
    });
}

void addStorageMetrics(Listing<MeasureDef>& metrics) {
    metrics.add("effectiveShare", {std::begin(kStorageMeasures), std::end(kStorageMeasures)});
    addObjectMetrics(metrics);
}

}  // namespace loom

#include "app/features/storage/storage_text.h"

#include "app/models/record_text.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "core/features/storage/object_event.h"
#include "core/features/storage/storage_layout.h"

namespace loom {

QString StorageText::subject(const Record& record, const Scenario& scenario) {
    if (record.kind == RecordKind::storeChanged) return RecordText::node(NodeId(record.subject), *scenario.platform);
    const StorageLayout* layout = scenario.part<StorageLayout>().get();
    const bool ofFile = record.kind == RecordKind::fileChanged || record.kind == RecordKind::objectRequest;
    if (layout == nullptr || record.subject >= (ofFile ? layout->files.size() : layout->blockCount()))
        return QStringLiteral("#%1").arg(record.subject);
    const std::uint32_t index = ofFile ? record.subject : layout->fileOfBlock[record.subject];
    const StoredFile& file = layout->files[index];
    const QString name = file.data.valid() ? RecordText::data(file.data, *scenario.graph) : toQString(layout->fileName(index));
    return ofFile || file.blocks == 1 ? name
                                      : tr("%1, block %2").arg(name, QString::number(record.subject - file.firstBlock + 1));
}

QString StorageText::detail(const Record& record, const Scenario& scenario) {
    const Platform& platform = *scenario.platform;
    if (record.kind == RecordKind::blockChanged) return blockChange(record, platform);
    if (record.kind == RecordKind::blockFlow) return flow(record, platform);
    if (record.kind == RecordKind::storeChanged) return nodeChange(storeChangeOf(record));
    return labelled(RecordText::node(record.from(), platform),
                    record.kind == RecordKind::objectRequest ? objectEvent(record) : fileChange(fileChangeOf(record)));
}

QString StorageText::blockChange(const Record& record, const Platform& platform) {
    const QString node = RecordText::node(record.from(), platform), source = RecordText::node(record.to(), platform);
    switch (blockChangeOf(record)) {
        case BlockChange::written:
            return tr("written on %1").arg(node);
        case BlockChange::repaired:
            return tr("re-replicated on %1, from %2").arg(node, source);
        case BlockChange::moved:
            return tr("moved to %1, from %2").arg(node, source);
        case BlockChange::surplus:
            return tr("deleted on %1: over-replicated").arg(node);
        case BlockChange::dropped:
            return tr("deleted on %1, with its file").arg(node);
        case BlockChange::destroyed:
            return tr("destroyed on %1").arg(node);
        case BlockChange::rotted:
            return tr("corrupt on %1, unnoticed").arg(node);
        case BlockChange::condemned:
            return tr("deleted on %1: its checksum is wrong").arg(node);
        case BlockChange::lost:
            return tr("permanently lost with %1").arg(node);
    }
    return {};
}

QString StorageText::flow(const Record& record, const Platform& platform) {
    const QString causes[] = {tr("reading"), tr("reading parity"), tr("writing"), tr("repair"), tr("balancing")};
    const QString steps[] = {tr("begins"), tr("is done"), tr("is aborted")};
    if (flowCauseOf(record) > FlowCause::balance || flowStepOf(record) > FlowStep::breaks) return {};
    const QString way =
        QStringLiteral("%1 → %2").arg(RecordText::node(record.from(), platform), RecordText::node(record.to(), platform));
    return listed({way, labelled(causes[static_cast<int>(flowCauseOf(record))], steps[static_cast<int>(flowStepOf(record))])});
}

QString StorageText::nodeChange(StoreChange change) {
    switch (change) {
        case StoreChange::back:
            return tr("sends heartbeats again and reports its blocks");
        case StoreChange::silent:
            return tr("sends no more heartbeats");
        case StoreChange::stale:
            return tr("is stale: clients avoid it");
        case StoreChange::dead:
            return tr("is declared dead: its blocks are re-replicated");
        case StoreChange::nameServerUp:
            return tr("is the name server");
        case StoreChange::nameServerDown:
            return tr("is no longer the name server");
    }
    return {};
}

QString StorageText::fileChange(FileChange change) {
    switch (change) {
        case FileChange::writeBegins:
            return tr("begins to write it");
        case FileChange::written:
            return tr("has written it");
        case FileChange::writeBreaks:
            return tr("could not write it");
        case FileChange::readBegins:
            return tr("begins to read it");
        case FileChange::read:
            return tr("has read it");
        case FileChange::readWrong:
            return tr("has read it, with corrupt data");
        case FileChange::readBreaks:
            return tr("could not read it");
    }
    return {};
}

QString StorageText::objectEvent(const Record& record) {
    switch (objectEventOf(record)) {
        case ObjectEvent::get:
            return tr("asks for it in %n request(s)", "", static_cast<int>(record.b));
        case ObjectEvent::put:
            return tr("sends it in %n request(s)", "", static_cast<int>(record.b));
        case ObjectEvent::throttled:
            return tr("waits for the store's limit of requests");
        case ObjectEvent::hit:
            return tr("finds it in its cache");
        case ObjectEvent::cached:
            return tr("keeps it in its cache");
        case ObjectEvent::evicted:
            return tr("drops it from its cache");
    }
    return {};
}

}  // namespace loom

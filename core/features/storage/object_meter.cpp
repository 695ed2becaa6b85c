#include "core/features/storage/object_meter.h"

#include <cassert>

#include "core/features/storage/object_event.h"
#include "core/features/storage/storage_layout.h"
#include "core/model/record/storage_records.h"

namespace loom {

namespace {

class ObjectMeter final : public RecordSink {
public:
    ObjectMeter(const StorageLayout& layout, std::size_t nodes, DataCharges& charges)
        : layout_(layout), nodes_(nodes), charges_(charges) {
        for (const StoredFile& file : layout.files)
            if (file.initial) charges_.store(file.bytes, Time::zero());
    }

    // What tasks read is a transfer, and is charged as one. Other traffic with the store is charged when it is asked for.
    void read(std::size_t, const Record& record) override {
        assert(record.kind == RecordKind::objectRequest || record.kind == RecordKind::fileChanged);
        if (record.subject >= layout_.files.size() || record.a >= nodes_) return;
        const StoredFile& file = layout_.files[record.subject];
        if (record.kind == RecordKind::fileChanged) {
            if (fileChangeOf(record) == FileChange::written) charges_.store(file.bytes, record.time);
            return;
        }
        const bool writes = objectEventOf(record) == ObjectEvent::put;
        if (!writes && objectEventOf(record) != ObjectEvent::get) return;
        charges_.requested(record.b, writes);
        const NodeId client(record.a), server = layout_.objectStore->serverOf(record.subject);
        if (server.valid() && server != client && (writes || !file.data.valid()))
            charges_.carried({record.time, writes ? client : server, writes ? server : client, DataId::none(), file.bytes});
    }

private:
    const StorageLayout& layout_;
    std::size_t nodes_;
    DataCharges& charges_;
};

}  // namespace

std::unique_ptr<RecordSink> makeObjectMeter(const Scenario& scenario, DataCharges& charges) {
    const StorageLayout* layout = scenario.part<StorageLayout>().get();
    if (layout == nullptr || !layout->objectStore) return nullptr;
    return std::make_unique<ObjectMeter>(*layout, scenario.platform->nodeCount(), charges);
}

}  // namespace loom

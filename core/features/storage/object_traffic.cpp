#include "core/features/storage/object_traffic.h"

#include "core/features/storage/object_event.h"
#include "core/features/storage/storage_layout.h"
#include "core/model/record/storage_records.h"

namespace loom {

namespace {

void countObjectEvent(const Record& record, double bytes, ObjectTraffic& traffic) {
    switch (objectEventOf(record)) {
        case ObjectEvent::get:
            traffic.gets += record.b;
            return;
        case ObjectEvent::put:
            traffic.puts += record.b;
            return;
        case ObjectEvent::throttled:
            ++traffic.throttled;
            return;
        case ObjectEvent::hit:
            ++traffic.hits;
            traffic.hitBytes += bytes;
            return;
        case ObjectEvent::evicted:
            ++traffic.evictions;
            return;
        case ObjectEvent::cached:
            return;
    }
}

}  // namespace

ObjectTraffic objectTrafficOf(const StorageLayout& layout, const Trace& trace) {
    ObjectTraffic traffic;
    for (const StoredFile& file : layout.files) traffic.storedBytes += file.initial ? file.bytes : 0;
    for (std::size_t i = 0, count = trace.size(); i < count; ++i) {
        const Record& record = trace[i];
        if (record.subject >= layout.files.size()) continue;
        if (record.kind == RecordKind::objectRequest) countObjectEvent(record, layout.files[record.subject].bytes, traffic);
        if (record.kind != RecordKind::fileChanged) continue;
        if (fileChangeOf(record) == FileChange::written) traffic.storedBytes += layout.files[record.subject].bytes;
        if (fileChangeOf(record) == FileChange::readBegins) ++traffic.reads;
    }
    return traffic;
}

}  // namespace loom

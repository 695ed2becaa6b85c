#include "core/features/storage/object_rules.h"

#include <algorithm>

#include "core/features/storage/object_event.h"
#include "core/features/storage/storage_layout.h"
#include "core/model/record/storage_records.h"

namespace loom {

ObjectRules::ObjectRules(const StorageLayout& layout) : layout_(&layout), down_(layout.platform->nodeCount()) {
    for (const StoredFile& file : layout.files) written_.push_back(file.initial);
}

const char* ObjectRules::readRequest(const Record& record) {
    const ObjectStoreSettings& settings = *layout_->objectStore;
    const double bytes = layout_->files[record.subject].bytes;
    const bool writes = objectEventOf(record) == ObjectEvent::put;
    const double latency = settings.sigma > 0 ? 0 : writes ? settings.putLatency : settings.getLatency;
    const double least = latency + (settings.rate > 0 ? bytes / settings.rate / settings.streams : 0);
    earliest_.try_emplace({record.subject, record.a}, record.time + Time::fromSeconds(std::max(0.0, least * (1 - 1e-9) - 1e-8)));
    const NodeId server = settings.serverOf(record.subject);
    if (down_[record.a] || (server.valid() && down_[server.index()])) return "asks for it while it or the store is down";
    if (record.b != settings.requestsFor(bytes)) return "makes another number of requests than it has parts";
    return writes || written_[record.subject] ? nullptr : "asks for it before it is written";
}

const char* ObjectRules::readCache(const Record& record) {
    Cache& cache = caches_[record.a];
    const double bytes = layout_->files[record.subject].bytes;
    if (objectEventOf(record) == ObjectEvent::cached) {
        if (!earliest_.contains({record.subject, record.a})) return "caches it without having asked for it";
        if (!cache.files.insert(record.subject).second) return "caches it twice";
        cache.bytes += bytes;
        return cache.bytes > layout_->objectStore->cache * (1 + 1e-9) ? "has no space for it in its cache" : nullptr;
    }
    if (!cache.files.contains(record.subject)) return "takes it from a cache that does not have it";
    if (objectEventOf(record) == ObjectEvent::hit) {
        earliest_[{record.subject, record.a}] = record.time;
    } else {
        cache.files.erase(record.subject);
        cache.bytes -= bytes;
    }
    return nullptr;
}

// One node may read a file twice at once, so each end is checked against the first request.
const char* ObjectRules::readFile(const Record& record) {
    if (fileChangeOf(record) != FileChange::read && fileChangeOf(record) != FileChange::written) return nullptr;
    written_[record.subject] = true;
    const auto asked = earliest_.find({record.subject, record.a});
    if (asked == earliest_.end()) return "is done with it without a request";
    return record.time < asked->second ? "is done with it sooner than latency and rate allow" : nullptr;
}

std::string ObjectRules::read(const Record& record) {
    const bool ofLife = record.kind == RecordKind::nodeDown || record.kind == RecordKind::nodeUp;
    if (ofLife && record.subject < down_.size()) down_[record.subject] = record.kind == RecordKind::nodeDown;
    if (record.kind == RecordKind::nodeDown || (record.kind == RecordKind::diskDown && record.a == 0))
        caches_.erase(record.subject);
    if (record.kind != RecordKind::objectRequest && record.kind != RecordKind::fileChanged) return {};
    if (record.subject >= written_.size() || record.a >= down_.size())
        return "a record names a file or a node that the object store has not";
    const char* wrong = nullptr;
    if (record.kind == RecordKind::fileChanged)
        wrong = readFile(record);
    else if (objectEventOf(record) == ObjectEvent::get || objectEventOf(record) == ObjectEvent::put)
        wrong = readRequest(record);
    else if (objectEventOf(record) != ObjectEvent::throttled)
        wrong = readCache(record);
    if (wrong == nullptr) return {};
    return "file " + layout_->fileName(record.subject) + ": node " + layout_->platform->node(NodeId(record.a)).name + " " + wrong;
}

}  // namespace loom

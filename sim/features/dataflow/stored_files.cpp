#include "sim/features/dataflow/stored_files.h"

#include "core/base/ranges.h"
#include "sim/features/dataflow/replica_files.h"

namespace loom {

bool StoredFiles::takesWriter(DataId data) const {
    return !writes_.contains(data) && !store_.writer(data).valid() && store_.state(data) != FileState::readable;
}

void StoredFiles::read(AttemptId attempt, DataId data, JobFiles::ReadThen then) {
    const Place place{data, runtime_.facts(attempt).node};
    reads_[place].readers.push_back({attempt, std::move(then)});
    runtime_.atEnd(attempt, [this, place, attempt](bool) { leave(place, attempt); });
    ask(place);
}

void StoredFiles::ask(Place place) {
    Read& read = reads_[place];
    if (read.asked) return;
    if (isLost(place.first) && !adopted_.contains(place.first)) return answer(place, Reason::outputLost);
    if (store_.state(place.first) != FileState::readable) return;
    read.asked = true;
    read.from = store_.nearest(place.first, place.second);
    store_.read(place.first, place.second);
}

void StoredFiles::answer(Place place, Reason reason) {
    const auto over = reads_.extract(place);
    if (!over) return;
    const NodeId from = reason == Reason::none ? over.mapped().from : NodeId::none();
    const FileRead result{reason, from, localityOf(runtime_.racks(), from, place.second)};
    for (const Reader& reader : over.mapped().readers)
        runtime_.pause(reader.attempt, Time::zero(), [then = reader.then, result] { then(result); });
}

void StoredFiles::leave(Place place, AttemptId attempt) {
    const auto found = reads_.find(place);
    if (found == reads_.end()) return;
    ranges::erase_if(found->second.readers, [attempt](const Reader& reader) { return reader.attempt == attempt; });
    if (!found->second.readers.empty()) return;
    reads_.erase(found);
    store_.cancelRead(place.first, place.second);
}

void StoredFiles::write(AttemptId attempt, DataId data, SystemRuntime::FlowThen then) {
    writes_.emplace(data, Write{attempt, std::move(then)});
    store_.write(data, runtime_.facts(attempt).node);
    runtime_.atEnd(attempt, [this, data, attempt](bool) {
        const auto found = writes_.find(data);
        if (found == writes_.end() || found->second.attempt != attempt) return;
        writes_.erase(found);
        store_.cancelWrite(data);
    });
}

void StoredFiles::adopt(DataId data, NodeId node) {
    if (store_.state(data) == FileState::readable) return;
    adopted_[data] = node;
    writes_.erase(data);
    store_.cancelWrite(data);
    store_.write(data, node);
}

void StoredFiles::reviewWrite(DataId data) {
    if (store_.writer(data).valid()) return;
    const bool written = store_.state(data) != FileState::absent;
    if (const auto adopted = adopted_.find(data); adopted != adopted_.end()) {
        if (written || runtime_.nodes().isDown(adopted->second))
            adopted_.erase(adopted);
        else
            store_.write(data, adopted->second);
    }
    const auto write = writes_.extract(data);
    if (!write) return;
    if (written)
        runtime_.note(amountRecord(RecordKind::flowSize, runtime_.facts(write.mapped().attempt).task.value,
                                   runtime_.graph().dataBytes(data), kWrittenToStore));
    const Reason reason = written ? Reason::none : Reason::outputLost;
    runtime_.pause(write.mapped().attempt, Time::zero(), [then = write.mapped().then, reason] { then(reason); });
}

void StoredFiles::settle() {
    for (const StoreNews& news : store_.takeNews()) {
        const Place place{news.data, news.node};
        if (news.what == StoreNews::What::arrived) {
            answer(place, Reason::none);
            continue;
        }
        if (news.what != StoreNews::What::broke) reviewWrite(news.data);
        if (const auto found = reads_.find(place); found != reads_.end()) found->second.asked = false;
        std::vector<Place> waiting;
        for (auto at = reads_.lower_bound({news.data, NodeId(0)}); at != reads_.end() && at->first.first == news.data; ++at)
            waiting.push_back(at->first);
        for (const Place& each : waiting) ask(each);
    }
}

Message StoredFiles::trouble() const {
    const auto waits = ranges::find_if(reads_, [](const auto& each) { return !each.second.asked; });
    return waits == reads_.end() ? store_.trouble() : Message("file %1 cannot be read", {store_.name(waits->first.first)});
}

}  // namespace loom

#include "core/results/trace/wrong_results.h"

#include "core/model/record/storage_records.h"

namespace loom {

void WrongResults::read(const Record& record) {
    switch (record.kind) {
        case RecordKind::resultCorrupted:
            running_[{record.task(), record.extra}] = record.task();
            return;
        case RecordKind::computeBegin:
            return begin(record);
        case RecordKind::computeEnd:
            committed_.erase(record.task());
            if (const auto wrong = running_.extract({record.task(), record.extra})) committed_[record.task()] = wrong.mapped();
            return;
        case RecordKind::computeFailed:
        case RecordKind::computeStopped:
            running_.erase({record.task(), record.extra});
            return;
        case RecordKind::transferCorrupted:
            arrivesWrong_ = true;
            return;
        case RecordKind::transferEnd:
            if (std::exchange(arrivesWrong_, false) ||
                (record.extra != kReadFromStore && copies_.contains({record.data(), record.from()})))
                copies_.emplace(record.data(), record.to());
            return;
        case RecordKind::transferLost:
            arrivesWrong_ = false;
            return;
        case RecordKind::dataLost:
            copies_.erase({record.data(), record.node()});
            return;
        default:
            return;
    }
}

void WrongResults::begin(const Record& record) {
    if (committed_.empty() && copies_.empty()) return;
    const std::pair attempt(record.task(), record.extra);
    for (const TaskId parent : graph_->predecessors(record.task()))
        if (isWrong(parent)) running_.emplace(attempt, parent);
    for (const DataId data : graph_->inputs(record.task()))
        if (copies_.contains({data, record.node()})) running_.emplace(attempt, TaskId::none());
}

}  // namespace loom

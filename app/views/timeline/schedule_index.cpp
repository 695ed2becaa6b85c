#include "app/views/timeline/schedule_index.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "app/session/engine/job_ledger.h"
#include "app/state/view_extensions.h"
#include "core/base/ranges.h"
#include "core/model/record/record_scan.h"
#include "core/scenario/cluster/check_devices.h"

namespace loom {

namespace {
constexpr std::size_t kCheckpointRecords = 4096;
}

ScheduleIndex::ScheduleIndex(RunPtr run, std::vector<std::uint32_t> groups)
    : model_(std::move(run)),
      style_(firstAnswer(viewExtensions(), &ViewExtensions::makeAttemptStyle, model_)),
      lost_(model_, style_.get(), scenario().platform->slotsPerCore()),
      failures_(model_.run()),
      groups_(std::move(groups)),
      groupEnds_(groups_.size()),
      curves_(2 * (std::size_t{std::ranges::max(groups_)} + 1)),
      waits_(isOfJobs(scenario()) ? scenario().graph->taskCount() : 0),
      checkpoints_(1) {
    for (auto next = static_cast<std::uint32_t>(groups_.size()); next > 0; --next)
        groupEnds_[next - 1] = next < groups_.size() && groups_[next] == groups_[next - 1] ? groupEnds_[next] : next;
    if (!scenario().system && !recordsDevicePhases(scenario())) return;
    phases_.emplace(model_, groups_);
    if (scenario().system) stages_.emplace(model_, *phases_);
}

QStringList ScheduleIndex::labelsOf(TaskId task) const {
    constexpr std::size_t kLongestName = 400;  // bytes
    const std::string name = aliases_.nameOf(scenario().graph->name(task).substr(0, kLongestName));
    QStringList labels;
    // The name begins with that of its workload, which only a colour can replace.
    if (scenario().members.size() > 1 && colorBy() != ColorBy::workload) labels << QString::fromStdString(name);
    for (const std::string& form :
         picture::shorterForms(names_.of(name, scenario().graph->kindName(scenario().graph->kind(task)))))
        labels << QString::fromStdString(form);
    return labels;
}

bool ScheduleIndex::update(std::size_t records) {
    const std::size_t firstRecord = model_.read(), firstBar = model_.bars().size();
    const Time from = model_.readEnd();
    const bool isBehind = model_.update(records);
    if (model_.read() == firstRecord) return false;
    for (const Bar& bar : std::span(model_.bars()).subspan(firstBar)) {
        open_.push_back(model_.indexOf(bar));
        if (bar.task.valid()) lastWaitGroup_ = std::max(lastWaitGroup_, model_.groupOf(bar, bar.node, ColorBy::wait));
        if (bar.isCopy) copies_.push_back(open_.back());
    }
    lost_.expect(open_);
    foldRecords(firstRecord, model_.read());
    failures_.readUntil(model_.read());
    extendCurves(from);
    for (std::size_t node = 0; node < groups_.size() && !hasTransferBars_; ++node)
        hasTransferBars_ =
            ranges::any_of(model_.transfers(NodeId(node)).within(from, Time::never()), [&](const TransferTimes::Span& span) {
                return needsTransferBar(NodeId(node), span.begin, std::min(span.end, model_.readEnd()));
            });
    return isBehind;
}

void ScheduleIndex::foldRecords(std::size_t begin, std::size_t end) {
    const auto kinds = RecordKindSet::allBut({RecordKind::partHeld, RecordKind::transferBegin});
    while (begin < end) {
        const std::size_t stop = std::min(end, checkpoints_.size() * kCheckpointRecords);
        for (const Record& record : RecordScan(*model_.run()->trace, kinds, begin, stop)) {
            if (style_) style_->fold(record);
            lost_.fold(record);
            if (phases_) phases_->fold(record);
            if (stages_) stages_->fold(record);
            countWaiting(record);
            count(record, counts_);
        }
        if (stop % kCheckpointRecords == 0) checkpoints_.push_back(counts_);
        begin = stop;
    }
}

bool ScheduleIndex::needsTransferBar(NodeId node, Time begin, Time end) const {
    if (end <= begin || model_.rowCount(node) == 0) return false;
    const Bar* bar = model_.rowCount(node) == 1 ? model_.barAt(node, 0, begin) : nullptr;
    return bar == nullptr || bar->kind != BarKind::held || bar->end < end;
}

// Adds the time between `from` and the end of what is read. The bars are in order of their begin, so only ends need sorting.
void ScheduleIndex::extendCurves(Time from) {
    struct End {
        Time at;
        const Bar* bar;
    };
    const Time to = model_.readEnd();
    std::vector<End> ends;  // a heap with the earliest on top
    const auto endUntil = [&](Time time) {
        for (; !ends.empty() && ends.front().at <= time; ends.pop_back()) {
            changeCurves(*ends.front().bar, ends.front().at, -1);
            std::ranges::pop_heap(ends, std::greater(), &End::at);
        }
    };
    for (const std::uint32_t index : open_) {
        const Bar& bar = model_.bars()[index];
        if (bar.end > bar.begin && bar.kind != BarKind::down) uses_ |= 1u << static_cast<unsigned>(GanttModel::useOf(bar));
        if (bar.kind == BarKind::held || bar.end <= from || model_.rowCount(bar.node) == 0) continue;
        if (bar.kind == BarKind::down && isByAutoscaler(bar.down)) continue;
        endUntil(bar.begin);
        changeCurves(bar, std::max(bar.begin, from), 1);
        ends.push_back({bar.end, &bar});
        std::ranges::push_heap(ends, std::greater(), &End::at);
    }
    endUntil(Time::never());
    ranges::erase_if(open_, [&](std::uint32_t index) { return model_.bars()[index].end < to; });
}

void ScheduleIndex::changeCurves(const Bar& bar, Time at, std::int64_t sign) {
    model_.forRangesOf(bar, [&](const PartRange& range) {
        for (std::uint32_t node = range.firstNode; node < range.endNode; node = groupEnds_[node]) {
            const std::uint32_t nodes = std::min(groupEnds_[node], range.endNode) - node;
            curves_[2 * std::size_t{groups_[node]} + (bar.kind == BarKind::down ? 1 : 0)].change(at, sign * nodes * range.lanes);
        }
    });
}

void ScheduleIndex::countWaiting(const Record& record) {
    // A job that starts at once has not waited.
    if (std::exchange(waitingSince_, record.time) < record.time) maxWaiting_ = std::max(maxWaiting_, nowWaiting_);
    const bool joins = record.kind == RecordKind::taskReady;
    const bool leaves =
        record.kind == RecordKind::computeBegin || record.kind == RecordKind::taskRetry || record.kind == RecordKind::taskDropped;
    if (!joins && !leaves) return;
    if (record.subject >= waits_.size() || waits_[record.subject] == joins) return;
    waits_[record.subject] = joins;
    nowWaiting_ += joins ? 1 : -1;
    waiting_.change(record.time, joins ? 1 : -1);
}

void ScheduleIndex::count(const Record& record, Counts& counts) const {
    if (record.kind == RecordKind::computeEnd) ++counts.tasksDone;
    if (record.kind == RecordKind::transferEnd && record.data().index() < scenario().graph->dataCount())
        counts.bytesMoved += scenario().graph->dataBytes(record.data());
}

ScheduleIndex::Counts ScheduleIndex::countsUntil(Time time) const {
    const Trace& trace = *model_.run()->trace;
    const std::size_t end = std::min(model_.read(), trace.upperBound(time));
    Counts counts = checkpoints_[end / kCheckpointRecords];
    for (std::size_t i = end - end % kCheckpointRecords; i < end; ++i) count(trace[i], counts);
    return counts;
}

}  // namespace loom

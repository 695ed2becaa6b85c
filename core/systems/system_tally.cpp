#include <algorithm>
#include <cmath>

#include "core/model/record/storage_records.h"
#include "core/systems/system_figures.h"

namespace loom {

namespace {

void changeStage(std::vector<StageTotals>& rows, const Record& record) {
    if (record.subject >= rows.size() || record.extra > static_cast<std::uint16_t>(StageChange::skipped)) return;
    StageTotals& row = rows[record.subject];
    row.state = static_cast<StageChange>(record.extra);
    if (row.state != StageChange::submitted) {
        row.ended = record.time;
        return;
    }
    row.submitted = std::min(row.submitted, record.time);
    ++row.submissions;
}

template <class Totals>
void setGauge(Totals& totals, const Record& record) {
    totals.last[record.extra] = amountOf(record);
    totals.peaks[record.extra] = std::max(totals.peaks[record.extra], amountOf(record));
}

void addArrival(StageTotals& row, std::size_t purpose, double bytes, Time begun, Time ended, bool remote) {
    row.firstFlow[purpose] = row.bytes[purpose] == 0 ? begun : std::min(row.firstFlow[purpose], begun);
    row.lastFlow[purpose] = ended;
    row.bytes[purpose] += bytes;
    if (remote) row.remoteBytes[purpose] += bytes;
}

}  // namespace

SystemTally::SystemTally(const SystemPlan& plan) : plan_(plan), committed_(plan.graph->taskCount()), failed_(committed_) {
    totals_.stages.resize(plan.graph->kindCount());
    totals_.jobs.resize(plan.jobs.size());
    totals_.applied.resize(plan.system->words.rules.size());
    totals_.peaks.resize(plan.system->words.gauges.size());
    totals_.last = totals_.peaks;
    totals_.nodes.resize(plan.platform->nodeCount(), {totals_.peaks, totals_.last});
    if (plan.holdsIdleCores) totals_.rankSeconds.resize(plan.graph->taskCount());
    totals_.own = plan.tally();
}

template <class Change>
void SystemTally::change(std::uint32_t task, Change apply) {
    apply(totals_.all);
    if (task < committed_.size()) apply(totals_.stages[plan_.graph->kind(TaskId(task)).index()]);
}

void SystemTally::read(const Record& record) {
    if (totals_.own != nullptr) totals_.own->read(records_++, record);
    switch (record.kind) {
        case RecordKind::computeBegin:
        case RecordKind::phaseEntered:
        case RecordKind::resultChecked:
        case RecordKind::computeEnd:
        case RecordKind::computeFailed:
        case RecordKind::computeStopped:
            return readAttempt(record);
        case RecordKind::flowSize:
        case RecordKind::flowBegin:
        case RecordKind::flowEnd:
            return readFlow(record);
        case RecordKind::transferEnd: {
            if (record.extra != kReadFromStore || record.subject >= plan_.graph->dataCount()) return;
            const auto readers = plan_.graph->consumers(record.data());
            return change(readers.empty() ? Record::kNone : readers[0].value, [&](StageTotals& row) {
                addArrival(row, static_cast<std::size_t>(FlowPurpose::input), plan_.graph->dataBytes(record.data()), record.time,
                           record.time, record.a != record.b);
            });
        }
        case RecordKind::ruleApplied:
            if (record.extra < totals_.applied.size()) ++totals_.applied[record.extra];
            return;
        case RecordKind::gaugeSet:
            if (record.extra >= totals_.peaks.size() || !std::isfinite(amountOf(record))) return;
            setGauge(totals_, record);
            if (record.subject < totals_.nodes.size()) setGauge(totals_.nodes[record.subject], record);
            return;
        case RecordKind::stageChanged:
            return changeStage(totals_.stages, record);
        case RecordKind::jobChanged:
            return changeStage(totals_.jobs, record);
        default:
            return;
    }
}

void SystemTally::readAttempt(const Record& record) {
    if (record.subject >= committed_.size()) return;
    if (record.kind == RecordKind::computeBegin) {
        attempts_[{record.subject, record.extra}] = {record.time, record.time};
        return change(record.subject, [&](StageTotals& row) {
            ++row.attempts;
            row.firstBegin = std::min(row.firstBegin, record.time);
        });
    }
    const auto found = attempts_.find({record.subject, record.extra});
    if (found == attempts_.end()) return;
    OpenAttempt& attempt = found->second;
    if (attempt.phase < kAttemptPhases) {
        const double seconds = (record.time - attempt.since).seconds();
        change(record.subject, [&](StageTotals& row) { row.phaseSeconds[attempt.phase] += seconds; });
        if (plan_.holdsIdleCores) totals_.rankSeconds[record.subject][attempt.phase] += seconds;
    }
    attempt.since = record.time;
    attempt.phase = record.b;
    if (record.kind == RecordKind::phaseEntered) return;
    endAttempt(record, (record.time - attempt.begun).seconds());
    attempts_.erase(found);
}

void SystemTally::endAttempt(const Record& record, double seconds) {
    if (record.kind == RecordKind::resultChecked)  // a vote, whose computeStopped follows
        return change(record.subject, [&](StageTotals& row) {
            row.busySeconds += seconds;
            row.longestSeconds = std::max(row.longestSeconds, seconds);
        });
    if (record.kind == RecordKind::computeFailed) failed_[record.subject] = true;
    if (record.kind != RecordKind::computeEnd)
        return change(record.subject, [&](StageTotals& row) {
            ++(record.kind == RecordKind::computeFailed ? row.failed : row.stopped);
            row.wastedSeconds += seconds;
        });
    change(record.subject, [&](StageTotals& row) {
        ++row.commits;
        row.redone += committed_[record.subject] ? 1U : 0U;
        row.repeated += committed_[record.subject] || failed_[record.subject] ? 1U : 0U;
        row.busySeconds += seconds;
        row.longestSeconds = std::max(row.longestSeconds, seconds);
        row.lastCommit = record.time;
    });
    committed_[record.subject] = true;
    if (record.a < totals_.nodes.size()) ++totals_.nodes[record.a].commits[plan_.graph->kind(record.task())];
}

void SystemTally::readFlow(const Record& record) {
    if (record.kind == RecordKind::flowSize) {
        next_ = {record.subject, std::isfinite(amountOf(record)) ? amountOf(record) : 0};
        if (record.extra != kWrittenToStore) return;
        return change(next_.task, [&](StageTotals& row) {
            addArrival(row, static_cast<std::size_t>(FlowPurpose::output), next_.bytes, record.time, record.time, false);
        });
    }
    if (record.kind == RecordKind::flowBegin) {
        flows_[record.subject] = {next_.task, next_.bytes, static_cast<std::size_t>(flowPurposeOf(record)), record.time};
        return;
    }
    const auto found = flows_.find(record.subject);
    if (found == flows_.end()) return;
    const OpenFlow flow = std::exchange(found->second, {});
    if (flow.purpose >= kFlowPurposes || record.extra != static_cast<std::uint16_t>(Reason::none)) return;
    change(flow.task,
           [&](StageTotals& row) { addArrival(row, flow.purpose, flow.bytes, flow.begun, record.time, record.a != record.b); });
}

}  // namespace loom

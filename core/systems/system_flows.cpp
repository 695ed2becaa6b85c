#include "core/systems/system_flows.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

constexpr double kLongestFlowDelay = 1e9;  // s

void readFlowTerms(const Record& record, FlowTerms& terms) {
    const double amount = std::isfinite(amountOf(record)) ? std::max(amountOf(record), 0.0) : 0;
    if (record.kind == RecordKind::amountNoted) {
        if (record.subject == static_cast<std::uint32_t>(FlowAmount::maxRate)) terms.maxRate = amount;
        if (record.subject == static_cast<std::uint32_t>(FlowAmount::delay))
            terms.delay = static_cast<float>(std::min(amount, kLongestFlowDelay));
        if (record.subject == static_cast<std::uint32_t>(FlowAmount::receiver) && amount < Record::kNone)
            terms.receiver = TaskId(static_cast<std::uint32_t>(amount));
    } else if (record.kind == RecordKind::flowSize) {
        terms.task = record.task();
        terms.bytes = amount;
        terms.streams = std::max<std::uint16_t>(record.extra, 1);
    } else if (record.kind == RecordKind::flowBegin) {
        terms.number = record.subject;
        terms.purpose = flowPurposeOf(record);
        terms.disks = flowDisksOf(record);
    } else {
        terms = {};
    }
}

}  // namespace

FlowTerms flowTermsAt(const Trace& trace, std::size_t index) {
    constexpr std::size_t kMaxBefore = 4;  // three amounts and the size
    std::size_t first = index;
    while (first > 0 && index - first < kMaxBefore &&
           (trace[first - 1].kind == RecordKind::flowSize || trace[first - 1].kind == RecordKind::amountNoted))
        --first;
    FlowTerms terms;
    for (; first <= index; ++first) readFlowTerms(trace[first], terms);
    return terms;
}

std::optional<SystemFlow> FlowReader::readFlow(const Record& record) {
    readFlowTerms(record, next_);
    if (record.kind == RecordKind::flowBegin) {
        const auto [at, isNew] =
            open_.try_emplace(record.subject, SystemFlow{std::exchange(next_, {}), record.from(), record.to(), record.time});
        return isNew ? std::optional(at->second) : std::nullopt;
    }
    if (record.kind != RecordKind::flowEnd) return std::nullopt;
    const auto found = open_.find(record.subject);
    if (found == open_.end() || found->second.from != record.from() || found->second.to != record.to()) return std::nullopt;
    SystemFlow flow = open_.extract(found).mapped();
    flow.end = record.time;
    flow.arrived = record.extra == static_cast<std::uint16_t>(Reason::none);
    return flow;
}

std::vector<SystemFlow> flowsBetweenNodes(const Trace& trace, std::size_t records, std::size_t nodes) {
    std::vector<SystemFlow> flows;
    FlowReader reader;
    for (std::size_t i = 0; i < records; ++i)
        if (const std::optional<SystemFlow> flow = reader.read(trace[i]); flow && trace[i].kind == RecordKind::flowEnd)
            flows.push_back(*flow);
    for (const auto& [number, flow] : reader.open()) {
        flows.push_back(flow);
        flows.back().end = trace[records - 1].time;
    }
    ranges::erase_if(flows, [nodes](const SystemFlow& flow) {
        return flow.from == flow.to || flow.from.index() >= nodes || flow.to.index() >= nodes;
    });
    stableSort(flows, [](const SystemFlow& a, const SystemFlow& b) { return a.begin < b.begin; });
    return flows;
}

std::vector<PhaseStretch> phaseStretches(const Trace& trace) {
    std::vector<PhaseStretch> stretches;
    std::map<std::pair<std::uint32_t, std::uint16_t>, PhaseStretch> open;  // by task and attempt
    const auto close = [&](PhaseStretch stretch, Time end) {
        stretch.end = end;
        if (stretch.begin < end) stretches.push_back(stretch);
    };
    const std::size_t count = trace.size();
    for (std::size_t i = 0; i < count; ++i) {
        const Record& record = trace[i];
        const bool begins = record.kind == RecordKind::computeBegin;
        const bool enters = record.kind == RecordKind::phaseEntered && record.b < kAttemptPhases;
        const bool ends = record.kind == RecordKind::computeEnd || record.kind == RecordKind::computeFailed ||
                          record.kind == RecordKind::computeStopped;
        if (!begins && !enters && !ends) continue;
        const auto before = open.extract({record.subject, record.extra});
        if (before) close(before.mapped(), record.time);
        const AttemptPhase phase = enters ? static_cast<AttemptPhase>(record.b) : AttemptPhase::starting;
        if (begins || (enters && before))
            open[{record.subject, record.extra}] = {record.task(), record.extra, phase, record.time};
    }
    for (const auto& [key, stretch] : open) close(stretch, trace[count - 1].time);
    stableSort(stretches, [](const PhaseStretch& a, const PhaseStretch& b) {
        return std::pair(a.task, a.attempt) < std::pair(b.task, b.attempt);
    });
    return stretches;
}

std::span<const PhaseStretch> phasesOf(std::span<const PhaseStretch> all, TaskId task, std::uint16_t attempt) {
    const auto [first, last] = std::equal_range(
        all.begin(), all.end(), PhaseStretch{task, attempt},
        [](const auto& a, const auto& b) { return std::pair(a.task, a.attempt) < std::pair(b.task, b.attempt); });
    return {first, last};
}

}  // namespace loom

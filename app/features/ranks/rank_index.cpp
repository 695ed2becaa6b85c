#include "app/features/ranks/rank_index.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

constexpr std::size_t kMaxRankGroups = 16;  // leaves each group a line of text in a low window

void orderRankRows(RankIndex& index) {
    const TaskGraph& graph = *index.run->scenario->graph;
    const Scenario& scenario = *index.run->scenario;
    for (std::size_t rank = 0; rank < graph.taskCount(); ++rank)
        if (simulatedFor(scenario, TaskId(rank)) == TaskId(rank)) index.rankOfRow.emplace_back(rank);
    if (index.isByKind) stableSort(index.rankOfRow, {}, [&](TaskId rank) { return graph.kind(rank); });
    index.rowOfRank.resize(graph.taskCount());
    index.spansBefore = {0};
    for (std::uint32_t row = 0; row < index.rankOfRow.size(); ++row) {
        index.rowOfRank[index.rankOfRow[row].index()] = row;
        index.spansBefore.push_back(index.spansBefore.back() + index.historyOf(row).spans.size());
    }
    index.ranksOfRow.resize(index.rankOfRow.size());
    for (std::size_t rank = 0; rank < graph.taskCount(); ++rank) {
        index.rowOfRank[rank] = index.rowOfRank[simulatedFor(scenario, TaskId(rank)).index()];
        ++index.ranksOfRow[index.rowOfRank[rank]];
    }
}

// A group ends where the task kind changes, or at a node boundary once it has its share of the ranks.
void groupRankRows(RankIndex& index) {
    const TaskGraph& graph = *index.run->scenario->graph;
    const std::size_t rows = index.rankOfRow.size(), least = (rows + kMaxRankGroups - 1) / kMaxRankGroups;
    const auto beginsGroup = [&](std::uint32_t row) {
        if (index.isByKind) return graph.kind(index.rankOfRow[row]) != graph.kind(index.rankOfRow[row - 1]);
        return index.groups.back().rows >= least && index.nodeOf(row, Time::zero()) != index.nodeOf(row - 1, Time::zero());
    };
    for (std::uint32_t row = 0; row < rows; ++row) {
        if (row == 0 || beginsGroup(row)) index.groups.push_back({row});
        ++index.groups.back().rows;
    }
}

void sumRankGroup(const RankIndex& index, RankGroup& group) {
    struct Change {
        Time at;
        LaneCurve* curve;
        int ranks;
    };
    std::vector<Change> changes;
    for (std::uint32_t row = group.firstRow; row < group.firstRow + group.rows; ++row)
        for (const RankSpan& span : index.historyOf(row).spans) {
            LaneCurve* curve = span.state == RankSpan::State::down ? &group.down
                               : span.state == RankSpan::State::stopped
                                   ? &group.phases[static_cast<std::size_t>(AttemptPhase::restarting)]
                                   : &group.phases[static_cast<std::size_t>(span.phase)];
            changes.push_back({span.begin, curve, 1});
            if (!span.end.isNever()) changes.push_back({span.end, curve, -1});
        }
    stableSort(changes, [](const Change& a, const Change& b) { return a.at < b.at; });
    for (const Change& change : changes) change.curve->change(change.at, change.ranks);
}

void noteRankLooks(RankIndex& index) {
    for (std::uint32_t row = 0; row < index.rankOfRow.size(); ++row) {
        const RankHistory& rank = index.historyOf(row);
        for (const RankSpan& span : rank.spans)
            (span.state == RankSpan::State::down      ? index.hasDown
             : span.state == RankSpan::State::stopped ? index.hasStopped
                                                      : index.hasPhase[static_cast<std::size_t>(span.phase)]) = true;
        for (const TalkSpan& span : rank.talk) (span.isExposed ? index.hasExposed : index.hasHidden) = true;
    }
}

bool interruptsSteps(const RankSpan& span) {
    return span.state != RankSpan::State::running || span.phase == AttemptPhase::repeating ||
           span.phase == AttemptPhase::saving || span.phase == AttemptPhase::restarting || span.phase == AttemptPhase::loading;
}

// A step begins with the first forward pass after an update. If the weights are updated elsewhere, every forward pass begins one.
std::vector<TimeInterval> stepsOfRank(const std::vector<RankSpan>& spans, Time end) {
    const bool updates = ranges::find(spans, AttemptPhase::updating, &RankSpan::phase) != spans.end();
    std::vector<TimeInterval> steps;
    bool isInStep = false, mayEnd = false;
    for (const RankSpan& span : spans) {
        if (interruptsSteps(span)) {
            isInStep = false;
            continue;
        }
        if (span.phase == AttemptPhase::forward && (!isInStep || mayEnd)) {
            steps.push_back({span.begin, span.begin});
            isInStep = true;
            mayEnd = false;
        }
        mayEnd = mayEnd || span.phase == (updates ? AttemptPhase::updating : AttemptPhase::backward);
        if (isInStep) steps.back().end = std::min(span.end, end);
    }
    return steps;
}

// Without passes, what comes before the first repetition is the step.
std::vector<TimeInterval> stepsOfRun(const RankIndex& index) {
    Time repeats;
    for (std::uint32_t row = 0; row < index.rankOfRow.size(); ++row) {
        const std::vector<RankSpan>& spans = index.historyOf(row).spans;
        if (std::vector<TimeInterval> steps = stepsOfRank(spans, index.records.end); !steps.empty()) return steps;
        if (const auto first = ranges::find(spans, AttemptPhase::repeating, &RankSpan::phase); first != spans.end())
            repeats = std::max(repeats, first->begin);
    }
    if (repeats == Time::zero()) return {};
    return {TimeInterval{Time::zero(), repeats}};
}

}  // namespace

NodeId RankIndex::nodeOf(std::uint32_t row, Time time) const {
    const std::vector<RankSpan>& spans = historyOf(row).spans;
    if (spans.empty()) return NodeId::none();
    const auto after = ranges::upper_bound(spans, time, {}, &RankSpan::begin);
    return (after == spans.begin() ? after : after - 1)->node;
}

RankIndexPtr indexRanks(const RunPtr& run, RankGrouping grouping, const Progress* progress) {
    auto index = std::make_shared<RankIndex>(RankIndex{run, readRankRecords(*run, progress)});
    index->isByKind = grouping == RankGrouping::byKind && run->scenario->graph->kindCount() > 1;
    orderRankRows(*index);
    groupRankRows(*index);
    for (RankGroup& group : index->groups)
        if (progress == nullptr || !progress->cancelled()) sumRankGroup(*index, group);
    noteRankLooks(*index);
    index->steps = stepsOfRun(*index);
    for (const std::uint32_t failure : index->records.failures) {
        const Record& down = (*run->trace)[failure];
        index->outages.push_back({down.node(), down.time, static_cast<Reason>(down.a)});
    }
    return index;
}

}  // namespace loom

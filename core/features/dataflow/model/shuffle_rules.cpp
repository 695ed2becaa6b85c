#include "core/features/dataflow/model/shuffle_rules.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "core/base/ranges.h"
#include "core/base/units.h"

namespace loom {

namespace {

// Sums of many outputs differ by rounding.
constexpr double kPartitionTolerance = 1e-6;

}  // namespace

ShuffleRules::ShuffleRules(const SystemPlan& plan, ShuffleFacts facts)
    : plan_(plan), facts_(std::move(facts)), kinds_(plan.platform->nodeCount()), nodes_(plan.platform->nodeCount()) {}

void ShuffleRules::read(std::size_t index, const Record& record) {
    index_ = index;
    if (record.kind == RecordKind::amountNoted && record.subject < amounts_.size()) amounts_[record.subject] = amountOf(record);
    const bool ofNode = record.subject < nodes_.size();
    if (record.kind == RecordKind::flowSize) sized_ = OpenFlow{record.subject, amountOf(record)};
    if (record.kind == RecordKind::flowBegin) beginFlow(index, record);
    if (record.kind == RecordKind::flowEnd) endFlow(index, record);
    if (record.kind == RecordKind::computeEnd) commit(index, record);
    if (record.kind == RecordKind::computeFailed || record.kind == RecordKind::computeStopped)
        fetched_.erase({record.subject, record.a});
    if (record.kind == RecordKind::nodeDown && ofNode) nodes_[record.subject] = {true, index, record.time};
    if (record.kind == RecordKind::nodeUp && ofNode) nodes_[record.subject].down = false;
    if (record.kind == RecordKind::diskDown && ofNode && record.a == 0) kinds_[record.subject].clear();
    if (record.kind == RecordKind::runEnd && record.subject == static_cast<std::uint32_t>(Outcome::finished) && !flows_.empty())
        breaches.push_back(
            {index, "flow", "the run ends as finished, but flow " + std::to_string(flows_.begin()->first) + " goes on"});
}

void ShuffleRules::beginFlow(std::size_t index, const Record& record) {
    const std::optional<OpenFlow> sized = std::exchange(sized_, std::nullopt);
    const auto blame = [&](const char* what) {
        breaches.push_back({index, "flow", "flow " + std::to_string(record.subject) + what});
    };
    if (!sized || !(sized->bytes >= 0) || !std::isfinite(sized->bytes)) return blame(" begins without a size");
    if (record.a >= nodes_.size() || record.b >= nodes_.size()) return blame(" names a node that does not exist");
    OpenFlow flow{sized->task, sized->bytes, record, index, !nodes_[record.a].down && !nodes_[record.b].down};
    if (flowPurposeOf(record) == FlowPurpose::shuffle && facts_.sources && flow.task < plan_.graph->taskCount()) {
        const std::vector<KindId> sources = facts_.sources(TaskId(flow.task));
        flow.hasSource = ranges::any_of(sources, [&](KindId kind) { return kinds_[record.a].contains(kind); });
    }
    if (!flows_.insert_or_assign(record.subject, flow).second) blame(" begins while it is under way");
}

void ShuffleRules::endFlow(std::size_t index, const Record& record) {
    const auto open = flows_.extract(record.subject);
    const auto blame = [&](const std::string& what) {
        breaches.push_back({index, "flow", "flow " + std::to_string(record.subject) + what});
    };
    if (!open || open.mapped().begin.a != record.a || open.mapped().begin.b != record.b)
        return blame(" ends without having begun");
    const OpenFlow& flow = open.mapped();
    const bool arrived = record.extra == static_cast<std::uint16_t>(Reason::none);
    for (const std::uint32_t node : {record.a, record.b}) {
        const NodeRow& row = nodes_[node];
        const bool wentDown = row.downAt > flow.index;
        if ((wentDown && (arrived || row.downSince < record.time)) || (arrived && !flow.bothUp && row.down))
            return blame(" went on although node " + plan_.platform->node(NodeId(node)).name + " was down");
    }
    if (!arrived || flowPurposeOf(flow.begin) != FlowPurpose::shuffle || flow.task >= plan_.graph->taskCount()) return;
    fetched_[{flow.task, record.b}] += flow.bytes;
    if (!flow.hasSource)
        breaches.push_back({index, "map output",
                            "task " + std::string(plan_.graph->name(TaskId(flow.task))) + " has fetched from node " +
                                plan_.platform->node(NodeId(record.a)).name + ", which holds no output for it"});
}

void ShuffleRules::commit(std::size_t index, const Record& record) {
    if (record.subject >= plan_.graph->taskCount() || record.a >= nodes_.size()) return;
    kinds_[record.a].insert(plan_.graph->kind(record.task()));
    const auto had = fetched_.extract({record.subject, record.a});
    const std::optional<double> due = facts_.partitionBytes ? facts_.partitionBytes(record.task()) : std::nullopt;
    const double bytes = had ? had.mapped() : 0;
    if (!due || std::abs(bytes - *due) <= kPartitionTolerance * std::max(*due, 1.0)) return;
    breaches.push_back({index, "partition",
                        "task " + std::string(plan_.graph->name(record.task())) + " commits with " + formatNumber(bytes, 12) +
                            " B fetched, but its partition has " + formatNumber(*due, 12) + " B"});
}

}  // namespace loom

#include "core/features/programs/protocols/checkers/register_zones.h"

#include <algorithm>
#include <unordered_map>

namespace loom::linearizability {

namespace {

// A write and all reads of its value. The value must be in the register from its first answer to its last call, where these are
// in this order; otherwise it may come and go at any one moment between them.
struct Cluster {
    std::uint64_t written = 0;                                 // call of the write
    std::uint64_t firstEnd = Operation::kNever, lastCall = 0;  // moments count from 1 here
    std::size_t last = 0;                                      // the operation called last

    void add(const Operation& operation, std::size_t index) {
        if (operation.end != Operation::kNever) firstEnd = std::min(firstEnd, operation.end + 1);
        if (operation.call + 1 < lastCall) return;
        lastCall = operation.call + 1;
        last = index;
    }
    [[nodiscard]] bool stays() const { return firstEnd < lastCall; }
};

HistoryVerdict impossible(std::size_t operation) { return {Verdict::impossible, operation}; }

HistoryVerdict judgeClusters(const std::vector<Cluster>& clusters) {
    std::vector<const Cluster*> staying;
    for (const Cluster& each : clusters)
        if (each.stays()) staying.push_back(&each);
    std::sort(staying.begin(), staying.end(), [](const Cluster* a, const Cluster* b) { return a->firstEnd < b->firstEnd; });
    for (std::size_t i = 1; i < staying.size(); ++i)
        if (staying[i]->firstEnd < staying[i - 1]->lastCall) return impossible(staying[i - 1]->last);
    for (const Cluster& each : clusters) {
        if (each.stays()) continue;
        const auto after = std::partition_point(staying.begin(), staying.end(),
                                                [&](const Cluster* other) { return other->firstEnd < each.lastCall; });
        if (after != staying.begin() && each.firstEnd < (*std::prev(after))->lastCall)
            return impossible((*std::prev(after))->last);
    }
    return {};
}

}  // namespace

std::optional<HistoryVerdict> judgeZones(const std::vector<Operation>& operations, std::uint64_t first) {
    std::vector<Cluster> clusters(1);  // the initial value counts as written before everything else
    clusters[0].firstEnd = 0;
    std::unordered_map<std::uint64_t, std::size_t> byValue{{first, 0}};
    for (std::size_t i = 0; i < operations.size(); ++i) {
        const Operation& each = operations[i];
        if (each.kind == Operation::Kind::read) continue;
        if (each.kind != Operation::Kind::write || !byValue.emplace(each.value, clusters.size()).second) return std::nullopt;
        clusters.emplace_back().written = each.call;
        clusters.back().add(each, i);
    }
    for (std::size_t i = 0; i < operations.size(); ++i) {
        const Operation& each = operations[i];
        if (each.kind != Operation::Kind::read || each.end == Operation::kNever) continue;
        const auto source = byValue.find(each.value);
        if (source == byValue.end() || clusters[source->second].written > each.end) return impossible(i);
        clusters[source->second].add(each, i);
    }
    return judgeClusters(clusters);
}

}  // namespace loom::linearizability

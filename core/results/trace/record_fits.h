// Whether a record's numbers index into a scenario: a loaded trace is input like any other.
#pragma once

#include <array>
#include <cstdint>

#include "core/model/graph/task_graph.h"
#include "core/model/platform/platform.h"
#include "core/model/record/record_kinds.h"

namespace loom {

// How many of each noun there are. Make it once per reader.
class RecordBounds {
public:
    // Of a noun whose numbers the reader indexes nothing with.
    static constexpr std::uint64_t kAny = std::uint64_t{1} << 32;

    // Who reads no records of links or processes may leave their numbers out: those records do not fit then.
    RecordBounds(std::uint64_t tasks, std::uint64_t data, std::uint64_t nodes, std::uint64_t links = 0, std::uint64_t processes = 0)
        : below_{std::uint64_t{1} << 32, tasks, data, nodes, links, processes, std::uint64_t{1} << 32} {}
    RecordBounds(const TaskGraph& graph, const Platform& platform, std::uint64_t processes = 0)
        : RecordBounds(graph.taskCount(), graph.dataCount(), platform.nodeCount(), platform.linkCount(), processes) {}

    // True when every id the kind uses is in range, so that columns may be indexed with it. Lanes and reasons are not looked at.
    // Readers of a trace skip records that do not fit; checkTrace names them.
    [[nodiscard, gnu::always_inline]] bool fit(const Record& record) const {
        const KindRow& row = rowOf(record.kind);
        return row.known && record.subject < below(row.subject) && record.a < below(row.a) && record.b < below(row.b);
    }

    [[nodiscard]] std::uint64_t below(Noun noun) const { return below_[static_cast<std::size_t>(noun)]; }

private:
    std::array<std::uint64_t, kNouns> below_;
};

}  // namespace loom

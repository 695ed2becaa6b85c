#include "core/features/dataflow/model/stage_graph.h"

#include <algorithm>

namespace loom {
namespace {

constexpr std::uint64_t kMaxLinkedPairs = 1024;

}  // namespace

void linkRanges(GraphBuilder& builder, StageRange from, StageRange to) {
    const std::uint64_t pairs = std::uint64_t{from.count} * to.count;
    if (pairs <= kMaxLinkedPairs) {
        for (std::uint32_t f = 0; f < from.count; ++f)
            for (std::uint32_t t = 0; t < to.count; ++t) builder.addEdge(TaskId(from.first + f), TaskId(to.first + t));
        return;
    }
    for (std::uint32_t i = 0; i < std::max(from.count, to.count); ++i)
        builder.addEdge(TaskId(from.first + i % from.count), TaskId(to.first + i % to.count));
}

}  // namespace loom

// The tasks of stages in a task graph whose edges carry nothing: for systems that move the data themselves.
#pragma once

#include <cstdint>

#include "core/features/dataflow/model/dataflow.h"
#include "core/model/graph/graph_builder.h"

namespace loom {

// Tasks with consecutive ids.
struct StageRange {
    std::uint32_t first = 0, count = 0;
};

// Makes all of `to` depend on all of `from`. Uses all pairs if they are few, and otherwise one edge per task of the larger range.
void linkRanges(GraphBuilder& builder, StageRange from, StageRange to);

}  // namespace loom

// The plan of a cluster as text.
#pragma once

#include "sim/study/plan/cluster_study.h"

namespace loom::cli {

// The sentence, and what limits or qualifies it. These print nothing without a result.
void printPlanAnswer(const ClusterStudy& plan);
// The check, the table, the frontier and the commands that open the answer. Of a large grid only `all` prints every cell.
void printPlanCells(const ClusterStudy& plan, bool all);
void printPlanAssumptions(const ClusterStudy& plan);

}  // namespace loom::cli

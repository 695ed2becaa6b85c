// Linearizability of a register to which no value is written twice: who wrote what was read is then known, and no search is
// needed. Gibbons and Korach 1997, Testing shared memories.
#pragma once

#include <optional>

#include "core/features/programs/protocols/checkers/linearizable.h"

namespace loom::linearizability {

// Takes O(n log n). Returns nothing if a value is written twice or there are swaps.
std::optional<HistoryVerdict> judgeZones(const std::vector<Operation>& operations, std::uint64_t first);

}  // namespace loom::linearizability

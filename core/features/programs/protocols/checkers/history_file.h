// Histories as files of Jepsen's events: EDN, JSON, or the lines of Jepsen's log.
#pragma once

#include "core/features/programs/protocols/checkers/client_workloads.h"

namespace loom {

struct HistoryFile {
    const ClientWorkload* workload = nullptr;
    ClientHistory history;  // its positions are offsets in the text
};

// If `workload` is null, it is inferred from the operations.
Result<HistoryFile> parseHistory(std::string_view text, const ClientWorkload* workload = nullptr);
// One JSON object for each invocation and each completion, a line each.
std::string writeHistory(const ClientHistory& history);

}  // namespace loom

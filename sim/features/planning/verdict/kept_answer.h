// The answer that is saved in a scenario, as data that no language or wording changes.
#pragma once

#include <optional>
#include <string>

#include "sim/features/planning/search/search.h"

namespace loom {

// The member "result" of the key "plan". Saved files hold this text, so its form must stay:
// "value=5; nodes=5; chosen=1; enough=1; share=1; cost=15 EUR; makespan<=10800; median(makespan)=10800".
std::string resultToKeep(const PlanResult& result, std::size_t cell);
// The configuration that still has the kept result, if any. Figures of random runs may differ by their sampling error.
std::optional<std::size_t> cellOfKeptResult(const PlanResult& result, const std::string& kept);

}  // namespace loom

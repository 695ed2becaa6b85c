#include "tests/sim/features/ray/ray_runs.h"

#include <nlohmann/json.hpp>

namespace loom::test {

std::string rayScenario(const std::string& params, const std::string& platform, const std::string& workload,
                        const std::string& more) {
    const auto part = [](const std::string& text) {
        return text.starts_with('{') ? nlohmann::json::parse(text) : nlohmann::json(text);
    };
    nlohmann::json scenario = nlohmann::json::parse(more);
    scenario["clusterloom"] = 1;
    scenario["system"] = params.empty() ? "ray" : "ray[" + params + "]";
    scenario["platform"] = part(platform);
    scenario["workload"] = part(workload);
    return scenario.dump();
}

}  // namespace loom::test

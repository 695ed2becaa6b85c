#include "tests/sim/features/dask/dask_runs.h"

#include <cstdint>
#include <nlohmann/json.hpp>

#include "core/systems/system_reasons.h"

namespace loom::test {

RunPtr daskRun(const std::string& params, const std::string& platform, const std::string& workload, const std::string& more) {
    nlohmann::json scenario = nlohmann::json::parse(more);
    scenario["clusterloom"] = 1;
    scenario["system"] = params.empty() ? "dask" : "dask[" + params + "]";
    scenario["platform"] = platform;
    scenario["workload"] = workload.starts_with('{') ? nlohmann::json::parse(workload) : nlohmann::json(workload);
    if (!scenario.contains("network")) scenario["network"] = "max-min[tcp=none]";
    return checkedRun(scenario.dump());
}

std::vector<std::size_t> daskRecords(const Run& run, DaskRule rule) {
    std::vector<std::size_t> found;
    for (std::size_t i = 0; i < run.trace->size(); ++i)
        if ((*run.trace)[i].kind == RecordKind::ruleApplied && (*run.trace)[i].extra == static_cast<std::uint16_t>(rule))
            found.push_back(i);
    return found;
}

std::string daskSentence(const Run& run, DaskRule rule) {
    const std::vector<std::size_t> found = daskRecords(run, rule);
    return (found.empty() ? Message() : ruleSentence(*run.scenario->system, *run.trace, found.front())).english();
}

double daskFirstTime(const Run& run, DaskRule rule) {
    const std::vector<std::size_t> found = daskRecords(run, rule);
    return found.empty() ? -1 : (*run.trace)[found.front()].time.seconds();
}

}  // namespace loom::test

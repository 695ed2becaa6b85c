#include "sim/features/studies/study/sweep_rows.h"

#include "core/base/ranges.h"

namespace loom {

Result<std::vector<SweepResult>> sweepFor(const Caller& caller, std::span<const SweepPlan> plans, RunFarm& farm,
                                          Progress& progress) {
    Result<std::vector<SweepResult>> results = sweep(plans, farm, progress);
    if (results) return results;
    const Error& error = results.error();
    if (!plans.front().schedulers.empty() && error.place == "scheduler") return caller.blame("schedulers", error.cause);
    if (!plans.front().networks.empty() && error.place == "network") return caller.blame("networks", error.cause);
    if (error.place == "measure") return caller.blame(caller.isCommandLine ? "metric" : "measure", error.cause);
    return error;
}

std::string pointText(const SweepRow& row) {
    const std::string settings = settingsText(row.settings);
    return settings + (settings.empty() ? "" : ", ") + row.schedulers + ", " + row.network.text();
}

const SweptMeasure* sweptMeasure(const SweepRow& row, const std::string& name) {
    const auto found = ranges::find(row.measures, name, &SweptMeasure::name);
    return found == row.measures.end() ? nullptr : &*found;
}

std::vector<std::string> lackingMeasures(const std::vector<SweptCase>& cases) {
    std::vector<std::string> lacks;
    std::vector<std::string> names = cases.front().plan->measures;
    if (ranges::count(names, cases.front().plan->rankBy) == 0) names.push_back(cases.front().plan->rankBy);
    for (const std::string& name : names) {
        std::string lack;
        const auto has = [&](const SweepRow& row) {
            const SweptMeasure* measure = sweptMeasure(row, name);
            if (measure == nullptr || row.makespans.empty()) return false;  // its failure is reported
            lack = measure->lack;
            return lack.empty();
        };
        const bool some = ranges::any_of(cases, [&](const SweptCase& one) { return ranges::any_of(one.result->rows, has); });
        if (!some && !lack.empty()) lacks.push_back(lack);
    }
    return lacks;
}

}  // namespace loom

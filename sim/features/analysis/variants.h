// Simulations of one scenario with other settings.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/scenario/workload/import_cache.h"
#include "sim/features/analysis/run_analysis.h"
#include "sim/session/measured_run.h"

namespace loom {

class AnalysisVariants {
public:
    // Refers to all its arguments. `metric` is the time that is compared.
    AnalysisVariants(const Scenario& base, const char* metric, ImportCache& imports, unsigned threads, const Progress& progress)
        : base_(base), variation_(base.file), metric_(metric), imports_(imports), threads_(threads), progress_(progress) {}

    struct Variant {
        std::vector<Setting> settings;
        bool dropsAssumedDependencies = false;
    };
    struct Outcome {
        double time = 0, makespan = 0;  // s
        std::optional<double> cost;     // if the scenario has prices
        Message keptNodes = {};         // see keptNodesPhrase()
        bool movesFailures = false;     // a stated crash happens to another node
    };

    [[nodiscard]] const ScenarioVariation& variation() const { return variation_; }
    [[nodiscard]] std::optional<Outcome> outcomeOf(const RunMeasures& measures) const;
    // A variant has no outcome if it cannot be built, is too small for a task, or does not finish. Each is simulated
    // only once. Not thread-safe.
    [[nodiscard]] Result<std::vector<std::optional<Outcome>>> simulate(const std::vector<Variant>& variants) const;
    // The complete run with all its records; null if there is none.
    [[nodiscard]] RunPtr recordedRun(const std::vector<Setting>& settings) const;

private:
    [[nodiscard]] Result<ScenarioPtr> resolve(const std::vector<Setting>& settings) const;
    [[nodiscard]] std::optional<Outcome> simulateOne(const Variant& variant) const;

    const Scenario& base_;
    ScenarioVariation variation_;
    const char* metric_;
    ImportCache& imports_;
    unsigned threads_;
    const Progress& progress_;
    mutable std::map<std::pair<std::string, bool>, std::optional<Outcome>> known_;  // by the members of a Variant
};

}  // namespace loom

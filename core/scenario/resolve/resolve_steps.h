// The ordered steps from a file to a scenario, between which features put their own.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/scenario/scenario.h"

namespace loom {

// A step of settleRegistryTexts().
struct FileCheck {
    const char* name;
    Status (*settle)(ScenarioFile&);
};

// Checks a registry text, and writes it as the table spells it.
Status settleSpec(const std::string& place, Spec& spec, const std::vector<RegistryEntry>& table, const Message& noun);

// A saved run whose inputs this version reads differently is restored in this order. The last stage is reached only if its very
// graph can be made again.
enum class RestoreStage : std::uint8_t { platform, prices, graph };

// A step of resolveScenario() after the graph and the platform have been built.
struct ResolveStep {
    const char* name;  // the key that it resolves, if there is one
    Status (*resolve)(Scenario&);
    // Takes the place of `resolve` for such a saved run. May be null.
    Status (*restore)(Scenario&) = nullptr;
    RestoreStage restoreAfter = RestoreStage::graph;
    // Before `resolve`, takes from a similar scenario what need not be made again. May be null.
    void (*reuse)(Scenario&, const Scenario& like) = nullptr;
};

// Makes a step of a function that cannot fail.
template <void (*warn)(Scenario&)>
Status warningStep(Scenario& scenario) {
    warn(scenario);
    return Done{};
}

// `like` may be null.
Status runResolveSteps(Scenario& scenario, const Scenario* like);
Status runRestoreSteps(Scenario& scenario, RestoreStage reached);

}  // namespace loom

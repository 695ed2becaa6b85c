// A whole run of a scenario with programs, and its figures by name.
#pragma once

#include <stdexcept>
#include <string>

#include "core/features/checker/checker.h"
#include "core/results/trace/words.h"
#include "core/scenario/scenario.h"
#include "sim/session/session.h"

namespace loom::test {

inline ScenarioPtr scenarioOf(const std::string& json) {
    Result<ScenarioFile> file = parseScenario(json, "");
    if (!file) throw std::invalid_argument(file.error().text());
    Result<ScenarioPtr> scenario = resolveScenario(std::move(*file));
    if (!scenario) throw std::invalid_argument(scenario.error().text());
    return *scenario;
}

inline RunPtr played(const ScenarioPtr& scenario, RecordDetail detail = RecordDetail::full) {
    RunControl control;
    Result<RunPtr> run = simulate(scenario, control, {}, detail);
    if (!run) throw std::runtime_error(run.error().text());
    return *run;
}

// Of the program with this position.
inline double figureOf(const Run& run, const std::string& name, std::size_t program = 0) {
    for (const Figure& each : run.figures.at(program))
        if (each.name == name) return each.value;
    throw std::invalid_argument("no figure is called " + name);
}

inline std::string violationsOf(const Run& run) {
    std::string out;
    for (const Violation& v : checkTrace(run)) out += v.rule + ": " + v.text + "\n";
    return out;
}

}  // namespace loom::test

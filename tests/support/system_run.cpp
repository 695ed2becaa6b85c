#include "tests/support/system_run.h"

#include <gtest/gtest.h>

#include <limits>
#include <utility>

#include "core/features/checker/checker.h"
#include "sim/session/session.h"

namespace loom::test {

RunPtr checkedRun(const std::string& json) {
    Result<ScenarioFile> file = parseScenario(json, "scenario");
    const Result<ScenarioPtr> scenario = file ? resolveScenario(std::move(*file)) : file.error();
    RunControl control;
    const Result<RunPtr> run = scenario ? simulate(*scenario, control) : scenario.error();
    if (!run) {
        ADD_FAILURE() << run.error().text() << "\n" << json;
        return nullptr;
    }
    for (const Violation& violation : checkTrace(**run, 3))
        ADD_FAILURE() << violation.rule << ": " << violation.text << "\n" << json;
    return *run;
}

double systemFigure(const Run& run, const std::string& name) {
    for (const Figure& figure : run.systemFigures)
        if (figure.name == name) return figure.value;
    ADD_FAILURE() << "the run has no figure " << name;
    return std::numeric_limits<double>::quiet_NaN();
}

}  // namespace loom::test

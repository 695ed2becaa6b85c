// Scenarios with a failure plan, from their text.
#pragma once

#include <gtest/gtest.h>

#include <stdexcept>
#include <string>
#include <vector>

#include "core/features/checker/checker.h"
#include "core/results/faults/outages.h"
#include "sim/session/session.h"

namespace loom::test {

inline constexpr const char* kTwoRacks = R"("platform": "two-tier[racks=2,nodes=2]")";

// `failures` are the members of that key, `others` more keys of the scenario.
inline Result<ScenarioPtr> tryPlanned(const std::string& failures, const std::string& others = kTwoRacks,
                                      const std::string& folder = "") {
    Result<ScenarioFile> file = parseScenario(R"({"clusterloom": 1, "failures": {)" + failures + "}, " + others + "}", "");
    if (!file) return file.error();
    file->baseFolder = folder;
    return resolveScenario(std::move(*file));
}

inline ScenarioPtr planned(const std::string& failures, const std::string& others = kTwoRacks, const std::string& folder = "") {
    const Result<ScenarioPtr> scenario = tryPlanned(failures, others, folder);
    if (!scenario) throw std::runtime_error(scenario.error().text());
    return *scenario;
}

// Which the checker must accept.
inline RunPtr plannedRun(const ScenarioPtr& scenario) {
    RunControl control;
    const Result<RunPtr> run = simulate(scenario, control);
    if (!run) throw std::runtime_error(run.error().text());
    for (const Violation& violation : checkTrace(**run)) ADD_FAILURE() << violation.rule << ": " << violation.text;
    return *run;
}

inline std::vector<Record> recordsOf(const Run& run, RecordKind kind) {
    std::vector<Record> records;
    for (std::size_t i = 0; i < run.trace->size(); ++i)
        if ((*run.trace)[i].kind == kind) records.push_back((*run.trace)[i]);
    return records;
}

inline std::vector<double> secondsOfRecords(const Run& run, RecordKind kind) {
    std::vector<double> seconds;
    for (const Record& record : recordsOf(run, kind)) seconds.push_back(record.time.seconds());
    return seconds;
}

// "5: node n1 fails for 2 s"
inline std::vector<std::string> toldOutages(const Scenario& scenario, double horizon) {
    std::vector<std::string> lines;
    for (const Outage& outage : outagesOf(scenario, Time::fromSeconds(horizon)).outages)
        lines.push_back(formatNumber(outage.begin.seconds(), 9) + ": " + outageSentence(outage));
    return lines;
}

}  // namespace loom::test

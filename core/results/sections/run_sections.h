// The one list of the sections of a run's report.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "core/import/recorded_run.h"
#include "core/io/report/report.h"
#include "core/results/measures/measures.h"
#include "core/results/trace/run.h"
#include "core/systems/system.h"

namespace loom {

struct RunSectionInput {
    const RunMeasures& measures;
    ReportAudience audience = ReportAudience::terminal;
    bool listsAll = false;  // people see every step, decision and alert, and not only the first
    bool isBrief = false;   // people have read the answer, and get neither formulas nor counters

    [[nodiscard]] const Run& run() const { return measures.run(); }
    [[nodiscard]] const Scenario& scenario() const { return *run().scenario; }
    [[nodiscard]] bool hasRecords() const { return run().detail != RecordDetail::none; }
    [[nodiscard]] bool isForPage() const { return audience == ReportAudience::page; }
    [[nodiscard]] bool isForProgram() const { return audience == ReportAudience::program; }
};

struct RunSection {
    const char* key = "";  // lets a writer add to the section, as the HTML report adds drawings
    bool (*applies)(const RunSectionInput& input) = nullptr;
    // Called only where it applies. The section may still have nothing to say.
    ReportSection (*make)(const RunSectionInput& input) = nullptr;
    // Only for a section whose keys have a released place in `run --json`: the shared key that they follow, and their order.
    std::string_view dataAfter = {};
    std::array<const char*, 2> dataKeys = {};
};

// All sections, in the order in which people read them.
std::span<const RunSection> runSections();

// The JSON object "information": what the scheduler knows of task times, and how late it learns of changes.
ReportValue informationData(const ScenarioFile& file);

// --- task_sections.cpp
// A metric for JSON, in SI base units; a count has no decimal point.
ReportValue measureValueData(const MeasureValue& measure);

ReportSection metricsSection(const RunSectionInput& input);
// What retries, copies, checksums, shedding and giving up made of the tasks.
ReportSection fatesSection(const RunSectionInput& input);
ReportSection formulasSection(const RunSectionInput& input);
// It has no laws where the scenario has key metrics, because the tasks then have neither work nor edges.
ReportSection scenarioLawsSection(const Scenario& scenario);
// How a searching scheduler came to its plan.
// `makespan` is that of the run in s, or that of the plan if nothing was run.
ReportSection searchSection(const SearchReport& search, const Scenario& scenario, double makespan);

// --- workload_sections.cpp
// `run` is of the scenario, or null. Each is empty where the scenario has no such thing.
ReportSection workloadsSection(const Scenario& scenario, const Run* run, ReportAudience audience);
ReportSection additionsSection(const Scenario& scenario, const Run* run, ReportAudience audience);

// What a file says of the run that it was recorded from. `record` may be null; the makespans are in s.
ReportSection recordedSection(const RecordedRun* record, std::optional<double> recorded, std::optional<double> simulated);
// The rows of that section, for a table of facts.
void addRecordedFacts(ReportTable& table, const RecordedRun* record, double recorded, std::optional<double> simulated);

// --- failure_sections.cpp
// People are told nothing where only crashes, slow-downs and cuts of single nodes and links are planned.
ReportSection failuresSection(const RunSectionInput& input);
// Detection, failovers and coordinated checkpoints; empty where the scenario has none of them.
ReportSection recoverySection(const RunSectionInput& input);
// The critical path and the time of all cores, each divided by what happened in it.
ReportSection timeSplitSection(const RunSectionInput& input);

// --- system_section.cpp
// Empty for a run without a system or without records.
std::vector<ReportTable> systemTablesOf(const Run& run);

// The scenario of each of these has a system. Programs get the key "system".
ReportSection systemSection(const RunSectionInput& input);
// The formulas alone, without a run.
ReportSection systemLawsSection(const Scenario& scenario);
// The time and the reason of the decision that this record holds; empty for other records.
Message systemDecisionLine(const Run& run, std::size_t record);

}  // namespace loom

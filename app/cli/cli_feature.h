// What a feature adds to the command line. Its row is NAMECliFeature() in app/features/NAME/cli/NAME_feature.cpp. Any hook may be
// null. One that returns a value returns an empty one for what is not its own.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/id.h"
#include "core/base/result.h"
#include "core/extension/rows.h"
#include "core/extension/typed_values.h"
#include "core/io/report/report.h"

namespace CLI {
class App;
}

namespace loom {

class Platform;
class RunMeasures;
struct RegistryEntry;
struct Run;
struct RunSectionInput;
struct SameJob;
struct Scenario;
struct ScenarioFile;
struct SystemJob;

namespace cli {
struct CommandRow;
struct JobFacts;
struct KeptFormat;
struct NodeGroupFact;
struct RealOptions;
struct RealRunReport;
struct RunOptions;
struct UnusedOptions;
struct WrittenJob;
}  // namespace cli

// What it adds to the commands of a feature that it depends on is a typed value: `feature.of<ItsHooks>() = ...`.
struct CliFeature : TypedValues {
    // --- Commands and their options
    void (*addCommands)(Listing<cli::CommandRow>&) = nullptr;
    void (*addKeptFormats)(Listing<cli::KeptFormat>&) = nullptr;
    void (*addUnusedOptions)(std::vector<cli::UnusedOptions>&) = nullptr;
    void (*addFormulasOptions)(CLI::App&) = nullptr;
    void (*addRealOptions)(CLI::App&) = nullptr;
    std::vector<std::string> (*completionsOf)(const std::string& option) = nullptr;
    // For an option that the command lacks, where the nearest spelling would mislead.
    std::string (*adviceOnOption)(const std::string& command, const std::string& option) = nullptr;

    // --- Inputs and outputs
    // For an input that is no file. `namedScenarios` are suggested for a misspelt one.
    std::optional<Result<ScenarioFile>> (*scenarioOfName)(const std::string& word) = nullptr;
    const std::vector<RegistryEntry>& (*namedScenarios)() = nullptr;
    std::optional<Status> (*checkRealOptions)(const cli::RealOptions&, const Scenario&) = nullptr;  // in place of that for tasks
    Message (*whyNotReplaceable)(const std::string& path) = nullptr;
    const char* (*whyNetworkIsUnused)(const Scenario&) = nullptr;

    // --- These do the rest of a shared command in its place, and return the exit status.
    std::optional<int> (*takeOverRun)(const cli::RunOptions&) = nullptr;
    std::optional<int> (*takeOverFormulas)(const cli::RunOptions&) = nullptr;
    std::optional<int> (*takeOverAnswers)(const cli::RunOptions&, const Run& simulated) = nullptr;
    std::optional<int> (*takeOverReal)(const cli::RealOptions&, const CLI::App& parsed) = nullptr;
    // Under mpirun, every rank calls it.
    std::optional<int> (*takeOverRealScenario)(const cli::RealOptions&, const std::shared_ptr<const Scenario>&) = nullptr;

    // --- Parts of what the shared commands print
    void (*printRunLog)(const Run&) = nullptr;                          // to standard error, before the report of `run`
    void (*addRunSections)(const RunSectionInput&, Report&) = nullptr;  // behind those of runSections()
    Message (*closingHint)(const Scenario&) = nullptr;                  // above the last line of a run's report
    // Why a complete run counts as failed. The measures may be null.
    Message (*failedCheck)(const Run&, const RunMeasures*) = nullptr;
    std::optional<Status> (*printTable)(const Run&, const std::string& name, bool json) = nullptr;
    Report (*explainTask)(const Run&, TaskId) = nullptr;
    void (*addFormulaSections)(const Scenario&, Report&) = nullptr;  // for people, before the formulas of the tasks
    // Of a job that ran for real under a system.
    std::optional<cli::RealRunReport> (*reportRealRun)(const SameJob&) = nullptr;
    void (*addJobFacts)(const Scenario&, cli::JobFacts&) = nullptr;  // the scenario has a job
    std::optional<cli::NodeGroupFact> (*describeNodeGroup)(const Platform&) = nullptr;
    std::optional<cli::WrittenJob> (*writeJob)(const SystemJob&) = nullptr;
};

RowMakers<CliFeature> linkedCliFeatures();
std::span<const CliFeature> cliFeatures();

}  // namespace loom

// What the planners of `clusterloom plan` have in common.
#pragma once

#include <chrono>
#include <optional>
#include <span>
#include <string>

#include "app/cli/common/arguments.h"
#include "app/features/studies/cli/command_farm.h"
#include "core/base/function.h"
#include "sim/features/planning/question/plan_request.h"
#include "sim/features/planning/search/search.h"
#include "sim/features/planning/words/plan_summary.h"

namespace loom::cli {

struct PlanCommandOptions : PlanRequest {
    std::string keepAs, write, shards, report, language;
    bool keep = false, all = false, verbose = false, json = false, csv = false;
    FarmOptions farm;

    [[nodiscard]] bool printsText() const { return !json && !csv; }
};

// The planner of another feature, which puts it into CliFeature::extensions. Any member may be null. A plan gives the exit
// status, or nothing if the question is not for this planner.
struct CommandPlanner {
    // `options` outlives the command.
    void (*addOptions)(CLI::App& command, PlanCommandOptions& options) = nullptr;
    // The file is the input before the options change it, and need not resolve.
    std::optional<int> (*planFile)(const PlanCommandOptions&, const ScenarioFile&) = nullptr;
    std::optional<int> (*planScenario)(const PlanCommandOptions&, const ScenarioPtr&) = nullptr;

    friend bool operator==(const CommandPlanner&, const CommandPlanner&) = default;
};

// A terminal shows how far a step is, and Ctrl+C cancels it. Keeps a reference to the options.
class CommandPlanHost final : public PlanHost {
public:
    explicit CommandPlanHost(const PlanCommandOptions& options) : options_(options), farm_(options.farm, options.input.name) {}

    [[nodiscard]] Progress& progress() override { return progress_; }
    void doStep(const char* label, Progress& counted, const Function<void()>& work) override;
    [[nodiscard]] Result<RunFarm*> openFarm(const Scenario& scenario, std::span<const Axis> axes) override;
    void warn(const Message& text) override;
    void reportKept() const { farm_.reportKept(); }
    // Prints the summary unless the output is for programs. What the options have `asked` for follows it, and with --verbose the
    // `whole` report in its place. `file` has the failures of --fail.
    void show(const PlanSummary& summary, const ScenarioFile& file, const Report& whole, const Report& asked = {}) const;
    // Prints the data of the whole report where the output is for programs. `rows` is the key of the list that --csv prints.
    void showData(ReportValue data, const char* rows) const;

private:
    const PlanCommandOptions& options_;
    Progress progress_;
    CommandFarm farm_;
};

// On a terminal, every new answer is said while the search goes on.
class InterimAnswers {
public:
    static bool areShown();
    static void print(const Message& answer);

    void say(const PlanResult& better, const Function<PlanSummary()>& summary);

private:
    using Clock = std::chrono::steady_clock;

    Clock::time_point next_ = Clock::now() + std::chrono::milliseconds(200);
    std::string said_;
};

// Whether a scenario can be written to `path`, which may be empty.
Status checkPlanOutput(const std::string& path, const PlanCommandOptions& options, const ScenarioFile& file);
// Whether --keep, --keep-as and --report can be done; asked before the work.
Status checkKeeping(const PlanCommandOptions& options, const ScenarioFile& file);
// Saves the scenario for --keep or --keep-as, and writes the figure `report` of the window for --report. `file.plan` holds
// question and answer.
Status keepPlan(const PlanCommandOptions& options, ScenarioFile file, const char* report = "plan-report",
                bool isPurchase = false);
// Unlike loadScenario() it does not resolve the file, whose cluster may be too small.
Result<ScenarioFile> withOverrides(const ScenarioFile& given, const Overrides& overrides);

}  // namespace loom::cli

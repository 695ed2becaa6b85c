// Schedulers in files of Python. The Python module simulates their runs, and hands them back packed.
#include <algorithm>
#include <limits>
#include <memory>
#include <utility>

#include "core/base/file.h"
#include "core/base/os/browser.h"
#include "core/base/os/fresh_folder.h"
#include "core/base/ranges.h"
#include "core/features/python/packed_run.h"
#include "core/features/python/python_host.h"
#include "core/features/schedulers/placing_round.h"
#include "core/scenario/inline_form.h"
#include "core/scenario/scenario_paths.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/schedule/own_schedulers.h"
#include "core/schedule/python_files.h"
#include "sim/extension/sim_feature.h"

namespace loom {

namespace {

// Knows what the scheduler has declared, and decides nothing.
class DeclaredInPython final : public UserScheduler {
public:
    DeclaredInPython(SchedulerDeclaration declared, bool plans) : plans_(plans) { round_.declared = std::move(declared); }
    [[nodiscard]] const PlacingRound& round() const override { return round_; }
    [[nodiscard]] bool isStatic() const override { return plans_; }
    [[nodiscard]] const Error* failure() const override { return failure_ ? &*failure_ : nullptr; }
    void plan(const View&, std::vector<Placement>&, DecisionLog*) override { refuse(); }
    void react(const View&, std::vector<Placement>&, DecisionLog*) override { refuse(); }

private:
    void refuse() {
        failure_ = failureAt("scheduler", "a scheduler in Python takes part only in whole simulations; write it in Lua for this");
    }

    PlacingRound round_;
    bool plans_;
    std::optional<Error> failure_;
};

std::optional<Result<std::unique_ptr<Scheduler>>> openPythonScheduler(const Spec& spec, const std::string& baseFolder) {
    if (!namesPython(spec.name)) return std::nullopt;
    const Result<ReportValue> source = pythonSourceOf(spec.name, baseFolder);
    const Result<std::string> answer =
        source ? askPythonModule(ReportValue::object({{"do", "declare"}, {"source", *source}})) : source.error();
    if (!answer) return answer.error();
    const bool plans = answer->starts_with("plan");
    Result<SchedulerDeclaration> declared = readSchedulerDeclaration(answer->substr(answer->find(' ') + 1), spec);
    if (!declared) return declared.error();
    if (const Status fits = checkDeclaration(*declared, plans); !fits) return fits.error();
    return std::unique_ptr<Scheduler>(std::make_unique<DeclaredInPython>(std::move(*declared), plans));
}

Result<RunPtr> runOfPythonModule(ScenarioFile file, const Progress& progress) {
    ReportValue sources = ReportValue::object();
    Status status = Done{};
    forEachScheduler(file, [&](Spec& scheduler, const SchedulerHost&, const std::string&) {
        if (!status || !namesPython(scheduler.name)) return;
        const Result<ReportValue> source = pythonSourceOf(scheduler.name, file.baseFolder);
        const std::string name = "python" + std::to_string(sources.size());
        if (source)
            sources[name] = *source;
        else
            status = source.error();
        scheduler.name = std::string(kOwnSchedulerPrefix) + name;
    });
    FreshFolder folder;
    if (status) status = folder.create();
    if (!status) return status.error();
    const std::string path = folder.path() + "/run";
    const Result<std::string> answer = askPythonModule(ReportValue::object({{"do", "simulate"},
                                                                            {"scenario", formatScenario(file)},
                                                                            {"folder", absolutePath(".", file.baseFolder)},
                                                                            {"seed", file.seed},
                                                                            {"sources", sources},
                                                                            {"run", path}}),
                                                       &progress);
    const Result<std::string> packed = answer ? readWholeFile(path, std::numeric_limits<std::int64_t>::max()) : answer.error();
    RunOrigin origin;
    return packed ? unpackRun(*packed, origin) : packed.error();
}

bool hasSameTasks(const TaskGraph& a, const TaskGraph& b) {
    return a.taskCount() == b.taskCount() && a.edgeCount() == b.edgeCount() && std::ranges::equal(a.releases(), b.releases());
}

std::optional<Result<RunPtr>> simulateInPython(const ScenarioPtr& scenario, const Progress& progress) {
    if (scenario->system != nullptr ||
        ranges::none_of(schedulersInUse(scenario->file), [](const Spec& each) { return namesPython(each.name); }))
        return std::nullopt;
    ScenarioFile file = scenario->file;
    if (!scenario->graphFollowsFile) inlineWorkloads(*scenario, file);
    Result<RunPtr> made = runOfPythonModule(std::move(file), progress);
    if (!made && !progress.cancelled()) return made;
    if (made && !hasSameTasks(*(*made)->scenario->graph, *scenario->graph))
        return failure("the Python module reads the workload differently; it may be of another version");
    const auto run = made ? std::make_shared<Run>(**made) : std::make_shared<Run>();
    run->scenario = scenario;
    run->savedBy.clear();
    if (made) return RunPtr(run);
    run->trace = std::make_shared<Trace>();
    run->outcome = Outcome::cancelled;
    run->failure = made.error().cause;
    return RunPtr(run);
}

}  // namespace

SimFeature pythonSimFeature() {
    SimFeature feature;
    if constexpr (!kInBrowser) {
        feature.openScript = openPythonScheduler;
        feature.simulateElsewhere = simulateInPython;
    }
    return feature;
}

}  // namespace loom

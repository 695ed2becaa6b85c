#include <filesystem>
#include <system_error>
#include <utility>

#include "core/base/file.h"
#include "core/extension/core_feature.h"
#include "core/scenario/operations/saved_questions.h"
#include "core/scenario/workload/measured_model.h"
#include "core/scenario/workload/job_sources.h"
#include "core/scenario/scenario.h"
#include "core/scenario/scenario_paths.h"
#include "core/scenario/system_file.h"
#include "core/scenario/workload/named_files.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/schedule/scheduler.h"

namespace loom {

namespace fs = std::filesystem;

namespace {

// Free of links, as ".." leads out of what a link leads to.
fs::path realFolder(const fs::path& folder) {
    std::error_code failed;
    const fs::path absolute = fs::absolute(folder.empty() ? "." : folder, failed);
    const fs::path real = fs::weakly_canonical(absolute, failed);
    return failed ? absolute : real;
}

}  // namespace

ScenarioWords wordsIn(const ScenarioFile& file, const std::string& language) {
    ScenarioWords words{file.name, file.description};
    if (file.question) words = {file.name, file.description, file.question->text, file.question->answer, file.question->sources};
    for (const std::string& code : {language.substr(0, language.find('_')), language}) {
        const auto found = file.translations.find(code);
        if (found == file.translations.end()) continue;
        for (const auto text : {&ScenarioWords::name, &ScenarioWords::description, &ScenarioWords::question,
                                &ScenarioWords::answer, &ScenarioWords::sources})
            if (!(found->second.*text).empty()) words.*text = found->second.*text;
    }
    return words;
}

bool runsWithoutTasks(const ScenarioFile& file) { return firstAnswer(coreFeatures(), &CoreFeature::runsWithoutTasks, file); }

void keepOwnCode(const ScenarioFile& from, ScenarioFile& to) {
    to.ownSchedulers = from.ownSchedulers;
    for (const ProgramSpec& before : from.programs) {
        if (before.own == nullptr) continue;
        for (ProgramSpec& program : to.programs)
            if (program.run.name == before.run.name) program.own = before.own;
    }
}

void forEachPath(ScenarioFile& file, const PathVisitor& visit) {
    forEachWorkloadSource(file, [&](WorkloadSource& source, const std::string&) { visitWorkloadPath(source, visit); });
    if (auto* reference = std::get_if<FileReference>(&file.platform)) visit(reference->path);
    forEachScheduler(file, [&](Spec& scheduler, const SchedulerHost&, const std::string&) {
        if (namesScript(scheduler)) visit(scheduler.name);
    });
    for (ProgramSpec& program : file.programs)
        if (namesProgramFile(program)) visit(program.run.name);
    for (ProgramSpec& program : file.programs)
        if (namesInvariantFile(program)) visit(program.invariants);
    visitSystemPath(file.system, visit);
    if (!file.real.images.empty()) visit(file.real.images);
    if (!file.real.inputs.empty()) visit(file.real.inputs);
    for (auto& [key, value] : file.real.kernel.arguments)
        if (namesKernelFile(key, value)) visit(value);
    if (const std::string& model = std::as_const(file).of<MeasuredModel>().model; !model.empty() && namesKernelFile("model", model))
        visit(file.of<MeasuredModel>().model);
    if (file.plan.contains("benchmark")) visit(file.plan["benchmark"]);
    for (std::string& scheduler : file.of<ComparisonChoices>().schedulers)
        if (namesScript({scheduler, {}})) visit(scheduler);
    if (!file.failures.log.empty()) visit(file.failures.log);
    for (SheetSource* sheet : {&file.billing.prices, &file.billing.power})
        if (sheet->namesFile()) visit(sheet->name);
}

std::string absolutePath(const std::string& path, const std::string& folder) {
    const fs::path whole = fs::path(folder) / path;
    return (realFolder(whole.parent_path()) / whole.filename()).lexically_normal().generic_string();  // a named link stays
}

std::string relativePath(const std::string& path, const std::string& folder) {
    const fs::path relative = fs::path(path).lexically_relative(realFolder(folder));
    return relative.empty() ? path : relative.generic_string();
}

ScenarioFile withRelativePaths(ScenarioFile file) {
    forEachWorkloadSource(file, [&](WorkloadSource& source, const std::string&) {
        auto* record = std::get_if<FileReference>(&source);
        if (record == nullptr || !fs::path(record->assume.dependencies).is_absolute()) return;
        const fs::path path = absolutePath(record->path, file.baseFolder);
        std::error_code failed;
        record->assume.dependencies = relativePath(absolutePath(record->assume.dependencies), (fs::is_directory(path, failed) ? path : path.parent_path()).string());
    });
    forEachPath(file, [&](std::string& path) {
        if (fs::path(path).is_absolute()) path = relativePath(absolutePath(path), file.baseFolder);
    });
    return file;
}

ScenarioFile seenFrom(ScenarioFile file, const std::string& folder) {
    if (realFolder(file.baseFolder) / "" == realFolder(folder) / "") return file;
    forEachPath(file, [&](std::string& path) {
        if (!path.empty() && !fs::path(path).is_absolute()) path = relativePath(absolutePath(path, file.baseFolder), folder);
    });
    file.baseFolder = folder;
    return file;
}

Status saveScenarioFile(const ScenarioFile& file, const std::string& path) {
    const std::string folder = folderOf(path);
    ScenarioFile saved = seenFrom(file, folder);
    // What lies in or below the folder moves with it.
    forEachPath(saved, [&](std::string& named) {
        if (!fs::path(named).is_absolute()) return;
        if (const std::string below = relativePath(absolutePath(named), folder); *fs::path(below).begin() != "..") named = below;
    });
    return writeFileAtomically(path, formatScenario(saved));
}

LOOM_DEFINE_SPECIAL_MEMBERS(ScenarioFile);
bool ScenarioFile::operator==(const ScenarioFile& other) const = default;

LOOM_DEFINE_SPECIAL_MEMBERS(FailurePlan);
bool FailurePlan::operator==(const FailurePlan& other) const = default;

LOOM_DEFINE_SPECIAL_MEMBERS(InlinePlatform);
bool InlinePlatform::operator==(const InlinePlatform& other) const = default;

LOOM_DEFINE_SPECIAL_MEMBERS(InlineWorkload);
bool InlineWorkload::operator==(const InlineWorkload& other) const = default;

LOOM_DEFINE_SPECIAL_MEMBERS(Scenario);

std::shared_ptr<Scenario> withGraph(const Scenario& scenario, TaskGraph graph) {
    auto changed = std::make_shared<Scenario>(scenario);
    changed->graph = std::make_shared<const TaskGraph>(std::move(graph));
    changed->graphFollowsFile = false;
    return changed;
}

}  // namespace loom

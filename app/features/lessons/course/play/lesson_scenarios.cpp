#include "app/features/lessons/course/play/lesson_scenarios.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/files/runfile/load_scenario.h"
#include "core/io/text/json_value.h"
#include "core/io/text/lines.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/workloads/generator.h"
#include "core/workloads/registry.h"

namespace loom {

namespace {

// The line, from 1, of the value at a path such as "workload.tasks[2].work", or of the deepest part of it that exists.
int lineOfJsonPath(std::string_view json, std::string_view path) {
    std::vector<std::string_view> keys;
    for (std::size_t at = 0; at < path.size();) {
        const std::size_t end = std::min(path.find_first_of(".[]", at), path.size());
        if (end > at) keys.push_back(path.substr(at, end - at));
        at = end + 1;
    }
    JsonPicker picker(keys, 64);
    if (picker.read(json, true) != JsonPicker::Outcome::whole) return 1;
    JsonValue value = picker.value();
    for (const std::string_view key : keys) {
        JsonValue inner = value[key];
        std::uint64_t index = 0;
        value.each([&](JsonValue element) {
            if (wholeNumber(key) == index++) inner = element;
        });
        if (!inner) break;
        value = inner;
    }
    return value.written().data() == nullptr ? 1 : 1 + static_cast<int>(std::count(json.data(), value.written().data(), '\n'));
}

std::string comparableText(ScenarioFile file) {
    (void)settleRegistryTexts(file);  // invalid texts are compared as written
    std::vector<Spec*> specs{&file.scheduler,
                             file.system ? &*file.system : nullptr,
                             &file.network,
                             &file.compute,
                             &file.information,
                             &file.real.kernel,
                             std::get_if<Spec>(&file.workload),
                             std::get_if<Spec>(&file.platform)};
    for (ProgramSpec& program : file.programs) specs.push_back(&program.run);
    for (WorkloadSpec& workload : file.workloads) specs.push_back(std::get_if<Spec>(&workload.workload));
    for (Spec* spec : specs)
        if (spec != nullptr) stableSort(spec->arguments);
    file.name = file.description = "";
    file.translations.clear();
    file.question.reset();
    return formatScenario(file);
}

// Building a graph cannot be cancelled, so the parameters that count tasks are looked at first.
Status checkGeneratedSize(const ScenarioFile& file) {
    constexpr int kMaxLessonTasks = 500'000;
    Status status = Done{};
    forEachWorkloadSource(file, [&](const WorkloadSource& source, const std::string& place) {
        const auto* spec = std::get_if<Spec>(&source);
        if (spec == nullptr) return;
        const Result<const RegistryEntry*> entry = findEntry(workloadRegistry(), spec->name, Message("workload"));
        const Result<Params> params = entry ? checkParams(*spec, **entry) : entry.error();
        if (!params) return;
        for (const ParamDef& param : (*entry)->params)
            if (param.type == ParamType::integer && param.high == kMostTasks && params->has(param.name) &&
                params->integer(param.name) > kMaxLessonTasks)
                status = failureAt(place, "a lesson takes at most %1 tasks", {kMaxLessonTasks});
    });
    return status;
}

}  // namespace

Error scenarioFault(const Lesson& lesson, const ScenarioBlock& block, const Error& error) {
    if (block.fileLine != 0) return lesson.faultAt(block.fileLine, error.in(block.file).message());
    if (!error.file.empty()) {  // a file that the scenario names
        const std::size_t at = block.json.find(std::filesystem::path(error.file).filename().string());
        const std::string_view before = std::string_view(block.json).substr(0, at == std::string::npos ? 0 : at);
        return lesson.faultAt(block.line + 1 + static_cast<int>(ranges::count(before, '\n')), error.message());
    }
    if (const std::size_t colon = error.place.find(':'); colon != std::string::npos)
        if (const auto line = wholeNumber(error.place.substr(0, colon)))
            return lesson.faultAt(block.line + static_cast<int>(*line), error.cause);
    return lesson.faultAt(block.line + lineOfJsonPath(block.json, error.place), error.message());
}

std::string pathOfBlock(const Lesson& lesson, const ScenarioBlock& block) {
    std::string path = block.file;
    std::replace(path.begin(), path.end(), '\\', '/');
    return std::filesystem::path(lesson.file).parent_path() / path;
}

Result<ScenarioFile> scenarioOfBlock(const Lesson& lesson, const ScenarioBlock& block) {
    const std::filesystem::path folder = std::filesystem::path(lesson.file).parent_path();
    Result<ScenarioFile> file =
        block.fileLine != 0 ? loadScenarioFile(pathOfBlock(lesson, block)) : parseScenario(block.json, "");
    if (!file) return scenarioFault(lesson, block, file.error());
    if (const Status fits = checkGeneratedSize(*file); !fits) return scenarioFault(lesson, block, fits.error());
    if (block.fileLine == 0) file->baseFolder = folder.string();
    return file;
}

int lineOfRefusal(const ScenarioFile& base, const RunRecipe& recipe, const Error& error) {
    const ScenarioVariation variation(base);
    const auto accepted = [&](const Setting& last) {
        const Result<ScenarioFile> file = variation.with({recipe.settings.data(), &last + 1});
        if (!file) return file.error().cause != error.cause;
        const Result<ScenarioPtr> scenario = resolveScenario(*file);
        return scenario || scenario.error().cause != error.cause;
    };
    if (recipe.settings.empty() || accepted(recipe.settings.back())) return 0;
    std::size_t low = 0, high = recipe.settings.size() - 1;
    while (low < high) {
        const std::size_t middle = (low + high) / 2;
        if (accepted(recipe.settings[middle]))
            low = middle + 1;
        else
            high = middle;
    }
    return low < recipe.settingLines.size() ? recipe.settingLines[low] : recipe.line;
}

Result<RunSetup> applyRecipe(const Lesson& lesson, RunSetup base, const RunRecipe& recipe) {
    base.real = recipe.real.value_or(base.real);
    base.repeat = recipe.repeat.value_or(base.repeat);
    if (base.real && base.repeat > 1)
        return lesson.faultAt(recipe.line, Message("a real run is made once: it cannot have a 'repeat'"));
    if (recipe.settings.empty()) return base;
    Result<ScenarioFile> file = ScenarioVariation(base.file).with(recipe.settings);
    if (!file) return lesson.faultAt(lineOfRefusal(base.file, recipe, file.error()), file.error().message());
    if (const Status fits = checkGeneratedSize(*file); !fits) return lesson.faultAt(recipe.line, fits.error().message());
    base.file = std::move(*file);
    return base;
}

bool differOnlyIn(const ScenarioFile& file, const ScenarioFile& model, const DoBlock& request) {
    const ScenarioVariation ofFile(file), ofModel(model);
    std::vector<Setting> same;
    for (const LessonControl& control : request.controls) {
        Result<std::string> value = ofModel.valueAt(control.path);
        if (!value || *value == "null") value = ofFile.valueAt(control.path);
        if (!value && !control.values.empty()) value = control.values.front();
        for (const Setting& setting : request.play.settings)
            if (!value && setting.path == control.path) value = setting.value;
        if (value) same.push_back({control.path, *value});
    }
    const Result<ScenarioFile> one = ofFile.with(same), other = ofModel.with(same);
    return one && other && comparableText(*one) == comparableText(*other);
}

}  // namespace loom

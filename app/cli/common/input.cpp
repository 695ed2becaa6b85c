#include "app/cli/common/input.h"

#include <cstdio>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "app/cli/cli_feature.h"
#include "app/cli/common/output.h"
#include "app/cli/common/unused_options.h"
#include "app/cli/usage.h"
#include "core/base/units.h"
#include "core/io/archive/input_file.h"
#include "core/import/importer.h"
#include "core/files/runfile/load_scenario.h"
#include "core/base/os/kept_pipe.h"
#include "core/results/faults/plan_messages.h"
#include "core/scenario/input_kind.h"
#include "core/scenario/own_system.h"
#include "core/scenario/setting_text.h"
#include "core/scenario/cluster/stock_platforms.h"
#include "core/scenario/workload/import_cache.h"
#include "core/workloads/registry.h"

namespace loom::cli {

Result<Spec> parseOption(const std::string& option, const std::string& text) {
    Result<Spec> spec = parseSpec(text);
    if (!spec) return failure("%1: %2", {option, spec.error().cause});
    return spec;
}

// Standard input may have been redirected from a file.
NamedFile inputRead(const std::string& input) {
    return {FileRole::input, isKeptPipe(input) ? "/dev/stdin" : fileHolding(input)};
}

std::vector<NamedFile> filesRead(const std::string& input, const ScenarioFile& file) {
    std::vector<NamedFile> files = namedFiles(file);
    files.insert(files.begin(), inputRead(input));
    return files;
}

std::vector<NamedFile> filesRead(const std::string& input, const Scenario& scenario) {
    std::vector<NamedFile> files = namedFiles(scenario);
    files.insert(files.begin(), inputRead(input));
    return files;
}

Status applySettings(const Overrides& overrides, ScenarioFile& file) { return loom::applySettings(overrides, file, kCommandLine); }

Status checkNoSettings(const Overrides& overrides, const std::string& what) {
    if (!overrides.changesScenario()) return Done{};
    const std::string option = overrides.sets("begins") ? "--begins" : overrides.sets(kFailPath) ? "--fail" : "--set";
    return failure("%1 changes a scenario, and this is %2", {option, what});
}

Result<ScenarioFile> scenarioOfWord(const std::string& word, ImportCache* imports, NamedKeys* named) {
    const Result<Spec> spec = parseSpec(word);
    if (!isFile(word))
        if (std::optional<Result<ScenarioFile>> known = firstAnswer(cliFeatures(), &CliFeature::scenarioOfName, word)) return std::move(*known);
    if (isFile(word) || !spec || !findEntry(workloadRegistry(), spec->name, Message("workload"))) return loadScenarioFile(word, imports, named);
    ScenarioFile file;
    file.name = spec->text();
    file.workload = *spec;
    followWorkload(file, {});
    return file;
}

ScenarioInput openInput(const std::string& path, std::shared_ptr<ImportCache> imports) {
    if (imports == nullptr) imports = std::make_shared<ImportCache>();
    NamedKeys named;
    Result<ScenarioFile> file = scenarioOfWord(path, imports.get(), &named);
    if (!file && !isFile(path) && !firstAnswer(cliFeatures(), &CliFeature::scenarioOfName, path)) return {path, path, Error{path, {}, Message("%1%2", {file.error().cause, hintForNoFile(path)})}};
    if (!file) return {path, path, file.error().in(path)};
    const std::string title = titleOf(path);
    if (file->name.empty() || (title != std::filesystem::path(path).stem() && isWorkloadAlone(*file, path))) file->name = title;
    return {.path = path, .label = path, .file = std::move(file), .named = named, .imports = std::move(imports)};
}

Result<ScenarioPtr> loadScenario(const std::string& path, const Overrides& overrides, const Caller& caller) {
    std::vector<Spec> none;
    Result<ScenarioPtr> scenario = resolveInput(openInput(path, overrides.imports), overrides, none, caller);
    if (!scenario) return scenario;
    if (const char* why = firstAnswer(cliFeatures(), &CliFeature::whyNetworkIsUnused, **scenario)) warnOfUnused("--network", why);
    if ((*scenario)->graph->taskCount() == 0) warnOfUnused("--scheduler", "the scenario has no tasks");
    return scenario;
}

Result<Platform> loadPlatform(const std::string& word) {
    const Result<PlatformSource> source = platformOfWord(word);
    if (!source) return source.error();
    if (std::holds_alternative<Spec>(*source)) return resolvePlatform(*source, {}, 1);
    const Result<ScenarioFile> file = loadScenarioFile(word);
    if (!file) return file.error().in(word);
    Result<Platform> platform = isWorkloadAlone(*file, word) ? resolvePlatform(*source, {}, 1)
                                                             : resolvePlatform(file->platform, file->baseFolder, file->seed);
    if (!platform) return platform.error().in(word);
    return platform;
}

std::string platformFormat(const std::string& word) {
    std::error_code failed;
    if (!std::filesystem::exists(word, failed) && !isKeptInRun(word)) {
        const Result<PlatformSource> source = platformOfWord(word);
        const auto* spec = source ? std::get_if<Spec>(&*source) : nullptr;
        if (spec == nullptr || findEntry(workloadRegistry(), spec->name, Message("workload"))) return "";
        return namesStock(*spec) ? "stock platform" : "registry text";
    }
    ImportLimits limits;
    limits.bytes = 64u << 20;
    const Result<std::string> text = readContent(word, limits);
    if (!text) return "";
    return platformKind(*text);
}

ReportSection understoodFailuresSection(const Overrides& overrides, const ScenarioFile& file) {
    if (!overrides.sets(kFailPath)) return {};
    std::vector<std::string> sentences = failurePlanSentences(file.failures, false);
    if (const RetryPolicy& retry = file.retry; retry != RetryPolicy() || sentences.empty())
        sentences.push_back("a task has at most " + std::to_string(retry.maxAttempts) +
                            (retry.maxAttempts == 1 ? " attempt" : " attempts") +
                            (retry.backoff > 0 ? ", with a backoff of " + formatStatedDuration(retry.backoff) : ""));
    if (file.failures.stallTimeout != FailurePlan().stallTimeout)
        sentences.push_back("a stalled transfer fails after " + formatStatedDuration(file.failures.stallTimeout));
    ReportSection section;
    section.line(Text("The failures, as they were understood:"));
    section.details(verbatim(sentences));
    return section;
}

}  // namespace loom::cli

#include "sim/session/overrides.h"

#include <filesystem>
#include <tuple>

#include "core/base/ranges.h"
#include "core/files/runfile/load_scenario.h"
#include "core/io/text/shell_text.h"
#include "core/scenario/cluster/cluster_settings.h"
#include "core/scenario/cluster/default_network.h"
#include "core/scenario/cluster/fold_cores.h"
#include "core/scenario/cluster/kept_nodes.h"
#include "core/scenario/cluster/measured_cluster.h"
#include "core/scenario/cluster/named_platform.h"
#include "core/scenario/input_kind.h"
#include "core/scenario/json_paths.h"
#include "core/scenario/own_system.h"
#include "core/scenario/replace_key.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/setting_text.h"
#include "core/scenario/system_file.h"
#include "core/scenario/workload/import_cache.h"
#include "core/scenario/workload/named_files.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/schedule/python_files.h"
#include "core/systems/system.h"
#include "sim/extension/sim_feature.h"
#include "sim/session/open_scheduler.h"

namespace loom {

namespace {

bool scriptExists(const std::filesystem::path& file) {
    std::error_code failed;
    return std::filesystem::exists(fileOfScript(file.string()), failed);
}

// Blames the option instead of the file for an error in a value that the option replaced.
Error saidBy(const Overrides& overrides, const Error& error, const std::string& path, const Caller& caller) {
    if (error.file.empty() && overrides.sets(topKeyOf(error.place))) return caller.blame("set", error.message());
    if (error.file.empty() && overrides.sets(kFailPath) && topKeyOf(error.place) == "failures")
        return caller.blame("fail", error.message());
    for (const auto& [key, word] : {std::pair("scheduler", &overrides.scheduler),
                                    {"system", &overrides.system},
                                    {"platform", &overrides.platform},
                                    {"network", &overrides.network},
                                    {"compute", &overrides.compute}})
        if (!word->empty() && error.file.empty() && error.place == key) return caller.blame(key, error.cause);
    return error.in(path);
}

// If a script is found from the current folder, that becomes the base of all paths, so that the script keeps its typed name.
Status placeScripts(std::vector<Spec>& schedulers, ScenarioFile& file) {
    const std::filesystem::path own = file.baseFolder;
    const auto here = [](const Spec& scheduler) { return namesScript(scheduler) && scriptExists(scheduler.name); };
    const bool move = ranges::any_of(schedulers, here);
    if (move) file = seenFrom(std::move(file), "");
    for (Spec& scheduler : schedulers) {
        if (!namesScript(scheduler) || here(scheduler)) continue;
        if (!scriptExists(own / scheduler.name)) return Error{scheduler.name, {}, Message("cannot be opened: no such script")};
        if (move) scheduler.name = (own / scheduler.name).string();
    }
    return Done{};
}

// The same for the script of a system.
void placeScript(const Spec& system, ScenarioFile& file) {
    if (const std::string script = systemPathOf(system); !script.empty() && scriptExists(script))
        file = seenFrom(std::move(file), "");
}

// Reports each warning under the name of the file that it is about.
void tellWarnings(const Scenario& scenario, const std::string& input, const Overrides& overrides, const Caller& caller) {
    const std::string& platform = overrides.platform;
    const auto* reference = std::get_if<FileReference>(&scenario.file.platform);
    const Messages ofPlatform = reference != nullptr ? scenario.platform->warnings() : Messages();
    for (const Message& warning : scenario.warnings) {
        if (overrides.variesCores && tellsOfNarrowNodes(warning)) continue;
        const bool isOfPlatform = ranges::find(ofPlatform, warning) != ofPlatform.end();
        const std::string platformFile = platform.empty() && isOfPlatform ? reference->path : platform;
        caller.warn(Message("%1: %2", {isOfPlatform ? platformFile : input, warning}));
    }
}

// Some schedulers are named after a system. A user who gives one a job made for systems may have meant the system.
void warnOfNamesakes(const Scenario& scenario, const std::vector<Spec>& schedulers, const Caller& caller) {
    const ScenarioFile& file = scenario.file;
    if (file.system) return;
    const auto* log = std::get_if<FileReference>(&file.workload);
    for (const Spec& scheduler : schedulers.empty() ? schedulersInUse(file) : schedulers) {
        const auto system = ranges::find_if(systemRegistry(), [&](const System& each) {
            return scheduler.name == (each.namesake != nullptr ? each.namesake : each.entry.name);
        });
        if (system == systemRegistry().end()) continue;
        if (scenario.job != nullptr ||
            (log != nullptr && systemOfLog((std::filesystem::path(file.baseFolder) / log->path).string()) == &*system))
            caller.warn(Message("the scheduler %1 only places tasks; %2 %3 runs the system itself",
                                {scheduler.name, caller.option("system"), system->entry.name}));
    }
}

constexpr Text kSystemOrScheduler("a system takes the place of the scheduler; give one of the two");

// Applies --scheduler or --system.
Status overrideDecider(ScenarioFile& file, const Overrides& overrides, std::vector<Spec>& schedulers, const Caller& caller) {
    if (overrides.besideSystems && !file.system) {
        useSystem(file, {});
        file.system.reset();
    }
    if (!overrides.scheduler.empty()) {
        const Result<Spec> spec = caller.parse("scheduler", overrides.scheduler);
        if (!spec) return spec.error();
        if (Status named = checkIsNoSystem("scheduler", *spec, caller); !named) return named;
        std::vector<Spec> one{*spec};
        if (Status placed = placeScripts(one, file); !placed) return placed;
        useScheduler(file, one.front());
    }
    if (!overrides.system.empty()) {
        if (!overrides.scheduler.empty() || !schedulers.empty()) return caller.blame("system", kSystemOrScheduler);
        const Result<Spec> spec = caller.parse("system", overrides.system);
        if (!spec) return spec.error();
        placeScript(*spec, file);
        const ScenarioFile before = ownSystemOf(file.workload) != nullptr ? file : ScenarioFile{};
        useSystem(file, *spec);
        followWorkload(file, before);
    }
    if (Status placed = placeScripts(schedulers, file); !placed) return placed;
    if (file.system && !schedulers.empty()) useScheduler(file, file.scheduler);
    return Done{};
}

Status overrideSurroundings(ScenarioFile& file, const Overrides& overrides, const Caller& caller) {
    if (!overrides.platform.empty()) {
        Result<PlatformSource> platform = platformSource(overrides.platform);
        if (!platform) return caller.blame("platform", platform.error().cause);
        usePlatform(file, std::move(*platform));
    }
    for (const auto& [name, text, model] :
         {std::tuple("network", &overrides.network, &file.network), {"compute", &overrides.compute, &file.compute}}) {
        if (text->empty()) continue;
        const Result<Spec> spec = caller.parse(name, *text);
        if (!spec) return spec.error();
        *model = *spec;
    }
    if (!overrides.network.empty()) useNetwork(file, file.network);
    if (overrides.seed) file.seed = *overrides.seed;
    return applyAssumptions(overrides.assume, file, caller);
}

// The workers of a recorded run may follow from what is assumed. They are one core each, so a number of cores takes their place.
void followAssumedRecord(ScenarioFile& file, NamedKeys named, const Overrides& overrides, ImportCache& imports) {
    const bool setsOnlyCores =
        overrides.sets(kClusterCores) && !overrides.sets(kClusterNodes) && !overrides.sets(kClusterWorkers);
    if (overrides.assume.empty() && !setsOnlyCores) return;
    const std::optional<RecordedReplay> replay = followRecordedRun(file, named, &imports);
    Spec* platform = named.platform ? nullptr : std::get_if<Spec>(&file.platform);
    if (setsOnlyCores && replay && replay->runs == 1 && platform != nullptr && platform->find("cores") == nullptr)
        platform->set("nodes", "1");
}

bool assumesDependencies(const std::string& word) {
    Assumptions assumed;
    return readAssumption(word, assumed) && !assumed.dependencies.empty();
}

// What was named stays as it is, unless a setting says otherwise. `listed`: schedulers will replace the scenario's.
Status overridePaths(ScenarioFile& file, bool namesPlatform, const Overrides& overrides, bool listed, const Caller& caller) {
    const std::vector<Spec> before = schedulersInUse(file);
    const Spec network = file.network;
    const PlatformSource platform = file.platform;
    if (!overrides.settings.empty() && namesPlatform) pinNamedPlatform(file);
    const bool named = !overrides.platform.empty() || file.platform != platform;
    if (Status set = applySettings(overrides, file, caller); !set) return set;
    if (!overrides.network.empty() && !overrides.sets("network")) file.network = network;  // a system that is set has its own
    if (named && !overrides.sets("platform") && !overrides.sets("cluster")) file.platform = platform;  // and so has a job
    if (file.system && (!overrides.scheduler.empty() || listed)) return caller.blame("set", kSystemOrScheduler);
    if (listed && overrides.sets("scheduler") && schedulersInUse(file) != before)
        caller.warn(Message("%1: %2 replaces the scheduler and its parameters; write them there",
                            {caller.option("set"), caller.option("schedulers")}));
    return Done{};
}

}  // namespace

const System* systemTakenFromLog(const std::string& input, const Overrides& overrides, std::span<const std::string> vary) {
    const auto namesDecider = [](const std::string& axis) {
        return axis.starts_with("scheduler") || axis.starts_with("system=");
    };
    const bool isOpen = overrides.system.empty() && overrides.scheduler.empty() && !overrides.sets("scheduler") &&
                        ranges::none_of(overrides.settings, namesDecider) && ranges::none_of(vary, namesDecider);
    return isOpen && isFile(input) ? systemOfLog(input) : nullptr;
}

Status checkIsNoSystem(const std::string& option, const Spec& scheduler, const Caller& caller) {
    const bool isSystem = findEntry(systemEntries(), scheduler.name, Message("system")).ok();
    if (!isSystem || findEntry(schedulerRegistry(), scheduler.name, Message("scheduler"))) return Done{};
    return caller.blame(option,
                        Message("%1 is a system, not a scheduler; give %2 %1", {scheduler.name, caller.option("system")}));
}

bool isFile(const std::string& word) {
    std::error_code failed;
    return std::filesystem::exists(std::filesystem::symlink_status(word, failed));
}

Result<PlatformSource> platformOfWord(const std::string& word) {
    if (word.starts_with('{') && !isFile(word)) {
        ScenarioFile file;
        if (const Status read = replaceKey(file, "platform", word); !read) return failure(read.error().message());
        return std::move(file.platform);
    }
    Result<PlatformSource> source = parsePlatformSource(word);
    const auto* spec = source ? std::get_if<Spec>(&*source) : nullptr;
    if (spec != nullptr && findEntry(platformRegistry(), spec->name, Message("platform"))) return source;
    if (!isFile(word) && (!source || spec != nullptr)) return source;
    return PlatformSource(FileReference{std::filesystem::absolute(word).string()});
}

Result<PlatformSource> platformSource(const std::string& word) {
    Result<PlatformSource> source = platformOfWord(word);
    const auto* file = source ? std::get_if<FileReference>(&*source) : nullptr;
    std::error_code failed;
    if (file == nullptr || !std::filesystem::is_regular_file(file->path, failed)) return source;  // a pipe is read once
    const Result<ScenarioFile> scenario = loadScenarioFile(file->path);
    if (!scenario || isWorkloadAlone(*scenario, file->path)) return source;
    // Of a scenario its platform, with a path that holds in others.
    PlatformSource platform = scenario->platform;
    if (auto* reference = std::get_if<FileReference>(&platform))
        reference->path = (std::filesystem::path(scenario->baseFolder) / reference->path).string();
    return platform;
}

Status applyAssumptions(const std::vector<std::string>& words, ScenarioFile& file, const Caller& caller) {
    if (words.empty()) return Done{};
    std::vector<FileReference*> references;
    forEachWorkloadSource(file, [&](WorkloadSource& source, const std::string&) {
        if (auto* reference = std::get_if<FileReference>(&source)) references.push_back(reference);
    });
    if (references.empty())
        return caller.blame("assume", Message("the workload is not read from a file, so nothing is missing in it; a generator's "
                                              "load is one of its parameters"));
    for (FileReference* reference : references)
        for (const std::string& word : words)
            if (const Status read = readAssumption(word, reference->assume); !read)
                return caller.blame("assume", read.error().cause);
    return Done{};
}

bool ScenarioInput::leavesSchedulerOpen(const Overrides& overrides) const {
    if (!file || named.scheduler || !overrides.scheduler.empty() || !overrides.system.empty()) return false;
    return !overrides.sets("scheduler") && !overrides.sets("system") && !file->system && file->workloads.empty();
}

bool ScenarioInput::letsStudyChoose(const Overrides& overrides) const {
    return leavesSchedulerOpen(overrides) && !named.isScenario;
}

bool ScenarioInput::followJobLog(const Overrides& overrides, const Progress* progress) {
    if (overrides.imports) imports = overrides.imports;
    if (!imports) imports = std::make_shared<ImportCache>();
    if (!file || file->system || !overrides.system.empty() || !isWorkloadAlone(*file, path)) return false;
    const bool isOpen = !named.scheduler && overrides.scheduler.empty();
    const std::size_t jobs = replayAsJobLog(*file, {named.platform || !overrides.platform.empty(), !isOpen}, *imports);
    const auto fit = findHook(simFeatures(), &SimFeature::underPolicyOfLog);
    if (jobs == 0 || jobs > kMaxJobsToFitPolicy || !isOpen || fit == nullptr) return jobs > 0;
    // The policy is a fact of the log, so settings such as another size do not count.
    ScenarioFile past = *file;
    if (named.platform) replayAsJobLog(past, {}, *imports);
    if (const Result<PlatformSource> platform = platformSource(overrides.platform); platform && !overrides.platform.empty())
        past.platform = *platform;
    file->scheduler = imports->policyOf(past, [&] {
        const Result<ScenarioPtr> scenario = resolveScenario(past, nullptr, *imports);
        return scenario ? fit(*scenario, progress)->file.scheduler : past.scheduler;
    });
    return true;
}

bool Overrides::sets(std::string_view key) const {
    return ranges::any_of(settings, [key](const std::string& word) {
        const Result<Setting> setting = parseSetting(word);
        if (!setting) return false;
        const std::string path = canonicalPath(setting->path);
        return path == key || topKeyOf(path) == key;
    });
}

bool Overrides::changesScenario() const {
    return ranges::any_of(settings, [](const std::string& word) { return word != kAnonymise; });
}

Status applySettings(const Overrides& overrides, ScenarioFile& file, const Caller& caller) {
    if (overrides.settings.empty()) return Done{};
    std::vector<Setting> settings;
    for (const std::string& word : overrides.settings) {
        Result<Setting> setting = parseSetting(word);
        if (!setting) return caller.blame("set", setting.error().message());
        for (const auto& [key, given] : {std::pair("scheduler", !overrides.scheduler.empty()),
                                         {"system", !overrides.system.empty()},
                                         {"platform", !overrides.platform.empty()},
                                         {"network", !overrides.network.empty()},
                                         {"compute", !overrides.compute.empty()},
                                         {"seed", overrides.seed.has_value()}})
            if (given && setting->path == key)
                return caller.blame("set", Message("'%1' is already given%select{| on the command line}2",
                                                   {setting->path, caller.isCommandLine}));
        settings.push_back(std::move(*setting));
    }
    const ScenarioVariation variation(file);
    const auto size = ranges::find_if(settings, isSizeSetting);
    const bool resizes = size != settings.end() && !overrides.sets(kClusterAdd) && !overrides.sets("platform") &&
                         variation.cluster(overrides.imports.get());
    if (resizes && overrides.keepsFastestNodes)
        if (const std::vector<Setting> sized = settingsOfSize(file, *variation.cluster(nullptr), *size); sized.size() > 1)
            settings.push_back(sized.back());
    Result<ScenarioFile> changed = variation.with(settings);
    const std::string typed = std::string(kFailPath) + "=";
    // A failure may name a node of the whole cluster that a smaller one lacks. Nodes that are chosen are chosen after it.
    bool movesFailures = size != settings.end() && changed && !overrides.sets(kFailPath) && !overrides.sets("failures") &&
                         changed->failures.crashes != file.failures.crashes;
    const bool choosesNodes = overrides.sets(kFailPath) && ranges::count(settings, kClusterAdd, &Setting::path) > 0;
    if (size != settings.end() && (changed ? choosesNodes : changed.error().place.starts_with(typed))) {
        std::vector<Setting> before = settings, after = settings;
        ranges::erase_if(before, isClusterSetting);
        ranges::erase_if(after, [](const Setting& each) { return !isClusterSetting(each); });
        if (const Result<ScenarioFile> whole = variation.with(before)) {
            movesFailures = !changed;
            changed = ScenarioVariation(*whole).with(after);
        }
    }
    if (movesFailures) caller.warn(kFailuresOfOtherSize);
    if (!changed && changed.error().place.starts_with(typed))
        return caller.blame("fail", Message("'%1': %2", {changed.error().place.substr(typed.size()), changed.error().cause}));
    if (!changed && overrides.sets(kLimitsPath) && !changed.error().file.empty()) return changed.error();
    if (!changed) return caller.blame("set", changed.error().message());
    if (const Message kept = resizes ? keptNodesPhrase(variation.cluster(nullptr)->platform, *changed) : Message();
        !kept.empty()) {
        const bool canChoose = keepsFastestNodes(file, *variation.cluster(nullptr));
        caller.warn(Message(
            "the nodes differ in kind or place, and this size keeps %1%select{|; %3 cluster.add=-slowest keeps the fastest, "
            "evenly over any zones}2",
            {kept, !overrides.keepsFastestNodes && canChoose, caller.option("set")}));
        if (overrides.keepsFastestNodes && canChoose)
            caller.warn(Message("larger sizes add copies of the kept nodes, not the nodes that were left out"));
    }
    file = std::move(*changed);
    return Done{};
}

Result<ScenarioPtr> resolveInput(ScenarioInput input, const Overrides& overrides, std::vector<Spec>& schedulers,
                                 const Caller& caller) {
    if (!input.file) return input.file.error();
    const auto builderOf = [](const ScenarioFile& file) {
        return std::holds_alternative<Spec>(file.platform) ? std::get<Spec>(file.platform).text() : std::string();
    };
    // Pools and named nodes get their warnings from the log's reader.
    const std::string usual = builderOf(*input.file);
    if (input.followJobLog(overrides) && !builderOf(*input.file).empty() && builderOf(*input.file) != usual &&
        ranges::none_of(overrides.settings, [](const std::string& word) { return word.starts_with("platform="); }))
        caller.warn(Message("%1: the log is taken to have run with %2",
                            {input.label, Message("--platform %1", {shellLine({builderOf(*input.file)})})}));
    const std::shared_ptr<ImportCache> imports = input.imports;
    const NamedKeys given{input.named.platform || !overrides.platform.empty(), !input.leavesSchedulerOpen(overrides)};
    ScenarioFile file = std::move(*input.file);
    // The user knows the files that the options name, so only those of the scenario count.
    std::vector<NamedFile> named = namedFiles(file);
    const bool keepsWorkload = !overrides.sets("workload");
    Status changed = overrideDecider(file, overrides, schedulers, caller);
    if (changed) changed = overrideSurroundings(file, overrides, caller);
    if (changed && isWorkloadAlone(file, input.path)) followAssumedRecord(file, given, overrides, *imports);
    if (changed) changed = overridePaths(file, given.platform, overrides, !schedulers.empty(), caller);
    if (!changed) return changed.error();
    Result<ScenarioPtr> scenario = resolveScenario(std::move(file), nullptr, *imports);
    if (!scenario) return saidBy(overrides, scenario.error(), input.path, caller);
    for (const Spec& scheduler : schedulersInUse((*scenario)->file))
        if (namesScript(scheduler))
            if (const auto script = openScheduler(scheduler, (*scenario)->file.baseFolder); !script) return script.error();
    ranges::erase_if(named, [&](const NamedFile& each) {
        return (each.role == FileRole::workload && !keepsWorkload) ||
               (each.role == FileRole::platform && !overrides.platform.empty());
    });
    if (keepsWorkload && ranges::none_of(overrides.assume, assumesDependencies))
        for (NamedFile& each : filesReadBeside(**scenario)) named.push_back(std::move(each));
    if (const Message outside = warningOfFilesOutside(input.path, named); !outside.empty())
        caller.warn(Message("%1: %2", {input.label, outside}));
    tellWarnings(**scenario, input.label, overrides, caller);
    warnOfNamesakes(**scenario, schedulers, caller);
    return scenario;
}

}  // namespace loom

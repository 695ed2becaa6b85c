#include "core/scenario/variation.h"

#include <mutex>
#include <nlohmann/json.hpp>
#include <filesystem>
#include <optional>
#include <string_view>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/nearest.h"
#include "core/base/typed_text.h"
#include "core/extension/core_feature.h"
#include "core/import/importer.h"
#include "core/scenario/cluster/default_network.h"
#include "core/scenario/cluster/measured_cluster.h"
#include "core/scenario/resolve/resolve_platform.h"
#include "core/scenario/json_paths.h"
#include "core/scenario/own_system.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/setting_text.h"
#include "core/scenario/workload/logged_values.h"
#include "core/schedule/scheduler.h"

namespace loom {

namespace {

bool concerns(std::span<const Setting> settings, std::string_view key) {
    return ranges::any_of(settings, [&](const Setting& setting) { return topKeyOf(setting.path) == key; });
}

// What follows from a system that settings have given to a file without one, where they do not say otherwise.
void adoptSystem(ScenarioFile& file, std::span<const Setting> settings) {
    const Spec system = *std::exchange(file.system, std::nullopt);
    const Spec network = file.network;
    const PlatformSource platform = file.platform;
    useSystem(file, system);
    if (concerns(settings, "network")) file.network = network;
    if (concerns(settings, "platform")) file.platform = platform;
}

// A job that has its own system takes it and its platform, where the settings do not say otherwise.
void followSettings(ScenarioFile& file, const ScenarioFile& base, std::span<const Setting> settings) {
    const Spec network = file.network;
    PlatformSource platform = std::exchange(file.platform, base.platform);
    followWorkload(file, base);
    if (concerns(settings, "network")) file.network = network;
    if (ownSystemOf(file.workload) == nullptr && ownSystemOf(base.workload) == nullptr) {
        if (platform != base.platform || concerns(settings, "platform")) file.platform = std::move(platform);
        return;
    }
    if (!concerns(settings, "platform")) return;
    const bool named = ranges::count(settings, "platform", &Setting::path) > 0;
    const Spec fitted = named || file.platform == base.platform ? Spec{} : std::get<Spec>(file.platform);
    file.platform = std::move(platform);
    if (auto* set = std::get_if<Spec>(&file.platform); set != nullptr && set->name == fitted.name)
        for (const auto& [key, value] : fitted.arguments)
            if (ranges::count(settings, "platform." + key, &Setting::path) == 0) set->set(key, value);
}

// A program that is set to run something else does not keep the source of what it ran before.
void dropReplacedSources(ScenarioFile& file, const ScenarioFile& base) {
    for (const ProgramSpec& before : base.programs) {
        if (before.source.empty()) continue;
        for (ProgramSpec& now : file.programs)
            if (now.name == before.name && now.run.name != before.run.name && now.source == before.source) now.source.clear();
    }
}

// Names only the settings under the key that the error is about, if there are any.
Error blamed(std::span<const Setting> settings, const Error& error) {
    std::vector<Setting> suspects(settings.begin(), settings.end());
    ranges::erase_if(suspects, [&](const Setting& each) { return topKeyOf(canonicalPath(each.path)) != topKeyOf(error.place); });
    return failureAt(settingsText(suspects.empty() ? settings : suspects), error.message());
}

Result<ScenarioFile> withLimitFiles(ScenarioFile file, std::span<const Setting> settings) {
    const auto add = findHook(coreFeatures(), &CoreFeature::addLimitsOfFile);
    if (add == nullptr) return failure("only the complete program reads files of limits");
    std::vector<Setting> keyed;
    for (const Setting& setting : settings) {
        if (setting.path != kLimitsPath)
            keyed.push_back(setting);
        else if (const Status added = add(file, std::string(withoutQuotes(setting.value))); !added)
            return added.error();
    }
    return ScenarioVariation(file).with(keyed);
}

bool isOnNodesOfItsLog(const ScenarioFile& file) {
    const auto *nodes = std::get_if<FileReference>(&file.platform), *log = std::get_if<FileReference>(&file.workload);
    return nodes != nullptr && log != nullptr &&
           std::filesystem::path(nodes->path).filename() == std::filesystem::path(log->path).filename();
}

bool isParameterOfPlatform(const Setting& setting) { return setting.path.starts_with("platform.") && setting.path != "platform.file"; }

// A log is its own platform if its nodes differ, and gets a builder otherwise. A parameter that "cluster" has too changes those
// nodes. Any other needs the builder.
Result<ScenarioFile> withParametersOnLog(const ScenarioVariation& variation, const ScenarioFile& base, std::span<const Setting> settings) {
    std::vector<Setting> general(settings.begin(), settings.end());
    for (Setting& each : general)
        for (const std::string key : {"nodes", "cores", "speed", "memory", "bandwidth"})
            if (each.path == "platform." + key) each.path = "cluster." + key;
    if (ranges::none_of(general, isParameterOfPlatform)) return variation.with(general);
    const Result<ImportedWorkload> log =
        importWorkload((std::filesystem::path(base.baseFolder) / std::get<FileReference>(base.workload).path).string());
    if (!log) return log.error();
    ScenarioFile built = base;
    built.platform = log->report.cluster ? PlatformSource(*log->report.cluster) : ScenarioFile{}.platform;
    return ScenarioVariation(built).with(settings);
}

}  // namespace

// The base as JSON, once as it is and once without what is written out in it at length, which few sweeps vary and
// which would be read again for every point.
struct ScenarioVariation::Tree {
    std::optional<Error> problem;
    Json whole;
    Json brief;
    mutable std::mutex measuring;  // guards `cluster`, which never changes once it is set
    mutable std::optional<Result<MeasuredCluster>> cluster;
};

ScenarioVariation::ScenarioVariation(const ScenarioFile& base) : base_(base) {
    auto tree = std::make_unique<Tree>();
    ScenarioFile brief = base;
    const bool listed = std::holds_alternative<InlineWorkload>(brief.workload) || std::holds_alternative<DescribedJob>(brief.workload);
    if (brief.workloads.empty() && listed) brief.workload = ScenarioFile{}.workload;
    if (std::holds_alternative<InlinePlatform>(brief.platform)) brief.platform = ScenarioFile{}.platform;
    const auto read = [&tree](const ScenarioFile& file, Json& into) {
        Result<Json> json = parseJson(formatScenario(file));
        if (json) into = std::move(*json);
        else tree->problem = json.error();
    };
    read(base, tree->whole);
    read(brief, tree->brief);
    tree_ = std::move(tree);
}

ScenarioVariation::~ScenarioVariation() = default;

const Result<MeasuredCluster>& ScenarioVariation::cluster(ImportCache* imports) const {
    const std::lock_guard lock(tree_->measuring);
    if (tree_->cluster) return *tree_->cluster;
    Bystanders bystanders;
    return tree_->cluster.emplace(MeasuredCluster::of(
        base_, makePlatform(base_.platform, base_.baseFolder, base_.seed, bystanders, imports, base_.modelRevision)));
}

Result<ScenarioFile> ScenarioVariation::with(std::span<const Setting> settings) const {
    if (settings.empty()) return base_;
    if (ranges::count(settings, kLimitsPath, &Setting::path) > 0) return withLimitFiles(base_, settings);
    if (ranges::count(settings, kFailPath, &Setting::path) > 0) {
        std::vector<Setting> keyed(settings.begin(), settings.end());
        ranges::erase_if(keyed, [](const Setting& setting) { return setting.path == kFailPath; });
        Result<ScenarioFile> file = with(keyed);
        if (!file) return file;
        if (const auto apply = findHook(coreFeatures(), &CoreFeature::withTypedFailures))
            return apply(std::move(*file), settings);
        return failureAt(std::string(kFailPath) + "=" + ranges::find(settings, kFailPath, &Setting::path)->value,
                         "only the complete program reads failures in words; use that, or the key 'failures'");
    }
    if (isOnNodesOfItsLog(base_) && ranges::any_of(settings, isParameterOfPlatform) &&
        ranges::count(settings, "platform", &Setting::path) == 0)
        return withParametersOnLog(*this, base_, settings);
    // Nodes are added to, or removed from, the size that was set before.
    if (ranges::count_if(settings, isSizeSetting) > 1 && ranges::count(settings, kClusterAdd, &Setting::path) > 0) {
        const auto first = static_cast<std::size_t>(ranges::find_if(settings, isSizeSetting) - settings.begin()) + 1;
        const Result<ScenarioFile> file = with(settings.first(first));
        return file ? ScenarioVariation(*file).with(settings.subspan(first)) : file;
    }
    if (ranges::any_of(settings, isClusterSetting)) {
        std::vector<Setting> keyed(settings.begin(), settings.end());
        ranges::erase_if(keyed, isClusterSetting);
        Result<ScenarioFile> file = with(keyed);
        if (!file) return file;
        const MeasuredCluster* known = haveSameCluster(*file, base_) && cluster(nullptr) ? &*cluster(nullptr) : nullptr;
        if (const Status set = applyClusterSettings(*file, settings, known); !set)
            return failureAt(settingsText(settings), set.error().message());
        return file;
    }
    if (tree_->problem) return *tree_->problem;
    if (!base_.workloads.empty() && concerns(settings, "workload"))
        return failureAt(settingsText(settings), "the scenario has 'workloads'; a path is workloads.%1.workload",
                         {base_.workloads[0].name});
    if (!usesOwnScheduler(base_) && concerns(settings, "scheduler"))
        return failureAt(settingsText(settings), "every workload has its own scheduler; a path is workloads.%1.scheduler",
                         {base_.workloads[0].name});
    const bool whole = concerns(settings, "workload") || concerns(settings, "platform");
    Json json = whole ? tree_->whole : tree_->brief;
    for (const Setting& setting : settings)
        if (const std::optional<Setting> logged = loggedValueToKeep(base_, setting))
            if (const Status kept = applySetting(json, *logged, {}); !kept) return kept.error();
    for (const Setting& setting : settings)
        if (const Status status = applySetting(json, setting, settings); !status)
            return failureAt(setting.path + "=" + setting.value, status.error().cause);
    Result<ScenarioFile> file = parseScenario(json.dump(-1, ' ', false, Json::error_handler_t::replace), "");
    if (!file) return blamed(settings, file.error());
    file->baseFolder = base_.baseFolder;
    file->modelRevision = base_.modelRevision;
    keepOwnCode(base_, *file);
    if (json.contains("network") && (base_.unshared.isStated || concerns(settings, "network"))) useNetwork(*file, file->network);
    if (ranges::count(settings, "programs", &Setting::path) == 0) dropReplacedSources(*file, base_);
    if (!whole) {
        file->workload = base_.workload;
        file->platform = base_.platform;
    }
    if (!json.contains("system") && concerns(settings, "system")) file->system.reset();  // also of a job that has its own
    if (file->system && !base_.system) adoptSystem(*file, settings);
    if (concerns(settings, "workload") || concerns(settings, "system")) followSettings(*file, base_, settings);
    if (!json.contains("network"))
        followPlatform(*file, ScenarioFile{}.platform);
    else if (concerns(settings, "platform"))
        followPlatform(*file, base_.platform);
    if (file->system && concerns(settings, "scheduler") && !concerns(settings, "system"))
        return failureAt(settingsText(settings), "the system takes the place of the scheduler; system=none gives it back");
    if (const Status texts = settleRegistryTexts(*file); !texts) return blamed(settings, texts.error());
    return file;
}

Result<std::string> ScenarioVariation::valueAt(std::string_view path) const {
    if (path == kFailPath) return std::string("null");
    if (topKeyOf(path) == "cluster") {
        const Result<MeasuredCluster>& measured = cluster(nullptr);
        if (!measured) return measured.error();
        const ClusterMeasures& own = measured->measures;
        for (const auto& [name, value] : {std::pair(kClusterMttf, own.mttf), {kClusterMttr, own.mttr}, {kClusterBandwidth, own.bandwidth}, {kClusterNodes, own.nodes}, {kClusterSpeed, own.speed}, {kClusterWorkers, own.workers()}})
            if (path == name) return exactNumber(value);
    }
    if (tree_->problem) return *tree_->problem;
    return textAtPath(tree_->whole, std::string(path));
}

std::string settingsText(std::span<const Setting> settings) {
    std::string out;
    for (const Setting& setting : settings) out += (out.empty() ? "" : ", ") + setting.path + "=" + setting.value;
    return out;
}

}  // namespace loom

#include "core/features/studies/tournament.h"

#include <cmath>
#include <filesystem>
#include <set>

#include "core/base/hash.h"
#include "core/base/ranges.h"
#include "core/files/runfile/load_scenario.h"
#include "core/import/importer.h"
#include "core/results/measures/own_metric.h"
#include "core/scenario/cluster/cluster_settings.h"
#include "core/scenario/cluster/default_network.h"
#include "core/scenario/operations/saved_questions.h"
#include "core/scenario/own_system.h"
#include "core/scenario/scenario_paths.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/sites/sites.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/schedule/python_files.h"
#include "core/schedule/scheduler.h"

namespace loom {

namespace {

std::string shortName(Spec scheduler) {
    if (namesScript(scheduler)) scheduler.name = std::filesystem::path(scheduler.name).filename().string();
    return scheduler.text();
}

std::string elementPlace(const char* list, std::size_t index) { return list + ("[" + std::to_string(index) + "]"); }

Status checkCounts(const TournamentQuestion& question) {
    if (question.schedulers.size() < 2 || question.schedulers.size() > kMaxTournamentSchedulers)
        return failureAt("schedulers", "expected 2 to %1 schedulers, found %2",
                         {kMaxTournamentSchedulers, question.schedulers.size()});
    if (question.workflows.empty()) return failureAt("workflows", "names no workflow");
    if (question.clusters.empty()) return failureAt("clusters", "names no cluster");
    if (question.cases() > kMaxTournamentCases)
        return failureAt("workflows", "more than %1 pairs of a workflow and a cluster", {kMaxTournamentCases});
    if (question.runs() == 0 || question.runs() > kMaxTournamentRuns)
        return failureAt("seeds", "expected 1 to %1 runs, found %2", {kMaxTournamentRuns, question.runs()});
    return Done{};
}

Status scaleCluster(ScenarioFile& file, const TournamentCluster& cluster) {
    if (cluster.nodesFactor == 1 && cluster.bandwidthFactor == 1) return Done{};
    const Result<ClusterMeasures> own = measureCluster(file);
    if (!own) return own.error();
    const double nodes = std::ceil(own->nodes * cluster.nodesFactor / own->nodeStep - 1e-9) * own->nodeStep;
    const Setting settings[]{{kClusterNodes, exactNumber(nodes)},
                             {kClusterBandwidth, exactNumber(own->bandwidth * cluster.bandwidthFactor)}};
    return applyClusterSettings(file, settings);
}

}  // namespace

std::size_t TournamentQuestion::runOf(const TournamentCell& cell) const {
    return (cell.repetition * cases() + cell.caseIndex) * schedulers.size() + cell.scheduler;
}

TournamentCell TournamentQuestion::cellOf(std::size_t run) const {
    const std::size_t trial = run / schedulers.size();
    return {trial % cases(), run % schedulers.size(), trial / cases()};
}

RankMetric TournamentQuestion::metric() const {
    if (declaredMetric(rankBy, nullptr).better != Better::unstated || rankBy.empty()) return RankMetric(rankBy);
    Result<ScenarioFile> file = scenarioOf({});
    const Result<ScenarioPtr> scenario = file ? resolveScenario(std::move(*file)) : file.error();
    return RankMetric(rankBy, scenario ? scenario->get() : nullptr);
}

Result<ScenarioFile> TournamentQuestion::scenarioOf(const TournamentCell& cell) const {
    ScenarioFile file = workflowOf(cell.caseIndex);
    const TournamentCluster& cluster = clusterOf(cell.caseIndex);
    if (cluster.platform) file.platform = *cluster.platform;
    if (const Status scaled = scaleCluster(file, cluster); !scaled) return scaled.error();
    useScheduler(file, schedulers[cell.scheduler]);
    file.seed = seed + cell.repetition;
    return file;
}

std::string TournamentQuestion::schedulerName(std::size_t scheduler) const {
    const std::string own = shortName(schedulers[scheduler]);
    const bool shared = namesScript(schedulers[scheduler]) && ranges::count(schedulers, own, shortName) > 1;
    return shared ? own + " #" + std::to_string(scheduler + 1) : own;
}

std::string TournamentQuestion::caseName(std::size_t caseIndex) const {
    const std::string cluster = clusterName(clusterOf(caseIndex));
    return workflowOf(caseIndex).name + (cluster == kOwnCluster ? "" : " on " + cluster);
}

std::size_t Tournament::runsDone() const {
    return static_cast<std::size_t>(ranges::count(results, true, &TournamentResult::done));
}

Result<TournamentCluster> parseTournamentCluster(const std::string& word, const std::string& folder) {
    Result<PlatformSource> source = parsePlatformSource(word);
    if (!source) return source.error();
    if (auto* file = std::get_if<FileReference>(&*source)) file->path = absolutePath(file->path, folder);
    const auto* spec = std::get_if<Spec>(&*source);
    if (spec == nullptr || spec->name != kOwnCluster) return TournamentCluster{std::move(*source)};
    const auto factor = [](const char* name) { return ParamDef{name, ParamType::number, "1", {}, 1e-3, 1e3, {}}; };
    const Result<Params> params = checkParams(*spec, {kOwnCluster, {}, {}, {factor("nodesFactor"), factor("bandwidthFactor")}});
    if (!params) return params.error();
    return TournamentCluster{{}, params->number("nodesFactor"), params->number("bandwidthFactor")};
}

std::string clusterName(const TournamentCluster& cluster) {
    if (!cluster.platform) {
        Spec own{kOwnCluster, {}};
        if (cluster.nodesFactor != 1) own.set("nodesFactor", exactNumber(cluster.nodesFactor));
        if (cluster.bandwidthFactor != 1) own.set("bandwidthFactor", exactNumber(cluster.bandwidthFactor));
        return own.text();
    }
    if (const auto* spec = std::get_if<Spec>(&*cluster.platform)) return spec->text();
    if (const auto* file = std::get_if<FileReference>(&*cluster.platform))
        return std::filesystem::path(file->path).filename().string();
    if (const auto* sites = std::get_if<SitePlatform>(&*cluster.platform))
        return std::to_string(sites->list->sites.size()) + " sites";
    return std::to_string(std::get<InlinePlatform>(*cluster.platform).nodes.size()) + " nodes";
}

std::vector<OwnCluster> ownClusters(const TournamentQuestion& question) {
    std::vector<OwnCluster> found;
    if (ranges::all_of(question.clusters, [](const TournamentCluster& each) { return each.platform.has_value(); })) return found;
    for (const ScenarioFile& workflow : question.workflows) {
        const std::string name = clusterName({workflow.platform});
        const auto known = ranges::find(found, name, &OwnCluster::name);
        (known == found.end() ? found.emplace_back(OwnCluster{name}) : *known).workflows.push_back(workflow.name);
    }
    return found;
}

ScenarioFile asTournamentWorkflow(ScenarioFile file) {
    const ScenarioFile defaults;
    useScheduler(file, defaults.scheduler);
    file.seed = defaults.seed;
    file.of<ComparisonChoices>() = {file.of<ComparisonChoices>().rankBy, {}, {}};
    forEachPath(file, [&](std::string& path) { path = absolutePath(path, file.baseFolder); });
    file.baseFolder.clear();
    return file;
}

void followClusters(ScenarioFile& workflow, const std::vector<TournamentCluster>& clusters) {
    const PlatformSource own = workflow.platform;
    for (const TournamentCluster& cluster : clusters) {
        if (cluster.platform) usePlatform(workflow, *cluster.platform);
        workflow.platform = own;
    }
}

Result<ScenarioFile> loadTournamentWorkflow(const std::string& word) {
    std::error_code failed;
    if (!std::filesystem::exists(word, failed)) {
        const Result<WorkloadSource> source = parseWorkloadSource(word);
        if (!source) return source.error().in(word);
        if (const auto* spec = std::get_if<Spec>(&*source)) {
            ScenarioFile file;
            file.name = spec->text();
            file.workload = *spec;
            useUsualPlatform(file);
            followPlatform(file, ScenarioFile{}.platform);
            return file;
        }
    }
    Result<ScenarioFile> file = loadScenarioFile(word);
    if (!file) return file.error().in(word);
    if (file->name.empty()) file->name = std::filesystem::path(word).stem().string();
    ScenarioFile workflow = asTournamentWorkflow(*file);
    workflow.of<ComparisonChoices>() = file->of<ComparisonChoices>();  // askTournament() takes its schedulers
    return workflow;
}

Status settleQuestion(TournamentQuestion& question) {
    if (Status counts = checkCounts(question); !counts) return counts;
    ScenarioFile probe;
    std::set<std::string> seen;
    for (std::size_t i = 0; i < question.schedulers.size(); ++i) {
        probe.scheduler = question.schedulers[i];
        if (const Status texts = settleRegistryTexts(probe); !texts)
            return failureAt(elementPlace("schedulers", i), texts.error().cause);
        question.schedulers[i] = probe.scheduler;
        if (!seen.insert(probe.scheduler.text()).second)
            return failureAt(elementPlace("schedulers", i), "'%1' is named twice", {shortName(probe.scheduler)});
    }
    for (std::size_t i = 0; i < question.clusters.size(); ++i) {
        std::optional<PlatformSource>& platform = question.clusters[i].platform;
        if (!platform) continue;
        probe.platform = *platform;
        if (const Status texts = settleRegistryTexts(probe); !texts)
            return failureAt(elementPlace("clusters", i), texts.error().cause);
        platform = probe.platform;
    }
    for (std::size_t i = 0; i < question.workflows.size(); ++i) {
        ScenarioFile& workflow = question.workflows[i];
        const std::string place = elementPlace("workflows", i);
        if (workflow.name.empty()) workflow.name = "workflow " + std::to_string(i + 1);
        if (hasNoTasks(workflow)) return failureAt(place, "'%1' has no tasks to schedule", {workflow.name});
        if (const Status texts = settleRegistryTexts(workflow); !texts)
            return failureAt(place + "." + texts.error().place, texts.error().cause);
    }
    return Done{};
}

std::vector<NamedFile> namedFiles(const TournamentQuestion& question) {
    std::vector<NamedFile> files;
    std::set<std::string> seen;
    const auto add = [&](const ScenarioFile& scenario) {
        for (NamedFile& file : namedFiles(scenario))
            if (file.role != FileRole::images && file.role != FileRole::kernel && seen.insert(file.path).second)
                files.push_back(std::move(file));
    };
    for (const ScenarioFile& workflow : question.workflows) add(workflow);
    ScenarioFile probe;
    for (const Spec& scheduler : question.schedulers) {
        probe.scheduler = scheduler;
        add(probe);
    }
    for (const TournamentCluster& cluster : question.clusters) {
        if (!cluster.platform) continue;
        probe.platform = *cluster.platform;
        add(probe);
    }
    if (const std::optional<OwnMetric> own = OwnMetric::named(question.rankBy);
        own && namesPython(own->spec.name) && seen.insert(fileOfScript(own->spec.name)).second)
        files.push_back({FileRole::script, fileOfScript(own->spec.name)});
    for (std::size_t i = 0, named = files.size(); i < named; ++i)
        for (std::string& module : modulesImportedBy(files[i].path))
            if (seen.insert(module).second) files.push_back({FileRole::script, std::move(module)});
    return files;
}

Result<std::vector<TournamentInput>> hashInputs(const TournamentQuestion& question) {
    std::vector<TournamentInput> inputs;
    for (const NamedFile& file : namedFiles(question)) {
        Result<std::string> content = readContent(file.path);
        if (!content) return content.error().in(file.path);
        std::erase(*content, '\r');
        Hasher hasher;
        hasher.add(*content);
        inputs.push_back({file.path, hex64(hasher.value())});
    }
    return inputs;
}

Status checkInputs(const Tournament& tournament) {
    const Result<std::vector<TournamentInput>> now = hashInputs(tournament.question);
    if (!now) return now.error();
    for (std::size_t i = 0; i < now->size(); ++i)
        if (i >= tournament.inputs.size() || tournament.inputs[i].hash != (*now)[i].hash)
            return Error{(*now)[i].path, {}, Message("has changed since the tournament's results were computed")};
    return Done{};
}

}  // namespace loom

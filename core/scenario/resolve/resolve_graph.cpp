#include "core/scenario/resolve/resolve_graph.h"

#include <algorithm>
#include <cassert>
#include <filesystem>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/hash.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/import/importer.h"
#include "core/io/text/lines.h"
#include "core/model/cost/slots.h"
#include "core/model/graph/graph_builder.h"
#include "core/model/graph/graph_joiner.h"
#include "core/scenario/cluster/fold_cores.h"
#include "core/scenario/editing/pseudonyms.h"
#include "core/scenario/resolve/resolve_inline.h"
#include "core/scenario/workload/greedy_schedule.h"
#include "core/scenario/workload/import_cache.h"
#include "core/scenario/workload/job_sources.h"
#include "core/scenario/workload/measured_model.h"
#include "core/scenario/workload/runtime_columns.h"
#include "core/scenario/workload/sampled_weeks.h"
#include "core/scenario/workload/task_changes.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/systems/system.h"
#include "core/workloads/benchmark_graphs.h"
#include "core/workloads/registry.h"

namespace loom {
namespace {

using SharedGraph = std::shared_ptr<const TaskGraph>;

constexpr std::size_t kMaxWorkloads = 1000;  // each has a scheduler with tables of all nodes
constexpr std::size_t kLongestPrefix = 100;  // bytes; every task's name repeats it

constexpr Text kFractionsRounded(
    "fractions of cores and GPUs are rounded up, because they cannot be combined with systems, other workloads, additions, "
    "programs, shared cores, edge devices or detailed accelerators");

// '/' separates a name from those of its tasks, '.' from the keys in the path of a sweep.
Status claimName(const std::string& name, const std::string& place, const Message& plural, std::set<std::string>& taken) {
    const auto isControl = [](char c) { return static_cast<unsigned char>(c) < ' '; };
    if (name.empty() || name.size() > kLongestPrefix) return failureAt(place, "must have 1 to %1 bytes", {kLongestPrefix});
    if (name.find_first_of("/.") != std::string::npos || ranges::any_of(name, isControl))
        return failureAt(place, "may hold no '/', '.' or control character");
    if (!taken.insert(name).second) return failureAt(place, "two %1 are called '%2'", {plural, name});
    return Done{};
}

Result<SharedGraph> sharedOrPlaced(Result<TaskGraph> graph, const std::string& place) {
    if (!graph) return failureAt(place + graph.error().place, graph.error().cause);
    return std::make_shared<const TaskGraph>(std::move(*graph));
}

// A system's recorded job is read before the scenario has a platform, and has no pools.
Result<SharedGraph> withPools(SharedGraph graph, ImportReport& report, const Scenario& scenario, bool byChains) {
    if (!hasPools(report)) return graph;
    return sharedOrPlaced(withTurnsInPools(*graph, report.replay->pools, scenario.platform->totalCores(), byChains), "");
}

// `place` is what stands before the key "workload": "", "workloads[0].", "additions[1].".
class GraphResolver {
public:
    GraphResolver(Scenario& scenario, ImportCache* imports) : scenario_(scenario), file_(scenario.file), imports_(imports) {}

    Result<SharedGraph> all() {
        if (file_.workloads.empty()) return grown(file_.workload, {}, file_.additions, "");
        if (!file_.additions.empty())
            return failureAt("additions", "with 'workloads', additions belong in the workload that they join");
        if (file_.workloads.size() > kMaxWorkloads) return failureAt("workloads", "more than %1 workloads", {kMaxWorkloads});
        std::set<std::string> names;
        GraphJoiner joiner;
        std::uint32_t tasks = 0, objects = 0;
        for (std::size_t i = 0; i < file_.workloads.size(); ++i) {
            const WorkloadSpec& spec = file_.workloads[i];
            const std::string place = placeInList("workloads", i);
            if (const Status named = claimName(spec.name, place + "name", Message("workloads"), names); !named)
                return named.error();
            Result<SharedGraph> graph =
                grown(spec.workload, {.addition = spec.submit > 0 ? spec.name : "", .at = spec.submit}, spec.additions, place);
            if (!graph) return graph;
            if (const Status joined = join(joiner, graph, {.prefix = spec.name + "/"}, place); !joined) return joined.error();
            scenario_.members.push_back({spec.name, *graph, tasks, objects});
            tasks += static_cast<std::uint32_t>((*graph)->taskCount());
            objects += static_cast<std::uint32_t>((*graph)->dataCount());
        }
        return std::make_shared<const TaskGraph>(joiner.build());
    }

    [[nodiscard]] std::uint32_t maxCores() const { return maxCores_; }

private:
    static Status join(GraphJoiner& joiner, const Result<SharedGraph>& piece, Joint joint, const std::string& place) {
        if (!piece) return piece.error();
        if ((*piece)->taskCount() == 0) return failureAt(place + "workload", "names no task");
        if (const Status joined = joiner.append(**piece, std::move(joint)); !joined)
            return failureAt(place + "workload", joined.error().cause);
        return Done{};
    }

    [[nodiscard]] bool keepsFractions(const TaskGraph& graph) const {
        return file_.workloads.empty() && file_.additions.empty() && !file_.system && file_.programs.empty() &&
               mayDivide(*scenario_.platform, graph);
    }

    Result<SharedGraph> inUsableSlots(Result<TaskGraph> graph, const std::string& place) {
        if (graph && graph->slotScale().divides() && !keepsFractions(*graph)) {
            graph = withChangedTasks(*graph, [](TaskId, TaskAttributes& task) { roundUpSlots(task); });
            addOnce(scenario_.warnings, Message(kFractionsRounded));
        }
        return sharedOrPlaced(std::move(graph), place);
    }

    Result<SharedGraph> grown(const WorkloadSource& source, Joint first, const std::vector<AdditionSpec>& additions,
                              const std::string& place) {
        if (additions.empty() && first.at == 0) return load(source, file_.seed, 0, place);
        GraphJoiner joiner;
        double at = first.at;
        first.countsOn = true;
        if (const Status joined = join(joiner, load(source, file_.seed, at, place), std::move(first), place); !joined)
            return joined.error();
        std::set<std::string> names;
        for (std::size_t i = 0; i < additions.size(); ++i) {
            const AdditionSpec& spec = additions[i];
            const std::string here = placeInList(place + "additions", i);
            if (spec.at > 0 && spec.at < at)
                return failureAt(here + "at", "is before %select{the addition before it|the workload's 'submit'}1 (%2)",
                                 {i == 0, formatQuantity(at, Dimension::time)});
            at = std::max(at, spec.at);
            Joint joint{.addition = additionName(spec, i), .at = at, .after = joiner.find(spec.after)};
            if (const Status named = claimName(joint.addition, here + "name", Message("additions"), names); !named)
                return named.error();
            if (!spec.after.empty() && !joint.after.valid())
                return failureAt(here + "after", "no earlier task is called '%1'", {spec.after});
            const Result<SharedGraph> piece = loadAddition(spec, mix64(file_.seed) + i + 1, joiner, joint, here);
            if (const Status joined = join(joiner, piece, std::move(joint), here); !joined) return joined.error();
        }
        return std::make_shared<const TaskGraph>(joiner.build());
    }

    Result<SharedGraph> loadAddition(const AdditionSpec& spec, std::uint64_t seed, GraphJoiner& earlier, Joint& joint,
                                     const std::string& place) {
        if (const auto* tasks = std::get_if<InlineWorkload>(&spec.workload)) {
            const auto misspelt = ranges::find_if(tasks->files, [&](const InlineFile& file) {
                return file.bytes == 0 && file.producer.empty() && !earlier.findData(file.id).valid();
            });
            if (misspelt != tasks->files.end())
                scenario_.warnings.push_back(Message(
                    "%1workload: no earlier file is called '%2', so it is a new input of 0 bytes", {place, misspelt->id}));
            return inUsableSlots(buildInlineAddition(*tasks, *scenario_.platform, earlier, joint), place);
        }
        joint.prefix = joint.addition + "/";
        joint.countsOn = spec.name.empty();
        return load(spec.workload, seed, joint.at, place);
    }

    // `at`: when the tasks join the run, in s.
    Result<SharedGraph> load(const WorkloadSource& source, std::uint64_t seed, double at, const std::string& place) {
        if (const auto* reference = std::get_if<FileReference>(&source)) return loadFile(*reference, seed);
        if (const auto* tasks = std::get_if<InlineWorkload>(&source))
            return inUsableSlots(buildInlineWorkload(*tasks, *scenario_.platform), place);
        if (isJobSource(source, file_.system.has_value())) return loadJob(source, seed, place + "workload");
        Spec spec = std::get<Spec>(source);
        if (&source == &file_.workload && fitsPartitionsToCores(file_) && file_.modelRevision > ModelRevision::version110)
            spec = withPartitionsFor(std::move(spec), *scenario_.platform);
        Result<TaskGraph> graph = drawsForPlatform(spec) ? buildForPlatform(spec, seed, *scenario_.platform)
                                                         : buildWorkload(spec, seed, file_.begins.value_or(WallTime{}).plus(at));
        if (!graph) return failureAt(place + "workload", graph.error().message());
        for (Message& warning : warningsOfGenerator(spec)) addOnce(scenario_.warnings, std::move(warning));
        SharedGraph drawn = std::make_shared<const TaskGraph>(std::move(*graph));
        return drawsBatchJobs(spec) ? fitted(std::move(drawn), TaskOrigin::wideJobs, scenario_.warnings) : drawn;
    }

    Result<SharedGraph> loadJob(const WorkloadSource& source, std::uint64_t seed, const std::string& place) {
        Result<SystemJob> job = buildJobOf(source, file_.baseFolder, seed, place, file_.modelRevision);
        if (!job) return job.error();
        scenario_.recordedMakespan = job->recordedMakespan;
        return tasksOfJob(std::make_shared<const SystemJob>(std::move(*job)), place);
    }

    Result<SharedGraph> tasksOfJob(std::shared_ptr<const SystemJob> job, const std::string& place) {
        scenario_.warnings.insert(scenario_.warnings.end(), job->warnings.begin(), job->warnings.end());
        Result<SharedGraph> graph = file_.system ? sharedOrPlaced(GraphBuilder().build(), place) : taskGraphOfJob(*job);
        if (!graph && !job->tasks.exists())
            return failureAt(place, "%1%select{ and has the cluster to itself| and not under a scheduler; name no scheduler}2",
                             {graph.error().message(), hasOneSource(file_)});
        if (!graph) return failureAt(place, graph.error().message());
        if (hasOneSource(file_)) scenario_.job = std::move(job);
        return graph;
    }

    // A log as the job that it recorded.
    Result<SharedGraph> loadRecordedJob(ImportedWorkload& imported, const std::string& path) {
        Result<SystemJob> job = imported.makeJob();
        if (!job) return job.error().in(path);
        assert(job->describe != nullptr);
        job->warnings.insert(job->warnings.end(), imported.report.dropped.begin(), imported.report.dropped.end());
        keepRecording(imported);
        scenario_.recorded = nullptr;
        scenario_.recordedMakespan = job->recordedMakespan;
        return tasksOfJob(std::make_shared<const SystemJob>(std::move(*job)), "workload");
    }

    // `log` is null for drawn jobs.
    SharedGraph fitted(SharedGraph graph, TaskOrigin origin, Messages& warnings, const ImportReport* log = nullptr) {
        for (const std::uint32_t cores : graph->coreCounts()) maxCores_ = std::max(maxCores_, cores);
        const Platform& platform = *scenario_.platform;
        const std::string* stated = log != nullptr && log->cluster ? log->cluster->find("cores") : nullptr;
        const bool keepsWhole =
            file_.modelRevision <= ModelRevision::version110 || (log != nullptr && (log->hasMixedNodes || !log->cluster));
        const std::uint32_t whole =
            keepsWhole
                ? widestNode(platform)
                : widestWholeJob(platform, static_cast<std::uint32_t>(stated != nullptr ? finiteNumber(*stated).value_or(1) : 1));
        const auto fold = [&] { return foldCores(*graph, platform, origin, warnings, whole); };
        const bool isShared = imports_ != nullptr && foldsByWidthAlone(*graph, platform, origin);
        SharedGraph folded = isShared ? imports_->folded(graph, whole, fold) : fold();
        return folded ? std::move(folded) : std::move(graph);
    }

    Result<SharedGraph> loadFile(const FileReference& reference, std::uint64_t seed) {
        const std::string path = (std::filesystem::path(file_.baseFolder) / reference.path).string();
        Result<ImportedWorkload> imported =
            imports_ != nullptr ? imports_->read(path, reference.assume) : importWorkload(path, reference.assume);
        if (!imported) return imported.error();
        if (hasRuntimeColumns(*imported))
            if (const Status fits = fitRuntimeColumns(*imported, *scenario_.platform); !fits) return fits.error().in(path);
        if (file_.system && imported->makeJob && !reference.assume.weeks) return loadRecordedJob(*imported, path);
        if (!imported->withoutSystem.empty()) imported->warnings.push_back(imported->withoutSystem);
        if (imported->inSlots != nullptr && file_.modelRevision > ModelRevision::wholeCores) {
            const bool keeps = keepsFractions(*imported->inSlots);
            if (keeps) imported->graph = imported->inSlots;
            const Messages said = keeps ? imported->slotWarnings : Messages{Message(kFractionsRounded)};
            imported->warnings.insert(imported->warnings.end(), said.begin(), said.end());
        }
        if (reference.assume.weeks)
            if (const Status sampled = sampleWeeks(*imported, *reference.assume.weeks, reference.assume.demand.total(), seed);
                !sampled)
                return sampled.error().in(path);
        const bool isLog = imported->cluster && file_.modelRevision > ModelRevision::wholeCores;
        const TaskOrigin origin = imported->spansNodes ? TaskOrigin::wideJobs
                                  : isLog              ? TaskOrigin::narrowJobs
                                                       : TaskOrigin::workflow;
        SharedGraph graph = fitted(imported->graph, origin, imported->warnings, &imported->report);
        for (const Message& warning : imported->warnings)
            scenario_.warnings.push_back(hasOneSource(file_) ? warning : Message("%1: %2", {reference.path, warning}));
        // The pools of a recording that is kept wait until the tasks have their final times.
        if (!hasOneSource(file_)) return withPools(std::move(graph), imported->report, scenario_, false);
        keepRecording(*imported);
        return graph;
    }

    // A recording says nothing of a run that has other tasks, too.
    void keepRecording(ImportedWorkload& imported) {
        scenario_.recordedMakespan = imported.recordedMakespan();
        scenario_.recordedBegin = imported.begins;
        scenario_.recorded = std::move(imported.recorded);
        scenario_.report = std::move(imported.report);
        // The detected format comes first in the report, because nothing else records it.
        scenario_.report.read.insert(scenario_.report.read.begin(), Message("format: %1", {imported.format}));
    }

    Scenario& scenario_;
    const ScenarioFile& file_;
    ImportCache* imports_;
    std::uint32_t maxCores_ = 0;
};

}  // namespace

bool graphFollowsPlatform(const ScenarioFile& file) {
    bool follows = !file.taskChanges.contention.steps.empty() || fitsPartitionsToCores(file);
    forEachWorkloadSource(file, [&](const WorkloadSource& source, const std::string&) {
        const auto* spec = std::get_if<Spec>(&source);
        follows = follows || (spec == nullptr ? !std::holds_alternative<DescribedJob>(source)
                                              : drawsBatchJobs(*spec) || drawsForPlatform(*spec));
    });
    return follows;
}

Result<std::uint32_t> resolveGraph(Scenario& scenario, ImportCache* imports) {
    scenario.job = nullptr;
    scenario.members.clear();
    scenario.warnings.clear();
    GraphResolver resolver(scenario, imports);
    Result<SharedGraph> graph = resolver.all();
    if (!graph) return graph.error();
    scenario.graph = std::move(*graph);
    if (const Status changed = applyTaskChanges(scenario); !changed) return changed.error();
    graph = withPools(scenario.graph, scenario.report, scenario, scenario.file.scheduler == RecordedReplay::longestChainsFirst());
    if (!graph) return graph.error();
    scenario.graph = std::move(*graph);
    if (scenario.file.anonymise) replaceUserNames(scenario);
    return resolver.maxCores();
}

}  // namespace loom

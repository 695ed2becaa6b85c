#include "core/workloads/registry.h"

#include "core/extension/core_feature.h"
#include "core/io/archive/run_schema.h"
#include "core/workloads/benchmark_graphs.h"
#include "core/workloads/generator.h"

namespace loom {
namespace {

const std::vector<Generator>& generators() {
    static const std::vector<Generator> all = collectItems(coreFeatures(), &CoreFeature::addGenerators,
        {chainGenerator(), forkJoinGenerator(), layeredGenerator(), choleskyGenerator(), montageGenerator(), imageRecognitionGenerator(), savedSince(kWithJobs, {broadcastGenerator()}).front(),
         randomGraphGenerator(), gaussianGenerator(), fftGenerator(), savedSince(kWithContention, {itemsGenerator()}).front()},
        [](const Generator& row) { return row.entry.name; });
    return all;
}

Result<const Generator*> generatorOf(const Spec& spec) {
    const Result<const RegistryEntry*> entry = findEntry(workloadRegistry(), spec.name, Message("workload"));
    if (!entry) return entry.error();
    return &generators()[static_cast<std::size_t>(*entry - workloadRegistry().data())];
}

}  // namespace

const std::vector<RegistryEntry>& workloadRegistry() {
    static const std::vector<RegistryEntry> entries = [] {
        std::vector<RegistryEntry> rows;
        for (const Generator& generator : generators()) rows.push_back(generator.entry);
        return rows;
    }();
    return entries;
}

bool drawsBatchJobs(const Spec& spec) {
    const Result<const Generator*> generator = generatorOf(spec);
    return generator && (*generator)->buildJobs != nullptr;
}

bool makesJob(const Spec& spec) {
    const Result<const Generator*> generator = generatorOf(spec);
    return generator && (*generator)->buildJob != nullptr;
}

bool makesJobAlone(const Spec& spec) { return makesJob(spec) && (*generatorOf(spec))->build == nullptr; }

std::array<const char*, 2> fileParametersOf(const Spec& spec) {
    const Result<const Generator*> generator = generatorOf(spec);
    if (!generator) return {};
    return {(*generator)->secondFileParameter, (*generator)->fileParameter};
}

bool drawsBesideFiles(const Spec& spec) {
    const Result<const Generator*> generator = generatorOf(spec);
    return generator && (*generator)->drawsBesideFiles;
}

bool ignoresSeed(const Spec& spec) {
    const Result<const Generator*> generator = generatorOf(spec);
    return generator && (*generator)->ignoresSeed;
}

JobDefaults defaultsOfGenerator(const Spec& spec) {
    const Result<const Generator*> generator = generatorOf(spec);
    return generator ? (*generator)->defaults : JobDefaults();
}

std::optional<Spec> usualPlatformOfGenerator(const Spec& spec) {
    const Result<const Generator*> generator = generatorOf(spec);
    if (!generator || (*generator)->usualPlatform == nullptr) return std::nullopt;
    const Result<Params> params = checkParams(spec, (*generator)->entry);
    return params ? (*generator)->usualPlatform(*params) : std::nullopt;
}

std::optional<ArrivalProcess> arrivalsOfGenerator(const Spec& spec) {
    const Result<const Generator*> generator = generatorOf(spec);
    if (!generator || (*generator)->arrivals == nullptr) return std::nullopt;
    const Result<Params> params = checkParams(spec, (*generator)->entry);
    return params ? (*generator)->arrivals(*params) : std::nullopt;
}

Messages warningsOfGenerator(const Spec& spec) {
    const Result<const Generator*> generator = generatorOf(spec);
    if (!generator || (*generator)->warnings == nullptr) return {};
    const Result<Params> params = checkParams(spec, (*generator)->entry);
    return params ? (*generator)->warnings(*params) : Messages();
}

std::optional<Spec> generatorOfFile(std::string_view beginning, const std::string& path) {
    for (const Generator& generator : generators())
        if (generator.readsFile != nullptr && generator.readsFile(beginning))
            return Spec{generator.entry.name, {{generator.fileParameter, (namesJobFile(path) ? "" : "./") + path}}};
    return std::nullopt;
}

Result<SystemJob> buildJob(const Spec& spec, const JobSources& sources) {
    const Result<const Generator*> generator = generatorOf(spec);
    if (!generator) return generator.error();
    const Result<Params> params = checkParams(spec, (*generator)->entry);
    if (!params) return params.error();
    Result<SystemJob> job = (*generator)->buildJob((*generator)->entry.name, *params, sources);
    if (!job && job.error().file.empty()) return failure("%1: %2", {spec.name, job.error().message()});
    return job;
}

Result<TaskGraph> buildWorkload(const Spec& spec, std::uint64_t seed, WallTime begins) {
    const Result<const Generator*> found = generatorOf(spec);
    if (!found) return found.error();
    const Generator& generator = **found;
    const Result<Params> params = checkParams(spec, generator.entry);
    if (!params) return params.error();
    if (makesJobAlone(spec)) return failure("%1: is a job, whose tasks are made when its scenario is resolved", {spec.name});
    Result<TaskGraph> graph = generator.build != nullptr ? generator.build(*params, seed) : generator.buildJobs(*params, seed, begins);
    if (!graph) return failure("%1: %2", {spec.name, graph.error().cause});
    return graph;
}

}  // namespace loom

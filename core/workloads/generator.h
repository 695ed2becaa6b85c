// What the generators share.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/param_defs.h"
#include "core/base/portable.h"
#include "core/base/spec.h"
#include "core/base/wall_time.h"
#include "core/model/graph/graph_builder.h"
#include "core/workloads/job_description.h"

namespace loom {

// One row of the registry with the function behind it, which gets checked parameters.
struct Generator {
    RegistryEntry entry;
    Result<TaskGraph> (*build)(const Params& params, std::uint64_t seed) = nullptr;
    // In its place for the jobs of a batch system: they follow the clock on the wall, and may span nodes.
    Result<TaskGraph> (*buildJobs)(const Params& params, std::uint64_t seed, WallTime begins) = nullptr;
    // In its place or beside it, for a job that systems take in another form. `name` is that of the row.
    Result<SystemJob> (*buildJob)(const std::string& name, const Params& params, const JobSources& sources) = nullptr;
    const char* fileParameter = nullptr;  // one that may name a file: it does if namesJobFile() holds
    bool (*readsFile)(std::string_view beginning) = nullptr;  // whether a file given as the workload is one for `fileParameter`
    JobDefaults defaults = {};
    const char* secondFileParameter = nullptr;
    bool drawsBesideFiles = false;  // the seed matters even if files are named
    bool ignoresSeed = false;       // every seed gives the same job, so runs may share it
    std::optional<Spec> (*usualPlatform)(const Params& params) = nullptr;  // for tasks that name the nodes of a builder
    Messages (*warnings)(const Params& params) = nullptr;  // for `build` and `buildJobs`; a job carries its own
    std::optional<ArrivalProcess> (*arrivals)(const Params& params) = nullptr;
};

Generator chainGenerator();
Generator forkJoinGenerator();
Generator layeredGenerator();
Generator choleskyGenerator();
Generator montageGenerator();
Generator imageRecognitionGenerator();
Generator itemsGenerator();
inline constexpr const char* kItemKind = "item";  // of its tasks
Generator broadcastGenerator();

// Gives the format of saved runs to the rows that state none.
std::vector<Generator> savedSince(std::uint32_t format, std::vector<Generator> rows);

// The graph of fork-join, with the parameters `work`, `join-work` and `bytes`.
Result<TaskGraph> forkJoinStages(const Params& params, std::int64_t width, std::int64_t stages);

// Largest graph a generator makes; also the range of parameters that count tasks.
inline constexpr double kMostTasks = 4e6;
inline constexpr double kMostEdges = 32e6;
inline constexpr double kMostItems = 4e9;  // tasks number them in 32 bits
// Refuses a graph beyond them, before memory is taken. Counts are doubles so that products cannot wrap.
Status withinLimits(double tasks, double edges);

// In how many parts every task runs (TaskTerms::parts).
ParamDef partsParam();
ParamDef workParam(std::string_view name, std::string_view defaultValue, std::string_view help);   // 0 .. 1 Eflop
ParamDef bytesParam(std::string_view name, std::string_view defaultValue, std::string_view help);  // 0 .. 1 PB
ParamDef timeParam(std::string_view name, std::string_view defaultValue, std::string_view help);  // 0 .. 1e9 s

// The x in [low, high] at which a rising function has the value `wanted`, by bisection; portable.
template <class Function>
double whereRisingMeets(Function function, double wanted, double low, double high) {
    for (int step = 0; step < 50; ++step) {
        const double middle = (low + high) / 2;
        (function(middle) < wanted ? low : high) = middle;
    }
    return portable(high);
}

// A task with these columns and no others.
TaskId addTask(GraphBuilder& builder, std::string name, std::string kind, double work);

}  // namespace loom

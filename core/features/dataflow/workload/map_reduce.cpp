#include <memory>
#include <utility>
#include <vector>

#include "core/features/dataflow/model/dataflow.h"
#include "core/features/dataflow/workload/dataflow_fields.h"
#include "core/io/archive/run_schema.h"
#include "core/workloads/generator.h"

namespace loom {
namespace {

Result<TaskGraph> buildMapReduce(const Params& params, std::uint64_t) {
    const std::int64_t maps = params.integer("maps");
    const std::int64_t reduces = params.integer("reduces");
    const double edges = static_cast<double>(maps) * static_cast<double>(reduces);
    if (const Status fits = withinLimits(static_cast<double>(maps + reduces), edges); !fits) return fits.error();
    const double block = params.number("block");
    const double share = block * params.number("selectivity") / static_cast<double>(reduces);
    const std::vector<double> sizes = skewedSizes(static_cast<std::size_t>(reduces), {params.number("skew"), params.number("hot")});

    GraphBuilder builder;
    builder.reserve(static_cast<std::size_t>(maps + reduces), static_cast<std::size_t>(edges));
    for (std::int64_t m = 0; m < maps; ++m) {
        const TaskId map = addTask(builder, "map_" + std::to_string(m), "map", params.number("map-work"));
        builder.addInput(map, builder.addData("block_" + std::to_string(m), block));
    }
    for (std::int64_t r = 0; r < reduces; ++r) {
        const double size = sizes[static_cast<std::size_t>(r)] * params.number("combiner");
        const TaskId reduce = addTask(builder, "reduce_" + std::to_string(r), "reduce", params.number("reduce-work") * size);
        for (std::int64_t m = 0; m < maps; ++m) builder.addEdge(TaskId(static_cast<std::size_t>(m)), reduce, share * size);
    }
    return builder.build();
}

DataflowSpec describeMapReduce(const Params& params) {
    const auto maps = static_cast<std::uint32_t>(params.integer("maps")), reduces = static_cast<std::uint32_t>(params.integer("reduces"));
    const double combiner = params.number("combiner");
    return {.datasets = {{.name = "block", .partitions = maps, .bytes = maps * params.number("block")},
                         {.name = "map", .from = {{0}}, .selectivity = params.number("selectivity"), .work = maps * params.number("map-work")},
                         {.name = "reduce",
                          .from = {{1, DependencyKind::wide, combiner}},
                          .partitions = reduces,
                          .work = reduces * params.number("reduce-work") * combiner,
                          .skew = {params.number("skew"), params.number("hot")}}},
            .actions = {{.dataset = 2, .output = StageOutput::discard}}};
}

Result<SystemJob> buildMapReduceJob(const std::string&, const Params& params, const JobSources&) {
    const auto tasks = [params]() -> JobForm<TaskGraph>::Made {
        Result<TaskGraph> graph = buildMapReduce(params, 0);
        if (!graph) return graph.error();
        return std::make_shared<const TaskGraph>(std::move(*graph));
    };
    SystemJob job{.tasks = JobForm<TaskGraph>(tasks)};
    job.add(JobForm<Dataflow>([params] { return makeDataflow(describeMapReduce(params)); }));
    return job;
}

}  // namespace

Generator mapReduceGenerator() {
    return {
        {"map-reduce",
         "Maps over the blocks of a file, a shuffle from every map to every reduce, reduces",
         "Dean and Ghemawat, MapReduce, OSDI 2004",
         {integerParam("maps", "16", 1, kMostTasks, "map tasks, one a block"),
          integerParam("reduces", "4", 1, kMostTasks, "reduce tasks"), bytesParam("block", "64 MB", "input bytes of a map"),
          numberParam("selectivity", "1", 0, 1000, "bytes a map writes for each byte it reads"),
          workParam("map-work", "10 Gflop", "work of a map, flop"),
          workParam("reduce-work", "10 Gflop", "work of a reduce, flop"),
          numberParam("skew", "0", 0, 10, "Zipf exponent of the bytes and work of the reduces; 0 = even").since(kWithJobs),
          numberParam("hot", "0", 0, 1, "share of all bytes and reduce work that the first reduce gets at least").since(kWithJobs),
          numberParam("combiner", "1", 0, 1, "share of the bytes and reduce work left after each map has combined its output; 1 = no combiner").since(kWithJobs)}},
        buildMapReduce, nullptr, buildMapReduceJob};
}

}  // namespace loom

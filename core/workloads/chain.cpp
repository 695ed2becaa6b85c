#include <utility>

#include "core/io/archive/run_schema.h"
#include "core/workloads/generator.h"

namespace loom {
namespace {

Result<TaskGraph> buildChain(const Params& params, std::uint64_t) {
    const std::int64_t tasks = params.integer("tasks");
    GraphBuilder builder;
    builder.reserve(static_cast<std::size_t>(tasks), static_cast<std::size_t>(tasks));
    TaskAttributes step;
    step.kind = "step";
    step.work = params.number("work");
    step.terms.parts = static_cast<std::uint32_t>(params.integer("parts"));
    if (params.number("save-every") > 0) step.terms.save = {params.number("save-every"), params.number("save-cost")};
    for (std::int64_t i = 0; i < tasks; ++i) {
        const TaskId task = builder.addTask(step);
        if (i > 0) builder.addEdge(TaskId(task.index() - 1), task, params.number("bytes"));
    }
    return builder.build();
}

}  // namespace

Generator chainGenerator() {
    return {{"chain",
             "Tasks in sequence: no parallelism at all",
             "",
             {integerParam("tasks", "10", 1, kMostTasks, "number of tasks"), workParam("work", "1 Gflop", "work of a task, flop"),
              bytesParam("bytes", "1 MB", "bytes from one task to the next"), partsParam(),
 timeParam("save-every", "0 s", "computing time between two checkpoints of a task, s; 0 = never").since(kWithJobs),
 timeParam("save-cost", "0 s", "time that a checkpoint takes, s").since(kWithJobs)}},
            buildChain};
}

}  // namespace loom

// The anomaly of a chunked array against its mean over time, as in climate science: ((x - x.mean(axis=0)) ** 2).sum(axis=0).
// Every chunk is read twice, so a column of chunks stays in memory until its mean is known.
#include <string>
#include <vector>

#include "core/features/schedulers/scheduler_rows.h"
#include "core/workloads/generator.h"

namespace loom {
namespace {

// A task and the one object that it makes.
DataId addAnomalyStep(GraphBuilder& builder, TaskAttributes task, const std::string& suffix, double bytes,
                      const std::vector<DataId>& inputs) {
    task.name = task.kind + suffix;
    const TaskId id = builder.addTask(task);
    for (const DataId input : inputs) builder.addInput(id, input);
    return builder.addData(task.name + ".out", bytes, id);
}

void addAnomalyColumn(GraphBuilder& builder, const Params& params, std::int64_t column) {
    const double chunk = params.number("chunk"), slice = params.number("slice"), work = params.number("work");
    const auto step = [](const char* kind, double flop, double memory = 0) {
        TaskAttributes task;
        task.kind = kind;
        task.work = flop;
        task.memory = memory;
        return task;
    };
    const std::string place = std::string("_").append(std::to_string(column));
    const auto placeOf = [&](std::size_t row) { return place + "_" + std::to_string(row); };
    std::vector<DataId> chunks, parts, squares;
    for (std::size_t row = 0; row < static_cast<std::size_t>(params.integer("rows")); ++row) {
        chunks.push_back(addAnomalyStep(builder, step("load", params.number("load-work")), placeOf(row), chunk, {}));
        parts.push_back(addAnomalyStep(builder, step("partial", work / 4), placeOf(row), slice, {chunks.back()}));
    }
    const DataId mean = addAnomalyStep(builder, step("mean", work / 4), place, slice, parts);
    squares.reserve(chunks.size());
    for (std::size_t row = 0; row < chunks.size(); ++row)
        squares.push_back(addAnomalyStep(builder, step("anomaly", work, params.number("scratch") * chunk), placeOf(row), slice,
                                         {chunks[row], mean}));
    addAnomalyStep(builder, step("total", work / 4), place, slice, squares);
}

Result<TaskGraph> buildAnomaly(const Params& params, std::uint64_t) {
    const auto rows = static_cast<double>(params.integer("rows")), columns = static_cast<double>(params.integer("columns"));
    if (const Status fits = withinLimits(columns * (3 * rows + 2), 5 * rows * columns); !fits) return fits.error();
    GraphBuilder builder;
    for (std::int64_t column = 0; column < params.integer("columns"); ++column) addAnomalyColumn(builder, params, column);
    return builder.build();
}

}  // namespace

Generator anomalyGenerator() {
    return {{"anomaly",
             "An array's chunks are loaded, averaged by column and compared with the mean: roots can run far ahead",
             "",
             {integerParam("rows", "24", 1, kMostTasks, "chunks that share a mean"),
              integerParam("columns", "8", 1, kMostTasks, "groups of chunks with a mean of their own"),
              bytesParam("chunk", "128 MB", "bytes of a chunk"), bytesParam("slice", "1 MB", "bytes of a sum or a mean"),
              workParam("load-work", "500 Mflop", "work of loading a chunk, flop"),
              workParam("work", "1 Gflop", "work of a chunk's anomaly; a sum or a mean takes a quarter, flop"),
              numberParam("scratch", "2", 0, 1000, "memory that an anomaly takes while it runs, in chunks")}},
            buildAnomaly};
}

}  // namespace loom

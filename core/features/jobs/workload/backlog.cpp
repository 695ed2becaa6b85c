// Nodes with queues of unequal length, whose tasks are more or less costly to move: the setting of test_balance in
// distributed/tests/test_steal.py.
#include <algorithm>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/units.h"
#include "core/features/jobs/workload/job_generators.h"
#include "core/io/text/lines.h"
#include "core/workloads/generator.h"

namespace loom {
namespace {

// All tasks are released together, well after their inputs exist.
constexpr double kBacklogRelease = 0.1;  // s

Result<std::vector<double>> backlogCosts(std::string_view queue) {
    std::vector<std::string_view> words;
    splitWords(queue, words);
    std::vector<double> costs;
    for (const std::string_view word : words) {
        const Result<double> cost = parseQuantity(word, Dimension::number);
        if (!cost || *cost > 1e6) return failure("queues: '%1' is not a number from 0 to 1e6", {word});
        costs.push_back(*cost);
    }
    std::sort(costs.begin(), costs.end(), std::greater<>());
    return costs;
}

void addBacklogTask(GraphBuilder& builder, const Params& params, std::size_t node, double cost) {
    const std::string number = std::to_string(builder.taskCount());
    TaskAttributes task;
    task.kind = "cost" + std::to_string(static_cast<std::int64_t>(cost));
    task.name = task.kind + "_" + number;
    task.work = params.number("work");
    task.release = kBacklogRelease;
    task.priority = -static_cast<double>(builder.taskCount());
    task.terms.on = {std::string("n").append(std::to_string(node))};
    const TaskId id = builder.addTask(task);
    if (cost == 0) return;
    TaskAttributes scatter;
    scatter.kind = "scatter";
    scatter.name = "scatter_" + number;
    scatter.terms = task.terms;
    const TaskId maker = builder.addTask(scatter);
    builder.addInput(id, builder.addData("input_" + number, cost * params.number("bytes"), maker));
}

Result<TaskGraph> buildBacklog(const Params& params, std::uint64_t) {
    const auto most = static_cast<double>(params.text("queues").size());
    if (const Status fits = withinLimits(most, most); !fits) return fits.error();
    std::vector<std::string_view> queues;
    splitFields(params.text("queues"), '/', queues);
    GraphBuilder builder;
    for (std::size_t node = 0; node < queues.size(); ++node) {
        const Result<std::vector<double>> costs = backlogCosts(queues[node]);
        if (!costs) return costs.error();
        for (const double cost : *costs) addBacklogTask(builder, params, node, cost);
    }
    if (builder.taskCount() == 0) return failure("queues: there is no task");
    return builder.build();
}

}  // namespace

Generator backlogGenerator() {
    return {
        {"backlog",
         "Tasks that wait at certain nodes, with inputs of different sizes there: something to steal",
         "github.com/dask/distributed, test_balance of test_steal.py",
         {textParam("queues", "2 1 0 0/0",
                    "for each task the size of its input, 0 for none; a slash between the nodes n0, n1, ..."),
          bytesParam("bytes", "100 MB", "bytes of an input of size 1"), workParam("work", "1 Gflop", "work of a task, flop")}},
        buildBacklog};
}

}  // namespace loom

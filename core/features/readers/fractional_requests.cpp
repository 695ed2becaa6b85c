#include "core/features/readers/fractional_requests.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "core/features/readers/case_tally.h"
#include "core/model/cost/slots.h"
#include "core/model/graph/graph_builder.h"
#include "core/model/graph/job_cores.h"

namespace loom {
namespace {

constexpr double kSlotRounding = 1e-6;

// The slots of a node's GPUs are pooled, although no task spans two GPUs. So a share also takes the rest of its GPU where no
// task could use that: three tasks of 0.6 need three GPUs.
void addUnusableRests(std::vector<ExactRequest>& requests) {
    double smallest = 1;
    for (const ExactRequest& each : requests)
        if (each.gpus > 0) smallest = std::min(smallest, each.gpus);
    const auto isOtherShare = [&](const ExactRequest& each) { return each.gpus > smallest && each.gpus < 1; };
    const bool isOnlyShare = std::ranges::none_of(requests, isOtherShare);
    for (ExactRequest& each : requests)
        if (each.gpus > 0 && each.gpus < 1 && (isOnlyShare || each.gpus + smallest > 1 + kSlotRounding))
            each.gpus = 1 / std::floor(1 / each.gpus + kSlotRounding);
}

}  // namespace

Status keepFractions(const std::map<std::uint32_t, ExactRequest>& requests, ImportedWorkload& workload) {
    const TaskGraph& whole = *workload.graph;
    std::vector<ExactRequest> all;
    for (TaskId task(0U); task.index() < whole.taskCount(); ++task.value)
        all.push_back({exactJobCores(whole, task), exactJobGpus(whole, task)});
    for (const auto& [task, request] : requests) {
        if (request.cores > 0) all[task].cores = request.cores;
        if (request.gpus > 0) all[task].gpus = request.gpus;
    }
    addUnusableRests(all);
    std::map<double, double> gpus, cores;
    for (const ExactRequest& each : all)
        if (each.gpus != std::floor(each.gpus)) ++gpus[each.gpus];
    SlotScale scale{.perDevice = slotsPerUnit(gpus)};
    const auto partsOf = [&](std::size_t task) {
        return all[task].gpus > 0 ? slotsOf(all[task].gpus, scale.perDevice) : whole.terms(TaskId(task)).parts;
    };
    for (std::size_t task = 0; task < all.size(); ++task) cores[all[task].cores / partsOf(task)] += partsOf(task);
    scale.perCore = slotsPerUnit(cores);

    CaseTally rounded;
    Result<TaskGraph> graph = withChangedTasks(whole, [&](TaskId id, TaskAttributes& task) {
        const ExactRequest& request = all[id.index()];
        const std::uint32_t parts = partsOf(id.index());
        // The error of a part adds up, so parts are rounded down: a task that filled its node still fits there.
        const double slots = request.cores * scale.perCore;
        task.cores = slotsOf(parts > 1 ? std::floor(slots / parts + kSlotRounding) : slots, 1);
        if (request.gpus > 0) {
            const std::uint32_t together = task.terms.partsPerNode * scale.perDevice;
            task.terms.partsPerNode = parts % together == 0 ? together : parts;
            task.memory = std::floor(task.memory * task.terms.parts / parts);
            task.terms.parts = parts;
        }
        task.slotScale = scale;
        if (std::abs(slots / parts - task.cores) > kSlotRounding ||
            (request.gpus > 0 && std::abs(request.gpus * scale.perDevice - parts) > kSlotRounding))
            rounded.add(task.name);
    });
    if (!graph) return graph.error();
    workload.inSlots = std::make_shared<const TaskGraph>(std::move(*graph));
    workload.report.read.push_back(
        Message("tasks ask for fractions; slots per core: %1, per GPU: %2", {scale.perCore, scale.perDevice}));
    if (rounded.count() > 0)
        workload.slotWarnings.push_back(rounded.line(
            Message("%1 %plural{request is|requests are}1 rounded to whole slots, of which a core has %2 and a GPU %3",
                    {rounded.count(), scale.perCore, scale.perDevice}),
            {}));
    if (gpus.size() > 1 || (!gpus.empty() && std::ranges::any_of(all, [](const ExactRequest& each) { return each.gpus >= 1; })))
        workload.slotWarnings.push_back(
            Message("the free shares of a node's GPUs are added up, so tasks may start sooner than on separate GPUs"));
    return Done{};
}

}  // namespace loom

#include "core/features/edge/offload_outlook.h"

#include <algorithm>
#include <cmath>

#include "core/model/cost/device_cost.h"
#include "core/model/cost/task_origins.h"
#include "core/results/prediction/law_table.h"
#include "core/results/prediction/scenario_features.h"

namespace loom {

std::optional<OffloadOutlook> offloadOutlook(const Scenario& scenario) {
    const TaskGraph& graph = *scenario.graph;
    const Platform& platform = *scenario.platform;
    if (graph.distinctTerms().empty()) return std::nullopt;
    const TaskOrigins origins(graph, platform);
    OffloadOutlook outlook;
    double requests = 0, input = 0, output = 0, acceleratedWork = 0;
    TaskId accelerated;  // stands for all tasks that may use an accelerator
    for (std::size_t t = 0; t < graph.taskCount(); ++t) {
        const TaskId task(t);
        if (origins.endsRequest(task) && ++requests == 1) outlook.device = origins.pin(task);
        if (origins.pin(task).valid() || !origins.isDevice(origins.origin(task))) continue;
        outlook.work += graph.work(task);
        if (graph.work(task) > 0 && (!graph.accelerator(task).empty() || !graph.terms(task).kernel.devices.empty())) {
            accelerated = task;
            acceleratedWork += graph.work(task);
        }
        for (const EdgeId edge : graph.inEdges(task))
            if (origins.isDevice(origins.pin(graph.source(edge)))) input += graph.edgeBytes(edge);
        for (const EdgeId edge : graph.outEdges(task))
            if (origins.isDevice(origins.pin(graph.target(edge)))) output += graph.edgeBytes(edge);
    }
    if (requests == 0 || outlook.work == 0) return std::nullopt;
    const double share = acceleratedWork / outlook.work;
    const auto speedOf = [&](NodeId node) {
        const double ofCore = platform.node(node).speed;
        const double seconds = accelerated.valid() ? fastestProcessorSeconds(graph, platform, accelerated, node) : HUGE_VAL;
        return std::isinf(seconds) ? ofCore : 1 / ((1 - share) / ofCore + share * seconds / graph.work(accelerated));
    };
    outlook.work /= requests;
    for (const NodeTier tier : {NodeTier::edge, NodeTier::cloud}) {
        std::optional<OffloadOutlook::Server> best;
        for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
            const NodeId node(n);
            if (origins.tier(node) != tier || !platform.computes(node)) continue;
            const PathCost up = platform.pathCost(outlook.device, node), down = platform.pathCost(node, outlook.device);
            if (!up.reachable || !down.reachable) continue;
            const laws::Offload formula{speedOf(outlook.device), speedOf(node),  input / requests,         up.bandwidth,
                                        output / requests,       down.bandwidth, up.latency + down.latency};
            if (!best || formula.remote(outlook.work) < best->formula.remote(outlook.work)) best = {node, tier, formula};
        }
        if (best) outlook.servers.push_back(*best);
    }
    return outlook;
}

void addOffloadLaw(const Scenario& scenario, const Features& has, LawTable& table) {
    const std::optional<OffloadOutlook> outlook = offloadOutlook(scenario);
    if (!outlook || outlook->servers.empty()) return;
    const auto timeOn = [work = outlook->work](const OffloadOutlook::Server& server) { return server.formula.remote(work); };
    const OffloadOutlook::Server& best = *std::ranges::min_element(outlook->servers, {}, timeOn);
    table.add("offload", timeOn(best),
              {{Message::verbatim("W"), outlook->work, "flop"},
               {Message::verbatim("W/f_l"), best.formula.local(outlook->work), "s"},
               {Message("break-even work"), best.formula.breakEven(), "flop"}},
              {&has.sharedNetwork, &has.failures},
              Message("the time of a mean request on '%1'", {scenario.platform->node(best.node).name}));
}

}  // namespace loom

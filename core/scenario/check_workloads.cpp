#include <algorithm>

#include "core/scenario/check_scenario.h"

namespace loom {

namespace {

Status checkHost(const SchedulerHost& host, const Platform& platform, const std::string& place) {
    return host.on.empty() ? Status(Done{}) : checkNodeName(host.on, platform, place + "scheduler.on");
}

// A limit of cores must leave room for every single task.
Status checkMost(const WorkloadSpec& spec, const TaskGraph& graph, const std::string& place) {
    if (spec.most == 0) return Done{};
    for (std::size_t t = 0; t < graph.taskCount(); ++t) {
        const std::uint64_t cores = std::uint64_t{graph.cores(TaskId(t))} * graph.terms(TaskId(t)).parts;
        if (cores > spec.most)
            return failureAt(place + "most",
                             "task '" + std::string(graph.name(TaskId(t))) + "' needs " + std::to_string(cores) + " cores");
    }
    return Done{};
}

}  // namespace

Status checkWorkloads(const Scenario& scenario) {
    const ScenarioFile& file = scenario.file;
    if (const Status host = checkHost(file.schedulerHost, *scenario.platform, ""); !host) return host;
    for (std::size_t i = 0; i < file.workloads.size(); ++i) {
        const std::string place = "workloads[" + std::to_string(i) + "].";
        if (const Status host = checkHost(file.workloads[i].host, *scenario.platform, place); !host) return host;
        if (const Status most = checkMost(file.workloads[i], *scenario.members[i].graph, place); !most) return most;
    }
    const auto grouped = [](const TaskTerms& terms) { return !terms.together.empty(); };
    const std::span<const TaskTerms> terms = scenario.graph->distinctTerms();
    if (file.fetchAhead && std::any_of(terms.begin(), terms.end(), grouped))
        return failureAt("fetch", "'ahead' cannot be used with tasks that start together");
    return Done{};
}

}  // namespace loom

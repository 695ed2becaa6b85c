#include "core/schedule/families.h"

#include "core/base/ranges.h"

namespace loom {

const std::vector<std::string>& offloadingPolicies() {
    static const std::vector<std::string> names{"offload-local", "offload-cloud", "offload-nearest", "offload-fastest", "offload-cut"};
    return names;
}

const std::vector<SchedulerFamily>& schedulerFamilies() {
    static const std::vector<SchedulerFamily> families = {
        {"list schedulers",
         {"heft", "cpop", "peft", "lookahead-heft", "ippts", "sdbats", "pets", "hcpt", "hbmct", "dls", "gdl", "etf", "hlfet", "ish", "mcp",
          "bil", "fcp", "flb", "parametric"}},
        {"clustering", {"dsc"}},
        {"batch heuristics", {"min-min", "max-min", "duplex", "sufferage", "mct", "met", "olb", "wba"}},
        {"online policies", {"fifo", "list", "priority-queue", "power-of-d", "work-stealing", "device-eft", "delay-scheduling"}},
        {"batch queues", {"fcfs", "easy-count", "easy-machines", "conservative-count", "conservative-machines", "sjf", "multifactor", "kube-scheduler"}},
        {"named systems", {"dask", "ray", "spark", "hadoop"}},
        {"offloading policies", offloadingPolicies()},
        {"searches", {"annealing", "tabu", "genetic", "grasp"}},
        {"exact", {"branch-and-bound"}},
        {"choosers among others", {"portfolio", "bandit"}},
        {"baselines", {"round-robin", "random", "fastest-node"}},
    };
    return families;
}

std::string familyOf(const std::string& scheduler) {
    for (const SchedulerFamily& family : schedulerFamilies())
        if (ranges::find(family.members, scheduler) != family.members.end()) return family.title;
    return {};
}

Idling idlingOf(const Spec& scheduler) {
    static const std::vector<std::string> greedy = {"fifo", "list", "priority-queue", "power-of-d", "work-stealing"};
    if (familyOf(scheduler.name).empty() || scheduler.name == "hadoop") return Idling::always;
    const bool isGreedy = ranges::find(greedy, scheduler.name) != greedy.end() &&
                          scheduler.find("queues") == nullptr && scheduler.find("latency") == nullptr;
    return isGreedy ? Idling::never : Idling::amongSeveral;
}

}  // namespace loom

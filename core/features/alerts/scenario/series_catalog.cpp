#include "core/features/alerts/scenario/series_catalog.h"

#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr SeriesFamily kSeriesFamilies[] = {
    {"up", SeriesSource::health, SeriesKind::state, "node rack",
     "1 if the node answered the scrape; absent while the autoscaler has released it"},
    {"nodes_up", SeriesSource::health, SeriesKind::state, "", "nodes with cores that are up"},
    {"nodes_down", SeriesSource::health, SeriesKind::state, "", "nodes that have failed"},
    {"node_speed", SeriesSource::health, SeriesKind::state, "node rack", "share of its nominal speed"},
    {"node_cordoned", SeriesSource::health, SeriesKind::state, "node rack", "1 while it takes no new work"},
    {"node_suspected", SeriesSource::health, SeriesKind::state, "node rack", "1 while the failure detector considers it dead"},
    {"node_disk_up", SeriesSource::health, SeriesKind::state, "node rack disk", "1 while the disk works"},
    {"link_up", SeriesSource::health, SeriesKind::state, "link", "1 while the link works"},
    {"link_capacity", SeriesSource::health, SeriesKind::state, "link", "share of its nominal bandwidth"},
    {"scheduler_up", SeriesSource::health, SeriesKind::state, "workload", "0 while the scheduler is down"},
    {"fault", SeriesSource::health, SeriesKind::truth, "kind node rack link",
     "1 while a fault lasts: crash, slow, pause, disk, cut, partition or errors"},
    {"utilisation", SeriesSource::nodes, SeriesKind::gauge, "", "share of the cores of all nodes that are up that compute"},
    {"memory_utilisation", SeriesSource::nodes, SeriesKind::gauge, "",
     "share of the memory of all nodes that are up that tasks take"},
    {"node_utilisation", SeriesSource::nodes, SeriesKind::gauge, "node rack", "share of its cores that compute"},
    {"node_cores", SeriesSource::nodes, SeriesKind::gauge, "node rack", "its cores"},
    {"node_cpu_seconds_total", SeriesSource::nodes, SeriesKind::counter, "node rack", "seconds that its cores computed"},
    {"node_memory_used_bytes", SeriesSource::nodes, SeriesKind::gauge, "node rack", "memory that its tasks take"},
    {"node_memory_utilisation", SeriesSource::nodes, SeriesKind::gauge, "node rack",
     "share of its memory in use, where memory is limited"},
    {"node_attempts_total", SeriesSource::nodes, SeriesKind::counter, "node rack", "attempts that ended there"},
    {"node_errors_total", SeriesSource::nodes, SeriesKind::counter, "node rack", "attempts that failed there"},
    {"node_straggler_ratio", SeriesSource::nodes, SeriesKind::clock, "node rack",
     "greatest running time of an attempt there, over the median of its kind of task"},
    {"node_save_age_ratio", SeriesSource::nodes, SeriesKind::clock, "node rack",
     "longest time since an attempt on the node began or wrote a checkpoint, divided by its checkpoint interval"},
    {"node_disk_used_bytes", SeriesSource::storage, SeriesKind::gauge, "node rack", "data and blocks that it keeps"},
    {"node_disk_free_bytes", SeriesSource::storage, SeriesKind::gauge, "node rack",
     "free space for blocks, where the file system has a capacity"},
    {"node_receive_bytes_total", SeriesSource::links, SeriesKind::counter, "node rack",
     "bytes of the transfers that arrived there"},
    {"node_transmit_bytes_total", SeriesSource::links, SeriesKind::counter, "node rack",
     "bytes of the transfers from there that arrived"},
    {"link_transfers", SeriesSource::links, SeriesKind::gauge, "link", "transfers under way"},
    {"link_utilisation", SeriesSource::links, SeriesKind::gauge, "link",
     "share of its bandwidth in use, if transfers share each link equally"},
    {"link_bytes_total", SeriesSource::links, SeriesKind::counter, "link", "bytes of the transfers over it that arrived"},
    {"queue_length", SeriesSource::tasks, SeriesKind::gauge, "workload queue", "tasks that are ready and have not begun"},
    {"queue_oldest_seconds", SeriesSource::tasks, SeriesKind::clock, "workload queue", "how long the first of them has waited"},
    {"tasks_running", SeriesSource::tasks, SeriesKind::gauge, "workload queue", "tasks that compute"},
    {"tasks_submitted_total", SeriesSource::tasks, SeriesKind::counter, "workload queue", "tasks that have become ready"},
    {"tasks_completed_total", SeriesSource::tasks, SeriesKind::counter, "workload queue", "tasks that have committed"},
    {"tasks_dropped_total", SeriesSource::tasks, SeriesKind::counter, "workload queue", "tasks that will never run"},
    {"tasks_shed_total", SeriesSource::tasks, SeriesKind::counter, "workload queue",
     "attempts that were rejected by a full queue, a long wait or a circuit breaker"},
    {"task_attempts_total", SeriesSource::tasks, SeriesKind::counter, "workload queue",
     "attempts that ended, successfully or not"},
    {"task_errors_total", SeriesSource::tasks, SeriesKind::counter, "workload queue",
     "attempts that failed, timed out or were rejected"},
    {"task_timeouts_total", SeriesSource::tasks, SeriesKind::counter, "workload queue", "attempts that timed out"},
    {"task_retries_total", SeriesSource::tasks, SeriesKind::counter, "workload queue", "times that a task became ready again"},
    {"task_latency_seconds", SeriesSource::tasks, SeriesKind::histogram, "workload queue le",
     "response time: from when a task was first ready to its first commit"},
    {"task_wait_seconds", SeriesSource::tasks, SeriesKind::histogram, "workload queue le",
     "waiting time: from when a task was ready to its start"},
    {"task_duration_seconds", SeriesSource::tasks, SeriesKind::histogram, "workload queue le",
     "running time: from the start of a task to its commit"},
    {"breaker_open", SeriesSource::tasks, SeriesKind::state, "workload", "1 while the circuit breaker is open or half open"},
    {"goal_events_total", SeriesSource::tasks, SeriesKind::counter, "goal", "events that a service goal counts"},
    {"goal_bad_events_total", SeriesSource::tasks, SeriesKind::counter, "goal", "bad events that a service goal counts"},
    {"process_up", SeriesSource::programs, SeriesKind::state, "program process node", "1 while the process lives"},
    {"process_state", SeriesSource::programs, SeriesKind::gauge, "program process node state",
     "1 for the state that the process is in, 0 for the others"},
    {"process_value", SeriesSource::programs, SeriesKind::gauge, "program process node name",
     "what the process last set the value to"},
    {"raft_leader", SeriesSource::programs, SeriesKind::state, "program", "live processes that consider themselves the leader"},
    {"messages_sent_total", SeriesSource::programs, SeriesKind::counter, "program", "messages that were sent to its processes"},
    {"messages_lost_total", SeriesSource::programs, SeriesKind::counter, "program", "messages to its processes that were lost"},
    {"storage_under_replicated_blocks", SeriesSource::storage, SeriesKind::state, "", "under-replicated blocks"},
    {"storage_missing_blocks", SeriesSource::storage, SeriesKind::state, "", "blocks that cannot be read"},
    {"storage_lost_blocks", SeriesSource::storage, SeriesKind::state, "", "blocks that are permanently lost"},
    {"storage_name_server_up", SeriesSource::storage, SeriesKind::state, "", "1 while a name server answers"},
    {"storage_repairs", SeriesSource::storage, SeriesKind::gauge, "", "replicas that are being re-created"},
    {"storage_used_bytes", SeriesSource::storage, SeriesKind::gauge, "", "all replicas of all blocks"},
    {"storage_repair_bytes_total", SeriesSource::storage, SeriesKind::counter, "", "bytes that repairs have moved"},
};

constexpr std::string_view kHistogramParts[] = {"_bucket", "_sum", "_count"};

}  // namespace

bool SeriesFamily::hasLabel(std::string_view label) const {
    return (" " + std::string(labels) + " ").find(" " + std::string(label) + " ") != std::string::npos;
}

std::vector<std::string> SeriesFamily::seriesNames() const {
    if (kind != SeriesKind::histogram) return {std::string(name)};
    std::vector<std::string> names;
    for (const std::string_view part : kHistogramParts) names.push_back(std::string(name).append(part));
    return names;
}

std::span<const SeriesFamily> seriesFamilies() { return kSeriesFamilies; }

const SeriesFamily* familyOfSeries(std::string_view name) {
    for (const SeriesFamily& family : kSeriesFamilies) {
        if (!name.starts_with(family.name)) continue;
        const std::string_view rest = name.substr(family.name.size());
        if (family.kind == SeriesKind::histogram ? ranges::count(kHistogramParts, rest) > 0 : rest.empty()) return &family;
    }
    return nullptr;
}

std::string catalogSpelling(std::string name) {
    if (name == "util") return "utilisation";
    if (name == "queue") return "queue_length";
    if (name.ends_with("utilization")) name[name.size() - 6] = 's';
    return name;
}

}  // namespace loom

// The built-in alert actions, default rules and burn-rate alerts.
#include "core/base/param_defs.h"
#include "core/features/alerts/scenario/alert_plan.h"

namespace loom {

const std::vector<RegistryEntry>& alertActionRegistry() {
    constexpr double kYear = 365 * 86400.0;
    const auto node = [] {
        return textParam("node", "", "the node; empty: the one that the alert is about")
            .names(Referent::place, IfDeleted::dropEntry);
    };
    static const std::vector<RegistryEntry> kRows{
        {"notify", "sends a notification, together with the other alerts of its group", "", {}},
        {"scale",
         "makes the autoscaler add or remove nodes",
         "",
         {textParam("by", "1", "nodes to add; a negative number removes nodes"),
          integerParam("to", "", 0, 65535, "nodes in all, in place of 'by'"),
          quantityParam("every", "", Dimension::time, 1e-3, kYear, "again after this time while the alert fires; unset: once")}},
        {"drain",
         "the node takes no new work",
         "",
         {node(), quantityParam("for", "", Dimension::time, 1e-3, kYear, "duration; unset: until the alert is resolved")}},
        {"fail-over",
         "the node is switched off and declared dead, so that its tasks, its scheduler and its roles go to others",
         "",
         {node(), quantityParam("back", "5min", Dimension::time, 1e-3, kYear, "after this time it is switched on again")}},
        {"stop", "ends the run", "", {}},
    };
    return kRows;
}

std::vector<AlertRuleSpec> defaultAlertRules() {
    // High load counts as an incident only if it lasts for the rule's pending time.
    const auto rule = [](const char* name, const std::string& when, double pending, const char* severity, bool busy = false) {
        return AlertRuleSpec{.name = name,
                             .when = when,
                             .pending = pending,
                             .severity = severity,
                             .truth = busy ? when + " for " + promql::durationText(pending) : ""};
    };
    return {
        rule("NodeDown", "up == 0", 30, "page"),
        rule("CpuSaturated", "node_utilisation > 0.9", 300, "warning", true),
        rule("MemPressure", "node_memory_utilisation > 0.85", 120, "warning", true),
        rule("DiskFull", "predict_linear(node_disk_free_bytes[1h], 4h) < 0", 0, "warning", true),
        rule("QueueGrowing", "deriv(queue_length[5m]) > 0 and histogram_quantile(0.95, rate(task_wait_seconds_bucket[5m])) > 60",
             600, "warning", true),
        rule("StragglerTask", "node_straggler_ratio > 3", 0, "ticket"),
        rule("UnderReplicated", "storage_under_replicated_blocks > 0", 600, "warning"),
        rule("NoLeader", "raft_leader == 0", 5, "page"),
        rule("LinkHot", "link_utilisation > 0.8", 300, "warning", true),
        rule("CheckpointLate", "node_save_age_ratio > 2", 0, "ticket")};
}

std::vector<BurnAlertSpec> workbookBurnAlerts() {
    return {{14.4, 3600, 300, 0, "page"}, {6, 6 * 3600, 1800, 0, "page"}, {1, 3 * 86400, 6 * 3600, 0, "ticket"}};
}

}  // namespace loom

// Alerts in a trace: what their records hold, and how to read them back. Needs no series.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/features/alerts/scenario/alert_plan.h"
#include "core/results/trace/run.h"

namespace loom {

// Append only: numbers are stored.
enum class AlertState : std::uint8_t {
    pending,
    firing,  // at once, where the rule has no `for`
    resolved,
    dropped,  // it was pending, and its condition ended
};
// What `entity` is the number of. That of a rack is its first node.
enum class AlertAbout : std::uint8_t { nothing, node, link, process, workload, rack, program };
std::size_t alertEntityCount(const Scenario& scenario, AlertAbout about);
// Empty where there is no such thing.
std::string alertEntityName(const Scenario& scenario, AlertAbout about, std::uint32_t entity);

// An alertChanged or alertActed record.
struct AlertMark {
    Time time;
    bool acted = false;
    std::uint32_t alert = 0;  // one number for each rule and set of labels, in the order of their first records
    std::uint32_t rule = 0;   // of the AlertPlan
    AlertAbout about = AlertAbout::nothing;
    std::uint32_t entity = Record::kNone;
    AlertState state = AlertState::pending;    // valid unless `acted`
    double value = 0;                          // the expression's value, recorded as a float; valid unless `acted`
    AlertAction action = AlertAction::notify;  // if it acted
    std::uint32_t count = 0;                   // if `acted`: firing alerts of a notification, or nodes that scaling asks for
};
Record recordOf(const AlertMark& mark);
// Decodes an alert's record. An unknown number becomes the last enumerator.
AlertMark alertMarkOf(const Record& record);

// One alert, from when its condition was first seen to its end.
struct AlertSpan {
    std::uint32_t alert = 0, rule = 0;
    NodeId node;  // none(): it is about no node
    Time pending, firing = Time::never(), end = Time::never();
    double value = 0;  // the expression's value when the alert fired or began
    AlertAbout about = AlertAbout::nothing;
    std::uint32_t entity = Record::kNone;
};
// The run's alerts in the order in which they began. The trace may still be growing.
std::vector<AlertSpan> alertSpans(const Run& run);

// "NodeDown n2"
std::string alertName(const Scenario& scenario, const AlertSpan& span);
std::string alertName(const Scenario& scenario, const AlertMark& mark);
NodeId alertNode(const Scenario& scenario, const AlertMark& mark);
const char* alertStateWord(AlertState state);
// "NodeDown n2 fires at 0", "NodeDown n2 is notified, with 3 firing"
Message alertMarkText(const Scenario& scenario, const AlertMark& mark);

}  // namespace loom

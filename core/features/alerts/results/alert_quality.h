// How good a rule was: its alerts set against the incidents that it should have caught.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/features/alerts/results/incidents.h"

namespace loom {

enum class AlertVerdict : std::uint8_t {
    unjudged,  // it never fired, or the truth is not known
    right,     // it fired during an incident
    late,      // it fired after its incident had ended
    falseAlarm,
};
const char* alertVerdictWord(AlertVerdict verdict);

// One alert, from when its condition was first seen to its end. never(): it did not get so far.
struct AlertEpisode {
    std::uint32_t alert = 0, rule = 0;
    promql::Labels labels;  // without alertname and severity
    Time pending, firing = Time::never(), notified = Time::never(), end = Time::never();
    double value = 0;  // the expression's value when the alert fired or began
    AlertVerdict verdict = AlertVerdict::unjudged;
    Time incident = Time::never();  // when the incident began that it fired for
    bool flap = false;              // it fired again for the same incident, or within five minutes of being resolved
};

struct RuleQuality {
    std::string truth;  // the ground-truth expression; empty if there is none
    std::vector<Incident> incidents;
    std::size_t fired = 0, dropped = 0, notifications = 0;
    std::size_t detected = 0, late = 0, missed = 0;  // incidents; the late ones are among the detected
    std::size_t falseAlarms = 0, flaps = 0;          // alerts that fired without an incident
    std::optional<double> timeToDetect,
        worstTimeToDetect;                // s from the start of an incident until an alert fires: mean, greatest
    std::optional<double> timeToResolve;  // s from its end until the alert is resolved: mean
    double firingSeconds = 0;             // of all its alerts together

    // Precision is the share of alerts that were not false alarms; recall is the share of incidents that were detected.
    [[nodiscard]] std::optional<double> precision() const;
    [[nodiscard]] std::optional<double> recall() const;
};

// Whether the two agree in all labels that both have.
bool labelsAgree(const promql::Labels& a, const promql::Labels& b);

// `episodes` are those of one rule, in the order they began; `quality` has its truth and incidents. An alert is about an incident
// if they agree in the labels that both have. It may fire up to `grace` after the incident.
void judgeAlerts(std::span<AlertEpisode* const> episodes, Time grace, Time end, RuleQuality& quality);

}  // namespace loom

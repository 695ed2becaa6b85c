// Evaluates the rules of a plan over a store, and takes each alert through its states as Prometheus does (rules/alerting.go).
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "core/features/alerts/results/alert_records.h"
#include "core/features/alerts/results/derived_series.h"
#include "core/features/alerts/results/notifier.h"
#include "core/features/alerts/results/scraper.h"

namespace loom {

// Marks come without `about` and `entity`. Labels have `alertname` and `severity`, and live as long as the store.
class AlertListener {
public:
    virtual ~AlertListener() = default;
    virtual void changed(const AlertMark&, const promql::Labels&) {}
    virtual void notified(const AlertMark&, const promql::Labels&, std::span<const std::uint32_t> /*firing*/) {}
    // An alert that is not muted asks for an action other than notify.
    virtual void asks(const AlertMark&, const promql::Labels&, const PlannedAction&) {}
    // Called after all rules of that time have been evaluated.
    virtual void evaluated(Time) {}
};

// Plan, store and listener must outlive it.
class RuleEngine {
public:
    // `keep`: how far back anybody reads the series that it writes, besides the plan's rules; none: nobody does.
    RuleEngine(const AlertPlan& plan, promql::SeriesStore& store, AlertListener& listener, std::optional<Time> keep = {});

    // The time of the next evaluation or look at a group of notifications; never() once it has given up.
    [[nodiscard]] Time next() const {
        return gaveUpAt_.isNever() ? std::min(nextEvaluation_, notifier_.nextLook()) : Time::never();
    }
    // Does what is due at next(). While the monitor does not work, pending alerts are forgotten and nothing else changes.
    void step(bool monitorWorks = true);
    // Rules that read none of what has changed give what they gave before.
    void touch(SourceMask changed, std::uint64_t work);

    // When it had done so much work that it stopped; never(): it has not.
    [[nodiscard]] Time gaveUpAt() const { return gaveUpAt_; }
    // A sentence for each rule that could not be evaluated at some time.
    [[nodiscard]] std::vector<std::string> errors() const;

private:
    enum class Stage : std::uint8_t { inactive, pending, firing };
    struct Alert {
        std::uint32_t rule = 0;
        promql::LabelsId labels = 0;
        Stage stage = Stage::inactive;
        bool seen = false;  // it was among the last evaluation's results
        double value = 0;
        Time since = {};                   // when it became pending
        Time missedSince = Time::never();  // since when it has kept firing without its condition
        Time actedAt = Time::never();
    };
    struct Rule {
        const PlannedRule* planned;
        promql::Query when;
        std::optional<promql::Query> holds;
        SourceMask sources;
        bool acts;
        RuleClock clock;
        SourceMask changed = 0;  // an input changed since the rule was last evaluated
        std::vector<std::uint32_t> active = {};
        std::unordered_map<promql::LabelsId, std::uint32_t> alerts = {};  // by the labels of a result; never iterated
        std::string error = {};
    };

    void evaluate(Time now);
    bool look(Rule& rule, Time now);
    std::uint32_t alertOf(Rule& rule, promql::LabelsId labels);
    void advance(std::uint32_t number, Time now);
    void act(std::uint32_t number, Time now);
    void tell(std::uint32_t number, AlertState state, Time now);
    void writeAlerts(Time now);

    const AlertPlan& plan_;
    promql::SeriesStore& store_;
    AlertListener& listener_;
    DerivedSeries derived_;
    std::optional<SeriesWriter> alertsSeries_;
    Notifier notifier_;
    std::vector<Rule> rules_;
    std::vector<Alert> alerts_;
    std::map<std::pair<std::uint32_t, promql::LabelsId>, std::uint32_t> numbers_;  // by the rule and the labels of an alert
    SourceMask changed_ = kEverySource;
    Time nextEvaluation_, gaveUpAt_ = Time::never();
    std::uint64_t work_ = 0;
};

// Whether the expression may read the series ALERTS.
bool readsAlerts(const promql::Expression& expression);

}  // namespace loom

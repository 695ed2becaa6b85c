#include "core/features/alerts/results/alert_analysis.h"

#include <algorithm>
#include <cmath>
#include <deque>
#include <map>
#include <set>

#include "core/base/join.h"
#include "core/base/trim.h"
#include "core/base/units.h"
#include "core/features/alerts/results/monitor.h"
#include "core/features/alerts/scenario/alert_plan.h"

namespace loom {

namespace {

// What the counters of a selector have gained in all, across their resets.
class CounterTally {
public:
    CounterTally(const promql::Expression& selector, promql::SeriesStore& store, bool fromZero)
        : query_(selector, store), fromZero_(fromZero) {}
    void look(Time now) {
        const Result<promql::Vector> counters = query_.at(now);
        for (const promql::Element& counter : counters ? *counters : promql::Vector()) {
            if (std::isnan(counter.value)) continue;
            double& last = last_.try_emplace(counter.labels, fromZero_ ? 0 : counter.value).first->second;
            sum_ += counter.value - (counter.value < last ? 0 : last);
            last = counter.value;
        }
    }
    [[nodiscard]] double sum() const { return sum_; }

private:
    promql::Query query_;
    bool fromZero_;
    std::map<promql::LabelsId, double> last_;
    double sum_ = 0;
};

class GoalTracker {
public:
    GoalTracker(const AlertPlan& plan, std::size_t goal, promql::SeriesStore& store, bool fromZero)
        : goal_(plan.goals[goal]), bad_(goal_.bad, store, fromZero), total_(goal_.total, store, fromZero) {
        std::set<double> seconds;
        for (const PlannedRule& rule : plan.rules)
            if (rule.goal == goal) seconds.insert({rule.burn.shortWindow, rule.burn.longWindow});
        for (const double each : seconds)
            if (Result<promql::Expression> burn = promql::parseExpression(goal_.burnOver(each)))
                windows_.emplace_back(each, std::move(*burn), store);
    }

    void count(Time now) {
        bad_.look(now);
        total_.look(now);
    }

    void evaluate(Time now) {
        count(now);
        for (Window& window : windows_) {
            const Result<promql::Vector> burn = window.query.at(now);
            if (!burn || burn->empty() || std::isnan(burn->front().value)) continue;
            // Until a window is full, the latest value is that of all there is.
            const bool full = now >= Time::fromSeconds(window.seconds);
            window.largest = window.wasFull ? std::max(window.largest.value_or(0), burn->front().value) : burn->front().value;
            window.wasFull = full;
        }
    }

    [[nodiscard]] ServiceOutcome outcome(Time end) const {
        ServiceOutcome outcome;
        outcome.events = total_.sum();
        outcome.bad = bad_.sum();
        if (outcome.events > 0) {
            const double burn = outcome.bad / outcome.events / goal_.budget();
            outcome.reached = 1 - outcome.bad / outcome.events;
            outcome.burn = burn;
            outcome.spent = burn * end.seconds() / goal_.spec.period;
        }
        for (const Window& window : windows_)
            if (window.largest) outcome.largestBurns.emplace_back(window.seconds, *window.largest);
        return outcome;
    }

private:
    struct Window {
        Window(double length, promql::Expression burn, promql::SeriesStore& store)
            : seconds(length), expression(std::move(burn)), query(expression, store) {}
        double seconds;
        promql::Expression expression;
        promql::Query query;
        std::optional<double> largest;
        bool wasFull = false;
    };

    const PlannedGoal& goal_;
    CounterTally bad_, total_;
    std::deque<Window> windows_;
};

// Records the alerts that a RuleEngine reports.
class AlertRecorder final : public AlertListener {
public:
    explicit AlertRecorder(const std::shared_ptr<const AlertPlan>& plan) {
        analysis.plan = plan;
        analysis.rules.resize(plan->rules.size());
    }

    void watchGoals(promql::SeriesStore& store, bool fromZero) {
        for (std::size_t g = 0; g < analysis.plan->goals.size(); ++g) goals.emplace_back(*analysis.plan, g, store, fromZero);
    }

    void changed(const AlertMark& mark, const promql::Labels& labels) override {
        const auto [place, added] = open_.try_emplace(mark.alert, analysis.episodes.size());
        if (added) {
            promql::Labels own = labels;
            promql::setLabel(own, "alertname", "");
            if (promql::labelValue(own, "severity") == analysis.plan->rules[mark.rule].spec.severity)
                promql::setLabel(own, "severity", "");
            analysis.episodes.push_back(
                {.alert = mark.alert, .rule = mark.rule, .labels = std::move(own), .pending = mark.time, .value = mark.value});
        }
        AlertEpisode& episode = analysis.episodes[place->second];
        if (mark.state == AlertState::firing) {
            episode.firing = mark.time;
            episode.value = mark.value;
        } else if (mark.state != AlertState::pending) {
            episode.end = mark.time;
            open_.erase(place);
        }
    }

    void notified(const AlertMark& mark, const promql::Labels&, std::span<const std::uint32_t> firing) override {
        analysis.rules[mark.rule].notifications += firing.empty() ? 0 : 1;
        for (const std::uint32_t alert : firing) {
            Time& notified = analysis.episodes[open_.at(alert)].notified;
            notified = std::min(notified, mark.time);
        }
    }

    void evaluated(Time now) override {
        for (GoalTracker& goal : goals) goal.evaluate(now);
        for (IncidentFold& truth : truths) truth.evaluate(now, now);
    }

    void close(const RuleEngine& engine, Time end) {
        analysis.end = std::min(end, engine.gaveUpAt());
        analysis.notes = verbatim(engine.errors());
        if (engine.gaveUpAt() <= end)
            analysis.notes.push_back(Message("monitoring ended at %1, after too many samples; scrape less often, or fewer series",
                                             {formatQuantity(analysis.end.seconds(), Dimension::time)}));
        for (const GoalTracker& goal : goals) analysis.goals.push_back(goal.outcome(analysis.end));
    }

    // The rules have their truths and incidents.
    AlertAnalysis judged() {
        const AlertPlan& plan = *analysis.plan;
        std::vector<std::vector<AlertEpisode*>> byRule(plan.rules.size());
        for (AlertEpisode& episode : analysis.episodes) byRule[episode.rule].push_back(&episode);
        for (std::size_t r = 0; r < byRule.size(); ++r) {
            const PlannedRule& rule = plan.rules[r];
            const Time memory =
                sourcesOf(rule.when) == kEverySource ? std::max(rule.reach, reachOfDerived(rule)) + rule.pending : Time::zero();
            judgeAlerts(byRule[r], memory + plan.scrape + plan.evaluate, analysis.end, analysis.rules[r]);
        }
        return std::move(analysis);
    }

    AlertAnalysis analysis;
    std::deque<GoalTracker> goals;
    std::vector<IncidentFold> truths;  // of a recording

private:
    [[nodiscard]] Time reachOfDerived(const PlannedRule& rule) const {
        Time most;
        promql::visitSelectors(rule.when, [&](const promql::Expression& selector, Time reach, bool) {
            for (const PlannedSeries& series : analysis.plan->series)
                if (series.name == selector.name) most = std::max(most, reach + reachOf(series.expression));
        });
        return most;
    }

    std::map<std::uint32_t, std::size_t> open_;  // episodes, by alert
};

}  // namespace

Result<std::shared_ptr<const AlertPlan>> alertPlanOf(const Scenario& scenario) {
    if (scenario.part<AlertPlan>() != nullptr) return scenario.part<AlertPlan>();
    Result<AlertPlan> plan = planAlerts({}, &scenario);
    if (!plan) return plan.error();
    return std::make_shared<const AlertPlan>(std::move(*plan));
}

RecordDetail detailForAlerts(const AlertPlan& plan) {
    RecordDetail detail = RecordDetail::tasks;
    const auto need = [&](const promql::Expression& expression) { detail = std::min(detail, detailForSeries(expression)); };
    for (const PlannedSeries& series : plan.series) need(series.expression);
    for (const PlannedGoal& goal : plan.goals) std::ranges::for_each(std::vector{goal.bad, goal.total}, need);
    for (const PlannedRule& rule : plan.rules) {
        need(rule.when);
        std::ranges::for_each(rule.truths, need, &AlertTruth::expression);
    }
    return detail;
}

Result<AlertAnalysis> analyseAlerts(const Run& run, const std::shared_ptr<const AlertPlan>& plan) {
    if (const RecordDetail needed = detailForAlerts(*plan); run.detail > needed)
        return failure("the run kept too few records to judge these rules; they need the detail '%1'", {wordOf(needed)});
    AlertRecorder recorder(plan);
    Monitor monitor(run, *plan, recorder);
    recorder.watchGoals(monitor.store(), true);
    for (const PlannedGoal& goal : plan->goals) {
        monitor.scraper().want(goal.bad);
        monitor.scraper().want(goal.total);
    }
    const Trace& trace = *run.trace;
    for (std::size_t i = 0, count = trace.size(); i < count; ++i) monitor.read(trace[i]);
    // The events since the last scrape belong to the budget, too.
    const Time after = trace.end() + Time::fromNanoseconds(1);
    monitor.scraper().scrape(after);
    for (GoalTracker& goal : recorder.goals) goal.count(after);
    recorder.close(monitor.engine(), trace.end());

    auto incidents = incidentsOf(run, *plan, recorder.analysis.end);
    for (std::size_t r = 0; r < incidents.size(); ++r)
        for (std::size_t t = 0; t < incidents[r].size() && recorder.analysis.rules[r].incidents.empty(); ++t) {
            recorder.analysis.rules[r].truth = plan->rules[r].truths[t].text;
            recorder.analysis.rules[r].incidents = std::move(incidents[r][t]);
        }
    return recorder.judged();
}

AlertAnalysis analyseAlerts(RecordedSeries& recorded, const std::shared_ptr<const AlertPlan>& plan) {
    AlertRecorder recorder(plan);
    RuleEngine engine(*plan, recorded.store, recorder, Time::never());
    recorder.watchGoals(recorded.store, false);
    for (const PlannedRule& rule : plan->rules)
        if (!rule.truths.empty()) recorder.truths.emplace_back(rule.truths[0], recorded.store, queryOptionsOf(*plan));
    while (engine.next() <= recorded.end) {
        engine.touch(kEverySource, 0);
        if (!engine.next().isNever()) engine.step();
    }
    for (GoalTracker& goal : recorder.goals) goal.count(recorded.end);
    recorder.close(engine, recorded.end);
    auto truth = recorder.truths.begin();
    for (std::size_t r = 0; r < plan->rules.size(); ++r) {
        const PlannedRule& rule = plan->rules[r];
        if (const std::string lacking = lackingSeries(recorded, rule.when); !lacking.empty())
            recorder.analysis.notes.push_back(Message("%1: %2", {rule.spec.name, lacking}));
        if (rule.truths.empty()) continue;
        if (const std::string lacking = lackingSeries(recorded, rule.truths[0].expression); !lacking.empty())
            recorder.analysis.notes.push_back(Message("the truth of %1: %2", {rule.spec.name, lacking}));
        recorder.analysis.rules[r].truth = rule.truths[0].text;
        recorder.analysis.rules[r].incidents = (truth++)->incidents(recorder.analysis.end);
    }
    return recorder.judged();
}

std::optional<double> pagesPerWeek(const AlertAnalysis& analysis) {
    if (analysis.end == Time::zero()) return std::nullopt;
    double pages = 0;
    for (std::size_t r = 0; r < analysis.rules.size(); ++r)
        if (const std::string& severity = analysis.plan->rules[r].spec.severity; severity == "page" || severity == "critical")
            pages += static_cast<double>(analysis.rules[r].notifications);
    return pages * 7 * kSecondsInDay / analysis.end.seconds();
}

std::string alertSummary(const AlertPlan& plan, const AlertEpisode& episode) {
    std::string_view rest = plan.rules[episode.rule].spec.summary;
    std::string text;
    for (std::size_t open = rest.find("{{"); open != std::string_view::npos; open = rest.find("{{")) {
        const std::size_t close = rest.find("}}", open);
        if (close == std::string_view::npos) break;
        const std::string_view inner = rest.substr(open + 2, close - open - 2), word = trim(inner.substr(0, inner.find('|')));
        text += rest.substr(0, open);
        if (word == "$value")
            text += formatNumber(episode.value, 4);
        else
            text += word.starts_with("$labels.") ? promql::labelValue(episode.labels, word.substr(8))
                                                 : rest.substr(open, close + 2 - open);
        rest.remove_prefix(close + 2);
    }
    return text.append(rest);
}

std::string alertLabelsText(const promql::Labels& labels) {
    return joinTexts(labels, " ", [](const promql::Label& label) { return label.first + "=" + label.second; });
}

}  // namespace loom

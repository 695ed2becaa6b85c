#include "core/features/alerts/results/rule_engine.h"

#include <utility>

#include "core/base/ranges.h"

namespace loom {

namespace {

// Series looked at; some tens of seconds of a processor. It is counted, not timed, so that every machine stops at the same place.
constexpr std::uint64_t kMaxMonitorWork = 1'500'000'000;
constexpr std::uint64_t kWorkOfStep = 20, kWorkOfRecord = 300;

}  // namespace

bool readsAlerts(const promql::Expression& expression) {
    bool reads = false;
    promql::visitSelectors(expression, [&](const promql::Expression& selector, Time, bool) {
        reads = reads || selector.name.empty() || selector.name == kAlertsSeries;
    });
    return reads;
}

RuleEngine::RuleEngine(const AlertPlan& plan, promql::SeriesStore& store, AlertListener& listener, std::optional<Time> keep)
    : plan_(plan),
      store_(store),
      listener_(listener),
      derived_(plan, store, std::max(reachOf(plan), keep.value_or(Time::zero()))),
      notifier_(plan) {
    const promql::QueryOptions options = queryOptionsOf(plan);
    for (const PlannedRule& rule : plan.rules) {
        const bool acts =
            ranges::any_of(rule.actions, [](const PlannedAction& action) { return action.kind != AlertAction::notify; });
        const SourceMask sources = rule.spec.timing.queryOffset > 0 ? kEverySource : sourcesOf(rule.when);
        rules_.push_back(
            {&rule, promql::Query(rule.when, store, options), std::nullopt, sources, acts, RuleClock(rule.spec.timing)});
        if (rule.holds) rules_.back().holds.emplace(*rule.holds, store, options);
    }
    if (keep || ranges::any_of(plan.rules, readsAlerts, &PlannedRule::when) ||
        ranges::any_of(plan.series, readsAlerts, &PlannedSeries::expression))
        alertsSeries_.emplace(store, std::string(kAlertsSeries), std::max(reachOf(plan), keep.value_or(Time::zero())));
}

void RuleEngine::touch(SourceMask changed, std::uint64_t work) {
    changed_ |= changed;
    work_ += work + kWorkOfStep;
    if (work_ > kMaxMonitorWork) gaveUpAt_ = std::min(gaveUpAt_, nextEvaluation_);
}

void RuleEngine::step(bool monitorWorks) {
    const Time now = next();
    const std::uint64_t before = derived_.work() + notifier_.work();
    if (now == nextEvaluation_) {
        nextEvaluation_ += plan_.evaluate;
        if (monitorWorks) evaluate(now);
        for (std::uint32_t number = 0; !monitorWorks && number < alerts_.size(); ++number, ++work_)
            if (alerts_[number].stage == Stage::pending) tell(number, AlertState::dropped, now);
        for (Rule& rule : rules_)
            ranges::erase_if(rule.active, [this](std::uint32_t number) { return alerts_[number].stage == Stage::inactive; });
        listener_.evaluated(now);
    } else if (const std::optional<Notification> notification = notifier_.look()) {
        const Alert& alert = alerts_[notification->alert];
        const AlertMark mark{.time = now,
                             .acted = true,
                             .alert = notification->alert,
                             .rule = alert.rule,
                             .count = static_cast<std::uint32_t>(notification->firing.size())};
        work_ += kWorkOfRecord;
        listener_.notified(mark, store_.labels(alert.labels), notification->firing);
    }
    touch(0, derived_.work() + notifier_.work() - before + rules_.size());
}

void RuleEngine::evaluate(Time now) {
    derived_.evaluate(now);
    const SourceMask changed = std::exchange(changed_, 0);
    for (Rule& rule : rules_) {
        rule.changed |= changed;
        if (!rule.clock.takeTurn(now)) continue;
        const bool isStale = (rule.sources & std::exchange(rule.changed, 0)) != 0;
        const bool looks = rule.sources == kEverySource || isStale || !rule.error.empty();
        if (looks && !look(rule, now)) continue;
        work_ += rule.active.size();
        for (const std::uint32_t number : rule.active) advance(number, now);
    }
    // Only after all alerts have their states, because one may inhibit another.
    for (const Rule& rule : rules_)
        if (rule.acts)
            for (const std::uint32_t number : rule.active) act(number, now);
    if (alertsSeries_) writeAlerts(now);
}

// Returns false if the rule cannot be evaluated, which leaves its alerts unchanged.
bool RuleEngine::look(Rule& rule, Time now) {
    const auto run = [&](promql::Query& query) {
        const std::uint64_t before = query.work();
        Result<promql::Vector> result = query.at(rule.clock.queryTime(now));
        work_ += query.work() - before;
        if (!result && rule.error.empty()) rule.error = evaluationError(rule.planned->spec.name, now, result.error());
        return result;
    };
    const Result<promql::Vector> results = run(rule.when);
    const Result<promql::Vector> held = rule.holds && !rule.active.empty() ? run(*rule.holds) : promql::Vector();
    for (const std::uint32_t number : rule.active) alerts_[number].seen = false;
    if (!results || !held) {
        // Nobody knows any more that the condition held without a break.
        for (const std::uint32_t number : rule.active)
            if (alerts_[number].stage == Stage::pending) tell(number, AlertState::dropped, now);
        return false;
    }
    for (const promql::Element& element : *results) {
        const std::uint32_t number = alertOf(rule, element.labels);
        Alert& alert = alerts_[number];
        if (alert.stage == Stage::inactive && !alert.seen) rule.active.push_back(number);
        alert.seen = true;
        alert.value = element.value;
    }
    for (const promql::Element& element : *held)
        if (const auto known = rule.alerts.find(element.labels);
            known != rule.alerts.end() && alerts_[known->second].stage == Stage::firing)
            alerts_[known->second].seen = true;
    return true;
}

std::uint32_t RuleEngine::alertOf(Rule& rule, promql::LabelsId labels) {
    if (const auto known = rule.alerts.find(labels); known != rule.alerts.end()) return known->second;
    const AlertRuleSpec& spec = rule.planned->spec;
    promql::Labels all = store_.labels(store_.withoutName(labels));
    promql::setLabel(all, "alertname", spec.name);
    for (const auto& [name, value] : spec.labels) promql::setLabel(all, name, value);
    if (rule.planned->statesSeverity || promql::labelValue(all, "severity").empty())
        promql::setLabel(all, "severity", spec.severity);
    const std::pair key(static_cast<std::uint32_t>(&rule - rules_.data()), store_.intern(std::move(all)));
    const auto [place, added] = numbers_.try_emplace(key, static_cast<std::uint32_t>(alerts_.size()));
    if (added) alerts_.push_back({key.first, key.second});
    return rule.alerts[labels] = place->second;
}

void RuleEngine::advance(std::uint32_t number, Time now) {
    Alert& alert = alerts_[number];
    const PlannedRule& rule = plan_.rules[alert.rule];
    if (!alert.seen) {
        alert.missedSince = std::min(alert.missedSince, now);
        if (alert.stage == Stage::pending) return tell(number, AlertState::dropped, now);
        if (now - alert.missedSince >= rule.keepFiring) tell(number, AlertState::resolved, now);
        return;
    }
    alert.missedSince = Time::never();
    if (alert.stage == Stage::inactive) alert.since = now;
    if (alert.stage != Stage::firing && now - alert.since >= rule.pending)
        tell(number, AlertState::firing, now);
    else if (alert.stage == Stage::inactive)
        tell(number, AlertState::pending, now);
}

void RuleEngine::tell(std::uint32_t number, AlertState state, Time now) {
    Alert& alert = alerts_[number];
    const promql::Labels& labels = store_.labels(alert.labels);
    alert.stage = state == AlertState::pending ? Stage::pending : state == AlertState::firing ? Stage::firing : Stage::inactive;
    alert.seen = alert.seen && alert.stage != Stage::inactive;
    alert.actedAt = Time::never();
    if (state == AlertState::firing)
        notifier_.fire(number, labels, plan_.rules[alert.rule].action(AlertAction::notify) != nullptr, now);
    if (state == AlertState::resolved) notifier_.resolve(number);
    work_ += kWorkOfRecord;
    listener_.changed({.time = now, .alert = number, .rule = alert.rule, .state = state, .value = alert.value}, labels);
}

void RuleEngine::act(std::uint32_t number, Time now) {
    Alert& alert = alerts_[number];
    if (alert.stage != Stage::firing) return;
    const Time before = alert.actedAt;
    for (const PlannedAction& action : plan_.rules[alert.rule].actions) {
        if (action.kind == AlertAction::notify || (!before.isNever() && now < before + action.every) ||
            notifier_.isMuted(number, now))
            continue;
        alert.actedAt = now;
        work_ += kWorkOfStep;
        listener_.asks({.time = now, .acted = true, .alert = number, .rule = alert.rule, .action = action.kind},
                       store_.labels(alert.labels), action);
    }
}

void RuleEngine::writeAlerts(Time now) {
    promql::Vector elements;
    for (const Rule& rule : rules_)
        for (const std::uint32_t number : rule.active) {
            if (alerts_[number].stage == Stage::inactive) continue;
            promql::Labels labels = store_.labels(alerts_[number].labels);
            promql::setLabel(labels, "alertstate", alerts_[number].stage == Stage::firing ? "firing" : "pending");
            elements.push_back({store_.intern(std::move(labels)), 1});
        }
    work_ += kWorkOfStep * elements.size();
    if (alertsSeries_) alertsSeries_->write(now, elements);
}

std::vector<std::string> RuleEngine::errors() const {
    std::vector<std::string> all = derived_.errors();
    for (const Rule& rule : rules_)
        if (!rule.error.empty()) all.push_back(rule.error);
    return all;
}

}  // namespace loom

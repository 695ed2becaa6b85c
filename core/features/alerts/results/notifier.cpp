#include "core/features/alerts/results/notifier.h"

#include <algorithm>

#include "core/base/ranges.h"

namespace loom {

namespace {

promql::Labels onlyLabels(const promql::Labels& labels, const std::vector<std::string>& names) {
    promql::Labels kept = labels;
    ranges::erase_if(kept, [&](const promql::Label& label) { return ranges::count(names, label.first) == 0; });
    return kept;
}

}  // namespace

Notifier::Notifier(const AlertPlan& plan)
    : plan_(plan),
      wait_(Time::fromSeconds(plan.spec.notify.wait)),
      interval_(Time::fromSeconds(plan.spec.notify.interval)),
      repeat_(Time::fromSeconds(plan.spec.notify.repeat)),
      sources_(plan.inhibitions.size()) {}

// "..." is Alertmanager's word for all labels.
promql::Labels Notifier::groupOf(const promql::Labels& labels) const {
    const std::vector<std::string>& names = plan_.spec.notify.groupBy;
    return ranges::count(names, "...") > 0 ? labels : onlyLabels(labels, names);
}

void Notifier::countSource(const promql::Labels& labels, int by) {
    for (std::size_t i = 0; i < sources_.size(); ++i) {
        const PlannedInhibition& inhibition = plan_.inhibitions[i];
        if (!promql::matchesAll(inhibition.source, labels)) continue;
        Sources& sources = sources_[i][onlyLabels(labels, inhibition.equal)];
        sources.all += by;
        sources.alsoTargets += promql::matchesAll(inhibition.target, labels) ? by : 0;
    }
}

void Notifier::fire(std::uint32_t alert, const promql::Labels& labels, bool notifies, Time now) {
    firing_[alert] = &labels;
    countSource(labels, 1);
    if (!notifies) return;
    const auto [group, added] = groups_.try_emplace(groupOf(labels));
    group->second.firing.insert(alert);
    if (added) agenda_.emplace(now + wait_, group->first);
}

void Notifier::resolve(std::uint32_t alert) {
    const promql::Labels& labels = *firing_.at(alert);
    firing_.erase(alert);
    countSource(labels, -1);
    if (const auto group = groups_.find(groupOf(labels)); group != groups_.end()) group->second.firing.erase(alert);
}

// An alert that is source and target of an inhibition is not inhibited by others that are both, nor by itself.
bool Notifier::isMuted(std::uint32_t alert, Time now) const {
    const promql::Labels& labels = *firing_.at(alert);
    for (const PlannedSilence& silence : plan_.silences)
        if (silence.from <= now && now < silence.until && promql::matchesAll(silence.match, labels)) return true;
    for (std::size_t i = 0; i < sources_.size(); ++i) {
        const PlannedInhibition& inhibition = plan_.inhibitions[i];
        if (sources_[i].empty() || !promql::matchesAll(inhibition.target, labels)) continue;
        const auto sources = sources_[i].find(onlyLabels(labels, inhibition.equal));
        if (sources == sources_[i].end()) continue;
        if (sources->second.all > (promql::matchesAll(inhibition.source, labels) ? sources->second.alsoTargets : 0)) return true;
    }
    return false;
}

std::optional<Notification> Notifier::look() {
    auto due = agenda_.extract(agenda_.begin());
    const Time now = due.value().first;
    Group& group = groups_.at(due.value().second);
    work_ += 10 * (1 + group.firing.size()) * (1 + sources_.size() + plan_.silences.size());
    std::set<std::uint32_t> audible;
    for (const std::uint32_t alert : group.firing)
        if (!isMuted(alert, now)) audible.insert(alert);
    const auto ended = ranges::find_if(group.told, [&](std::uint32_t alert) { return !group.firing.contains(alert); });
    const bool repeats = !audible.empty() && now - group.toldAt >= repeat_;
    std::optional<Notification> notification;
    if (repeats || ended != group.told.end() || !std::ranges::includes(group.told, audible)) {
        notification = Notification{audible.empty() ? *ended : *audible.begin(), {audible.begin(), audible.end()}};
        group.told = std::move(audible);
        group.toldAt = now;
    }
    if (group.firing.empty()) {
        groups_.erase(due.value().second);
    } else {
        due.value().first = now + interval_;
        agenda_.insert(std::move(due));
    }
    return notification;
}

}  // namespace loom

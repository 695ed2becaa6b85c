#include "core/features/alerts/results/scraper.h"

#include <algorithm>
#include <utility>

namespace loom {

namespace {

constexpr SourceMask kClockSource = SourceMask{1} << kSeriesSources;

constexpr SourceMask maskOfSource(SeriesSource source) { return SourceMask{1} << static_cast<unsigned>(source); }

// Whether a node answers is a matter of health.
SourceMask sourcesOfFamily(const SeriesFamily& family) {
    return maskOfSource(family.source) | maskOfSource(SeriesSource::health) | (family.changesBetweenRecords() ? kClockSource : 0);
}

}  // namespace

SourceMask sourcesOf(const promql::Expression& expression) {
    SourceMask mask = promql::dependsOnTime(expression) ? kEverySource : maskOfSource(SeriesSource::health);
    promql::visitSelectors(expression, [&](const promql::Expression& selector, Time, bool) {
        const SeriesFamily* family = familyOfSeries(selector.name);
        mask |= family != nullptr ? sourcesOfFamily(*family) : kEverySource;
    });
    return mask;
}

RecordDetail detailForSeries(const promql::Expression& expression) {
    bool needsAll = false;
    promql::visitSelectors(expression, [&](const promql::Expression& selector, Time, bool) {
        const std::string& name = selector.name;
        const SeriesFamily* family = familyOfSeries(name);
        needsAll = needsAll || name.empty() || (family != nullptr && family->source == SeriesSource::links) ||
                   name == "node_disk_used_bytes" || name == "process_value" || name.starts_with("messages_");
    });
    return needsAll ? RecordDetail::full : RecordDetail::tasks;
}

Scraper::Scraper(const Run& run, const AlertPlan& plan, promql::SeriesStore& store, Sight sight)
    : run_(run),
      plan_(plan),
      store_(store),
      sight_(sight),
      bounds_(*run.scenario->graph, *run.scenario->platform,
              run.scenario->population != nullptr ? run.scenario->population->processes.size() : 0) {
    auto health = std::make_unique<HealthProbes>(*run.scenario, plan, sight);
    health_ = health.get();
    sets_[static_cast<std::size_t>(SeriesSource::health)] = std::move(health);
}

ProbeSet& Scraper::probesOf(SeriesSource source) {
    std::unique_ptr<ProbeSet>& set = sets_[static_cast<std::size_t>(source)];
    const Scenario& scenario = *run_.scenario;
    if (set == nullptr)
        set = source == SeriesSource::nodes      ? makeNodeProbes(run_)
              : source == SeriesSource::links    ? makeLinkProbes(scenario)
              : source == SeriesSource::tasks    ? makeTaskProbes(scenario, plan_)
              : source == SeriesSource::programs ? makeProgramProbes(run_)
                                                 : makeStorageProbes(scenario);
    return *set;
}

// An empty name selects all series.
void Scraper::want(const std::string& name, Time keep) {
    if (name.empty())
        for (const SeriesFamily& family : seriesFamilies())
            for (const std::string& each : family.seriesNames()) want(each, keep);
    const SeriesFamily* family = familyOfSeries(name);
    if (family == nullptr || (family->kind == SeriesKind::truth && sight_ != Sight::truth)) return;
    if (!all_.contains(name)) all_.emplace(name, Wanted{name, family, probesOf(family->source).probe(name), keep});
    Wanted& wanted = all_.at(name);
    wanted.keep = std::max(wanted.keep, keep);
    wanted_ |= sourcesOfFamily(*family) & ~kClockSource;
}

void Scraper::want(const promql::Expression& expression) {
    promql::visitSelectors(expression,
                           [this](const promql::Expression& selector, Time reach, bool) { want(selector.name, reach); });
}

void Scraper::read(const Record& record) {
    if (!bounds_.fit(record)) return;
    for (std::size_t source = 0; source < kSeriesSources; ++source)
        if (sets_[source] != nullptr && sets_[source]->read(record)) changed_ |= SourceMask{1} << source;
}

SourceMask Scraper::scrape(Time now) {
    const SourceMask changed = std::exchange(changed_, 0) | kClockSource;
    for (auto& [name, wanted] : all_)
        if (wanted.keep > Time::zero() || (sourcesOfFamily(*wanted.family) & changed) != 0) sample(wanted, now);
    return changed;
}

void Scraper::sample(Wanted& wanted, Time now) {
    const Probe& probe = wanted.probe;
    const bool works = monitorWorks();
    wanted.series.resize(probe.count());
    work_ += wanted.series.size();
    for (std::size_t i = 0; i < wanted.series.size(); ++i) {
        promql::StoredSeries*& series = wanted.series[i];
        const Reading value = works && (!probe.target || health_->answers(probe.target(i))) ? probe.value(i, now) : std::nullopt;
        if (!value) {
            if (series != nullptr) series->markStale(now);
            continue;
        }
        if (series == nullptr) {
            promql::Labels labels = probe.labels(i);
            promql::setLabel(labels, promql::kNameLabel, wanted.name);
            series = &store_.series(store_.intern(std::move(labels)));
            series->keep = wanted.keep;
        }
        if (series->samples.empty() || series->samples.back().time < now) series->append(now, *value);  // links may share a name
    }
}

}  // namespace loom

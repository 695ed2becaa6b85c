#include "core/features/alerts/results/incidents.h"

#include <algorithm>
#include <deque>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/alerts/results/alert_records.h"

namespace loom {

namespace {

// In series looked at. States change seldom and their times matter; loads change with every task.
constexpr std::uint64_t kFreeWorkOfStates = 20'000'000, kFreeWorkOfLoads = 500'000;
constexpr std::uint64_t kTruthWorkOfRecord = 30, kMaxTruthWork = 3'000'000'000;

// Scrapes that lose nothing, and the truths over them.
class TruthWatch {
public:
    // With `freeWork` it looks between two scrapes too, as far as that and a share for each record allow.
    TruthWatch(const Run& run, const AlertPlan& plan, std::uint64_t freeWork)
        : plan_(plan), scraper_(run, plan, store_, Sight::truth), freeWork_(freeWork) {
        if (freeWork > 0) {
            for (const Time time : unrecordedFaultTimes(*run.scenario)) extra_.push_back(time);
            return;
        }
        derived_.emplace(plan, store_, reachOf(plan));
        for (const PlannedSeries& series : plan.series) scraper_.want(series.expression);
    }

    const IncidentFold& add(const AlertTruth& truth) {
        scraper_.want(truth.expression);
        return folds_.emplace_back(truth, store_, queryOptionsOf(plan_));
    }

    void play(const Trace& trace, Time end) {
        if (folds_.empty()) return;
        Time instant;
        const std::size_t count = trace.upperBound(end);
        for (std::size_t i = 0; i < count; ++i) {
            if (const Time time = trace[i].time; time > instant) {
                close(instant, time, work_ <= freeWork_ + kTruthWorkOfRecord * i);
                instant = time;
            }
            // What an action found is seen before what it does. A store has one sample at a time, so that gets the next.
            if (trace[i].kind == RecordKind::alertActed && alertMarkOf(trace[i]).action != AlertAction::notify &&
                instant == trace[i].time) {
                afterAction_ = instant + Time::fromNanoseconds(1);
                close(instant, afterAction_, true);
                instant = afterAction_;
            }
            scraper_.read(trace[i]);
        }
        close(instant, end + Time::fromNanoseconds(1), false);
    }

private:
    // The records of `instant` have been read, and no more come before `next`.
    void close(Time instant, Time next, bool affordable) {
        if (freeWork_ > 0 && affordable && scraper_.hasNews()) look(instant);
        while (true) {
            const Time due = std::min(nextScrape_, extra_.empty() ? Time::never() : extra_.front());
            if (due >= next || work_ > kMaxTruthWork) return;
            look(due);
            if (due == nextScrape_)
                nextScrape_ += plan_.scrape;
            else
                extra_.pop_front();
        }
    }

    void look(Time now) {
        if (std::exchange(lastLook_, now) == now) return;
        const SourceMask changed = scraper_.scrape(now);
        if (derived_) derived_->evaluate(now);
        work_ = scraper_.work();
        for (IncidentFold& fold : folds_) {
            fold.evaluate(now, now == afterAction_ ? now - Time::fromNanoseconds(1) : now, changed);
            work_ += fold.work();
        }
    }

    const AlertPlan& plan_;
    promql::SeriesStore store_{Time::never()};
    Scraper scraper_;
    std::uint64_t freeWork_;
    std::optional<DerivedSeries> derived_;
    std::deque<IncidentFold> folds_;
    std::deque<Time> extra_;
    Time nextScrape_, lastLook_ = Time::never(), afterAction_ = Time::never();
    std::uint64_t work_ = 0;
};

}  // namespace

void IncidentFold::evaluate(Time now, Time stamp, SourceMask changed) {
    if ((sources_ & changed) == 0) return;
    const Result<promql::Vector> results = query_.at(now);
    if (!results) return;
    const std::vector<promql::LabelsId> before = std::exchange(open_, {});
    for (const promql::Element& element : *results) {
        const promql::LabelsId labels = store_->withoutName(element.labels);
        const auto [place, added] = latest_.try_emplace(labels);
        Latest& latest = place->second;
        if (added || incidents_[latest.incident].end + truth_->gap < stamp) {
            latest.incident = incidents_.size();
            incidents_.push_back({store_->labels(labels), stamp});
        }
        incidents_[latest.incident].end = Time::never();
        latest.seenAt = now;
        open_.push_back(labels);
    }
    for (const promql::LabelsId labels : before)
        if (const Latest& latest = latest_.at(labels); latest.seenAt < now) incidents_[latest.incident].end = stamp;
}

std::vector<Incident> IncidentFold::incidents(Time end) const {
    std::vector<Incident> lasting = incidents_;
    ranges::erase_if(lasting,
                     [&](const Incident& incident) { return std::min(incident.end, end) - incident.begin < truth_->lasting; });
    return lasting;
}

std::vector<std::vector<std::vector<Incident>>> incidentsOf(const Run& run, const AlertPlan& plan, Time end) {
    TruthWatch states(run, plan, kFreeWorkOfStates), loads(run, plan, kFreeWorkOfLoads), scraped(run, plan, 0);
    const IncidentFold* ofFaults = nullptr;  // many rules share this one
    std::vector<std::vector<const IncidentFold*>> folds(plan.rules.size());
    for (std::size_t r = 0; r < plan.rules.size(); ++r)
        for (const AlertTruth& truth : plan.rules[r].truths) {
            TruthWatch& watch = sourcesOf(truth.expression) == kEverySource ? scraped : truth.gap > Time::zero() ? loads : states;
            const bool shared = truth.text == "fault";
            if (shared && ofFaults == nullptr) ofFaults = &watch.add(truth);
            folds[r].push_back(shared ? ofFaults : &watch.add(truth));
        }
    for (TruthWatch* watch : {&states, &loads, &scraped}) watch->play(*run.trace, end);
    std::vector<std::vector<std::vector<Incident>>> all(folds.size());
    for (std::size_t r = 0; r < folds.size(); ++r)
        for (const IncidentFold* fold : folds[r]) all[r].push_back(fold->incidents(end));
    return all;
}

}  // namespace loom

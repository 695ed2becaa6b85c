#include "core/features/ranks/gang/gang_tally.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr auto kRepeatingPhase = static_cast<std::size_t>(AttemptPhase::repeating);
constexpr auto kSavingPhase = static_cast<std::size_t>(AttemptPhase::saving);

double sumOfPhases(const PhaseSeconds& phases) { return std::accumulate(phases.begin(), phases.end(), 0.0); }

void spreadRepeating(PhaseSeconds& seconds, const PhaseSeconds& shares) {
    const double whole = sumOfPhases(shares);
    if (!(whole > 0)) return;
    const double repeating = std::exchange(seconds[kRepeatingPhase], 0);
    for (std::size_t phase = 0; phase < kAttemptPhases; ++phase) seconds[phase] += repeating * (shares[phase] / whole);
}

double soundAmountOf(const Record& record) { return std::isfinite(amountOf(record)) ? amountOf(record) : 0; }

}  // namespace

void GangTally::Bytes::add(const Bytes& other, double times) {
    for (std::size_t purpose = 0; purpose < kFlowPurposes; ++purpose) {
        all[purpose] += other.all[purpose] * times;
        remote[purpose] += other.remote[purpose] * times;
    }
}

GangTally::GangTally(const GangPlan& plan)
    : plan_(plan),
      ranks_(plan.ranks()),
      standsFor_(plan.ranks()),
      sinceBegin_(plan.graph->kindCount()),
      sampleBytes_(sinceBegin_) {
    for (std::uint32_t rank = 0; rank < plan.ranks(); ++rank) {
        if (plan.isShown(rank)) shown_.push_back(rank);
        ++standsFor_[plan.isShown(rank) ? rank : plan.shownAs[rank]];
    }
    atBegin_.resize(shown_.size());
    credit_ = {std::vector<PhaseSeconds>(plan.ranks()), sinceBegin_};
}

void GangTally::read(std::size_t, const Record& record) {
    now_ = record.time;
    switch (record.kind) {
        case RecordKind::phaseEntered:
            lastPhase_ = record.b;
            return enter(record.subject, record.b);
        case RecordKind::computeEnd:
        case RecordKind::computeFailed:
        case RecordKind::computeStopped:
            return enter(record.subject, Record::kNone);
        case RecordKind::flowSize:
        case RecordKind::flowBegin:
        case RecordKind::flowEnd:
            return readFlow(record);
        case RecordKind::amountNoted:
            if (record.subject < amounts_.size()) amounts_[record.subject] = soundAmountOf(record);
            return;
        case RecordKind::ruleApplied:
            return readRule(record);
        case RecordKind::gaugeSet:
            if (record.extra == static_cast<std::uint16_t>(GangGauge::progress)) totals_.progress = soundAmountOf(record);
            return;
        default:
            return;
    }
}

void GangTally::enter(std::uint32_t rank, std::uint32_t phase) {
    if (rank >= ranks_.size()) return;
    RankRow& row = ranks_[rank];
    if (row.phase < kAttemptPhases) row.seconds[row.phase] += (now_ - row.since).seconds();
    row.phase = phase;
    row.since = now_;
}

PhaseSeconds GangTally::secondsOf(std::uint32_t rank) const {
    const RankRow& row = ranks_[rank];
    PhaseSeconds seconds = row.seconds;
    if (row.phase < kAttemptPhases) seconds[row.phase] += (now_ - row.since).seconds();
    return seconds;
}

void GangTally::readFlow(const Record& record) {
    if (record.kind == RecordKind::flowSize) {
        sized_ = {record.subject, 0, soundAmountOf(record)};
        return;
    }
    OpenFlow& open = flows_[record.subject];
    if (record.kind == RecordKind::flowBegin) {
        open = {sized_.rank, static_cast<std::size_t>(flowPurposeOf(record)), sized_.bytes, record.a != record.b};
        return;
    }
    const OpenFlow flow = std::exchange(open, {});
    if (flow.rank >= ranks_.size() || flow.purpose >= kFlowPurposes || record.extra != static_cast<std::uint16_t>(Reason::none))
        return;
    const std::size_t kind = plan_.graph->kind(TaskId(flow.rank)).index();
    const auto count = [&](Bytes& bytes, double times) {
        bytes.all[flow.purpose] += flow.bytes * times;
        if (flow.remote) bytes.remote[flow.purpose] += flow.bytes * times;
    };
    count(sinceBegin_[kind], standsFor_[flow.rank]);
    if (standsFor_[flow.rank] > 1) count(credit_.bytes[kind], standsFor_[flow.rank] - 1);
}

void GangTally::readRule(const Record& record) {
    switch (static_cast<GangRule>(record.extra)) {
        case GangRule::runs:
        case GangRule::written:
            return turnTo(&GangLedger::useful);
        case GangRule::sampleBegins:
            return beginSample();
        case GangRule::sampleEnds:
            return endSample();
        case GangRule::repeated:
            // One sample may cover several steps.
            if (repeats_ == 0 && amounts_[2] > 0) totals_.simulatedSteps += amounts_[0] / amounts_[2] - 1;
            repeats_ += amounts_[2];
            repeatedSeconds_ += amounts_[1];
            totals_.repeatedSteps += amounts_[0];
            totals_.stepSeconds += amounts_[1];
            return;
        case GangRule::saves:
            turnTo(&GangLedger::saving);
            usefulAt_[amounts_[0]] = totals_.ledger.useful;
            return;
        case GangRule::saved:
            ++totals_.saves;
            if (const auto begun = usefulAt_.extract(amounts_[0])) usefulKept_ = begun.mapped();
            return;
        case GangRule::nodeStops:
        case GangRule::errorStops:
        case GangRule::cutStops:
        case GangRule::growthStops:
            return readStop(record);
        case GangRule::waits:
            return turnTo(&GangLedger::waiting);
        case GangRule::restarts:
            return turnTo(&GangLedger::restarting);
        default:
            return;
    }
}

void GangTally::readStop(const Record& record) {
    turnTo(&GangLedger::restarting);
    const double lost = totals_.ledger.useful - usefulKept_;
    totals_.ledger.useful = usefulKept_;
    totals_.ledger.repeated += lost;
    totals_.stops.push_back(
        {now_, static_cast<GangRule>(record.extra), record.node(), amounts_[0], amounts_[1], {.repeated = lost}});
    usefulAt_.clear();
}

void GangTally::bookInto(GangTotals& totals) const {
    const double seconds = (now_ - since_).seconds();
    totals.ledger.*part_ += seconds;
    if (!totals.stops.empty() && (part_ == &GangLedger::restarting || part_ == &GangLedger::waiting))
        totals.stops.back().cost.*part_ += seconds;
}

void GangTally::turnTo(double GangLedger::*part) {
    bookInto(totals_);
    if (part_ == &GangLedger::saving && lastPhase_ == kRepeatingPhase) unmarkedSaving_ += (now_ - since_).seconds();
    part_ = part;
    since_ = now_;
}

void GangTally::beginSample() {
    for (std::size_t i = 0; i < shown_.size(); ++i) atBegin_[i] = secondsOf(shown_[i]);
    std::ranges::fill(sinceBegin_, Bytes{});
}

void GangTally::endSample() {
    creditRepeats(credit_);
    repeats_ = repeatedSeconds_ = unmarkedSaving_ = 0;
    sample_.seconds = amounts_[0];
    sample_.phases.resize(ranks_.size());
    for (std::size_t i = 0; i < shown_.size(); ++i) {
        PhaseSeconds& phases = sample_.phases[shown_[i]];
        phases = secondsOf(shown_[i]);
        for (std::size_t phase = 0; phase < kAttemptPhases; ++phase) phases[phase] -= atBegin_[i][phase];
        phases[kSavingPhase] = 0;
    }
    sampleBytes_ = sinceBegin_;
    ++totals_.simulatedSteps;
    totals_.stepSeconds += sample_.seconds;
    if (totals_.first.phases.empty()) totals_.first = sample_;
}

void GangTally::creditRepeats(Credit& credit) const {
    if (repeats_ == 0 || sample_.phases.empty()) return;
    for (std::size_t kind = 0; kind < sampleBytes_.size(); ++kind) credit.bytes[kind].add(sampleBytes_[kind], repeats_);
    for (const std::uint32_t rank : shown_) {
        const double whole = sumOfPhases(sample_.phases[rank]);
        if (!(whole > 0)) continue;
        for (std::size_t phase = 0; phase < kAttemptPhases; ++phase)
            credit.shares[rank][phase] += sample_.phases[rank][phase] / whole * repeatedSeconds_;
        credit.shares[rank][kSavingPhase] += unmarkedSaving_;
    }
}

void GangTally::amend(SystemTotals& totals) const {
    Credit credit = credit_;
    creditRepeats(credit);
    for (const std::uint32_t rank : shown_) {
        totals.rankSeconds[rank] = secondsOf(rank);
        spreadRepeating(totals.rankSeconds[rank], credit.shares[rank]);
    }
    totals.all.phaseSeconds = {};
    for (StageTotals& stage : totals.stages) stage.phaseSeconds = {};
    for (std::uint32_t rank = 0; rank < ranks_.size(); ++rank) {
        if (!plan_.isShown(rank)) totals.rankSeconds[rank] = totals.rankSeconds[plan_.shownAs[rank]];
        for (StageTotals* row : {&totals.all, &totals.stages[plan_.graph->kind(TaskId(rank)).index()]})
            for (std::size_t phase = 0; phase < kAttemptPhases; ++phase)
                row->phaseSeconds[phase] += totals.rankSeconds[rank][phase];
    }
    for (std::size_t kind = 0; kind < credit.bytes.size(); ++kind)
        for (StageTotals* row : {&totals.all, &totals.stages[kind]})
            for (std::size_t purpose = 0; purpose < kFlowPurposes; ++purpose) {
                row->bytes[purpose] += credit.bytes[kind].all[purpose];
                row->remoteBytes[purpose] += credit.bytes[kind].remote[purpose];
            }
    const auto reads = ranges::count_if(totals_.stops, [](const GangStop& stop) { return stop.saved > 0; });
    totals.all.bytes[static_cast<std::size_t>(FlowPurpose::checkpoint)] += totals_.saves * plan_.gang.saveBytes;
    totals.all.bytes[static_cast<std::size_t>(FlowPurpose::restore)] += static_cast<double>(reads) * plan_.gang.saveBytes;
}

GangTotals GangTally::totals() const {
    GangTotals totals = totals_;
    bookInto(totals);
    return totals;
}

GangTotals gangTotals(const SystemTotals& totals) { return static_cast<const GangTally&>(*totals.own).totals(); }

}  // namespace loom

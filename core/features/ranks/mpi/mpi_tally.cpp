#include "core/features/ranks/mpi/mpi_tally.h"

#include <algorithm>
#include <cmath>

#include "core/features/ranks/mpi/mpi_messages.h"

namespace loom {

MpiTally::MpiTally(const GangPlan& plan) : GangTally(plan), overlaps_(plan.ranks()) { mpi_.ranks.resize(plan.ranks()); }

void MpiTally::add(double& sum, double amount) {
    sum += amount;
    if (sampling_) sampled_.emplace_back(&sum, amount);
}

MpiTally::Overlap* MpiTally::overlapUntil(std::uint32_t rank, Time now) {
    if (rank >= overlaps_.size()) return nullptr;
    Overlap& overlap = overlaps_[rank];
    if (overlap.computes && overlap.flows > 0 && now > overlap.since)
        add(mpi_.ranks[rank].hidden, (now - overlap.since).seconds());
    overlap.since = now;
    return &overlap;
}

void MpiTally::read(std::size_t index, const Record& record) {
    GangTally::read(index, record);
    switch (record.kind) {
        case RecordKind::amountNoted:
            if (record.subject < noted_.size()) noted_[record.subject] = std::isfinite(amountOf(record)) ? amountOf(record) : 0;
            return;
        case RecordKind::ruleApplied:
            return hearRule(record);
        case RecordKind::phaseEntered:
        case RecordKind::computeFailed:
        case RecordKind::computeStopped:
            if (Overlap* overlap = overlapUntil(record.subject, record.time))
                overlap->computes =
                    record.kind == RecordKind::phaseEntered && record.b == static_cast<std::uint32_t>(AttemptPhase::computing);
            return;
        case RecordKind::flowSize:
        case RecordKind::flowBegin:
        case RecordKind::flowEnd:
            return hearFlow(record);
        default:
            return;
    }
}

void MpiTally::hearFlow(const Record& record) {
    if (record.kind == RecordKind::flowSize) {
        const double receiver = noted_[static_cast<std::size_t>(FlowAmount::receiver)];
        const bool known = receiver >= 0 && receiver < static_cast<double>(overlaps_.size());
        nextEnds_ = {record.subject, known ? static_cast<std::uint32_t>(receiver) : Record::kNone};
        if (record.subject < mpi_.ranks.size() && std::isfinite(amountOf(record)))
            add(mpi_.ranks[record.subject].sentBytes, amountOf(record));
        return;
    }
    const bool begins = record.kind == RecordKind::flowBegin;
    const Ends ends = begins ? ends_[record.subject] = nextEnds_ : std::exchange(ends_[record.subject], {});
    for (const std::uint32_t rank : {ends.sender, ends.receiver})
        if (Overlap* overlap = overlapUntil(rank, record.time)) overlap->flows = begins ? overlap->flows + 1 : overlap->flows - 1;
}

void MpiTally::hearRule(const Record& record) {
    const auto is = [&](auto rule) { return record.extra == static_cast<std::uint16_t>(rule); };
    if (is(GangRule::sampleBegins) || is(GangRule::sampleEnds)) {
        sampling_ = is(GangRule::sampleBegins);
        if (sampling_) sampled_.clear();
    } else if (is(GangRule::repeated)) {
        for (const auto& [sum, amount] : sampled_) *sum += amount * noted_[2];
    } else if (is(MpiRule::averaged)) {
        mpi_.reuseError = std::max(mpi_.reuseError, noted_[1] / 100);
    } else if (is(MpiRule::collected)) {
        MpiTotals::Collectives& row = mpi_.collectives[{noted_[0], noted_[1], noted_[2], noted_[3]}];
        add(row.count, 1);
        add(row.seconds, noted_[4]);
        add(row.formulaSeconds, noted_[5]);
    } else if (record.subject >= mpi_.ranks.size() || record.b >= mpi_.ranks.size()) {
        return;
    } else if (is(MpiRule::eager) || is(MpiRule::buffered) || is(MpiRule::rendezvous) || is(MpiRule::synchronous)) {
        add(mpi_.ranks[record.subject].messages, 1);
        if (is(MpiRule::rendezvous) || is(MpiRule::synchronous)) add(mpi_.ranks[record.subject].rendezvous, 1);
    } else if (is(MpiRule::lateSender) || is(MpiRule::lateReceiver) || is(MpiRule::lateForAll)) {
        MpiTotals::Waits& waits = mpi_.waits[{record.b, record.subject}];
        add(is(MpiRule::lateSender)     ? waits.lateSender
            : is(MpiRule::lateReceiver) ? waits.lateReceiver
                                        : waits.lateForAll,
            noted_[0]);
    }
}

}  // namespace loom

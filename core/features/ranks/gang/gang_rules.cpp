#include "core/features/ranks/gang/gang_rules.h"

#include <string>

#include "core/features/ranks/gang/gang_messages.h"

namespace loom {

void GangRules::read(std::size_t index, const Record& record) {
    ShuffleRules::read(index, record);
    switch (record.kind) {
        case RecordKind::ruleApplied:
            return hearRule(record);
        case RecordKind::computeBegin:
            ++placed_;
            return;
        case RecordKind::computeEnd:
        case RecordKind::computeFailed:
        case RecordKind::computeStopped:
            placed_ -= placed_ > 0 ? 1 : 0;
            return;
        case RecordKind::phaseEntered:
            if (!running_ && record.b < kAttemptPhases && isWork(static_cast<AttemptPhase>(record.b)))
                blame("gang", "rank " + std::to_string(record.subject) + " works while the job is stopped");
            return;
        case RecordKind::gaugeSet:
            if (record.extra == static_cast<std::uint16_t>(GangGauge::progress)) progress_ = amountOf(record);
            return;
        case RecordKind::runEnd:
            if (record.subject == static_cast<std::uint32_t>(Outcome::finished) && progress_ < static_cast<double>(gang_.steps))
                blame("steps", "the run ends as finished after " + formatNumber(progress_, 15) + " steps");
            return;
        default:
            return;
    }
}

void GangRules::hearRule(const Record& record) {
    const auto step = [&] { return "step " + formatNumber(amounts_[0], 15); };
    switch (static_cast<GangRule>(record.extra)) {
        case GangRule::runs:
            running_ = true;
            if (placed_ < (gang_.minRanks > 0 ? gang_.minRanks : gang_.ranks()) && !anySurvived_)
                blame("gang", "the job runs with " + std::to_string(placed_) + " ranks only");
            if (amounts_[0] != wholeSave_)
                blame("save point", "the job goes on from " + step() + ", where no complete checkpoint is the last");
            return;
        case GangRule::sampleEnds:
            sampled_ = true;
            return;
        case GangRule::repeats:
            if (!sampled_ || !running_) blame("steps", "steps are repeated without one that was simulated, or during a stop");
            return;
        case GangRule::saves:
            begunSave_ = amounts_[0];
            return;
        case GangRule::saved:
            if (!running_ || amounts_[0] > begunSave_)
                blame("save point", "the one before " + step() + " is whole, but is not being written");
            wholeSave_ = amounts_[0];
            return;
        case GangRule::nodeStops:
        case GangRule::errorStops:
        case GangRule::cutStops:
        case GangRule::growthStops:
            running_ = false;
            begunSave_ = wholeSave_;
            return;
        case GangRule::survives:
            anySurvived_ = true;
            return;
        default:
            return;
    }
}

}  // namespace loom

#include "core/features/quantum/quantum_figures.h"

#include <algorithm>
#include <cmath>

#include "core/base/portable.h"
#include "core/features/quantum/quantum_messages.h"
#include "core/systems/system_figures.h"

namespace loom {

void QuantumTally::addTime(const NodeState& node, Times& times) const {
    const double seconds = (now_ - node.since).seconds();
    const bool runs = node.phase == AttemptPhase::loading || node.phase == AttemptPhase::sampling;
    if (node.phase == AttemptPhase::queueing) times.queued += seconds;
    if (node.phase == AttemptPhase::waiting) times.held += seconds;
    if (runs) times.used += seconds;
    if (runs || node.inSession) times.billed += seconds;
}

QuantumTally::NodeState& QuantumTally::advance(NodeId node) {
    NodeState& state = nodes_[node.index()];
    addTime(state, times_);
    state.since = now_;
    return state;
}

// The chance that no gate and no measurement of a circuit errs. The QPUs are freshly calibrated at time 0.
double QuantumTally::fidelityNow() const {
    const QuantumSettings& settings = plan_.settings;
    Time age = now_;
    for (const CalibrationWindow& window : settings.calibrations)
        if (window.length > Time::zero() && now_ >= window.every)
            age = std::min(age, Time::fromNanoseconds(now_.nanoseconds() % window.every.nanoseconds()) - window.length);
    const double growth = 1 + settings.drift * age.seconds() / 3600;
    const auto survival = [&](double error, double count) { return std::pow(std::max(0.0, 1 - error * growth), count); };
    return portable(survival(settings.gateError, plan_.loop.gates) * survival(settings.readoutError, plan_.loop.qubits));
}

void QuantumTally::read(std::size_t /*index*/, const Record& record) {
    now_ = record.time;
    if (record.kind == RecordKind::nodeDown && record.subject < nodes_.size()) advance(record.node()).inSession = false;
    if (record.a >= nodes_.size()) return;
    const NodeId node(record.a);
    switch (record.kind) {
        case RecordKind::ruleApplied:
            if (const auto rule = static_cast<QuantumRule>(record.extra);
                rule == QuantumRule::sessionOpens || rule == QuantumRule::sessionCloses)
                advance(node).inSession = rule == QuantumRule::sessionOpens;
            return;
        case RecordKind::phaseEntered:
            advance(node).phase = static_cast<AttemptPhase>(record.b);
            if (static_cast<AttemptPhase>(record.b) != AttemptPhase::loading) return;
            ++starts_;
            fidelitySum_ += fidelityNow();
            return;
        case RecordKind::computeEnd:
            if (plan_.isJob(record.task())) shots_ += plan_.circuitsOf(record.task()) * plan_.loop.shots;
            end_ = now_;
            [[fallthrough]];
        case RecordKind::computeFailed:
        case RecordKind::computeStopped:
            advance(node).phase = AttemptPhase::starting;
            return;
        default:
            return;
    }
}

std::vector<Figure> QuantumTally::figures(const SystemTotals& totals) const {
    Times times = times_;
    for (const NodeState& node : nodes_) addTime(node, times);  // a run may be cut short
    const double starts = std::max(starts_, 1.0);
    return {{"iterations", totals.last[static_cast<std::size_t>(QuantumGauge::iterations)]},
            {"queueWait", times.queued},
            {"meanQueueWait", times.queued / starts},
            {"qpuTime", times.used},
            {"billedTime", times.billed},
            {"cost", plan_.costOf(times.billed, shots_, starts_)},
            {"heldNodeHours", times.held / 3600},
            {"shots", shots_},
            {"shotsPerSecond", end_ > Time::zero() ? shots_ / end_.seconds() : 0},
            {"samplingOverhead", plan_.loop.samplingOverhead},
            {"shotNoise", std::sqrt(plan_.loop.samplingOverhead / plan_.loop.shots)},
            {"fidelity", fidelitySum_ / starts}};
}

}  // namespace loom

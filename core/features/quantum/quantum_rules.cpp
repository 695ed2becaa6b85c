#include "core/features/quantum/quantum_rules.h"

#include "core/features/quantum/quantum_messages.h"

namespace loom {

void QuantumRules::read(std::size_t index, const Record& record) {
    ShuffleRules::read(index, record);
    if (record.a >= qpus_.size()) return;
    switch (record.kind) {
        case RecordKind::ruleApplied:
            return hearRule(record);
        case RecordKind::phaseEntered:
            return hearPhase(record);
        case RecordKind::computeEnd:
            ++commits_;
            [[fallthrough]];
        case RecordKind::computeFailed:
        case RecordKind::computeStopped:
            if (qpus_[record.a].running == record.task()) qpus_[record.a].running = TaskId::none();
            return;
        default:
            return;
    }
}

void QuantumRules::hearRule(const Record& record) {
    QpuState& qpu = qpus_[record.a];
    const auto rule = static_cast<QuantumRule>(record.extra);
    if (rule == QuantumRule::sessionOpens || rule == QuantumRule::sessionCloses)
        qpu.inSession = rule == QuantumRule::sessionOpens;
    if (rule != QuantumRule::tenantRuns) return;
    const std::string& name = quantum_.platform->node(NodeId(record.a)).name;
    if (qpu.running.valid()) blame("one job", name + " runs another tenant's job beside the loop's");
    if (qpu.inSession) blame("session", name + " runs another tenant's job during a session");
    constexpr double kRounding = 1e-6;  // s; the wait is recorded as a double
    qpu.tenantEnds = record.time + Time::fromSeconds(amounts_[0] - kRounding);
}

void QuantumRules::hearPhase(const Record& record) {
    const TaskId task = record.task();
    if (task.index() >= quantum_.graph->taskCount()) return;
    const auto phase = static_cast<AttemptPhase>(record.b);
    const std::size_t earlier = task.index() - task.index() % quantum_.tasksPerIteration();
    if (phase == AttemptPhase::computing && commits_ < earlier + quantum_.jobsPerIteration)
        blame("iteration", task, "computes before the results of its circuits have arrived");
    if (phase != AttemptPhase::loading) return;
    QpuState& qpu = qpus_[record.a];
    if (commits_ < earlier) blame("iteration", task, "starts before the previous iteration has ended");
    if (qpu.running.valid() || record.time < qpu.tenantEnds) blame("one job", task, "starts while its QPU runs another job");
    if (quantum_.settings.mode == QuantumMode::session && !qpu.inSession) blame("session", task, "starts outside a session");
    for (const CalibrationWindow& window : quantum_.settings.calibrations)
        if (record.time >= window.every && record.time.nanoseconds() % window.every.nanoseconds() < window.length.nanoseconds())
            blame("calibration", task, "starts in a calibration window");
    qpu.running = task;
}

}  // namespace loom

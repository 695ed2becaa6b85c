#include "sim/features/quantum/qpu_access.h"

#include "core/features/quantum/quantum_messages.h"

namespace loom {

void QpuAccess::acquire(AttemptId attempt, SystemRuntime::Then granted) {
    granted_ = std::move(granted);
    eligible_ = runtime_.now() + settings_.wait;
    if (isHeld()) runtime_.because(QuantumRule::skipsQueue, runtime_.facts(attempt).task, node_);
    awaitTurn(attempt);
}

void QpuAccess::awaitTurn(AttemptId attempt) {
    const Time now = runtime_.now();
    const TaskId task = runtime_.facts(attempt).task;
    const auto waits = [&](Time until, AttemptPhase phase, QuantumRule rule) {
        if (until <= now) return false;
        runtime_.because(rule, task, node_, {(until - now).seconds()});
        if (runtime_.facts(attempt).phase != phase) runtime_.enter(attempt, phase);
        runtime_.pause(attempt, until - now, [this, attempt] { awaitTurn(attempt); });
        return true;
    };
    if (!isHeld() && (waits(eligible_, AttemptPhase::queueing, QuantumRule::fixedWait) ||
                      waits(tenants_.busyUntil(now, eligible_), AttemptPhase::queueing, QuantumRule::tenantRuns)))
        return;
    if (waits(settings_.afterCalibration(now), AttemptPhase::calibrating, QuantumRule::calibrates)) return;
    if (!isHeld()) {
        heldSince_ = now;
        if (settings_.mode == QuantumMode::session) openSession(task);
    }
    runsJob_ = true;
    granted_();
}

void QpuAccess::openSession(TaskId task) {
    runtime_.because(QuantumRule::sessionOpens, task, node_);
    const auto expire = [this] {
        if (!runsJob_) release();
    };
    expiry_ = runtime_.after(settings_.sessionLimit, expire, /*background=*/true);
}

void QpuAccess::jobEnded(bool moreJobs, bool moreIterations) {
    runsJob_ = false;
    const bool keeps = settings_.mode == QuantumMode::session
                           ? (moreJobs || moreIterations) && runtime_.now() < heldSince_ + settings_.sessionLimit
                           : settings_.mode == QuantumMode::batch && moreJobs;
    if (!keeps) release();
}

void QpuAccess::release() {
    if (!isHeld()) return;
    if (settings_.mode == QuantumMode::session) {
        runtime_.cancel(expiry_);
        runtime_.because(QuantumRule::sessionCloses, TaskId::none(), node_, {(runtime_.now() - heldSince_).seconds()});
    }
    tenants_.release(std::exchange(heldSince_, Time::never()), runtime_.now());
}

}  // namespace loom

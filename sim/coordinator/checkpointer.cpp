#include "sim/coordinator/checkpointer.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/cost/estimator.h"

namespace loom {

namespace {

void noteUnreachable(const Compute& compute, NodeId keeper, Context& context) {
    context.note(RecordKind::stateUnreachable, compute.task.value, compute.node.value, keeper.value, compute.attempt);
}

}  // namespace

const Checkpointer::State* Checkpointer::readable(TaskId task) const {
    const auto found = states_.find(task);
    if (found == states_.end()) return nullptr;
    const State& state = found->second;
    return !state.keeper.valid() || bookings_->isAlive(state.keeper) ? &state : nullptr;
}

NodeId Checkpointer::keeperFor(TaskId task, NodeId node) const {
    const SavePoints& save = graph_->terms(task).save;
    if (save.bytes == 0) return NodeId::none();
    if (!save.to.empty()) return platform_->find(save.to);
    return platform_->storage().valid() ? platform_->storage() : node;
}

Time Checkpointer::expected(TaskId task, NodeId node, Time work) const {
    const SavePoints& save = graph_->terms(task).save;
    if (save.every == 0) return work;
    const auto moving = [&](NodeId keeper, double DiskInfo::*bandwidth) {
        if (!keeper.valid()) return 0.0;
        const std::vector<DiskInfo>& disks = platform_->node(keeper).disks;
        return transferDuration(*platform_, save.bytes, node, keeper).seconds() +
               (disks.empty() ? 0 : save.bytes / disks[0].*bandwidth);
    };
    const State* state = readable(task);
    const double reading = state != nullptr ? moving(state->keeper, &DiskInfo::readBandwidth) : 0;
    const double left = work.seconds() * (state != nullptr ? 1 - state->share : 1);
    const double saves = std::max(0.0, std::ceil(left / save.every) - 1);
    return Time::fromSeconds(reading + left + saves * (save.cost + moving(keeperFor(task, node), &DiskInfo::writeBandwidth)));
}

void Checkpointer::begin(const Compute& compute, Time work, Context& context) {
    Attempt& attempt = attempts_[compute.id] = Attempt{compute, work};
    const State* state = readable(compute.task);
    if (state == nullptr) {
        computeOn(attempt, context);
        if (states_.contains(compute.task)) noteUnreachable(compute, states_.at(compute.task).keeper, context);
        return;
    }
    attempt.moving = *state;
    attempt.next = Attempt::Step::read;
    attempt.compute.pauses = true;
    context.request(attempt.compute);
}

// Up to the next save point, or to the end, where there is none.
void Checkpointer::computeOn(Attempt& attempt, Context& context) {
    const SavePoints& save = graph_->terms(attempt.compute.task).save;
    const Time stretch = std::min(attempt.work - attempt.done, std::max(Time::fromSeconds(save.every), Time::fromNanoseconds(1)));
    attempt.done += stretch;
    attempt.paused = false;
    attempt.compute.duration += stretch;
    attempt.compute.pauses = attempt.done < attempt.work;
    if (attempt.compute.pauses) {
        attempt.compute.duration += Time::fromSeconds(save.cost);
        attempt.moving = {attempt.done.seconds() / attempt.work.seconds(), keeperFor(attempt.compute.task, attempt.compute.node)};
        attempt.next = Attempt::Step::write;
    }
    context.request(attempt.compute);
}

bool Checkpointer::pause(ActivityId id, Context& context) {
    const auto found = attempts_.find(id);
    if (found == attempts_.end()) return false;
    Attempt& attempt = found->second;
    if (!attempt.compute.pauses) {
        forget(attempt.compute.task);
        attempts_.erase(found);
        return false;
    }
    attempt.paused = true;
    attempt.compute.goesOn = true;
    attempt.compute.duration = Time::zero();
    if (!attempt.moving.keeper.valid()) stateMoved(attempt, context);
    due_.push_back(id);
    return true;
}

void Checkpointer::goOn(Context& context) {
    for (const ActivityId id : std::exchange(due_, {})) {
        Attempt& attempt = attempts_.at(id);
        if (attempt.next == Attempt::Step::giveUp) noteUnreachable(attempt.compute, attempt.moving.keeper, context);
        if (attempt.next == Attempt::Step::compute || attempt.next == Attempt::Step::giveUp)
            computeOn(attempt, context);
        else
            moveState(attempt, context);
    }
}

void Checkpointer::moveState(Attempt& attempt, Context& context) {
    attempt.transfer = activities_->add({});
    attemptOf_[attempt.transfer] = attempt.compute.id;
    Transfer transfer{attempt.transfer, DataId::none(), attempt.compute.node, attempt.moving.keeper,
                      graph_->terms(attempt.compute.task).save.bytes};
    transfer.disk = attempt.next == Attempt::Step::read ? DiskAccess::read : DiskAccess::write;
    if (transfer.disk == DiskAccess::read) std::swap(transfer.from, transfer.to);
    context.request(transfer);
}

void Checkpointer::transferEnded(ActivityId transfer, bool arrived, Context& context) {
    const auto own = attemptOf_.extract(transfer);
    if (own.empty()) return;
    Attempt& attempt = attempts_.at(own.mapped());
    activities_->end(std::exchange(attempt.transfer, {}));
    if (arrived)
        stateMoved(attempt, context);
    else
        attempt.next = Attempt::Step::giveUp;
    due_.push_back(own.mapped());
}

void Checkpointer::stateMoved(Attempt& attempt, Context& context) {
    const Compute& compute = attempt.compute;
    const bool read = std::exchange(attempt.next, Attempt::Step::compute) == Attempt::Step::read;
    context.note(read ? RecordKind::stateRestored : RecordKind::stateSaved, compute.task.value, compute.node.value,
                 static_cast<std::uint32_t>(std::lround(attempt.moving.share * 1e6)), compute.attempt);
    if (read) {
        attempt.done = std::min(attempt.work, Time::fromSeconds(attempt.moving.share * attempt.work.seconds()));
        return;
    }
    // Another attempt of the task may have come further.
    const State* former = readable(compute.task);
    if (former == nullptr || former->share <= attempt.moving.share) states_[compute.task] = attempt.moving;
}

bool Checkpointer::hasAdvanced(TaskId task) {
    const auto state = states_.find(task);
    if (state == states_.end() || state->second.share <= furthest_[task]) return false;
    furthest_[task] = state->second.share;
    return true;
}

std::vector<ActivityId> Checkpointer::pausedOn(NodeId node) const {
    std::vector<ActivityId> paused;
    for (const auto& [id, attempt] : attempts_) {
        if (!attempt.paused) continue;
        const std::vector<ComputeNode>* nodes = attempt.compute.nodes;
        const auto isThere = [node](const ComputeNode& each) { return each.node == node; };
        if (attempt.compute.node == node || (nodes != nullptr && std::any_of(nodes->begin(), nodes->end(), isThere)))
            paused.push_back(id);
    }
    return paused;
}

void Checkpointer::drop(ActivityId id, Context& context) {
    const auto attempt = attempts_.extract(id);
    if (attempt.empty()) return;
    std::erase(due_, id);
    if (attemptOf_.erase(attempt.mapped().transfer) > 0) activities_->stop(attempt.mapped().transfer, Reason::none, context);
}

}  // namespace loom

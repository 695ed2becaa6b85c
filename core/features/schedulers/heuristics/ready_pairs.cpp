#include "core/features/schedulers/heuristics/ready_pairs.h"

#include <cmath>
#include <optional>

#include "core/base/ranges.h"

namespace loom {

namespace {
constexpr std::size_t kMaxPairKinds = 64;  // each is looked at for every placement
}  // namespace

ReadyPairs::ReadyPairs(const PartialSchedule& schedule, Order order)
    : schedule_(schedule), order_(order), taken_(schedule.graph().taskCount(), false) {}

ReadyPairs::Waiting ReadyPairs::entry(TaskId task, double key, Time start) const {
    if (order_ == Order::startThenKey) return {start, {key, task}, start, key};
    return {Time::zero(), {start.seconds() + key, task}, start, key};
}

std::vector<ReadyPairs::Queue>& ReadyPairs::queuesFor(TaskId task) {
    PartialSchedule::Needed kind = schedule_.needed(task);
    // Measured memory differs for every task: beyond some kinds those of one power of two pass for alike.
    if (const double memory = std::get<1>(kind); memory > 0 && kinds_.size() >= kMaxPairKinds && !kinds_.contains(kind))
        std::get<1>(kind) = -2000.0 - std::ilogb(memory);
    const auto [it, isNew] = kinds_.try_emplace(kind, task, std::vector<Queue>());
    if (!isNew) return it->second.second;
    it->second.second.resize(schedule_.workers().size());
    for (std::size_t i = 0; i < schedule_.workers().size(); ++i) renew(it->second.second[i], task, schedule_.workers()[i]);
    return it->second.second;
}

// How long an appended task takes does not matter for when it may start.
void ReadyPairs::renew(Queue& queue, TaskId like, NodeId node) const {
    if (schedule_.graph().cores(like) > schedule_.estimate().platform().lanes(node)) return;
    queue.idle = schedule_.idleFor(like, node, Time::zero());
}

void ReadyPairs::add(TaskId task, const std::vector<double>& keys) {
    if (!schedule_.canPlace(task)) return;
    std::vector<Queue>& queues = queuesFor(task);
    schedule_.dataReady(task, dataReady_);
    for (std::size_t i = 0; i < queues.size(); ++i) {
        if (dataReady_[i].isNever() || !schedule_.estimate().canRun(task, schedule_.workers()[i])) continue;
        if (dataReady_[i] <= queues[i].idle) {
            queues[i].there.push({keys[i], task});
        } else {
            queues[i].waiting.push(entry(task, keys[i], dataReady_[i]));
        }
    }
}

// Afterwards the tops are not taken, and the top that waits truly does.
void ReadyPairs::settle(Queue& queue) const {
    for (; !queue.waiting.empty(); queue.waiting.pop()) {
        const Waiting& top = queue.waiting.top();
        if (taken_[top.worth.task.index()]) continue;
        if (top.ready > queue.idle) break;
        queue.there.push({top.key, top.worth.task});
    }
    while (!queue.there.empty() && taken_[queue.there.top().task.index()]) queue.there.pop();
}

ReadyPairs::Choice ReadyPairs::take() {
    std::optional<Waiting> best;
    NodeId bestNode;
    const auto offer = [&](const Waiting& pair, NodeId node) {
        if (best && !(*best > pair)) return;
        best = pair;
        bestNode = node;
    };
    for (auto& [kind, queues] : kinds_)
        for (std::size_t i = 0; i < queues.second.size(); ++i) {
            Queue& queue = queues.second[i];
            settle(queue);
            const NodeId node = schedule_.workers()[i];
            if (!queue.there.empty()) offer(entry(queue.there.top().task, queue.there.top().key, queue.idle), node);
            if (!queue.waiting.empty()) offer(queue.waiting.top(), node);
        }
    if (!best) return {};
    taken_[best->worth.task.index()] = true;
    return {best->worth.task, bestNode};
}

void ReadyPairs::nodeTaken(NodeId node) {
    const std::vector<NodeId>& workers = schedule_.workers();
    const auto at = static_cast<std::size_t>(ranges::lower_bound(workers, node) - workers.begin());
    for (auto& [kind, queues] : kinds_) {
        const auto& [like, row] = queues;
        renew(queues.second[at], like, node);
        for (std::size_t i = 0; i < row.size() && schedule_.isSpread(like); ++i) renew(queues.second[i], like, workers[i]);
    }
}

}  // namespace loom

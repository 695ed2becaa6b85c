#include "sim/features/pregel/pregel_workers.h"

#include <functional>
#include <queue>
#include <utility>

#include "core/features/pregel/system/pregel_messages.h"

namespace loom {

PregelWorkers::PregelWorkers(SystemRuntime& runtime, const PregelPlan& plan)
    : runtime_(runtime),
      plan_(plan),
      placement_{std::vector<NodeId>(plan.workers()), std::vector<std::uint32_t>(plan.partitions())},
      waiting_(plan.workers()) {}

std::vector<std::uint32_t> PregelWorkers::workersOn(NodeId node) const {
    std::vector<std::uint32_t> there;
    for (const std::uint32_t worker : placed_)
        if (placement_.nodeOf[worker] == node) there.push_back(worker);
    return there;
}

void PregelWorkers::evict(const std::vector<std::uint32_t>& workers, PartitionChoice& lost) {
    for (const std::uint32_t worker : workers) placement_.nodeOf[worker] = NodeId::none();
    for (std::uint32_t partition = 0; partition < lost.size(); ++partition)
        if (!placement_.nodeOf[placement_.workerOf[partition]].valid()) lost[partition] = true;
    listPlaced();
}

void PregelWorkers::listPlaced() {
    placed_.clear();
    for (std::uint32_t worker = 0; worker < plan_.workers(); ++worker)
        if (placement_.nodeOf[worker].valid()) placed_.push_back(worker);
    runtime_.gauge(PregelGauge::workers, static_cast<double>(placed_.size()));
}

bool PregelWorkers::place(std::uint32_t superstep) {
    if (placed_.size() == plan_.workers()) return false;
    std::vector<bool> open(runtime_.platform().nodeCount());
    for (std::size_t node = 0; node < open.size(); ++node) open[node] = runtime_.nodes().isOpen(NodeId(node));
    const double threads = plan_.settings.threads;
    const std::vector<std::uint32_t> found =
        placePregelWorkers(runtime_.platform(), plan_.settings.threads, open, placement_.nodeOf);
    for (const std::uint32_t worker : found) {
        const TaskId task = plan_.taskOf(superstep, worker);
        if (const TaskId waited = std::exchange(waiting_[worker], TaskId::none()); waited.valid())
            runtime_.again(waited, Reason::notNeeded, 0);
        runtime_.because(PregelRule::placed, task, placement_.nodeOf[worker], {threads}, worker);
    }
    for (std::uint32_t worker = 0; worker < plan_.workers(); ++worker) {
        if (placement_.nodeOf[worker].valid() || waiting_[worker].valid()) continue;
        const TaskId task = waiting_[worker] = plan_.taskOf(superstep, worker);
        if (runtime_.isCommitted(task)) runtime_.again(task, Reason::rolledBack, 0);
        runtime_.ready(task);
        runtime_.because(PregelRule::unplaced, task, {}, {threads}, worker);
    }
    if (!found.empty()) listPlaced();
    return !found.empty();
}

void PregelWorkers::deal(const PartitionChoice& partitions, std::uint32_t superstep) {
    std::vector<double> held(plan_.workers());
    std::vector<std::uint32_t> orphans;
    for (std::uint32_t partition = 0; partition < partitions.size(); ++partition) {
        std::uint32_t& worker = placement_.workerOf[partition];
        if (partitions[partition]) worker = partition % plan_.workers();
        if (placement_.nodeOf[worker].valid())
            held[worker] += plan_.bytesOf(partition) + 1;  // empty partitions are spread, too
        else
            orphans.push_back(partition);
    }
    using Holder = std::pair<double, std::uint32_t>;
    std::priority_queue<Holder, std::vector<Holder>, std::greater<>> lightest;
    for (const std::uint32_t worker : placed_) lightest.emplace(held[worker], worker);
    std::vector<double> taken(plan_.workers());
    for (const std::uint32_t partition : orphans) {
        const Holder taker = lightest.top();
        lightest.pop();
        lightest.emplace(taker.first + plan_.bytesOf(partition) + 1, taker.second);
        placement_.workerOf[partition] = taker.second;
        ++taken[taker.second];
    }
    for (const std::uint32_t worker : placed_)
        if (taken[worker] > 0)
            runtime_.because(PregelRule::partitionsGiven, plan_.taskOf(superstep, worker), placement_.nodeOf[worker],
                             {taken[worker]}, worker);
}

std::vector<PartitionMove> PregelWorkers::giveBack(std::uint32_t superstep) {
    std::vector<PartitionMove> moves;
    std::vector<double> returned(plan_.workers());
    for (std::uint32_t partition = 0; partition < plan_.partitions(); ++partition) {
        const std::uint32_t first = partition % plan_.workers();
        if (placement_.workerOf[partition] == first || !placement_.nodeOf[first].valid()) continue;
        moves.push_back(
            {partition, placement_.nodeOf[std::exchange(placement_.workerOf[partition], first)], placement_.nodeOf[first]});
        ++returned[first];
    }
    for (const std::uint32_t worker : placed_)
        if (returned[worker] > 0)
            runtime_.because(PregelRule::partitionsReturned, plan_.taskOf(superstep, worker), placement_.nodeOf[worker],
                             {returned[worker]}, worker);
    return moves;
}

}  // namespace loom

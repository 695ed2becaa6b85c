#include "sim/features/planning/subject/waits/recorded_room.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <functional>
#include <map>
#include <string>
#include <tuple>

#include "core/base/ranges.h"

namespace loom {
namespace {

// A queue cannot use the last few percent: they are scattered, or just being given out.
constexpr double kFreeShareOfFullPool = 0.05;
constexpr double kSecondsOfDeadNode = 24 * 3600;  // without a job
constexpr double kLeastShareWithHosts = 0.9, kUnlimitedMemory = 1e24;

double gpuSlotsOf(const NodeInfo& node) {
    double count = 0;
    for (const AcceleratorInfo& devices : node.accelerators) count += devices.slotCount();
    return count;
}

}  // namespace

RecordedRoom::RecordedRoom(const Scenario& scenario, std::span<const PastJob> jobs, double usable)
    : scenario_(scenario), jobs_(jobs), held_(jobs.size()) {
    assert(scenario.recorded != nullptr);
    for (const std::string& host : scenario.recorded->hosts) nodeOfHost_.push_back(scenario.platform->find(host));
    double withHosts = 0;
    for (std::size_t job = 0; job < jobs.size(); ++job) withHosts += hostsOf(job).empty() ? 0 : 1;
    if (withHosts < kLeastShareWithHosts * static_cast<double>(jobs.size())) nodeOfHost_.clear();
    double lastEnd = 0, longest = 0;
    wholeFrom_ = jobs.front().recorded.finish;
    for (const PastJob& job : jobs) {
        wholeFrom_ = std::min(wholeFrom_, job.recorded.finish);
        lastEnd = std::max(lastEnd, job.recorded.finish);
        longest = std::max(longest, job.recorded.run());
    }
    wholeUntil_ = lastEnd - longest;
    formBins(usable);
    readDemands();
    for (Pool& pool : pools_)
        for (std::uint32_t other = 0; other < pools_.size(); ++other)
            if (ranges::any_of(pool.bins, [&](std::uint32_t bin) { return std::ranges::binary_search(pools_[other].bins, bin); }))
                pool.rivals.push_back(other);
}

// Empty unless the platform has all of them.
std::vector<std::uint32_t> RecordedRoom::hostsOf(std::size_t job) const {
    const auto& hostsOfTask = scenario_.recorded->hostsOfTask;
    std::vector<std::uint32_t> nodes;
    if (nodeOfHost_.empty() || jobs_[job].task.index() >= hostsOfTask.size()) return nodes;
    for (const std::uint32_t host : hostsOfTask[jobs_[job].task.index()]) {
        if (!nodeOfHost_[host].valid()) return {};
        nodes.push_back(static_cast<std::uint32_t>(nodeOfHost_[host].index()));
    }
    return nodes;
}

void RecordedRoom::formBins(double usable) {
    const bool merges = nodeOfHost_.empty();
    std::map<std::tuple<std::size_t, Amounts, std::string, std::vector<std::string>>, std::size_t> places;
    for (std::size_t n = 0; n < scenario_.platform->nodeCount(); ++n) {
        const NodeInfo& node = scenario_.platform->node(NodeId(n));
        const Amounts size{static_cast<double>(node.slotCount()), gpuSlotsOf(node),
                           node.memory > 0 ? node.memory : kUnlimitedMemory};
        const auto [place, isNew] = places.try_emplace({merges ? 0 : n, size, node.group, node.labels}, bins_.size());
        if (isNew) bins_.push_back({.node = &node, .busyUntil = wholeFrom_});
        const double share = merges && node.accelerators.empty() ? usable : 1;
        for (std::size_t i = 0; i < size.size(); ++i) bins_[place->second].free[i] += share * size[i];
    }
    for (std::size_t job = 0; job < jobs_.size(); ++job)
        for (const std::uint32_t bin : hostsOf(job))
            if (jobs_[job].recorded.run() > 0) bins_[bin].starts.push_back(jobs_[job].recorded.start);
    for (Bin& bin : bins_) std::ranges::sort(bin.starts, std::greater());
}

// As in the simulation, a partition or a GPU type that no node has does not restrict the job.
std::uint32_t RecordedRoom::poolFor(TaskId task) {
    const TaskGraph& graph = *scenario_.graph;
    Pool pool;
    for (std::uint32_t bin = 0; bin < bins_.size(); ++bin) pool.bins.push_back(bin);
    const std::string_view type = graph.tagName(JobTag::gpuType, graph.tag(JobTag::gpuType, task));
    for (const std::string& label : {std::string(graph.queueName(graph.queue(task))), std::string(kGpuTypeLabel).append(type)}) {
        const auto lacksIt = [&](std::uint32_t bin) {
            return bins_[bin].node->group != label && ranges::count(bins_[bin].node->labels, label) == 0;
        };
        if (!label.empty() && !ranges::all_of(pool.bins, lacksIt)) ranges::erase_if(pool.bins, lacksIt);
    }
    for (const std::uint32_t bin : pool.bins) std::ranges::transform(pool.size, bins_[bin].free, pool.size.begin(), std::plus());
    const auto number = static_cast<std::uint32_t>(ranges::find(pools_, pool.bins, &Pool::bins) - pools_.begin());
    if (number == pools_.size()) pools_.push_back(std::move(pool));
    return number;
}

void RecordedRoom::readDemands() {
    const TaskGraph& graph = *scenario_.graph;
    std::map<std::pair<std::uint32_t, std::uint32_t>, std::uint32_t> pools;  // by queue and GPU type
    demands_.reserve(jobs_.size());
    for (const PastJob& job : jobs_) {
        const TaskId task = job.task;
        const auto [known, isNew] = pools.try_emplace({graph.queue(task), graph.tag(JobTag::gpuType, task)});
        if (isNew) known->second = poolFor(task);
        const TaskTerms& terms = graph.terms(task);
        const Amounts part{static_cast<double>(graph.cores(task)), graph.accelerator(task).empty() ? 0.0 : 1.0,
                           graph.memory(task)};
        const double parts = terms.parts, whenIdle = partsIn(pools_[known->second].size, part, 1);
        demands_.push_back({part, parts, static_cast<double>(terms.partsPerNode),
                            std::clamp(parts, kFreeShareOfFullPool * whenIdle, whenIdle), known->second});
    }
}

double RecordedRoom::partsIn(const Amounts& free, const Amounts& need, double together) {
    double parts = free[0] / need[0];
    for (std::size_t i = 1; i < need.size(); ++i)
        if (need[i] > 0) parts = std::min(parts, free[i] / need[i]);
    return parts <= 0 ? 0 : std::floor(parts / together + 1e-6) * together;
}

void RecordedRoom::start(std::size_t job) {
    const Demand& demand = demands_[job];
    const std::vector<std::uint32_t> hosts = hostsOf(job);
    for (const std::uint32_t bin : hosts) {
        held_[job].emplace_back(bin, demand.parts / static_cast<double>(hosts.size()));
        bins_[bin].starts.pop_back();
        bins_[bin].busyUntil = std::max(bins_[bin].busyUntil, jobs_[job].recorded.finish);
    }
    // Without hosts it takes the first room that there is. What the log has beyond the platform goes to the last bin.
    const std::vector<std::uint32_t>& allowed = pools_[demand.pool].bins;
    double left = hosts.empty() ? demand.parts : 0;
    for (auto bin = allowed.begin(); left > 0; ++bin) {
        const double parts =
            *bin == allowed.back() ? left : std::min(left, partsIn(bins_[*bin].free, demand.ofPart, demand.together));
        if (parts > 0) held_[job].emplace_back(*bin, parts);
        left -= parts;
    }
    change(job, -1);
}

void RecordedRoom::finish(std::size_t job) {
    change(job, 1);
    held_[job].clear();
    held_[job].shrink_to_fit();
}

void RecordedRoom::change(std::size_t job, double sign) {
    const Amounts& need = demands_[job].ofPart;
    for (const auto& [bin, parts] : held_[job])
        for (std::size_t i = 0; i < need.size(); ++i) bins_[bin].free[i] += sign * parts * need[i];
}

RecordedRoom::Fit RecordedRoom::fitOf(std::size_t job, double now) const {
    const Demand& demand = demands_[job];
    double live = 0, dead = 0;
    bool anyLives = false;
    for (const std::uint32_t number : pools_[demand.pool].bins) {
        const Bin& bin = bins_[number];
        const double nextUse = bin.starts.empty() ? wholeUntil_ : bin.starts.back();
        const bool isDead = !nodeOfHost_.empty() && bin.busyUntil <= now && nextUse - bin.busyUntil >= kSecondsOfDeadNode;
        if (isDead && dead >= demand.leastRoom) continue;
        anyLives = anyLives || !isDead;
        (isDead ? dead : live) += partsIn(bin.free, demand.ofPart, demand.together);
        if (live >= demand.leastRoom) return Fit::fits;
    }
    if (live + dead < demand.leastRoom) return Fit::none;
    return anyLives ? Fit::onDeadNodes : Fit::fits;  // a pool that is wholly idle may just be unused
}

}  // namespace loom

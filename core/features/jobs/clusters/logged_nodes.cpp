#include "core/features/jobs/clusters/logged_nodes.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>

#include "core/base/ranges.h"

namespace loom {
namespace {

constexpr double kRoundingOfNodeTimes = 1e-3;        // s; a job may seem to begin just before the last one has ended
constexpr std::size_t kMaxNodeChanges = 20'000'000;  // beyond this, only the partitions of jobs are recorded
constexpr double kMaxOfLoggedNode = 1e4;

// "gpu017" and "gpu018" are of one series.
std::string seriesOf(const std::string& name) { return name.substr(0, name.find_last_not_of("0123456789") + 1); }

bool loggedNodesDiffer(const std::vector<LoggedNode>& all) {
    return ranges::any_of(all, [&](const LoggedNode& node) {
        return node.cores != all.front().cores || node.gpus != all.front().gpus || node.partitions != all.front().partitions ||
               node.gpuTypes != all.front().gpuTypes;
    });
}

}  // namespace

void forgetGpuTypes(LoggedCluster& cluster) {
    for (LoggedNode& node : cluster.mixed) node.gpuTypes.clear();
    if (!loggedNodesDiffer(cluster.mixed)) cluster.mixed.clear();
}

std::uint32_t LoggedNodeUse::number(std::string_view name) {
    const std::uint32_t number = names_.number(name);
    nodes_.resize(names_.size());
    return number;
}

void LoggedNodeUse::add(const Job& job, std::span<const std::uint32_t> nodes) {
    const auto share = [&](double amount) { return static_cast<float>(amount / static_cast<double>(nodes.size())); };
    for (const std::uint32_t number : nodes) {
        Node& node = nodes_[number];
        if (!job.partition.empty() && !node.partitions.contains(job.partition)) node.partitions.emplace(job.partition);
        if (!job.gpuType.empty() && !node.gpuTypes.contains(job.gpuType)) node.gpuTypes.emplace(job.gpuType);
        if (!(job.finish - job.start > kRoundingOfNodeTimes) || changes_ >= kMaxNodeChanges) continue;
        node.changes.push_back({job.start, share(job.cores), share(job.gpus), nodes.size() > 1});
        node.changes.push_back({job.finish - kRoundingOfNodeTimes, -share(job.cores), -share(job.gpus), nodes.size() > 1});
        changes_ += 2;
    }
}

// A node's size is its peak use. A node that was never half as full as another of its series and partitions gets that node's
// size. Logs do not say how a job's cores were spread, so unless `evenly` is set, a multi-node job counts as one core beside
// other jobs, or as its even share alone.
std::vector<LoggedNode> LoggedNodeUse::sizedNodes(bool evenly) const {
    std::vector<LoggedNode> all;
    std::map<std::pair<std::string, std::vector<std::string>>, LoggedNode> fullest;
    for (std::uint32_t n = 0; n < nodes_.size(); ++n) {
        double cores = 0, gpus = 0;
        LoggedNode& node = all.emplace_back(LoggedNode{std::string(names_.text(n))});
        const auto whole = [](double amount) {
            return static_cast<std::uint32_t>(std::clamp(std::ceil(amount - 1e-3), 0.0, kMaxOfLoggedNode));
        };
        for (const Change& change : nodes_[n].changes) {
            cores += change.spread && !evenly ? std::copysign(1.0, change.cores) : change.cores;
            node.cores = std::max({node.cores, whole(cores), whole(std::floor(change.cores))});
            node.gpus = std::max(node.gpus, whole(gpus += change.gpus));
        }
        node.partitions.assign(nodes_[n].partitions.begin(), nodes_[n].partitions.end());
        node.gpuTypes.assign(nodes_[n].gpuTypes.begin(), nodes_[n].gpuTypes.end());
        LoggedNode& most = fullest[{seriesOf(node.name), node.partitions}];
        most.cores = std::max(most.cores, node.cores);
        most.gpus = std::max(most.gpus, node.gpus);
    }
    for (LoggedNode& node : all) {
        const LoggedNode& most = fullest[{seriesOf(node.name), node.partitions}];
        if (2 * node.cores < most.cores) node.cores = most.cores;
        if (node.gpus > 0 && 2 * node.gpus < most.gpus) node.gpus = most.gpus;
    }
    return all;
}

void LoggedNodeUse::refine(LoggedCluster& cluster, double peakCores) {
    for (Node& node : nodes_)
        std::ranges::sort(node.changes, {}, [](const Change& change) { return std::tie(change.at, change.cores, change.gpus); });
    std::vector<LoggedNode> all = sizedNodes(false);
    double cores = 0;
    for (const LoggedNode& node : all) cores += node.cores;
    if (cores < peakCores) all = sizedNodes(true);
    std::ranges::sort(all, {}, &LoggedNode::name);
    std::set<std::string> gpuTypes;
    for (const LoggedNode& node : all) gpuTypes.insert(node.gpuTypes.begin(), node.gpuTypes.end());
    for (LoggedNode& node : all)
        if (gpuTypes.size() == 1) node.gpuTypes.clear();  // it restricts no job
    if (loggedNodesDiffer(all)) {
        cluster.mixed = std::move(all);
    } else if (!all.empty()) {
        cluster.cores = std::max(cluster.cores, all.front().cores);
        cluster.gpus = std::max(cluster.gpus, all.front().gpus);
    }
}

}  // namespace loom

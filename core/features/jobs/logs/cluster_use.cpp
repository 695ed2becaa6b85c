#include "core/features/jobs/logs/cluster_use.h"

#include <algorithm>
#include <cmath>
#include <tuple>

namespace loom {
namespace {

// Logs round their times, so a job may seem to begin just before the one whose cores it takes has ended.
constexpr double kRoundingOfLogs = 1e-3;  // s
constexpr double kRoundingOfFloats = 1e-7;
constexpr double kMaxOfLoggedJob = 1e6;  // cores, nodes or GPUs
constexpr double kMaxGpusOfNode = 1e4;   // the limit of the builder `star`

}  // namespace

void ClusterUse::add(const Job& job) {
    const double cores = job.cores > 0 ? std::min(job.cores, kMaxOfLoggedJob) : 1,
                 gpus = std::clamp(job.gpus, 0.0, kMaxOfLoggedJob);
    widest_ = std::max(widest_, cores);
    maxGpus_ = std::max(maxGpus_, gpus);
    if (job.nodes >= 1) {
        maxNodes_ = std::max(maxNodes_, job.nodes);
        coresOfNode_ = std::max(coresOfNode_, std::ceil(cores / job.nodes));
        gpusOfNode_ = std::max(gpusOfNode_, std::ceil(gpus / job.nodes));
    } else if (gpus > 0) {
        coresOfNode_ = std::max(coresOfNode_, std::ceil(cores / std::ceil(gpus)));
    }
    if (!(job.runtime > kRoundingOfLogs) || !std::isfinite(job.runtime)) return;
    coreSeconds_ += cores * job.runtime;
    first_ = std::fmin(first_, job.submit);
    last_ = std::fmax(last_, job.submit + job.runtime);
    if (!std::isfinite(job.start)) return;
    changes_.push_back({job.start, static_cast<float>(cores), static_cast<float>(gpus)});
    changes_.push_back({job.start + job.runtime - kRoundingOfLogs, static_cast<float>(-cores), static_cast<float>(-gpus)});
}

LoggedCluster ClusterUse::least(std::size_t namedNodes) {
    std::ranges::sort(changes_, {}, [](const Change& change) { return std::tie(change.at, change.cores, change.gpus); });
    double cores = 0, gpus = 0, peak = widest_, peakGpus = maxGpus_;
    for (const Change& change : changes_) {
        peak = std::max(peak, cores += change.cores);
        peakGpus = std::max(peakGpus, gpus += change.gpus);
    }
    for (double* sum : {&peak, &peakGpus}) *sum = std::ceil(*sum * (1 - kRoundingOfFloats));
    peak_ = peak;
    if (const double load = coreSeconds_ / (last_ - first_); changes_.empty() && std::isfinite(load))
        peak = std::max(peak, std::ceil(load));
    const double nodes = std::max(maxNodes_, namedNodes > 0 ? static_cast<double>(namedNodes) : std::ceil(peak / coresOfNode_));
    LoggedCluster cluster = LoggedCluster::holding(std::max(peak, std::ceil(nodes) * coresOfNode_), nodes, false);
    cluster.gpus =
        static_cast<std::uint32_t>(std::min(std::max(gpusOfNode_, std::ceil(peakGpus / cluster.nodes)), kMaxGpusOfNode));
    return cluster;
}

}  // namespace loom

#include "sim/features/planning/subject/calibrate/recorded_load.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <limits>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "core/features/jobs/schedule/job_limits.h"

namespace loom {
namespace {

constexpr std::int64_t kAnyAmount = std::numeric_limits<std::int64_t>::max() / 4;
constexpr LoadAmounts kAnyAmounts{kAnyAmount, kAnyAmount, kAnyAmount};

// `seconds` has the time spent at each level.
std::int64_t levelAtShare(const std::map<std::int64_t, double>& seconds, double share) {
    double total = 0, below = 0;
    for (const auto& each : seconds) total += each.second;
    for (const auto& [level, length] : seconds)
        if (below += length; below >= share * total) return level;
    return 0;
}

// A peak is the capacity only if the load often comes near it. Up to half of the stated amount, something else held jobs back.
std::int64_t usableAmount(const LoadByGroup& load, std::uint32_t pool, std::size_t resource, std::int64_t stated) {
    constexpr double kPlateau = 0.85;
    const std::int64_t peak = load.peak[pool][resource];
    const bool levelsOff = static_cast<double>(load.busy[pool][resource]) >= kPlateau * static_cast<double>(peak);
    return levelsOff && 2 * peak > stated ? peak : std::max(peak, stated);
}

// What the nodes of each group or label have. The empty name stands for all.
std::map<std::string, LoadAmounts> amountsByLabel(const Platform& platform) {
    std::map<std::string, LoadAmounts> all;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        const NodeInfo& node = platform.node(NodeId(n));
        std::set<std::string> names(node.labels.begin(), node.labels.end());
        names.insert({node.group, std::string()});
        for (const std::string& name : names) {
            all[name][kCoreAmount] += node.slotCount();
            for (const AcceleratorInfo& devices : node.accelerators) all[name][kGpuAmount] += devices.slotCount();
        }
    }
    return all;
}

}  // namespace

RecordedLoad::RecordedLoad(std::span<const PastJob> jobs, const Scenario& scenario)
    : jobs_(jobs), scenario_(scenario), begin_(startOfWindow(jobs)), room_(jobs.size(), kAnyAmounts) {
    assert(!jobs.empty());
    const TaskGraph& graph = *scenario.graph;
    const bool isWhole = jobs.size() == scenario.recorded->timedTasks();
    for (std::uint32_t i = 0; i < jobs.size(); ++i) {
        const PastJob& job = jobs[i];
        end_ = std::max(end_, isWhole ? job.recorded.finish : job.recorded.ready);
        amounts_.push_back(
            {graph.accelerator(job.task).empty() ? 0 : graph.terms(job.task).parts, static_cast<std::int64_t>(job.cores), 1});
        changes_.insert(changes_.end(), {{job.recorded.start, 1, i}, {job.recorded.finish, -1, i}});
    }
    std::ranges::sort(changes_, {}, &Change::time);
    takeSamples();

    const std::map<std::string, LoadAmounts> labelled = amountsByLabel(*scenario.platform);
    const auto poolCalled = [&](const std::string& name) {
        const auto found = labelled.find(name);
        return found == labelled.end() || found->second == labelled.at("") ? kAnyAmounts : found->second;
    };
    std::vector<LoadAmounts> partitions, types;
    for (std::uint32_t queue = 0; queue <= graph.queueCount(); ++queue) {
        partitions.push_back(poolCalled(std::string(graph.queueName(queue))));
        isPartition_.push_back(partitions.back() != kAnyAmounts);
    }
    for (std::uint32_t type = 0; type <= graph.tagCount(JobTag::gpuType); ++type)
        types.push_back(poolCalled(std::string(kGpuTypeLabel).append(graph.tagName(JobTag::gpuType, type))));
    whole_ = restrictTo({labelled.at("")}, [](TaskId) { return 0U; });
    restrictTo(partitions, [&](TaskId task) { return graph.queue(task); });
    restrictTo(types, [&](TaskId task) { return graph.tag(JobTag::gpuType, task); });
}

// Long waits get more samples than short ones, so that a long log needs about two for each job that waited.
void RecordedLoad::takeSamples() {
    constexpr double kSamplesOfLog = 1e5, kMostSamplesOfJob = 32;
    constexpr double kBeforeStart = 120;  // s; twice Slurm's default sched_interval
    double total = 0;
    for (const PastJob& job : jobs_) total += job.recorded.wait();
    for (std::uint32_t i = 0; i < jobs_.size(); ++i) {
        const double start = jobs_[i].recorded.start, wait = start - std::max(begin_, jobs_[i].recorded.ready);
        if (wait <= 0) continue;
        const auto count = static_cast<int>(std::min(kMostSamplesOfJob, std::ceil(kSamplesOfLog * wait / total)));
        for (int n = 0; n < count; ++n) samples_.push_back({start - (n + 0.5) * wait / count, wait / count, i});
        samples_.push_back({start - std::min(kBeforeStart, wait / 2), 0, i});
    }
    std::ranges::sort(samples_, {}, [](const WaitSample& sample) { return std::pair(sample.time, sample.job); });
}

LoadByGroup RecordedLoad::restrictTo(const std::vector<LoadAmounts>& pools, const Function<std::uint32_t(TaskId)>& poolOf) {
    if (pools == std::vector(pools.size(), kAnyAmounts)) return {};
    std::vector<std::uint32_t> groups(jobs_.size());
    for (std::size_t job = 0; job < groups.size(); ++job) groups[job] = poolOf(jobs_[job].task);
    LoadByGroup load = loadOf(groups);
    for (const std::size_t resource : {kGpuAmount, kCoreAmount}) {
        const auto usable = [&](std::size_t job) {
            return usableAmount(load, groups[job], resource, pools[groups[job]][resource]);
        };
        for (std::size_t job = 0; job < groups.size(); ++job) room_[job][resource] = std::min(room_[job][resource], usable(job));
        for (std::size_t i = 0; i < samples_.size(); ++i)
            if (const std::int64_t own = amounts_[samples_[i].job][resource];
                own > 0 && load.atSample[i][resource] + own > usable(samples_[i].job))
                samples_[i].fits = false;
    }
    return load;
}

LoadByGroup RecordedLoad::loadOf(std::span<const std::uint32_t> groups) const {
    constexpr double kPeakShare = 0.999, kBusyShare = 0.9;
    assert(groups.size() == jobs_.size());
    struct Counter {
        LoadAmounts running{};
        double since = 0;
        std::array<std::map<std::int64_t, double>, LoadAmounts().size()> seconds;
    };
    std::vector<Counter> counters(std::size_t{std::ranges::max(groups)} + 1);
    LoadByGroup load{std::vector<LoadAmounts>(counters.size()), std::vector<LoadAmounts>(counters.size()),
                     std::vector<LoadAmounts>(samples_.size())};
    std::size_t next = 0;
    for (const Change& change : changes_) {
        for (; next < samples_.size() && samples_[next].time < change.time; ++next)
            load.atSample[next] = counters[groups[samples_[next].job]].running;
        Counter& counter = counters[groups[change.job]];
        const double length = std::min(end_, change.time) - std::exchange(counter.since, change.time);
        for (std::size_t resource = 0; resource < counter.running.size(); ++resource) {
            if (length > 0 && counter.running[resource] > 0) counter.seconds[resource][counter.running[resource]] += length;
            counter.running[resource] += change.sign * amounts_[change.job][resource];
        }
    }
    for (std::size_t group = 0; group < counters.size(); ++group)
        for (std::size_t resource = 0; resource < LoadAmounts().size(); ++resource) {
            load.peak[group][resource] = levelAtShare(counters[group].seconds[resource], kPeakShare);
            load.busy[group][resource] = levelAtShare(counters[group].seconds[resource], kBusyShare);
        }
    return load;
}

std::vector<bool> RecordedLoad::heldSamples(const BatchRules& rules) const {
    JobLimits limits(*scenario_.graph, rules);
    std::vector<bool> held;
    auto change = changes_.begin();
    for (const WaitSample& sample : samples_) {
        for (; change != changes_.end() && change->time <= sample.time; ++change)
            limits.add(jobs_[change->job].task, jobs_[change->job].cores, change->sign);
        held.push_back(limits.reachedBy(jobs_[sample.job].task, jobs_[sample.job].cores) != nullptr);
    }
    return held;
}

double RecordedLoad::usableShare(const BatchRules& rules) const {
    const auto stated = static_cast<std::int64_t>(scenario_.platform->totalSlots());
    const std::int64_t usable = usableAmount(whole_, 0, kCoreAmount, stated);
    if (usable >= stated) return 1;
    const std::vector<bool> held = heldSamples(rules);
    for (std::size_t i = 0; i < samples_.size(); ++i)
        if (const std::int64_t wanted = whole_.atSample[i][kCoreAmount] + amounts_[samples_[i].job][kCoreAmount];
            !held[i] && wanted > usable && wanted <= stated && amounts_[samples_[i].job][kGpuAmount] == 0)
            return std::ceil(1000 * static_cast<double>(usable) / static_cast<double>(stated)) / 1000;
    return 1;
}

std::vector<double> RecordedLoad::residualWaits(const BatchRules& rules) const {
    const std::vector<bool> held = heldSamples(rules);
    std::vector<double> waits(jobs_.size());
    for (std::size_t i = 0; i < samples_.size(); ++i)
        if (samples_[i].fits && !held[i]) waits[samples_[i].job] += samples_[i].seconds;
    return waits;
}

}  // namespace loom

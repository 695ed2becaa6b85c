#include "sim/features/planning/subject/calibrate/log_limits.h"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/jobs/schedule/job_limits.h"
#include "sim/features/planning/subject/calibrate/recorded_load.h"

namespace loom {
namespace {

constexpr double kFillingShare = 0.9;
// A limit must explain this share of its group's wait, and this share of the log's length or 4 h.
constexpr double kLeastExplainedShare = 0.2, kLeastShareOfLog = 0.1, kLeastExplainedSeconds = 4 * 3600;
// So often a job must have started just after its group was at the limit; in a short log, once for every 20 jobs.
constexpr std::size_t kFewestStartsAtLimit = 10, kJobsPerStartAtLimit = 20;
constexpr std::size_t kMaxLimitedQueues = 1000;  // that a scenario may list
constexpr std::array kLimitOfAmount{&RunningLimit::gpus, &RunningLimit::cores, &RunningLimit::jobs};

// Of limits that explain as much, the first is taken.
enum class LimitScope : std::uint8_t { qosUser, user, account, qosAccount, qos, queue, typeUser, typeAccount };

bool isOfGpuType(LimitScope scope) { return scope >= LimitScope::typeUser; }
bool isOfUsers(LimitScope scope) { return scope == LimitScope::user || scope == LimitScope::typeUser; }

// The graph's numbers of the QOS or GPU type, if the scope lies within one, and of the user, account, QOS or queue.
using LimitHolder = std::pair<std::uint32_t, std::uint32_t>;

LimitHolder holderInScope(LimitScope scope, const TaskGraph& graph, TaskId task) {
    const std::uint32_t within = graph.tag(isOfGpuType(scope) ? JobTag::gpuType : JobTag::qos, task);
    if (scope == LimitScope::user) return {0, graph.user(task)};
    if (scope == LimitScope::account) return {0, graph.tag(JobTag::account, task)};
    if (scope == LimitScope::queue) return {0, graph.queue(task)};
    if (scope == LimitScope::qos || within == 0) return {0, within};
    return {within, scope == LimitScope::qosUser || isOfUsers(scope) ? graph.user(task) : graph.tag(JobTag::account, task)};
}

// The peak of one resource in one group of jobs, which may be a limit.
struct PeakAsLimit {
    LimitScope scope{};
    LimitHolder holder{};
    std::size_t resource = 0;
    std::int64_t level = 0;
    bool isHighest = false;             // no other holder in its scope and QOS or GPU type exceeds it
    double waited = 0, explained = 0;   // s in which the group's jobs fitted, and those of them in which it held
    std::vector<std::uint32_t> held{};  // the samples of `explained`
    std::size_t starts = 0;
    double lastStart = -1;

    void add(const RecordedLoad& load, std::uint32_t index, const LoadAmounts& all) {
        const WaitSample& sample = load.samples()[index];
        const std::int64_t own = load.amountsOf(sample.job)[resource], running = all[resource];
        if (own == 0) return;
        if (sample.fits) waited += sample.seconds;
        // A group that fills its nodes at times is held back by their size, which a purchase lifts.
        const auto isFilled = [&](std::size_t kind, std::int64_t used) {
            return static_cast<double>(used) >= kFillingShare * static_cast<double>(load.roomOf(sample.job)[kind]);
        };
        const bool fills = resource == kJobAmount ? isFilled(kCoreAmount, all[kCoreAmount]) : isFilled(resource, level);
        if (running == 0 || running + own <= level || fills) return;
        if (sample.seconds == 0) {
            const double start = load.jobs()[sample.job].recorded.start;
            starts += std::exchange(lastStart, start) != start ? 1 : 0;
        } else if (sample.fits) {
            explained += sample.seconds;
            held.push_back(index);
        }
    }
};

void addPeaksOfScope(const RecordedLoad& load, LimitScope scope, std::vector<PeakAsLimit>& all) {
    std::map<LimitHolder, std::uint32_t> numbers;
    std::vector<std::uint32_t> groups;
    for (const PastJob& job : load.jobs())
        groups.push_back(
            numbers.try_emplace(holderInScope(scope, *load.scenario().graph, job.task), numbers.size()).first->second);
    if (numbers.size() < 2 && scope != LimitScope::user) return;
    const LoadByGroup running = load.loadOf(groups);
    const std::size_t fewestStarts = std::min(kFewestStartsAtLimit, groups.size() / kJobsPerStartAtLimit);
    for (const std::size_t resource : {kGpuAmount, kCoreAmount, kJobAmount}) {
        std::vector<PeakAsLimit> peaks(numbers.size());
        std::map<std::uint32_t, std::int64_t> highest;
        for (const auto& [holder, group] : numbers) {
            peaks[group] = {scope, holder, resource, running.peak[group][resource]};
            highest[holder.first] = std::max(highest[holder.first], peaks[group].level);
        }
        for (std::uint32_t i = 0; i < running.atSample.size(); ++i)
            peaks[groups[load.samples()[i].job]].add(load, i, running.atSample[i]);
        for (const auto& [holder, group] : numbers) {
            PeakAsLimit& peak = peaks[group];
            peak.isHighest = peak.level == highest[holder.first];
            if (holder.second == 0 || peak.level == 0 || peak.held.empty() || peak.starts < fewestStarts) continue;
            // A QOS has one limit for all its users, and a partition's nodes are its limit.
            if ((holder.first != 0 && !peak.isHighest) || (scope == LimitScope::queue && load.isPartition(holder.second)))
                continue;
            // Of jobs with one core each, a limit on their number says the same and assumes less.
            if (resource != kCoreAmount || peak.level > running.peak[group][kJobAmount]) all.push_back(std::move(peak));
        }
        if (isOfGpuType(scope)) return;  // only GPUs have a type
    }
}

std::vector<LimitScope> unstatedScopes(const BatchRules& stated, const TaskGraph& graph) {
    std::vector<LimitScope> scopes;
    if (stated.users.empty()) scopes = {LimitScope::user, LimitScope::typeUser};
    if (stated.accounts.empty()) scopes.insert(scopes.end(), {LimitScope::account, LimitScope::typeAccount});
    if (graph.tagCount(JobTag::gpuType) < 2) ranges::erase_if(scopes, isOfGpuType);
    if (stated.qos.empty() && graph.tagCount(JobTag::qos) > 1)
        scopes.insert(scopes.end(), {LimitScope::qosUser, LimitScope::qosAccount, LimitScope::qos});
    if (stated.queues.empty() && graph.queueCount() <= kMaxLimitedQueues) scopes.push_back(LimitScope::queue);
    return scopes;
}

// No moment counts for two limits. The stated ones come first, then the peaks that explain most of their group's wait, and last
// those of GPU types.
std::vector<PeakAsLimit> peaksThatLimit(const RecordedLoad& load) {
    const ScenarioFile& file = load.scenario().file;
    std::vector<PeakAsLimit> peaks, kept;
    for (const LimitScope scope : unstatedScopes(file.batch, *load.scenario().graph)) addPeaksOfScope(load, scope, peaks);
    // A rule that names a user can change the pseudonyms, so only limits that may be for all are left.
    if (file.anonymise) ranges::erase_if(peaks, [](const PeakAsLimit& peak) { return isOfUsers(peak.scope) && !peak.isHighest; });
    stableSort(peaks, {}, [](const PeakAsLimit& peak) {
        return std::tuple(isOfGpuType(peak.scope), -peak.explained / peak.waited, peak.scope);
    });
    const double least = std::min(kLeastExplainedSeconds, kLeastShareOfLog * load.length());
    std::vector<bool> isExplained = load.heldSamples(file.batch);
    for (PeakAsLimit& peak : peaks) {
        double seconds = 0;
        for (const std::uint32_t sample : peak.held) seconds += isExplained[sample] ? 0 : load.samples()[sample].seconds;
        if (seconds <= std::max(least, kLeastExplainedShare * peak.waited)) continue;
        for (const std::uint32_t sample : peak.held) isExplained[sample] = true;
        kept.push_back(std::move(peak));
    }
    return kept;
}

RunningLimit& limitOfHolder(BatchRules& rules, const PeakAsLimit& peak, bool isForAll, const TaskGraph& graph) {
    const auto [qos, number] = peak.holder;
    if (isOfUsers(peak.scope)) return ruleCalled(rules.users, isForAll ? "*" : graph.userName(number)).most;
    if (peak.scope == LimitScope::account || peak.scope == LimitScope::typeAccount)
        return ruleCalled(rules.accounts, isForAll ? "*" : graph.tagName(JobTag::account, number)).most;
    if (peak.scope == LimitScope::queue) return ruleCalled(rules.queues, graph.queueName(number)).most;
    if (peak.scope == LimitScope::qos) return ruleCalled(rules.qos, graph.tagName(JobTag::qos, number)).most;
    QosRule& rule = ruleCalled(rules.qos, graph.tagName(JobTag::qos, qos));
    return peak.scope == LimitScope::qosUser ? rule.perUser : rule.perAccount;
}

void addLimitOfType(RunningLimit& limit, std::string_view type, std::uint32_t gpus) {
    if (ranges::none_of(limit.gpuTypes, [&](const auto& each) { return each.first == type; }))
        limit.gpuTypes.emplace_back(type, gpus);
}

// The rule "*" does not apply to those who are listed.
template <class Rule>
void copyLimitsForAll(std::vector<Rule>& rules) {
    const auto all = ranges::find(rules, "*", &Rule::name);
    if (all == rules.end()) return;
    for (Rule& rule : rules) {
        for (const auto member : kLimitOfAmount)
            if (rule.most.*member == 0) rule.most.*member = all->most.*member;
        for (const auto& [type, gpus] : all->most.gpuTypes) addLimitOfType(rule.most, type, gpus);
    }
}

bool isLimitedQueue(const QueueRule& queue) { return queue.most != RunningLimit{}; }

void addLimitsOfLoad(const RecordedLoad& load, BatchRules& rules) {
    const TaskGraph& graph = *load.scenario().graph;
    const ScenarioFile& file = load.scenario().file;
    const LoadAmounts units{graph.slotScale().perDevice, graph.slotScale().perCore, 1};
    const std::vector<PeakAsLimit> peaks = peaksThatLimit(load);
    for (const PeakAsLimit& peak : peaks) {
        const auto isSame = [&](const PeakAsLimit& other) {
            return &other != &peak && other.isHighest && other.scope == peak.scope && other.resource == peak.resource &&
                   other.holder.first == peak.holder.first;
        };
        const bool isForAll = peak.isHighest && (ranges::any_of(peaks, isSame) || (file.anonymise && isOfUsers(peak.scope)));
        RunningLimit& limit = limitOfHolder(rules, peak, isForAll, graph);
        const auto most = static_cast<std::uint32_t>((peak.level - 1) / units[peak.resource] + 1);
        if (isOfGpuType(peak.scope))
            addLimitOfType(limit, graph.tagName(JobTag::gpuType, peak.holder.first), most);
        else
            limit.*kLimitOfAmount[peak.resource] = most;
    }
    if (file.batch.users.empty()) copyLimitsForAll(rules.users);
    if (file.batch.accounts.empty()) copyLimitsForAll(rules.accounts);
    if (rules.queues == file.batch.queues) return;
    // A job whose queue is not listed would go to the first that is. So all are listed, those without a limit first.
    for (std::uint32_t queue = 1; queue <= graph.queueCount(); ++queue) ruleCalled(rules.queues, graph.queueName(queue));
    stableSort(rules.queues, {}, isLimitedQueue);
}

}  // namespace

BatchRules limitsOfLoad(const RecordedLoad& load) {
    BatchRules rules = load.scenario().file.batch;
    addLimitsOfLoad(load, rules);
    if (rules.usable == 1) rules.usable = load.usableShare(rules);
    return rules;
}

BatchRules limitsOfLog(const Scenario& scenario) {
    const std::vector<PastJob> jobs = recordedJobs(scenario);
    return jobs.empty() ? scenario.file.batch : limitsOfLoad(RecordedLoad(jobs, scenario));
}

Message exceededLimitOf(const Scenario& scenario) {
    constexpr std::size_t kFewestBreaches = 3, kStartsPerBreach = 20;  // fewer may be exceptions, or come from rounded times
    JobLimits limits(*scenario.graph, scenario.file.batch);
    if (limits.counterCount() == 0) return {};
    std::vector<PastJob> jobs = recordedJobs(scenario);
    stableSort(jobs, {}, [](const PastJob& job) { return job.recorded.start; });
    std::multimap<double, const PastJob*> running;  // by end
    std::map<const JobLimit*, std::size_t> starts, breaches;
    for (const PastJob& job : jobs)
        for (const LimitCounter& each : limits.countersOf(job.task)) ++starts[each.limit];
    for (const PastJob& job : jobs) {
        if (job.recorded.run() <= 0) continue;
        for (auto first = running.begin(); first != running.end() && first->first <= job.recorded.start;
             first = running.erase(first))
            limits.add(first->second->task, first->second->cores, -1);
        const JobLimit* limit = limits.reachedBy(job.task, job.cores);
        if (limit != nullptr && ++breaches[limit] >= std::max(kFewestBreaches, starts[limit] / kStartsPerBreach))
            return limit->text;
        limits.add(job.task, job.cores, 1);
        running.emplace(job.recorded.finish, &job);
    }
    return {};
}

}  // namespace loom

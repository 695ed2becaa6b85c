#include "sim/features/planning/calibrate/log_limits.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {
namespace {

constexpr double kUsableQuantile = 0.999, kLimitQuantile = 0.98, kLeastUsableShare = 0.5, kFillingShare = 0.9;
// A limit must explain this share of its group's wait, and this share of the log's length or 4 h.
constexpr double kLeastExplainedShare = 0.2, kLeastShareOfLog = 0.1, kLeastExplainedSeconds = 4 * 3600;
constexpr int kSamplesOfWait = 32;
constexpr std::size_t kMaxLimitedQueues = 1000;  // that a scenario may list

}  // namespace

void StepCurve::add(double from, double to, double amount) { steps_.insert(steps_.end(), {{from, amount}, {to, -amount}}); }

void StepCurve::close() {
    stableSort(steps_, {}, &Step::time);
    for (std::size_t i = 1; i < steps_.size(); ++i) steps_[i].value += steps_[i - 1].value;
}

double StepCurve::at(double time) const {
    const auto after = ranges::upper_bound(steps_, time, {}, &Step::time);
    return after == steps_.begin() ? 0 : std::prev(after)->value;
}

double StepCurve::quantile(double share, double end) const {
    std::map<double, double> durations;  // time spent at each value
    double total = 0;
    for (std::size_t i = 0; i + 1 < steps_.size() && steps_[i].time < end; ++i) {
        const double length = std::min(end, steps_[i + 1].time) - steps_[i].time;
        if (steps_[i].value <= 0 || length <= 0) continue;
        durations[steps_[i].value] += length;
        total += length;
    }
    double below = 0;
    for (const auto& [value, length] : durations)
        if (below += length; below >= share * total) return value;
    return 0;
}

RecordedLoad::RecordedLoad(std::span<const PastJob> jobs, const TaskGraph& graph, double clusterCores)
    : jobs_(jobs), graph_(graph), users_(graph.userCount() + 1), queues_(graph.queueCount() + 1) {
    for (const PastJob& job : jobs) {
        const auto cores = static_cast<double>(job.cores);
        end_ = std::max(end_, jobs.size() == graph.taskCount() ? job.recorded.finish : job.recorded.ready);
        cores_.add(job.recorded.start, job.recorded.finish, cores);
        for (Group* group : {&users_[graph.user(job.task)], &queues_[graph.queue(job.task)]}) {
            group->jobs.add(job.recorded.start, job.recorded.finish, 1);
            group->cores.add(job.recorded.start, job.recorded.finish, cores);
            group->members.push_back(&job);
        }
    }
    cores_.close();
    usable_ = cores_.quantile(kUsableQuantile, end_);
    if (usable_ < kLeastUsableShare * clusterCores) usable_ = clusterCores;
    for (std::vector<Group>* groups : {&users_, &queues_})
        for (Group& group : *groups) {
            group.jobs.close();
            group.cores.close();
        }
}

bool RecordedLoad::Group::holds(const PastJob& job, const RunningLimit& most, double time) const {
    if (most == RunningLimit{} || jobs.at(time) == 0) return false;
    return (most.jobs > 0 && jobs.at(time) >= most.jobs) ||
           (most.cores > 0 && cores.at(time) + static_cast<double>(job.cores) > most.cores);
}

template <class Test>
double RecordedLoad::fittingWait(const PastJob& job, Test test) const {
    const double step = job.recorded.wait() / kSamplesOfWait;
    double seconds = 0;
    for (int sample = 0; sample < kSamplesOfWait && step > 0; ++sample) {
        const double time = job.recorded.ready + (sample + 0.5) * step;
        if (cores_.at(time) + static_cast<double>(job.cores) <= usable_ && test(time)) seconds += step;
    }
    return seconds;
}

RunningLimit RecordedLoad::limitOf(const Group& group) const {
    const auto most = [&](const StepCurve& curve) { return static_cast<std::uint32_t>(curve.quantile(kLimitQuantile, end_)); };
    const auto explainedBy = [&](const RunningLimit* limit) {
        double seconds = 0;
        for (const PastJob* job : group.members)
            seconds += fittingWait(*job, [&](double time) { return limit == nullptr || group.holds(*job, *limit, time); });
        return seconds;
    };
    double best = std::max(kLeastExplainedShare * explainedBy(nullptr),
                           std::min(kLeastExplainedSeconds, kLeastShareOfLog * (end_ - jobs_.front().recorded.ready)));
    RunningLimit chosen;
    // A group that fills the cluster at times is held back by its size, which a larger cluster lifts.
    const bool fills = group.cores.quantile(kUsableQuantile, end_) >= kFillingShare * usable_;
    for (const RunningLimit limit :
         {RunningLimit{.jobs = most(group.jobs)}, RunningLimit{.cores = fills ? 0 : most(group.cores)}})
        if (const double seconds = explainedBy(&limit); seconds > best) std::tie(best, chosen) = std::pair(seconds, limit);
    return chosen;
}

// A job whose queue is not listed would go to the first that is. So all are listed, those without a limit first.
BatchRules RecordedLoad::limits(const Platform& platform) const {
    BatchRules rules;
    for (std::uint32_t user = 1; user < users_.size(); ++user)
        if (const RunningLimit most = limitOf(users_[user]); most != RunningLimit{})
            rules.users.push_back({.name = std::string(graph_.userName(user)), .most = most});
    std::map<std::string_view, std::size_t> nodesOf;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        const NodeInfo& node = platform.node(NodeId(n));
        std::set<std::string_view> names(node.labels.begin(), node.labels.end());
        names.insert(node.group);
        for (const std::string_view name : names) ++nodesOf[name];
    }
    for (std::uint32_t queue = 1; queue < queues_.size(); ++queue) {
        const std::string_view name = graph_.queueName(queue);
        const bool isPartition = nodesOf[name] > 0 && nodesOf[name] < platform.nodeCount();
        rules.queues.push_back({.name = std::string(name), .most = isPartition ? RunningLimit{} : limitOf(queues_[queue])});
    }
    const auto isLimited = [](const QueueRule& queue) { return queue.most != RunningLimit{}; };
    stableSort(rules.queues, {}, isLimited);
    if (rules.queues.size() < 2 || rules.queues.size() > kMaxLimitedQueues || !isLimited(rules.queues.back()))
        rules.queues.clear();
    return rules;
}

std::vector<double> RecordedLoad::residualWaits(const BatchRules& rules) const {
    std::map<std::string_view, RunningLimit> ofUser, ofQueue;
    for (const UserRule& user : rules.users) ofUser[user.name] = user.most;
    for (const QueueRule& queue : rules.queues) ofQueue[queue.name] = queue.most;
    std::vector<double> waits;
    waits.reserve(jobs_.size());
    for (const PastJob& job : jobs_) {
        const std::uint32_t user = graph_.user(job.task), queue = graph_.queue(job.task);
        const RunningLimit own = ofUser[graph_.userName(user)], shared = ofQueue[graph_.queueName(queue)];
        waits.push_back(fittingWait(
            job, [&](double time) { return !users_[user].holds(job, own, time) && !queues_[queue].holds(job, shared, time); }));
    }
    return waits;
}

}  // namespace loom

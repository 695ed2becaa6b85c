#include "core/features/jobs/schedule/job_accounts.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <numbers>
#include <string_view>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/schedulers/policies.h"

namespace loom {

JobAccounts::JobAccounts(const TaskGraph& graph, BatchRules rules, double halfLife)
    : graph_(&graph),
      rules_(std::move(rules)),
      halfLife_(halfLife),
      named_(graph.queueCount() + 1),
      queues_(1),
      users_(graph.userCount() + 1) {
    for (const QueueRule& queue : rules_.queues) queues_.push_back({queue.most});
    for (std::uint32_t number = 1; number < named_.size(); ++number)
        if (const auto listed = ranges::find(rules_.queues, graph.queueName(number), &QueueRule::name);
            listed != rules_.queues.end())
            named_[number] = static_cast<std::uint32_t>(listed - rules_.queues.begin()) + 1;
    std::map<std::string_view, const UserRule*> byName;
    for (const UserRule& user : rules_.users) byName[user.name] = &user;
    for (std::uint32_t number = 0; number < users_.size(); ++number) {
        auto listed = byName.find(graph.userName(number));
        if (listed == byName.end()) listed = byName.find("*");
        if (listed == byName.end()) continue;
        users_[number].running.most = listed->second->most;
        users_[number].share = listed->second->share;
    }
}

void JobAccounts::admit(QueuedJob& job) {
    job.queue = named_[graph_->queue(job.task)];
    for (std::uint32_t i = 0; i < rules_.queues.size() && job.queue == 0; ++i) {
        const QueueRule& queue = rules_.queues[i];
        if ((queue.longest == 0 || job.estimate <= Time::fromSeconds(queue.longest)) &&
            (queue.widest == 0 || job.width <= queue.widest))
            job.queue = i + 1;
    }
    job.tier = job.queue == 0 ? 0 : rules_.queues[job.queue - 1].priority;
    const std::uint32_t user = graph_->user(job.task);
    if (!std::exchange(users_[user].known, true)) knownUsers_.push_back(user);
}

void JobAccounts::change(const QueuedJob& job, std::int64_t cores, int jobs, Time now) {
    User& user = users_[graph_->user(job.task)];
    if (halfLife_ > 0) countUse(user, now);
    for (Running* running : {&queues_[job.queue], &user.running}) {
        running->cores += cores;
        running->jobs += jobs;
    }
}

std::optional<Hold> JobAccounts::limitOf(const QueuedJob& job) const {
    if (!queues_[job.queue].admits(job.width))
        return Hold{.kind = Hold::Kind::queueLimit, .name = rules_.queues[job.queue - 1].name};
    if (!users_[graph_->user(job.task)].running.admits(job.width)) return Hold{.kind = Hold::Kind::userLimit};
    return std::nullopt;
}

// The integral of the running cores, each moment weighed by 2^(-age / half-life).
void JobAccounts::countUse(User& user, Time now) const {
    const double kept = std::exp2(-(now - std::exchange(user.counted, now)).seconds() / halfLife_);
    user.use = user.use * kept + static_cast<double>(user.running.cores) * halfLife_ / std::numbers::ln2 * (1 - kept);
}

// Fair Tree with all users in one account (_calc_tree_fs in Slurm's fair_tree.c): the least use for a share has the highest
// rank, and users that tie have the same.
void JobAccounts::rankUsers() {
    const auto load = [this](std::uint32_t number) { return static_cast<float>(users_[number].use / users_[number].share); };
    std::vector<float> loads(knownUsers_.size());
    std::ranges::transform(knownUsers_, loads.begin(), load);
    std::ranges::sort(loads);
    for (const std::uint32_t number : knownUsers_)
        users_[number].factor =
            static_cast<double>(loads.end() - ranges::lower_bound(loads, load(number))) / static_cast<double>(loads.size());
}

void JobAccounts::updateFairShare(Time now, bool fairTree) {
    double use = 0, shares = 0;
    for (const std::uint32_t number : knownUsers_) {
        countUse(users_[number], now);
        use += users_[number].use;
        shares += users_[number].share;
    }
    if (use == 0) return;
    if (fairTree) return rankUsers();
    // Rounding to 24 bits hides differences between maths libraries.
    for (const std::uint32_t number : knownUsers_)
        users_[number].factor =
            static_cast<float>(laws::fairShareFactor(users_[number].use / use, users_[number].share / shares));
}

}  // namespace loom

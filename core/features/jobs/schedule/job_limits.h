// Matches the limits of queues, users, accounts and QOS to jobs, and counts what runs against them.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/message.h"
#include "core/base/ranges.h"
#include "core/base/time.h"
#include "core/model/graph/task_graph.h"
#include "core/schedule/batch/batch_rules.h"

namespace loom {

// One number of a rule.
struct JobLimit {
    enum class Resource : std::uint8_t { jobs, cores, gpus };
    std::string path;  // in a scenario file: "qos.0.perUser.gpus"
    std::uint32_t most = 0;
    Resource resource = Resource::jobs;
    Message text;            // "8 GPUs for each user in QOS 'normal'"
    std::int64_t slots = 0;  // `most` in the units of JobLimits::amountOf()
};

// A limit of each user or account has a counter for each of them.
struct LimitCounter {
    std::uint32_t counter = 0;
    const JobLimit* limit = nullptr;
    bool isEnforced = true;  // otherwise another limit overrides it for this job, which still counts against it
};

inline constexpr const char* kDefaultQos = "normal";  // Slurm's
inline constexpr std::size_t kDeepestAccount = 64;

// Appends the rule if it is not listed.
template <class Rule>
Rule& ruleCalled(std::vector<Rule>& rules, std::string_view name) {
    const auto found = ranges::find(rules, name, &Rule::name);
    return found != rules.end() ? *found : rules.emplace_back(Rule{.name = std::string(name)});
}

// The graph must outlive this object. Cores and amounts are in the graph's slots.
class JobLimits {
public:
    JobLimits(const TaskGraph& graph, BatchRules rules);
    JobLimits(JobLimits&&) = default;  // a copy would point to the limits of its original

    [[nodiscard]] const BatchRules& rules() const { return rules_; }
    // Null if no rule names the user.
    [[nodiscard]] const UserRule* ruleOfUser(std::uint32_t user) const;
    // Chooses the job's queue again, by what a policy expects of it. Returns 1 + its index in the rules, or 0 for no queue.
    std::uint32_t admit(TaskId task, Time estimate, std::uint64_t cores);

    // Jobs of one class have the same counters.
    [[nodiscard]] std::uint32_t classOf(TaskId task) const { return classOfTask_.empty() ? 0 : classOfTask_[task.index()]; }
    [[nodiscard]] std::span<const LimitCounter> countersOf(TaskId task) const { return classes_[classOf(task)]; }
    [[nodiscard]] std::size_t counterCount() const { return used_.size(); }
    [[nodiscard]] std::int64_t amountOf(const JobLimit& limit, TaskId task, std::uint64_t cores) const {
        if (limit.resource == JobLimit::Resource::gpus) return graph_->terms(task).parts;
        return limit.resource == JobLimit::Resource::jobs ? 1 : static_cast<std::int64_t>(cores);
    }

    // `sign` is 1 when the job starts and -1 when it ends.
    void add(TaskId task, std::uint64_t cores, int sign);
    // The limit that keeps the job from starting now, or null. A job that is larger than a limit, which Slurm would hold for
    // ever, runs when nothing else counts against it.
    [[nodiscard]] const JobLimit* reachedBy(TaskId task, std::uint64_t cores) const;

private:
    class Matcher;
    using RuleIndex = std::map<std::string, std::size_t, std::less<>>;

    const TaskGraph* graph_;
    BatchRules rules_;
    RuleIndex users_, accounts_, qos_;
    std::vector<std::uint32_t> namedQueues_;                        // maps the graph's queue number to that of admit()
    std::map<std::string, JobLimit> limits_;                        // by path
    std::map<std::array<std::string, 3>, std::uint32_t> counters_;  // by path, and the names of those who share the counter
    std::vector<std::int64_t> used_;                                // by counter
    std::map<std::array<std::uint32_t, 5>, std::uint32_t> classNumbers_;
    std::vector<std::vector<LimitCounter>> classes_;  // the first has no counters
    std::vector<std::uint32_t> classOfTask_;          // empty without rules
};

}  // namespace loom

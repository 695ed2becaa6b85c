#include "core/schedule/batch/batch_fields.h"

#include <set>
#include <string_view>

#include "core/io/fields/fields.h"

namespace loom {

namespace {

constexpr std::uint32_t kMaxRunning = 1'000'000'000;
constexpr std::size_t kMaxQueueRules = 1000;  // every job is checked against every queue

void describeRunningLimit(Fields& f, RunningLimit& most, const char* coresHelp) {
    f.key("cores", coresHelp).slider(Text("max. cores")).whole(most.cores, 0, kMaxRunning);
    f.key("jobs", "maximum number of jobs that run at once").slider(Text("max. running jobs")).whole(most.jobs, 0, kMaxRunning);
}

void describeQueueRule(Fields& f, QueueRule& queue) {
    f.title(Text("Queue %1"), {queue.name});
    f.key("name", "the name by which jobs choose the queue").names(Referent::text).required().notEmpty().text(queue.name);
    f.key("priority", "jobs of a queue with a higher priority go before all others")
        .slider(Text("priority"))
        .number(queue.priority, -1e15, 1e15);
    f.key("longest", "the longest runtime estimate that the queue admits")
        .slider(Text("longest estimate"), kPositiveTime)
        .seconds(queue.longest);
    f.key("widest", "maximum number of cores of a job in the queue")
        .slider(Text("max. cores per job"))
        .whole(queue.widest, 0, kMaxRunning);
    describeRunningLimit(f, queue.most, "maximum number of cores that the queue's jobs use at once");
}

void describeUserRule(Fields& f, UserRule& user) {
    f.title(Text("User %1"), {user.name});
    f.key("name", "* stands for each user who is not listed").names(Referent::user).required().notEmpty().text(user.name);
    f.key("share", "fair-share weight, relative to the other users'; 1 if absent")
        .byDefault(1)
        .schema(R"({"type": "number", "minimum": 1e-9, "maximum": 1e15})")
        .slider(Text("share", "slider"))
        .quantity(user.share, Dimension::number, 1e-9, 1e15);
    describeRunningLimit(f, user.most, "maximum number of cores that the user's jobs use at once");
}

template <class Rule>
void refuseTwins(Fields& f, const char* key, const std::vector<Rule>& rules) {
    std::set<std::string_view> names;
    for (const Rule& rule : rules)
        if (f.reads() && !names.insert(rule.name).second) f.fail(key, Message("two are called '%1'", {rule.name}));
}

}  // namespace

void describeBatchRules(Fields& f, BatchRules& rules) {
    f.key("usable", "share of the nodes that take jobs under batch policies")
        .since(kWithSites)
        .byDefault(1)
        .writtenAsFloat()
        .quantity(rules.usable, Dimension::number, 0.001, 1);
    f.key("queues", "the queues of a batch system; a job goes to the one it names, else to the first that admits it")
        .since(kWithJobs)
        .atMost(kMaxQueueRules, Text("more than %1 queues"))
        .objects("queue", rules.queues, describeQueueRule);
    f.key("users", "shares and limits under batch policies").since(kWithJobs).objects("user", rules.users, describeUserRule);
    refuseTwins(f, "queues", rules.queues);
    refuseTwins(f, "users", rules.users);
}

}  // namespace loom

#include <set>
#include <string>
#include <utility>

#include "core/base/ranges.h"
#include "core/io/text/lines.h"
#include "core/scenario/check_scenario.h"
#include "core/scenario/failures/failures_file.h"
#include "core/scenario/failures/fault_targets.h"

namespace loom {

namespace {

std::string faultPlace(const char* list, std::size_t index, const std::string& key) {
    return std::string("failures.") + list + "[" + std::to_string(index) + "]." + key;
}

// Keeps the first error.
class FailurePlanCheck {
public:
    explicit FailurePlanCheck(const Scenario& scenario)
        : scenario_(scenario), plan_(scenario.file.failures), targets_(plan_, *scenario.platform) {}

    Status run() {
        checkDomains();
        checkNames();
        checkAttempts();
        forEachFaultMoment(plan_, [&](Time, const FaultMoment& moment, const char* list, std::size_t i) {
            if (!moment.clock.empty()) note(clockMoment(moment.clock, scenario_.begins()), list, i, "at");
        });
        if (plan_.need == 0 || !status_) return status_;
        const std::size_t nodes = targets_.find(FaultScope::node, "*")->size();
        if (plan_.need > nodes) return failureAt("failures.need", "is more than the %1 nodes that compute", {nodes});
        return status_;
    }

private:
    void refuse(const char* list, std::size_t i, const std::string& key, Message cause) {
        if (status_) status_ = failureAt(faultPlace(list, i, key), std::move(cause));
    }
    template <class T>
    void note(const Result<T>& result, const char* list, std::size_t i, const std::string& key) {
        if (!result) refuse(list, i, key, result.error().cause);
    }
    template <class Entry, class Check>
    void each(const std::vector<Entry>& entries, Check check) {
        for (std::size_t i = 0; i < entries.size() && status_; ++i) check(entries[i], i);
    }
    void checkNodes(const std::string& names, const char* list, std::size_t i) {
        if (names != "*") note(targets_.find(FaultScope::node, names), list, i, "nodes");
    }

    void checkDomains() {
        std::set<std::string> names;
        each(plan_.domains, [&](const FaultDomain& domain, std::size_t i) {
            if (!names.insert(domain.name).second)
                refuse("domains", i, "name", Message("%1 appears twice", {shown(domain.name)}));
            checkNodes(domain.nodes, "domains", i);
        });
    }

    void checkNames() {
        const auto ofOne = [&](const char* list) {
            return [this, list](const auto& entry, std::size_t i) {
                note(targets_.find(entry.scope, entry.node), list, i, scopeWord(entry.scope));
            };
        };
        each(plan_.crashes, ofOne("crashes"));
        each(plan_.random, [&](const RandomFailures& random, std::size_t i) {
            note(targets_.find(random.scope, random.nodes), "random", i, std::string(scopeWord(random.scope)) + "s");
        });
        each(plan_.slowdowns, ofOne("slowdowns"));
        each(plan_.pauses, ofOne("pauses"));
        each(plan_.restarts, [&](const RollingRestart& restart, std::size_t i) { checkNodes(restart.nodes, "restarts", i); });
        each(plan_.partitions, [&](const Partition& partition, std::size_t i) {
            for (const std::vector<std::string>& group : partition.groups)
                for (const std::string& name : group) note(targets_.find(FaultScope::node, name), "partitions", i, "groups");
        });
        each(plan_.cuts, [&](const LinkCut& cut, std::size_t i) { note(targets_.links(cut.link), "cuts", i, "link"); });
        each(plan_.randomCuts, [&](const RandomCuts& cuts, std::size_t i) {
            if (cuts.links != "*") note(targets_.links(cuts.links), "randomCuts", i, "links");
        });
    }

    void checkChoice(const AttemptChoice& choice, const char* list, std::size_t i) {
        checkNodes(choice.nodes, list, i);
        if (choice.tasks == "*") return;
        const std::vector<bool> chosen = chosenTasks(choice.tasks, *scenario_.graph);
        if (ranges::find(chosen, true) == chosen.end())
            refuse(list, i, "tasks", Message("no task has the name or the kind %1", {shown(choice.tasks)}));
    }

    // The checker adds up the shares of cores that a task has had, and expects its work.
    void checkAttempts() {
        const bool sharing = scenario_.platform->sharesCores();
        each(plan_.taskErrors, [&](const TaskErrors& errors, std::size_t i) { checkChoice(errors.of, "taskErrors", i); });
        each(plan_.corruption, [&](const Corruption& corruption, std::size_t i) { checkChoice(corruption.of, "corruption", i); });
        each(plan_.stragglers, [&](const Stragglers& stragglers, std::size_t i) {
            if (sharing)
                refuse("stragglers", i, "factor",
                       Message("tasks that share cores cannot straggle one by one; slow their nodes down instead"));
            checkChoice(stragglers.of, "stragglers", i);
        });
    }

    const Scenario& scenario_;
    const FailurePlan& plan_;
    FaultTargets targets_;
    Status status_ = Done{};
};

// The scenario may have inherited the warning from the one that it was varied from.
void warnOfFaultsWithoutTasks(Scenario& scenario) {
    const Message warning =
        Message("task errors, stragglers and corrupt results or transfers have no effect, because there are no tasks")
            .tagged(MessageTag::unusedSetting);
    std::erase(scenario.warnings, warning);
    if (scenario.graph->taskCount() > 0) return;
    const FailurePlan& plan = scenario.file.failures;
    const auto needsTasks = [](const Corruption& each) { return each.what != Corruption::Of::disks; };
    if (!plan.taskErrors.empty() || !plan.stragglers.empty() || ranges::any_of(plan.corruption, needsTasks))
        scenario.warnings.push_back(warning);
}

}  // namespace

Status checkFailures(const Scenario& scenario) { return FailurePlanCheck(scenario).run(); }

Status resolveFailures(Scenario& scenario) {
    if (Status sound = checkFailures(scenario); !sound) return sound;
    warnOfFaultsWithoutTasks(scenario);
    return Done{};
}

bool hasSchedulerOnNode(const ScenarioFile& file) {
    const auto isOnNode = [](const WorkloadSpec& workload) { return !workload.host.on.empty(); };
    return !file.schedulerHost.on.empty() || ranges::any_of(file.workloads, isOnNode);
}

Status checkSchedulerMessages(const Scenario& scenario) {
    const ScenarioFile& file = scenario.file;
    const std::vector<MessageFault>& faults = file.failures.messages;
    if (faults.empty() || !file.programs.empty() || file.detection.use) return Done{};
    if (!hasSchedulerOnNode(file)) return failureAt("failures.messages", "there are no programs that send messages");
    for (std::size_t i = 0; i < faults.size(); ++i)
        for (const auto& [key, name] : {std::pair{"from", &faults[i].from}, std::pair{"to", &faults[i].to}}) {
            if (*name == "*" || *name == "scheduler") continue;
            const std::string place = "failures.messages[" + std::to_string(i) + "]." + key;
            if (Status known = checkNodeName(*name, *scenario.platform, place); !known) return known;
        }
    return Done{};
}

FailurePlan failuresWithoutLogFile(const Scenario& scenario) {
    FailurePlan plan = scenario.file.failures;
    const FailurePlan* logged = plan.log.empty() ? nullptr : scenario.loggedFailures.get();
    plan.log.clear();
    if (logged == nullptr) return plan;
    const auto append = [](auto& to, const auto& more) { to.insert(to.end(), more.begin(), more.end()); };
    append(plan.crashes, logged->crashes);
    append(plan.slowdowns, logged->slowdowns);
    append(plan.pauses, logged->pauses);
    append(plan.cuts, logged->cuts);
    return plan;
}

FailurePlan settledFailures(const Scenario& scenario) {
    FailurePlan plan = failuresWithoutLogFile(scenario);
    forEachFaultMoment(plan, [&](Time& at, FaultMoment& moment, const char*, std::size_t) {
        if (moment.clock.empty()) return;
        if (const Result<Time> time = clockMoment(std::exchange(moment.clock, {}), scenario.begins())) at = *time;
    });
    return plan;
}

bool hasNewerFailures(const FailurePlan& plan, const Platform& platform) {
    bool newer = !plan.pauses.empty() || !plan.restarts.empty() || !plan.taskErrors.empty() || !plan.stragglers.empty() ||
                 !plan.corruption.empty() || !plan.domains.empty() || !plan.log.empty() || plan.need > 0;
    forEachFaultMoment(
        plan, [&](Time, const FaultMoment& moment, const char*, std::size_t) { newer = newer || moment != FaultMoment{}; });
    const auto isNode = [&](const std::string& name) { return platform.find(name).valid(); };
    for (const NodeCrash& each : plan.crashes) newer = newer || each.scope != FaultScope::node || !isNode(each.node);
    for (const Slowdown& each : plan.slowdowns)
        newer = newer || each.scope != FaultScope::node || !isNode(each.node) || each.every > 0;
    for (const RandomFailures& each : plan.random)
        newer = newer || each != RandomFailures{each.nodes, each.meanTimeToFailure, each.meanTimeToRepair} ||
                (each.nodes != "*" && !isNode(each.nodes));
    for (const Partition& each : plan.partitions) {
        newer = newer || each.every > 0;
        for (const std::vector<std::string>& group : each.groups) newer = newer || !ranges::all_of(group, isNode);
    }
    if (newer || (plan.cuts.empty() && plan.randomCuts.empty())) return newer;
    const LinkNames links(platform);
    for (const LinkCut& each : plan.cuts) newer = newer || !links.find(each.link).valid();
    for (const RandomCuts& each : plan.randomCuts)
        newer = newer || each.distributions != FaultDistributions{} || (each.links != "*" && !links.find(each.links).valid());
    return newer;
}

}  // namespace loom

#include "app/session/edits/failure_references.h"

#include <sstream>
#include <variant>

#include <QRegularExpression>

#include "core/base/ranges.h"

namespace loom {

namespace {

// Calls follow(names, scope) for the entries that have a scope, and keeps those for which it holds.
template <class Follow>
void followScopedFailures(FailurePlan& plan, Follow follow) {
    const auto ofOne = [&](auto& entry) { return follow(entry.node, entry.scope); };
    keepIf(plan.crashes, ofOne);
    keepIf(plan.slowdowns, ofOne);
    keepIf(plan.pauses, ofOne);
    keepIf(plan.random, [&](RandomFailures& rule) { return follow(rule.nodes, rule.scope); });
}

void followDomains(FailurePlan& plan, const Renaming& domains) {
    followScopedFailures(plan, [&](std::string& names, FaultScope scope) {
        if (scope == FaultScope::domain && names == "*") return !plan.domains.empty();
        return scope == FaultScope::node || scope == FaultScope::disk || followSelection(names, domains);
    });
}

bool followPartition(Partition& partition, const Renaming& places) {
    for (NameList& group : partition.groups) keepIf(group, [&](std::string& name) { return followSelection(name, places); });
    if (partition.oneWay && !partition.groups.empty() && partition.groups.front().empty()) return false;
    return std::erase(partition.groups, NameList()) == 0 || partition.groups.size() > 1;
}

void followPlaces(FailurePlan& plan, const Renaming& places) {
    NameSet declared;
    Renaming emptied;
    keepIf(plan.domains, [&](FaultDomain& domain) {
        declared.insert(domain.name);
        if (followSelection(domain.nodes, places)) return true;
        emptied[domain.name] = {};
        return false;
    });
    followScopedFailures(plan, [&](std::string& names, FaultScope scope) {
        return (scope == FaultScope::domain && declared.contains(names)) || followSelection(names, places);
    });
    if (!emptied.empty()) followDomains(plan, emptied);
    keepIf(plan.restarts, [&](RollingRestart& restart) { return followSelection(restart.nodes, places); });
    keepIf(plan.spot, [&](SpotReclaims& spot) { return followSelection(spot.nodes, places); });
    keepIf(plan.partitions, [&](Partition& partition) { return followPartition(partition, places); });
    const auto ofAttempts = [&](auto& entry) { return followSelection(entry.of.nodes, places); };
    keepIf(plan.taskErrors, ofAttempts);
    keepIf(plan.stragglers, ofAttempts);
    keepIf(plan.corruption, ofAttempts);
}

void followCuts(FailurePlan& plan, const Renaming& names) {
    keepIf(plan.cuts, [&](LinkCut& cut) { return followRenaming(cut.link, names); });
    keepIf(plan.randomCuts, [&](RandomCuts& cuts) { return followRenaming(cuts.links, names); });
}

void followStorage(Storage& storage, const Renaming& places) {
    followSelection(storage.on, places);
    followRenaming(storage.nameServers, places);
    for (StoredFileSpec& file : storage.files) {
        followSelection(file.on, places);
        if (!followRenaming(file.from, places)) file.at.reset();
    }
    keepIf(storage.reads, [&](StoredReadSpec& read) { return followRenaming(read.by, places); });
}

// node="n2" and node!="n2" in PromQL. A matcher of what is deleted stays and matches nothing; regular expressions stay, too.
void followMatchers(std::string& expression, const QRegularExpression& matcher, const Renaming& names) {
    QString text = QString::fromStdString(expression);
    qsizetype shift = 0;
    for (const QRegularExpressionMatch& match : matcher.globalMatch(QString(text))) {
        const auto found = names.find(match.captured(2).toStdString());
        if (found == names.end() || found->second.empty()) continue;
        const QString quote = match.captured(1);
        const QString name = QString::fromStdString(found->second).replace('\\', "\\\\").replace(quote, '\\' + quote);
        text.replace(match.capturedStart(2) + shift, match.capturedLength(2), name);
        shift += name.size() - match.capturedLength(2);
    }
    expression = text.toStdString();
}

void followExpressions(Monitoring& monitoring, const char* labels, const Renaming& names) {
    const QRegularExpression matcher(QString(R"(\b(?:%1)\s*!?=\s*(["'])([^"'\\]*)\1)").arg(labels));
    const auto follow = [&](auto&... texts) { (followMatchers(texts, matcher, names), ...); };
    for (AlertRuleSpec& rule : monitoring.rules) follow(rule.when, rule.truth);
    for (ServiceGoalSpec& goal : monitoring.goals) follow(goal.bad, goal.total, goal.truth);
    for (DerivedSeriesSpec& series : monitoring.series) follow(series.expression);
    for (InhibitionSpec& inhibition : monitoring.notify.inhibit) follow(inhibition.source, inhibition.target);
    for (SilenceSpec& silence : monitoring.notify.silences) follow(silence.match);
}

void followActions(std::vector<Spec>& actions, const Renaming& places) {
    keepIf(actions, [&](Spec& action) {
        if (action.find("node") == nullptr) return true;
        std::string node = *action.find("node");
        const bool stays = followRenaming(node, places);
        action.set("node", node);
        return stays;
    });
}

void followMonitoring(Monitoring& monitoring, const Renaming& places) {
    followRenaming(monitoring.on, places);
    followExpressions(monitoring, "node|rack", places);
    for (AlertRuleSpec& rule : monitoring.rules) {
        followActions(rule.actions, places);
        for (auto& [label, value] : rule.labels)
            if (std::string name = value; (label == "node" || label == "rack") && followRenaming(name, places)) value = name;
    }
    for (ServiceGoalSpec& goal : monitoring.goals) {
        if (!goal.alerts) continue;
        for (BurnAlertSpec& alert : *goal.alerts) followActions(alert.actions, places);
    }
}

bool mayHaveTask(const WorkloadSpec& workload, const std::string& task) {
    const auto* listed = std::get_if<InlineWorkload>(&workload.workload);
    return listed == nullptr || ranges::count(listed->tasks, task, &InlineTask::id) > 0;
}

}  // namespace

void renameInFailureKeys(ScenarioFile& file, const Renaming& places) {
    followPlaces(file.failures, places);
    followCuts(file.failures, places);
    followRenaming(file.detection.on, places);
    followRenaming(file.savePoints.save.to, places);
    followStorage(file.storage, places);
    if (file.monitoring) followMonitoring(*file.monitoring, places);
}

void renameLinksInFailureKeys(ScenarioFile& file, const Renaming& links) {
    followCuts(file.failures, links);
    if (file.monitoring) followExpressions(*file.monitoring, "link", links);
}

// With several workloads, "t1" names that task in each of them and "night/t1" only in one.
void renameTasksInFailures(ScenarioFile& file, std::size_t workload, const Renaming& tasks) {
    const std::string own = file.workloads.empty() ? std::string() : file.workloads[workload].name + "/";
    const auto follow = [&](auto& entry) {
        if (own.empty() && tasks.contains(entry.of.tasks))
            return followRenaming(entry.of.tasks, tasks);  // a name may hold blanks
        std::istringstream words(entry.of.tasks);
        std::string kept;
        const auto keep = [&](const std::string& word) { kept += (kept.empty() ? "" : " ") + word; };
        for (std::string word; words >> word;) {
            const auto found = tasks.find(word.starts_with(own) ? word.substr(own.size()) : word);
            const auto inAnother = [&](const WorkloadSpec& other) {
                return &other != &file.workloads[workload] && mayHaveTask(other, word);
            };
            if (found == tasks.end() || (!word.starts_with(own) && ranges::any_of(file.workloads, inAnother))) keep(word);
            if (found != tasks.end() && !found->second.empty()) keep(own + found->second);
        }
        entry.of.tasks = kept;
        return !kept.empty();
    };
    keepIf(file.failures.taskErrors, follow);
    keepIf(file.failures.stragglers, follow);
    keepIf(file.failures.corruption, follow);
}

void renameFaultDomain(FailurePlan& plan, const std::string& name, const std::string& newName) {
    const Renaming renaming{{name, newName}};
    for (FaultDomain& domain : plan.domains) followRenaming(domain.name, renaming);
    followDomains(plan, renaming);
}

}  // namespace loom

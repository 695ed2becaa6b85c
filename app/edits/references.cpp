#include "app/edits/references.h"

#include <algorithm>
#include <cstdlib>
#include <sstream>

#include <QCoreApplication>

#include "core/platform/computing_nodes.h"
#include "core/scenario/billing_renaming.h"
#include "core/scenario/inline_form.h"
#include "core/scenario/workload_sources.h"

namespace loom {

namespace {

void renameInFailures(FailurePlan& plan, const Renaming& nodes) {
    keepIf(plan.crashes, [&](NodeCrash& crash) { return followRenaming(crash.node, nodes); });
    keepIf(plan.slowdowns, [&](Slowdown& slowdown) { return followRenaming(slowdown.node, nodes); });
    keepIf(plan.random, [&](RandomFailures& random) { return followRenaming(random.nodes, nodes); });
    keepIf(plan.partitions, [&](Partition& partition) {
        for (NameList& group : partition.groups) followRenaming(group, nodes);
        if (partition.oneWay && !partition.groups.empty() && partition.groups.front().empty()) return false;
        return std::erase(partition.groups, NameList()) == 0 || partition.groups.size() > 1;
    });
}

// "n4..n9". A deleted end gives way to the next name by number, or else to the other end.
bool followRange(std::string& range, std::size_t dots, const Renaming& names) {
    const auto isDeleted = [&](const std::string& name) { return names.contains(name) && names.at(name).empty(); };
    const auto stemOf = [](const std::string& name) { return name.substr(0, name.find_last_not_of("0123456789") + 1); };
    NameList ends{range.substr(0, dots), range.substr(dots + 2)};
    const std::string stem = stemOf(ends[0]);
    std::uint64_t low = std::strtoull(ends[0].c_str() + stem.size(), nullptr, 10);
    std::uint64_t high = std::strtoull(ends[1].c_str() + stemOf(ends[1]).size(), nullptr, 10);
    const bool numbered = ends[0] == stem + std::to_string(low) && ends[1] == stem + std::to_string(high);
    while (numbered && low < high && isDeleted(ends[0])) ends[0] = stem + std::to_string(++low);
    while (numbered && low < high && isDeleted(ends[1])) ends[1] = stem + std::to_string(--high);
    followRenaming(ends, names);
    if (!ends.empty()) range = ends.front() == ends.back() ? ends.front() : ends.front() + ".." + ends.back();
    return !ends.empty();
}

// Of words as selectNodes() takes them. False if none is left.
bool followSelection(std::string& words, const Renaming& names) {
    if (names.contains(words)) return followRenaming(words, names);  // a name may hold blanks
    std::istringstream in(words);
    std::string kept;
    for (std::string word; in >> word;) {
        const std::size_t dots = word.find("..");
        if (dots == std::string::npos ? followRenaming(word, names) : followRange(word, dots, names))
            kept += (kept.empty() ? "" : " ") + word;
    }
    words = kept;
    return !words.empty();
}

void renameInOperation(ScenarioFile& file, const Renaming& names) {
    keepIf(file.failures.spot, [&](SpotReclaims& spot) { return followSelection(spot.nodes, names); });
    renameInBilling(file.billing, [&](std::string& name) { return followRenaming(name, names); });
    auto& [rule, pools] = file.autoscaling;
    bool manages = pools.empty();
    keepIf(pools, [&](NodePool& pool) { return followSelection(pool.nodes, names); });
    manages = manages || !pools.empty();
    if (const std::string* written = rule ? rule->find("nodes") : nullptr) {
        std::string words = *written;
        manages = followSelection(words, names) && manages;
        rule->set("nodes", words);
    }
    if (!manages) file.autoscaling = {};
}

}  // namespace

Status renameNodeReferences(ScenarioFile& file, const Renaming& nodes) {
    renameInFailures(file.failures, nodes);
    renameInOperation(file, nodes);
    forEachInlineTask(file, [&](InlineTask& task) {
        keepIf(task.runtimes, [&](auto& runtime) { return followRenaming(runtime.first, nodes); });
        followRenaming(task.terms.on, nodes);
        followRenaming(task.terms.save.to, nodes);
    });
    bool hosted = false;
    forEachScheduler(file, [&](const Spec&, SchedulerHost& host, const std::string&) {
        if (!followRenaming(host.on, nodes)) host.takeover = 0;
        hosted = hosted || !host.on.empty();
    });
    Renaming speakers = nodes;
    for (ProgramSpec& program : file.programs) {
        const bool placed = !program.on.empty();
        followRenaming(program.on, nodes);
        if (placed && program.on.empty())
            return refusedEdit(QCoreApplication::translate("Edits", "The program %1 would have no node left.")
                                   .arg(QString::fromStdString(program.name)));
        speakers.erase(program.name);
        for (const auto& [before, after] : nodes)
            speakers[program.name + "." + before] = after.empty() ? after : program.name + "." + after;
    }
    for (ProgramSpec& program : file.programs)
        keepIf(program.inputs, [&](ProgramInput& input) { return followRenaming(input.to, speakers); });
    keepIf(file.failures.messages, [&](MessageFault& fault) {
        return (hosted || !file.programs.empty()) && followRenaming(fault.from, speakers) && followRenaming(fault.to, speakers);
    });
    return Done{};
}

void renameLinkReferences(ScenarioFile& file, const Renaming& links) {
    keepIf(file.failures.cuts, [&](LinkCut& cut) { return followRenaming(cut.link, links); });
    keepIf(file.failures.randomCuts, [&](RandomCuts& cuts) { return followRenaming(cuts.links, links); });
    if (auto* platform = std::get_if<InlinePlatform>(&file.platform))
        keepIf(platform->profiles, [&](InlineLinkProfiles& profiles) { return followRenaming(profiles.link, links); });
}

void renameGroupReferences(ScenarioFile& file, const Renaming& groups) {
    renameInOperation(file, groups);
    forEachInlineTask(file, [&](InlineTask& task) { followRenaming(task.terms.on, groups); });
}

void dropUnknownPins(ScenarioFile& file, const std::vector<InlineNode>& nodes) {
    NameSet known;
    for (const InlineNode& node : nodes) {
        known.insert({node.id, node.group});
        known.insert(node.labels.begin(), node.labels.end());
    }
    forEachInlineTask(file, [&](InlineTask& task) {
        std::erase_if(task.terms.on, [&](const std::string& pin) { return !known.contains(pin); });
    });
}

void copyRuntimes(ScenarioFile& file, const std::vector<std::pair<std::string, std::string>>& nodes) {
    forEachInlineTask(file, [&](InlineTask& task) {
        if (task.runtimes.empty()) return;
        const std::unordered_map<std::string, double> seconds(task.runtimes.begin(), task.runtimes.end());
        for (const auto& [model, copy] : nodes)
            if (seconds.contains(model) && !seconds.contains(copy)) task.runtimes.emplace_back(copy, seconds.at(model));
    });
}

Status replacePlatform(ScenarioFile& file, const PlatformSource& source) {
    const Result<Platform> before = resolvePlatform(file.platform, file.baseFolder, file.seed);
    const Result<Platform> after = resolvePlatform(source, file.baseFolder, file.seed);
    if (!after) return after.error();
    file.platform = source;
    if (!before) return Done{};
    Renaming nodes, links;
    for (std::size_t n = 0; n < before->nodeCount(); ++n)
        if (const std::string& name = before->node(NodeId(n)).name; !after->find(name).valid()) nodes[name] = {};
    const NameList old = computingNames(*before), fresh = computingNames(*after);
    std::vector<std::pair<std::string, std::string>> added;
    for (std::size_t i = 0; i < fresh.size(); ++i) {
        if (before->find(fresh[i]).valid()) continue;
        if (i < old.size() && nodes.contains(old[i]))
            nodes[old[i]] = fresh[i];
        else
            added.emplace_back(old[i % old.size()], fresh[i]);
    }
    for (const LinkCut& cut : file.failures.cuts) links[cut.link] = {};
    for (const RandomCuts& cuts : file.failures.randomCuts) links[cuts.links] = {};
    links.erase("*");
    for (std::size_t l = 0; l < after->linkCount(); ++l) links.erase(after->link(LinkId(l)).name);
    renameLinkReferences(file, links);
    copyRuntimes(file, added);
    if (const Status renamed = renameNodeReferences(file, nodes); !renamed) return renamed.error();
    dropUnknownPins(file, inlineNodes(*after));
    return Done{};
}

}  // namespace loom

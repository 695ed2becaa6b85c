#include "app/session/edits/references.h"

#include <algorithm>
#include <cstdint>

#include <QCoreApplication>

#include "app/session/edits/failure_references.h"
#include "app/session/edits/privacy_references.h"
#include "core/base/ranges.h"
#include "core/model/platform/computing_nodes.h"
#include "core/scenario/cluster/default_network.h"
#include "core/scenario/failures/fault_targets.h"
#include "core/scenario/failures/recovery_file.h"
#include "core/scenario/inline_form.h"
#include "core/scenario/operations/billing_renaming.h"
#include "core/scenario/workload/workload_sources.h"

namespace loom {

namespace {

void renameInOperation(ScenarioFile& file, const Renaming& names) {
    renameInFailureKeys(file, names);
    renamePlacesInPrivacy(file.privacy, names);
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

NameSet placeNamesOf(const std::vector<InlineNode>& nodes) {
    NameSet names;
    for (const InlineNode& node : nodes) {
        names.insert(node.group);
        names.insert(node.labels.begin(), node.labels.end());
    }
    return names;
}

}  // namespace

Status renameNodeReferences(ScenarioFile& file, const Renaming& nodes) {
    renameInOperation(file, nodes);
    forEachInlineTask(file, [&](InlineTask& task) {
        keepIf(task.runtimes, [&](auto& runtime) { return followRenaming(runtime.first, nodes); });
        followRenaming(task.terms.on, nodes);
        followRenaming(task.terms.save.to, nodes);
    });
    bool hosted = false;
    forEachScheduler(file, [&](const Spec&, SchedulerHost& host, const std::string&) {
        followRenaming(host.standby.on, nodes);
        if (!followRenaming(host.on, nodes)) {
            host.takeover = 0;
            host.standby = {};
        }
        hosted = hosted || !host.on.empty();
    });
    Renaming speakers = nodes;
    const auto renameProcesses = [&](const std::string& program) {
        speakers.erase(program);
        for (const auto& [before, after] : nodes)
            speakers[program + "." + before] = after.empty() ? after : program + "." + after;
    };
    if (file.detection.use) renameProcesses(kDetectorName);
    for (ProgramSpec& program : file.programs) {
        const bool placed = !program.on.empty();
        followRenaming(program.on, nodes);
        if (placed && program.on.empty())
            return refusedEdit(QCoreApplication::translate("Edits", "The program %1 would have no node left.")
                                   .arg(QString::fromStdString(program.name)));
        renameProcesses(program.name);
    }
    for (ProgramSpec& program : file.programs)
        keepIf(program.inputs, [&](ProgramInput& input) { return followRenaming(input.to, speakers); });
    keepIf(file.failures.messages, [&](MessageFault& fault) {
        return (hosted || file.detection.use || !file.programs.empty()) && followRenaming(fault.from, speakers) &&
               followRenaming(fault.to, speakers);
    });
    return Done{};
}

void renameLinkReferences(ScenarioFile& file, const Renaming& links) {
    renameLinksInFailureKeys(file, links);
    if (auto* platform = std::get_if<InlinePlatform>(&file.platform))
        keepIf(platform->profiles, [&](InlineLinkProfiles& profiles) { return followRenaming(profiles.link, links); });
}

void renameGroupReferences(ScenarioFile& file, const Renaming& groups) {
    renameInOperation(file, groups);
    forEachInlineTask(file, [&](InlineTask& task) { followRenaming(task.terms.on, groups); });
}

void dropLostPlaces(ScenarioFile& file, const std::vector<InlineNode>& before, const std::vector<InlineNode>& after) {
    NameSet known = placeNamesOf(after);
    for (const InlineNode& node : after) known.insert(node.id);
    Renaming lost;
    for (const std::string& name : placeNamesOf(before))
        if (!known.contains(name) && !name.empty()) lost[name] = {};
    renameInOperation(file, lost);
    const auto computing = ranges::count_if(after, [](const InlineNode& node) { return node.cores > 0; });
    file.failures.need = std::min(file.failures.need, static_cast<std::uint32_t>(computing));
    forEachInlineTask(file, [&](InlineTask& task) {
        ranges::erase_if(task.terms.on, [&](const std::string& pin) { return !known.contains(pin); });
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
    usePlatform(file, source);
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
    copyRuntimes(file, added);
    if (const Status renamed = renameNodeReferences(file, nodes); !renamed) return renamed.error();
    dropLostPlaces(file, inlineNodes(*before), inlineNodes(*after));
    FaultTargets targets(file.failures, *after);
    const auto dropUnknown = [&](const std::string& link) {
        if (link != "*" && !targets.links(link)) links[link] = {};
    };
    for (const LinkCut& cut : file.failures.cuts) dropUnknown(cut.link);
    for (const RandomCuts& cuts : file.failures.randomCuts) dropUnknown(cuts.links);
    renameLinkReferences(file, links);
    return Done{};
}

}  // namespace loom

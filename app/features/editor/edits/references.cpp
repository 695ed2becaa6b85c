#include "app/features/editor/edits/references.h"

#include <algorithm>
#include <cstdint>

#include "core/base/ranges.h"
#include "core/model/platform/computing_nodes.h"
#include "core/scenario/cluster/default_network.h"
#include "core/scenario/failures/fault_targets.h"
#include "core/scenario/inline_form.h"
#include "core/scenario/workload/workload_sources.h"

namespace loom {

namespace {

NameSet placeNamesOf(const std::vector<InlineNode>& nodes) {
    NameSet names;
    for (const InlineNode& node : nodes) {
        names.insert(node.group);
        names.insert(node.labels.begin(), node.labels.end());
    }
    return names;
}

}  // namespace

Status dropLostPlaces(ScenarioFile& file, const std::vector<InlineNode>& before, const std::vector<InlineNode>& after) {
    NameSet known = placeNamesOf(after);
    for (const InlineNode& node : after) known.insert(node.id);
    Renaming lost;
    for (const std::string& name : placeNamesOf(before))
        if (!known.contains(name) && !name.empty()) lost[name] = {};
    const auto computing = ranges::count_if(after, [](const InlineNode& node) { return node.cores > 0; });
    file.failures.need = std::min(file.failures.need, static_cast<std::uint32_t>(computing));
    forEachInlineTask(file, [&](InlineTask& task) {
        ranges::erase_if(task.terms.on, [&](const std::string& pin) { return !known.contains(pin); });
    });
    return renameNodeReferences(file, lost);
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
    if (const Status dropped = dropLostPlaces(file, inlineNodes(*before), inlineNodes(*after)); !dropped) return dropped.error();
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

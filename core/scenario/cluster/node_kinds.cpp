#include "core/scenario/cluster/node_kinds.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "core/base/join.h"
#include "core/base/param_defs.h"
#include "core/base/ranges.h"
#include "core/base/spec.h"
#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/io/text/lines.h"
#include "core/model/platform/location.h"
#include "core/model/platform/topologies.h"
#include "core/scenario/scenario.h"

namespace loom {
namespace {

// Parses "[type=large,cores=64,gpus=4,memory=512GiB]"
Result<InstanceType> parseInstanceType(std::string_view text) {
    static const RegistryEntry kEntry{
        "node",
        "",
        "",
        {textParam("type", "", ""), integerParam("cores", "1", 1, 1e6, ""), integerParam("gpus", "0", 0, 1e4, ""),
         quantityParam("memory", "0", Dimension::memory, 0, 1e21, "")}};
    const Result<Spec> spec = parseSpec("node" + std::string(text));
    const Result<Params> params = spec ? checkParams(*spec, kEntry) : Result<Params>(spec.error());
    if (!params) return params.error();
    return InstanceType{params->text("type"), static_cast<std::uint32_t>(params->integer("cores")),
                        static_cast<std::uint32_t>(params->integer("gpus")), params->number("memory")};
}

}  // namespace

std::vector<KindOfNode> nodeKindsOf(const Platform& platform, bool spansZones) {
    using Traits = std::tuple<std::uint32_t, double, double, std::uint32_t, std::string, std::vector<std::string>>;
    std::map<Traits, std::size_t> places;
    std::vector<KindOfNode> kinds;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        const NodeInfo& node = platform.node(NodeId(n));
        if (!platform.computes(NodeId(n))) continue;
        std::uint32_t gpus = 0;
        for (const AcceleratorInfo& devices : node.accelerators) gpus += devices.count;
        const NodeLocation at = spansZones ? locationOf(node) : NodeLocation();
        const auto isZone = [&](const std::string& word) {
            return at.tier == NodeTier::cloud && !word.starts_with("region=") && placeOfLabel(word) == at.zone;
        };
        std::vector<std::string> labels = node.labels;
        ranges::erase_if(labels, isZone);
        const auto [place, isNew] = places.try_emplace(
            {node.cores, node.speed, node.memory, gpus, isZone(node.group) ? "" : node.group, labels}, kinds.size());
        if (isNew) kinds.push_back({node.name, 0, node.cores, gpus, node.group});
        for (const std::string& label : node.labels)
            if (isNew && label.starts_with(kGpuTypeLabel)) kinds.back().gpuType = label.substr(kGpuTypeLabel.size());
        ++kinds[place->second].count;
        kinds[place->second].names.push_back(node.name);
    }
    stableSort(kinds, {},
               [](const KindOfNode& kind) { return std::pair(kind.gpus == 0, -static_cast<double>(kind.count) * kind.cores); });
    return kinds;
}

Result<std::vector<AddedNodes>> parseAddedNodes(std::string_view text) {
    std::vector<std::string_view> words;
    splitWords(text, words);
    std::vector<AddedNodes> list;
    for (const std::string_view word : words) {
        const std::size_t star = word.rfind('*');
        const std::uint64_t count = star == std::string_view::npos ? 1 : wholeNumber(word.substr(star + 1)).value_or(0);
        if (count == 0 || count > kMostNodes) return failure("'%1' is not NODE or NODE*COUNT, such as g01*2", {word});
        const bool isRemoved = word.starts_with('-');
        const std::string_view node = word.substr(0, star).substr(isRemoved ? 1 : 0);
        const std::size_t bracket = std::min(node.find("[type="), node.size());
        const Result<InstanceType> type = bracket < node.size() ? parseInstanceType(node.substr(bracket)) : InstanceType{};
        if (!type) return type.error();
        list.push_back({std::string(node.substr(0, bracket)), static_cast<std::uint32_t>(count), *type, isRemoved});
    }
    if (list.empty()) return failure("expected the names of the nodes to copy, such as 'g01*2 c01'");
    return list;
}

std::string addedNodesText(const std::vector<AddedNodes>& list) {
    return joinTexts(list, " ", [](const AddedNodes& each) {
        const InstanceType& type = each.type;
        const std::string size = "[type=" + type.name + ",cores=" + std::to_string(type.cores) +
                                 ",gpus=" + std::to_string(type.gpus) + ",memory=" + formatNumber(type.memory, 17) + "]";
        return (each.isRemoved ? "-" : "") + each.like + (type.cores > 0 ? size : "") +
               (each.count > 1 ? "*" + std::to_string(each.count) : "");
    });
}

std::vector<InstanceType> instanceTypesOf(const Scenario& scenario) {
    std::vector<InstanceType> types;
    if (scenario.tariff != nullptr && scenario.tariff->prices)
        for (const NodePrice& row : scenario.tariff->prices->nodes)
            if (row.type.cores > 0) types.push_back(row.type);
    return types;
}

std::vector<const AddedNodes*> originalsOfAdded(const std::vector<AddedNodes>& list, std::size_t count) {
    std::vector<const AddedNodes*> names;
    if (ranges::all_of(list, &AddedNodes::isRemoved)) return names;
    for (std::size_t i = 0; names.size() < count; i = (i + 1) % list.size())
        if (!list[i].isRemoved) names.insert(names.end(), std::min<std::size_t>(list[i].count, count - names.size()), &list[i]);
    return names;
}

}  // namespace loom

#include "core/scenario/cluster/adjustable_platform.h"

#include <cmath>
#include <filesystem>

#include "core/base/ranges.h"
#include "core/import/importer.h"
#include "core/model/platform/builders/builder.h"
#include "core/model/platform/builders/shapes.h"
#include "core/model/platform/link_names.h"
#include "core/scenario/cluster/platform_preset.h"
#include "core/scenario/cluster/stock_platforms.h"
#include "core/scenario/drawn_form.h"
#include "core/scenario/inline_form.h"
#include "core/scenario/json_document.h"
#include "core/scenario/sites/sites.h"

namespace loom {

namespace {

constexpr double kUnlinkedBandwidth = 1.25e9;  // B/s for a node that has no link to copy: the builders' default

InlinePlatform onOneSwitch(const Platform& platform) {
    InlinePlatform star;
    star.star = true;
    star.nodes = inlineNodes(platform);
    for (std::size_t i = 0; i < platform.nodeCount(); ++i) {
        const PathCost cost = routeToNeighbour(platform, i);
        star.bandwidth.push_back(cost.bandwidth);
        star.latency.push_back(cost.latency / 2);
    }
    return star;
}

// Expands a preset, sites or a file of listed nodes. Other sources are returned unchanged.
PlatformSource spelledOut(const PlatformSource& source, const std::string& baseFolder) {
    if (const auto* spec = std::get_if<Spec>(&source))
        if (const Result<Spec> builder = withoutPreset(*spec)) return *builder;
    if (const auto* sites = std::get_if<SitePlatform>(&source))
        if (const Result<InlinePlatform> expanded = expandSites(*sites)) return *expanded;
    const auto* reference = std::get_if<FileReference>(&source);
    if (reference == nullptr) return source;
    const Result<std::string> text = readContent((std::filesystem::path(baseFolder) / reference->path).string());
    if (text && isPlatformPreset(*text))
        if (const Result<PlatformPreset> preset = parsePlatformPreset(*text, {})) return preset->builder;
    if (text && hasTopLevelKey(*text, "nodes"))
        if (const Result<InlinePlatform> listed = parsePlatformFile(*text, {})) return *listed;
    return source;
}

}  // namespace

PathCost routeToNeighbour(const Platform& platform, std::size_t node) {
    const std::size_t neighbour = (node ^ 1) < platform.nodeCount() ? node ^ 1 : 0;
    const PathCost cost = platform.pathCost(NodeId(node), NodeId(neighbour));
    return cost.reachable && std::isfinite(cost.bandwidth) ? cost : PathCost{0, kUnlinkedBandwidth};
}

bool hasParameter(const PlatformSource& source, const char* name) {
    const auto* spec = std::get_if<Spec>(&source);
    if (spec == nullptr) return false;
    const Result<const RegistryEntry*> entry = findEntry(platformRegistry(), spec->name, Message("platform"));
    return entry && ranges::count((*entry)->params, name, &ParamDef::name) > 0;
}

bool makeAdjustable(PlatformSource& source, FailurePlan& failures, const std::string& baseFolder, const Platform& platform) {
    source = spelledOut(source, baseFolder);
    if (const auto* spec = std::get_if<Spec>(&source))
        if (const PlatformBuilder* builder = findPlatformBuilder(spec->name); builder != nullptr && builder->resize != nullptr)
            return true;
    for (const char* size : {"nodes", "used", "servers"})
        if (hasParameter(source, size)) return true;
    return makeListed(source, failures, baseFolder, platform);
}

bool makeListed(PlatformSource& source, FailurePlan& failures, const std::string& baseFolder, const Platform& platform) {
    source = spelledOut(source, baseFolder);
    const bool single = platform.nodeCount() == 1;  // it has no link to copy
    if (!single && std::holds_alternative<InlinePlatform>(source)) return true;
    Result<DrawnForm> drawn = drawnForm(platform);
    if (single || !drawn) {
        source = onOneSwitch(platform);
        return single;
    }
    const LinkNames links(platform);
    const auto rename = [&](std::string& name) {
        if (const LinkId link = links.find(name); link.valid()) name = drawn->links[link.index()];
    };
    for (LinkCut& cut : failures.cuts) rename(cut.link);
    for (RandomCuts& cuts : failures.randomCuts) rename(cuts.links);
    source = std::move(drawn->platform);
    return drawn->sameRoutes;
}

void useNodesOfShape(Spec& shape, const Params& params, std::size_t places, std::size_t count) {
    shape.set("used", std::to_string(count));
    if (count <= places) return;
    const char* key = hasParameter(shape, "dims") ? "dims" : "shape";
    if (params.text(key).empty()) {
        std::size_t k = 2;
        while (k * k * k / 4 < count) k += 2;
        shape.set("k", std::to_string(k));
        return;
    }
    std::vector<std::vector<std::uint32_t>> lists = *crossedLists(params.text(key));
    std::uint32_t& last = lists[lists.size() == 4 ? 1 : 0].back();  // of four lists, the first counts the levels
    last = static_cast<std::uint32_t>((count * last + places - 1) / places);
    std::string text;
    for (const std::vector<std::uint32_t>& list : lists)
        for (std::size_t i = 0; i < list.size(); ++i) text += (i > 0 ? "x" : text.empty() ? "" : ";") + std::to_string(list[i]);
    shape.set(key, text);
}

}  // namespace loom

#include "app/views/timeline/node_rows.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>

#include "app/text/text.h"
#include "core/model/platform/slow_links.h"

namespace loom {

namespace {

constexpr std::size_t kMaxRacks = 24;  // up to this many racks get a group each
constexpr std::size_t kBlocks = 10;    // the number of groups otherwise

struct NamedNodes {
    std::string_view name;
    std::vector<NodeId> nodes;
};

// The racks in order of their first node.
std::vector<NamedNodes> racksOf(const Platform& platform) {
    std::vector<NamedNodes> racks;
    std::map<std::string_view, std::size_t> byName;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        if (!platform.computes(NodeId(n))) continue;
        const auto [rack, isNew] = byName.try_emplace(platform.node(NodeId(n)).group, racks.size());
        if (isNew) racks.push_back({rack->first, {}});
        racks[rack->second].nodes.emplace_back(n);
    }
    return racks;
}

QString nodeCountText(std::size_t nodes) { return NodeRows::tr("%Ln node(s)", nullptr, static_cast<int>(nodes)); }

// By node: its speed where speeds differ, and whether its link is slow. The rows of a large cluster have no room for that.
QStringList traitsOfNodes(const Platform& platform) {
    constexpr std::size_t kMostNodes = 64;
    if (platform.nodeCount() > kMostNodes) return {};
    std::set<double> speeds;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n)
        if (platform.computes(NodeId(n)) && !platform.node(NodeId(n)).person) speeds.insert(platform.node(NodeId(n)).speed);
    QStringList traits;
    for (std::size_t n = 0; const double slowLink : slowLinksOfNodes(platform)) {
        const NodeInfo& node = platform.node(NodeId(n++));
        QStringList own;
        if (slowLink > 0) own << NodeRows::tr("slow link");
        if (speeds.size() > 1 && !node.person) own << quantityText(node.speed, Dimension::speed);
        traits << own.join(QStringLiteral(" · "));
    }
    return traits;
}

void indexSide(NodeRows::Side& side, const Platform& platform, const TimeOutline& outline) {
    side.nodeOfRow.resize(outline.rows.size());
    side.rowOfNode.assign(platform.nodeCount(), NodeRows::kNoRow);
    side.groupOfNode.assign(platform.nodeCount(), 0);
    side.lanesOfGroup.assign(outline.groups.size(), 0);
    for (std::uint32_t row = 0; row < outline.rows.size(); ++row) {
        const NodeId node = side.nodeOfRow[row];
        if (!node.valid()) continue;
        side.rowOfNode[node.index()] = row;
        side.groupOfNode[node.index()] = outline.rows[row].group;
        side.lanesOfGroup[outline.rows[row].group] += platform.lanes(node);
    }
}

void addSecondPlatform(NodeRows& rows, const Platform& platform, const Platform& second, const picture::Aliases& aliases,
                       TimeOutline& outline) {
    const std::size_t shared = outline.rows.size();
    rows.thin.nodeOfRow.resize(shared);
    for (std::size_t n = 0; n < second.nodeCount(); ++n) {
        const NodeId node(n), same = platform.find(second.node(node).name);
        if (!second.computes(node)) continue;
        std::size_t row = same.valid() ? rows.main.rowOfNode[same.index()] : NodeRows::kNoRow;
        if (row == NodeRows::kNoRow) {
            row = outline.rows.size();
            outline.rows.push_back(
                {toQString(aliases.nameOf(second.node(node).name)), {}, static_cast<std::uint32_t>(outline.groups.size()), 0});
            rows.thin.nodeOfRow.emplace_back();
        }
        outline.rows[row].thinLanes = second.lanes(node);
        rows.thin.nodeOfRow[row] = node;
    }
    if (outline.rows.size() > shared)
        outline.groups.push_back({NodeRows::tr("baseline only"), nodeCountText(outline.rows.size() - shared)});
    indexSide(rows.main, platform, outline);
    indexSide(rows.thin, second, outline);
}

}  // namespace

NodeRows::NodeRows(const Platform& platform, const Platform* second, const picture::Aliases& aliases, TimeOutline& outline) {
    std::vector<NamedNodes> units = racksOf(platform);
    const bool hasRacks = units.size() > 1;
    if (!hasRacks) {
        const std::vector<NodeId> nodes = std::move(units.front().nodes);
        units.clear();
        for (const NodeId node : nodes) units.push_back({platform.node(node).name, {node}});
    }
    const std::size_t perGroup = hasRacks && units.size() <= kMaxRacks ? 1 : (units.size() + kBlocks - 1) / kBlocks;
    const auto nameOfUnit = [&](std::size_t unit) {
        return units[unit].name.empty() ? tr("no rack") : toQString(aliases.nameOf(units[unit].name));
    };
    const QStringList traits = traitsOfNodes(platform);
    for (std::size_t first = 0; first < units.size(); first += perGroup) {
        const std::size_t last = std::min(units.size(), first + perGroup) - 1, firstRow = outline.rows.size();
        for (std::size_t unit = first; unit <= last; ++unit) {
            for (const NodeId node : units[unit].nodes) {
                outline.rows.push_back({toQString(aliases.nameOf(platform.node(node).name)), node,
                                        static_cast<std::uint32_t>(outline.groups.size()), platform.lanes(node)});
                outline.rows.back().detail = traits.value(node.value);
                main.nodeOfRow.push_back(node);
            }
        }
        const QString name =
            first == last ? nameOfUnit(first) : QStringLiteral("%1 – %2").arg(nameOfUnit(first), nameOfUnit(last));
        // The record of a log that names no hosts has one node for the whole cluster.
        const std::uint32_t cores = outline.rows.size() == firstRow + 1 ? platform.node(main.nodeOfRow.back()).cores : 1;
        outline.groups.push_back({name, cores > 1 ? tr("%L1 cores").arg(cores) : nodeCountText(outline.rows.size() - firstRow)});
    }
    outline.groupedText =
        (hasRacks ? tr("%1 grouped by rack; height: share of busy cores") : tr("%1 in groups; height: share of busy cores"))
            .arg(nodeCountText(outline.rows.size()));
    indexSide(main, platform, outline);
    if (second != nullptr) addSecondPlatform(*this, platform, *second, aliases, outline);
}

}  // namespace loom

#include "app/features/editor/drawing/cluster_draft.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <utility>

#include "app/features/editor/drawing/cluster_properties.h"
#include "app/features/editor/drawing/tier_layout.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/model/platform/link_names.h"
#include "core/scenario/cluster/link_graph.h"
#include "core/scenario/resolve/resolve_inline.h"

namespace loom {

namespace {

constexpr std::size_t kMaxUnfoldedNodes = 64;
constexpr std::size_t kMaxClusterBoxes = 600;
constexpr std::size_t kMaxDrawnCables = 2500;
constexpr std::size_t kMaxMeasuredNodes = 128;  // finding the longest route takes all pairs
constexpr int kMaxEqualLabels = 8;
constexpr qsizetype kMaxNamedNodes = 3;

QString cableRate(const InlineCable& cable) {
    QString forth = quantityText(cable.bandwidth, Dimension::bandwidth);
    if (cable.backBandwidth == 0 || cable.backBandwidth == cable.bandwidth) return forth;
    return forth + QStringLiteral(" ⇄ ") + quantityText(cable.backBandwidth, Dimension::bandwidth);
}

QString cableFigures(const InlineCable& cable) { return listed({cableRate(cable), secondsText(cable.latency)}); }

}  // namespace

ClusterDraft::ClusterDraft(FilePtr from) : Draft(std::move(from), 0) {
    diagram.movable = true;
    const Result<bool> same = drawCluster(file, scenario->platform.get());
    if (same && cluster().nodes.empty() && *cluster().graph == InlineLinkGraph()) {
        warning = {tr("The cluster has no nodes yet.")};
        return;
    }
    const Result<Platform> platform = same ? buildInlinePlatform(cluster()) : Result<Platform>(same.error());
    if (!platform) {
        problem = errorText(platform.error());
        return;
    }
    if (!*same)
        caveat =
            tr("A drawing cannot hold all rules of this platform. Once it is edited directly, every transfer takes one fixed "
               "shortest route and every node with cores computes, so times may differ.");
    const InlineLinkGraph& graph = *cluster().graph;
    positions_ = rackPositions(cluster());
    members_.resize(graph.switches.size());
    for (const InlineNode& node : cluster().nodes) {
        const std::uint32_t item = addItem(DraftKind::node, items.size(), node.id);
        if (const auto position = positions_.find(node.id); position != positions_.end())
            members_[position->second.rack].push_back(item);
    }
    tableRows = items.size();
    for (std::size_t s = 0; s < graph.switches.size(); ++s)
        addItem(graph.switches[s].group.empty() ? DraftKind::hub : DraftKind::rack, s, graph.switches[s].id);
    addTotals();
    drawVertices();
    drawCables();
    thinOutLabels();
    placeBoxes();
    judgeRoutes(*platform);
    properties = clusterProperties(*this);
}

std::pair<std::string, std::string> ClusterDraft::endsOf(const DraftItem& connection) const {
    const InlineCable& cable = cluster().graph->cables[connection.index];
    return {cable.from, cable.to};
}

bool ClusterDraft::restoreSource(ScenarioFile& edited) const {
    if (edited.platform != file.platform || !scenario->platform) return false;
    FailurePlan& plan = edited.failures;
    if (plan.cuts == file.failures.cuts && plan.randomCuts == file.failures.randomCuts) {
        plan.cuts = source->failures.cuts;
        plan.randomCuts = source->failures.randomCuts;
    }
    const LinkNames names(*scenario->platform);
    const auto known = [&](const std::string& link) { return link == "*" || names.find(link).valid(); };
    if (!ranges::all_of(plan.cuts, known, &LinkCut::link) || !ranges::all_of(plan.randomCuts, known, &RandomCuts::links))
        return false;
    edited.platform = source->platform;
    return true;
}

bool ClusterDraft::onlyMoves(const ScenarioFile& edited) const {
    InlinePlatform unmoved = clusterOf(edited);
    return std::exchange(unmoved.positions, cluster().positions) != cluster().positions && unmoved == cluster();
}

std::vector<const InlineCable*> ClusterDraft::cablesOf(const DraftItem& item) const {
    const std::vector<InlineCable>& all = cluster().graph->cables;
    std::vector<const InlineCable*> cables;
    if (item.kind == DraftKind::cable) cables.push_back(&all[item.index]);
    if (item.kind == DraftKind::rack)
        for (const std::uint32_t node : members_[item.index]) cables.push_back(&all[positions_.at(items[node].name).cable]);
    return cables;
}

DiagramBox ClusterDraft::nodeBox(std::uint32_t node) const {
    const InlineNode& info = cluster().nodes[node];
    DiagramBox box{.title = shortName(info.id), .items = {node}, .fitsFrames = !info.storage};
    QStringList devices;
    for (const AcceleratorInfo& each : info.accelerators)
        devices << countText(each.count) + QStringLiteral(" × ") + shortName(each.kind);
    if (info.cores > 0)
        box.details = {tr("%n core(s)", nullptr, static_cast<int>(info.cores)),
                       devices.isEmpty() ? quantityText(info.speed, Dimension::speed) : listed(devices)};
    if (info.person) box.details = QStringList{toQString(info.person->name)};
    if (info.storage) {
        double bytes = 0;
        for (std::size_t d = 0; scenario->graph && d < scenario->graph->dataCount(); ++d)
            if (!scenario->graph->producer(DataId(d)).valid()) bytes += scenario->graph->dataBytes(DataId(d));
        box.look = DiagramBox::Look::hub;
        box.details.prepend(tr("%1 of inputs").arg(quantityText(bytes, Dimension::bytes)));
    }
    return box;
}

void ClusterDraft::addBox(DiagramBox box) {
    box.rect.setSize({boxWidthFor(box), box.details.size() > 1 ? 72.0 : 48.0});
    for (const std::uint32_t item : box.items) items[item].box = shownIn_[item] = diagram.boxes.size();
    for (const std::uint32_t item : box.folded) shownIn_[item] = diagram.boxes.size();
    diagram.boxes.push_back(std::move(box));
}

void ClusterDraft::addRack(std::uint32_t item, bool folded, const InlineCable& firstCable) {
    const ItemList& nodes = members_[items[item].index];
    const std::vector<const InlineCable*> cables = cablesOf(items[item]);
    DiagramBox box{.look = folded ? DiagramBox::Look::stack : DiagramBox::Look::frame,
                   .title = shortName(items[item].name),
                   .items = {item}};
    box.details << tr("%Ln node(s)", nullptr, static_cast<int>(nodes.size()));
    box.dropHint = tr("Drop it here: it joins %1").arg(box.title) + u'\n' +
                   tr("with a link of %1.").arg(cableRate(cables.empty() ? firstCable : *std::ranges::min(cables)));
    if (folded) {
        box.folded = nodes;
        diagram.omitted = tr("Racks are collapsed; their nodes are in the table.");
        return addBox(std::move(box));
    }
    if (!cables.empty()) {
        const QString first = cableFigures(*cables.front());
        const bool alike = ranges::all_of(cables, [&](const InlineCable* cable) { return cableFigures(*cable) == first; });
        box.details << (alike ? tr("All links in the rack: %1").arg(first) : tr("The links in the rack differ"));
    }
    addBox(std::move(box));
    for (const std::uint32_t node : nodes) {
        addBox(nodeBox(node));
        diagram.boxes.back().frame = items[item].box;
    }
}

void ClusterDraft::drawVertices() {
    shownIn_.assign(items.size(), 0);
    diagram.frameCommands = {tr("+ add a node"), tr("make a copy of this rack")};
    if (items.size() - positions_.size() > kMaxClusterBoxes) {
        DiagramBox all{.look = DiagramBox::Look::stack, .title = diagram.title, .folded = ItemList(tableRows)};
        std::iota(all.folded.begin(), all.folded.end(), 0u);
        all.details << tr("Links: %1").arg(countText(cluster().graph->cables.size()));
        diagram.omitted = tr("The cluster is collapsed; its nodes are in the table.");
        diagram.movable = false;
        return addBox(std::move(all));
    }
    std::vector<int> ports(items.size(), 0);
    for (const InlineCable& cable : cluster().graph->cables)
        if (cable.from != cable.to)
            for (const std::string& end : {cable.from, cable.to}) ++ports[vertexNamed(end)];
    const InlineCable firstCable = rackCable(cluster(), {});
    for (auto item = static_cast<std::uint32_t>(tableRows); item < items.size(); ++item) {
        if (items[item].kind == DraftKind::rack)
            addRack(item, positions_.size() > kMaxUnfoldedNodes, firstCable);
        else
            addBox({.look = DiagramBox::Look::hub,
                    .title = shortName(items[item].name),
                    .details = {tr("%n port(s) used", nullptr, ports[item])},
                    .items = {item}});
    }
    for (std::uint32_t node = 0; node < tableRows; ++node)
        if (!positions_.contains(items[node].name)) addBox(nodeBox(node));
}

void ClusterDraft::drawCables() {
    const std::vector<InlineCable>& cables = cluster().graph->cables;
    std::size_t hidden = 0;
    for (std::size_t c = 0; c < cables.size(); ++c) {
        const InlineCable& cable = cables[c];
        const std::uint32_t start = vertexNamed(cable.from);
        DiagramLine line{.from = shownIn_[start], .to = shownIn_[vertexNamed(cable.to)]};
        if (line.from == line.to && (cable.from != cable.to || items[start].box == kNoBox)) continue;
        if (diagram.lines.size() == kMaxDrawnCables) {
            ++hidden;
            continue;
        }
        if (diagram.boxes[line.to].frame == line.from) std::swap(line.from, line.to);
        if (diagram.boxes[line.from].frame == line.to) line.look = DiagramLine::Look::bus;
        line.items = {addItem(DraftKind::cable, c, cableName(cable))};
        line.fullLabel = cableFigures(cable);
        if (cable.from == cable.to)
            line.fullLabel = labelled(start < tableRows ? tr("Loopback") : tr("Backplane"), line.fullLabel);
        line.width = line.from == line.to ? 1.5 : 3;
        if (line.look == DiagramLine::Look::cable && line.from != line.to) {
            line.label = cableRate(cable);
            line.width = std::clamp(3.5 + 2.5 * std::log10(cable.bandwidth / 125e6), 2.0, 8.0);
        }
        diagram.lines.push_back(std::move(line));
    }
    if (hidden > 0) diagram.omitted = (diagram.omitted + u' ' + tr("Links not drawn: %1.").arg(countText(hidden))).trimmed();
}

// A bandwidth that many links have is stated once.
void ClusterDraft::thinOutLabels() {
    std::map<QString, int> counts;
    for (const DiagramLine& line : diagram.lines)
        if (!line.label.isEmpty()) ++counts[line.label];
    const auto most = std::ranges::max_element(counts, {}, [](const auto& entry) { return entry.second; });
    if (most == counts.end() || most->second <= kMaxEqualLabels) return;
    for (DiagramLine& line : diagram.lines) {
        if (line.label == most->first) line.label.clear();
        if (line.look == DiagramLine::Look::cable) line.width *= 0.6;
    }
    diagram.legend = tr("most common link outside racks: %1").arg(most->first);
}

// Every position goes into `file`, so that an edit moves nothing but what it is about.
void ClusterDraft::placeBoxes() {
    std::vector<BoxPlacement> placements(diagram.boxes.size());
    for (const DraftItem& item : items)
        if (item.box != kNoBox && item.kind == DraftKind::node) placements[item.box].aside = cluster().nodes[item.index].storage;
    for (const InlinePosition& position : cluster().positions)
        if (const std::size_t box = items[vertexNamed(position.id)].box; box != kNoBox)
            placements[box].given = QPointF(position.x, position.y);
    layOutInTiers(diagram, placements);
    diagram.routeLines();
    if (!diagram.movable) return;
    std::vector<InlinePosition>& positions = clusterOf(file).positions;
    positions.clear();
    for (const DiagramBox& box : diagram.boxes)
        if (box.frame == kNoBox) positions.push_back({items[box.items.front()].name, box.rect.x(), box.rect.y()});
}

void ClusterDraft::judgeRoutes(const Platform& platform) {
    const std::vector<NodeId> apart = disconnectedNodes(platform);
    if (!apart.empty()) {
        QStringList names;
        for (const NodeId node : apart) {
            diagram.boxes[shownIn_[node.index()]].warning = tr("no route to the others");
            if (names.size() < kMaxNamedNodes) names << shortName(platform.node(node).name);
        }
        if (std::cmp_greater(apart.size(), names.size())) names << QStringLiteral("…");
        diagram.sound = false;
        diagram.verdict = apart.size() == 1
                              ? tr("%1 has no route to the other nodes.").arg(names.front())
                              : tr("%1 nodes have no route to the others: %2").arg(countText(apart.size()), listed(names));
        warning = {diagram.verdict,
                   tr("Drag from a node's edge to draw a link, or drag the node into a rack. The cluster can still be saved.")};
        return;
    }
    // Routes come from the source platform, as they do in a run.
    const Platform& routed = scenario->platform ? *scenario->platform : platform;
    diagram.verdict = tr("all nodes are connected");
    if (tableRows < 2 || tableRows > kMaxMeasuredNodes) return;
    std::pair<std::size_t, double> longest;
    for (std::size_t pair = 0; pair < tableRows * tableRows; ++pair) {
        const NodeId from(pair / tableRows), to(pair % tableRows);
        std::vector<LinkId> route;
        if (from == to) continue;
        if (!routed.route(from, to, route)) {
            diagram.sound = false;
            diagram.verdict = tr("the platform declares no route from %1 to %2")
                                  .arg(shortName(items[from.index()].name), shortName(items[to.index()].name));
            return;
        }
        longest = std::max(longest, {route.size(), routed.pathCost(from, to).latency});
    }
    diagram.verdict =
        tr("every node reaches every other; the longest route has %n link(s), %1", nullptr, static_cast<int>(longest.first))
            .arg(secondsText(longest.second));
}

void ClusterDraft::addTotals() {
    double speed = 0, memory = 0;
    std::size_t cores = 0;
    int nodes = 0;
    bool limited = true;
    for (const InlineNode& node : cluster().nodes) {
        if (node.cores == 0) continue;
        ++nodes;
        cores += node.cores;
        speed += node.speed * node.cores;
        memory += node.memory;
        limited = limited && node.memory > 0;
    }
    const auto racks = static_cast<int>(ranges::count(items, DraftKind::rack, &DraftItem::kind));
    diagram.title = tr("%Ln node(s)", nullptr, nodes);
    if (racks > 0) diagram.title = tr("%1 in %n rack(s)", nullptr, racks).arg(diagram.title);
    totals = {{tr("Computes"), quantityText(speed, Dimension::speed)},
              {tr("Cores"), countText(cores)},
              {tr("Memory"), limited ? quantityText(memory, Dimension::memory) : tr("no limit")}};
}

}  // namespace loom

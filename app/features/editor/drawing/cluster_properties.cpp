#include "app/features/editor/drawing/cluster_properties.h"

#include <limits>
#include <unordered_map>

#include "app/features/editor/editor_hooks.h"
#include "app/features/editor/edits/cluster_edits.h"
#include "app/frame/feature.h"
#include "app/text/text.h"
#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/features/jobs/clusters/recorded_platform.h"
#include "core/scenario/cluster/link_graph.h"

namespace loom {

namespace {

constexpr NumberRange kCableRates{Dimension::bandwidth, 1e-6, 1e18};
constexpr NumberRange kFailureIntervals{Dimension::time, 1e-3, 1e9};
constexpr qsizetype kMaxRackChoices = 200;  // with more racks, the name is typed

template <class Number>
DraftProperty nodeNumber(DraftProperty property, const InlinePlatform& cluster, Number InlineNode::*member) {
    property.inTable = true;
    property.get = [&cluster, member](const DraftItem& item) {
        const bool computes =
            item.kind == DraftKind::node && cluster.nodes[item.index].cores > 0 && !cluster.nodes[item.index].person;
        return computes ? QVariant(static_cast<double>(cluster.nodes[item.index].*member)) : QVariant();
    };
    property.set = [member](ScenarioFile& edited, const NamedParts& parts, const QVariant& value) {
        const NameSet wanted = nameSet(parts.vertices);
        for (InlineNode& node : clusterOf(edited).nodes)
            if (wanted.contains(node.id) && !node.person) node.*member = static_cast<Number>(value.toDouble());
        return NamedParts{};
    };
    return property;
}

// The column appears only if some node has GPUs.
DraftProperty nodeGpus(DraftProperty property, const InlinePlatform& cluster) {
    const auto isGpu = [](const AcceleratorInfo& devices) { return devices.kind == "gpu"; };
    property.inTable =
        ranges::any_of(cluster.nodes, [&](const InlineNode& node) { return ranges::any_of(node.accelerators, isGpu); });
    property.get = [&cluster, isGpu](const DraftItem& item) -> QVariant {
        if (item.kind != DraftKind::node || cluster.nodes[item.index].cores == 0 || cluster.nodes[item.index].person) return {};
        const std::vector<AcceleratorInfo>& all = cluster.nodes[item.index].accelerators;
        const auto gpus = ranges::find_if(all, isGpu);
        return gpus == all.end() ? 0.0 : gpus->count;
    };
    property.set = [isGpu](ScenarioFile& edited, const NamedParts& parts, const QVariant& value) {
        const NameSet wanted = nameSet(parts.vertices);
        for (InlineNode& node : clusterOf(edited).nodes) {
            if (!wanted.contains(node.id) || node.person || node.cores == 0) continue;
            if (ranges::none_of(node.accelerators, isGpu)) node.accelerators.push_back({"gpu", 1, kUsualGpuSpeed});
            ranges::find_if(node.accelerators, isGpu)->count = static_cast<std::uint32_t>(value.toDouble());
            ranges::erase_if(node.accelerators, [](const AcceleratorInfo& devices) { return devices.count == 0; });
        }
        return NamedParts{};
    };
    return property;
}

// The named cables, and those of the nodes in the named racks.
NameList cablesIn(const InlinePlatform& cluster, const NamedParts& parts) {
    NameList cables = parts.connections;
    const NameSet racks = nameSet(parts.vertices);
    for (const auto& [node, position] : rackPositions(cluster))
        if (racks.contains(cluster.graph->switches[position.rack].id))
            cables.push_back(cableName(cluster.graph->cables[position.cable]));
    return cables;
}

// Rules that apply to the same node or link add their rates.
class FailureRates {
public:
    template <class Rule>
    FailureRates(const std::vector<Rule>& rules, std::string Rule::*subject) {
        for (const Rule& rule : rules)
            if (isOfSingleParts(rule)) (*rates_)[rule.*subject] += 1 / rule.meanTimeToFailure;
    }
    // The mean time to failure in seconds; 0 if it never fails.
    [[nodiscard]] double meanTime(const std::string& name, bool amongAll) const {
        const double rate = rateOf(name) + (amongAll ? rateOf("*") : 0);
        return rate > 0 ? 1 / rate : 0;
    }

private:
    using Rates = std::unordered_map<std::string, double>;
    [[nodiscard]] double rateOf(const std::string& name) const { return rates_->contains(name) ? rates_->at(name) : 0; }
    std::shared_ptr<Rates> rates_ = std::make_shared<Rates>();
};

void addNodeProperties(const ClusterDraft& draft, std::vector<DraftProperty>& properties) {
    DraftProperty name{.key = "name", .title = ClusterDraft::tr("Name"), .inTable = true, .unique = true};
    name.get = [](const DraftItem& item) { return item.isConnection() ? QVariant() : toQString(item.name); };
    name.set = [](ScenarioFile& edited, const NamedParts& parts, const QVariant& value) {
        return renameInCluster(edited, parts.vertices.front(), value.toString().toStdString());
    };

    DraftProperty rack{.key = "rack",
                       .title = ClusterDraft::tr("Rack"),
                       .none = ClusterDraft::tr("none"),
                       .inTable = true,
                       .choices = {QString()}};
    for (const DraftItem& item : draft.items)
        if (item.kind == DraftKind::rack) rack.choices << toQString(item.name);
    rack.absent = ClusterDraft::tr("none (storage)");
    if (rack.choices.size() > kMaxRackChoices) rack.choices.clear();
    rack.get = [&draft](const DraftItem& item) -> QVariant {
        if (item.kind != DraftKind::node || draft.cluster().nodes[item.index].storage) return {};
        const auto position = draft.positions().find(item.name);
        return position == draft.positions().end() ? QString()
                                                   : toQString(draft.cluster().graph->switches[position->second.rack].id);
    };
    rack.set = [](ScenarioFile& edited, const NamedParts& parts, const QVariant& value) {
        return moveToRack(edited, parts.vertices, value.toString().toStdString());
    };

    DraftProperty fails{.key = "fails",
                        .title = ClusterDraft::tr("Fails every"),
                        .range = kFailureIntervals,
                        .none = ClusterDraft::tr("never"),
                        .inTable = true};
    fails.get = [&draft, rates = FailureRates(draft.file.failures.random, &RandomFailures::nodes)](const DraftItem& item) {
        return item.kind == DraftKind::node ? rates.meanTime(item.name, draft.cluster().nodes[item.index].cores > 0) : QVariant();
    };
    fails.set = [](ScenarioFile& edited, const NamedParts& parts, const QVariant& value) {
        setNodeFailures(edited, parts.vertices, value.toDouble());
        return NamedParts{};
    };

    properties = {
        name,
        rack,
        nodeNumber({"cores", ClusterDraft::tr("Cores"), kCountRange}, draft.cluster(), &InlineNode::cores),
        nodeNumber({"speed", ClusterDraft::tr("Speed of a core"), NumberRange{Dimension::speed, 1e-6, 1e21}}, draft.cluster(),
                   &InlineNode::speed),
        nodeNumber({"memory", ClusterDraft::tr("Memory"), NumberRange{Dimension::memory, 1, 1e21}, ClusterDraft::tr("no limit")},
                   draft.cluster(), &InlineNode::memory),
        fails,
        nodeGpus({"gpus", ClusterDraft::tr("GPUs"), kCountRange, ClusterDraft::tr("none")}, draft.cluster())};

    callEach(typedHooks<EditorHooks, features>(), &EditorHooks::addNodeProperties, draft, properties);
}

void addCableProperties(const ClusterDraft& draft, std::vector<DraftProperty>& properties) {
    // A rack whose cables differ gets NaN, which the form shows as "different".
    const auto add = [&](DraftProperty property, const Function<QVariant(const InlineCable&)>& get,
                         const Function<void(InlineCable&, const QVariant&)>& set) {
        property.get = [&draft, get](const DraftItem& item) {
            const std::vector<const InlineCable*> cables = draft.cablesOf(item);
            const QVariant first = cables.empty() ? QVariant() : get(*cables.front());
            const bool alike = ranges::all_of(cables, [&](const InlineCable* cable) { return get(*cable) == first; });
            return alike ? first : QVariant(std::numeric_limits<double>::quiet_NaN());
        };
        if (set)
            property.set = [set](ScenarioFile& edited, const NamedParts& parts, const QVariant& value) {
                changeCables(edited, cablesIn(clusterOf(edited), parts), [&](InlineCable& cable) { set(cable, value); });
                return NamedParts{};
            };
        properties.push_back(std::move(property));
    };
    add({"bandwidth", ClusterDraft::tr("Bandwidth"), kCableRates}, &InlineCable::bandwidth,
        [](InlineCable& cable, const QVariant& value) { cable.bandwidth = value.toDouble(); });
    add({"latency", ClusterDraft::tr("Latency"), NumberRange{Dimension::time, 0, 1e6}}, &InlineCable::latency,
        [](InlineCable& cable, const QVariant& value) { cable.latency = value.toDouble(); });

    const QStringList directions{ClusterDraft::tr("symmetric"), ClusterDraft::tr("asymmetric"), ClusterDraft::tr("half duplex")};
    const auto directionOf = [directions](const InlineCable& cable) {
        return cable.from == cable.to ? QVariant() : directions[cable.halfDuplex ? 2 : cable.backBandwidth > 0 ? 1 : 0];
    };
    add({.key = "direction", .title = ClusterDraft::tr("Direction"), .choices = directions}, directionOf,
        [directions, directionOf](InlineCable& cable, const QVariant& value) {
            if (value == directionOf(cable)) return;
            cable.halfDuplex = value == directions[2];
            cable.backBandwidth = value == directions[1] ? cable.bandwidth : 0;
        });
    const auto backOf = [](const InlineCable& cable) { return cable.backBandwidth > 0 ? cable.backBandwidth : QVariant(); };
    add({"back", ClusterDraft::tr("Reverse bandwidth"), kCableRates}, backOf, [](InlineCable& cable, const QVariant& value) {
        if (!cable.halfDuplex) cable.backBandwidth = value.toDouble();
    });

    DraftProperty cut{"cut", ClusterDraft::tr("Cut every"), kFailureIntervals, ClusterDraft::tr("never")};
    cut.set = [](ScenarioFile& edited, const NamedParts& parts, const QVariant& value) {
        setCableCuts(edited, cablesIn(clusterOf(edited), parts), value.toDouble());
        return NamedParts{};
    };
    const FailureRates rates(draft.file.failures.randomCuts, &RandomCuts::links);
    add(
        cut, [rates](const InlineCable& cable) { return rates.meanTime(cableLinks(cable).front(), true); }, nullptr);
}

}  // namespace

std::vector<DraftProperty> clusterProperties(const ClusterDraft& draft) {
    std::vector<DraftProperty> properties;
    addNodeProperties(draft, properties);
    addCableProperties(draft, properties);
    return properties;
}

}  // namespace loom

#include "core/features/alerts/results/health_probes.h"

#include <algorithm>

#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/scenario/failures/failures_file.h"
#include "core/scenario/failures/fault_targets.h"

namespace loom {

namespace {

constexpr std::size_t kMonitorVantages = 5;

// A constant error rate over the whole run is not an incident.
std::vector<std::pair<Time, Time>> taskErrorBursts(const FailurePlan& plan) {
    std::vector<std::pair<Time, Time>> bursts;
    for (const TaskErrors& errors : plan.taskErrors)
        if (errors.of.at > Time::zero() || !errors.of.duration.isNever())
            bursts.emplace_back(errors.of.at, errors.of.at + errors.of.duration);
    return bursts;
}

double oneIf(bool condition) { return condition ? 1 : 0; }

}  // namespace

std::vector<Time> unrecordedFaultTimes(const Scenario& scenario) {
    std::vector<Time> times;
    for (const auto& [from, until] : taskErrorBursts(settledFailures(scenario))) times.insert(times.end(), {from, until});
    std::ranges::sort(times);
    return times;
}

HealthProbes::HealthProbes(const Scenario& scenario, const AlertPlan& plan, Sight sight)
    : scenario_(scenario),
      platform_(*scenario.platform),
      sight_(sight),
      host_(plan.spec.on.empty() || sight == Sight::truth ? NodeId::none() : platform_.find(plan.spec.on)),
      nodes_(platform_.nodeCount()),
      links_(platform_),
      schedulersDown_(std::max<std::size_t>(1, scenario.members.size())),
      cutOff_(nodes_.size()) {
    FailurePlan failures = settledFailures(scenario);
    for (const auto& [from, until] : taskErrorBursts(failures))
        faults_.push_back({{{"burst", std::to_string(faults_.size() + 1)}, {"kind", "errors"}}, from, until});
    partitions_ = std::move(failures.partitions);
}

void HealthProbes::setFault(const char* kind, std::uint64_t number, bool present, const promql::Labels& labels) {
    if (sight_ != Sight::truth || (!present && !faultPlaces_.contains({kind, number}))) return;
    const auto [place, added] = faultPlaces_.try_emplace({kind, number}, faults_.size());
    if (added) {
        faults_.push_back({labels, Time::zero(), Time::never()});
        promql::setLabel(faults_.back().labels, "kind", kind);
    }
    faults_[place->second].until = present ? Time::never() : Time::zero();
}

bool HealthProbes::read(const Record& record) {
    if (record.kind == RecordKind::schedulerUp || record.kind == RecordKind::schedulerDown) {
        if (record.subject < schedulersDown_.size()) schedulersDown_[record.subject] = record.kind == RecordKind::schedulerDown;
        return true;
    }
    return rowOf(record.kind).subject == Noun::node ? readNode(record) : readNetwork(record);
}

bool HealthProbes::readNode(const Record& record) {
    const NodeId id(record.subject);
    NodeHealth& node = nodes_[id.index()];
    const auto reason = static_cast<Reason>(record.a);
    switch (record.kind) {
        case RecordKind::nodeDown:
        case RecordKind::nodeUp:
            node.up = record.kind == RecordKind::nodeUp;
            node.listed = node.up || reason != Reason::scaledIn;
            node.cordoned = false;
            cutOffKnown_ = cutOffKnown_ && linksDown_.empty();
            setFault("crash", id.value, !node.up && node.listed && reason != Reason::alerted, labelsOfNode(platform_, id));
            return true;
        case RecordKind::nodePaused:
        case RecordKind::nodeResumed:
            node.paused = record.kind == RecordKind::nodePaused;
            setFault("pause", id.value, node.paused, labelsOfNode(platform_, id));
            return true;
        case RecordKind::nodeSpeed:
            node.speed = record.a / 1e6;
            setFault("slow", id.value, node.speed < 1 && !node.paused, labelsOfNode(platform_, id));
            return true;
        case RecordKind::nodeCordoned:
            node.cordoned = reason != Reason::none;
            return true;
        case RecordKind::nodeSuspected:
        case RecordKind::nodeCleared:
            node.suspected = record.kind == RecordKind::nodeSuspected;
            return true;
        case RecordKind::diskDown:
        case RecordKind::diskUp: {
            disksDown_.erase({id, record.a});
            if (record.kind == RecordKind::diskDown) disksDown_.emplace(id, record.a);
            const auto first = disksDown_.lower_bound({id, 0});
            setFault("disk", id.value, first != disksDown_.end() && first->first == id, labelsOfNode(platform_, id));
            return true;
        }
        default:
            return false;
    }
}

bool HealthProbes::readNetwork(const Record& record) {
    const RecordKind kind = record.kind;
    if (kind == RecordKind::linkRate) {
        links_.add(record.link());
        linkRates_[record.link()] = record.a / 1e6;
        return true;
    }
    if (kind == RecordKind::linkDown || kind == RecordKind::linkUp) {
        links_.add(record.link());
        linksDown_.erase(record.link());
        if (kind == RecordKind::linkDown) linksDown_.insert(record.link());
        setFault("cut", record.subject, kind == RecordKind::linkDown, {{"link", platform_.link(record.link()).name}});
    } else if ((kind == RecordKind::partitionBegin || kind == RecordKind::partitionEnd) && record.subject < partitions_.size()) {
        partitioned_.erase(record.subject);
        if (kind == RecordKind::partitionBegin) partitioned_.insert(record.subject);
        setFault("partition", record.subject, kind == RecordKind::partitionBegin,
                 {{"partition", std::to_string(record.subject + 1)}});
    } else {
        return false;
    }
    cutOffKnown_ = false;
    return true;
}

// A scrape needs a route in both directions.
std::vector<bool> HealthProbes::unreachableFrom(NodeId vantage) const {
    std::vector<bool> unreachable(nodes_.size());
    std::vector<LinkId> way;
    for (std::size_t n = 0; n < nodes_.size(); ++n) {
        if (NodeId(n) == vantage) continue;
        way.clear();
        platform_.route(vantage, NodeId(n), way);
        platform_.route(NodeId(n), vantage, way);
        unreachable[n] = ranges::any_of(way, [this](LinkId link) { return linksDown_.contains(link); });
    }
    return unreachable;
}

// A monitor beside the cluster is on the larger side of whatever divides it: with the largest group of a partition, and where
// links are cut with that one of a few nodes which reaches most.
void HealthProbes::findCutOff() {
    cutOffKnown_ = true;
    cutOff_.assign(nodes_.size(), !linksDown_.empty());
    const std::size_t vantages = linksDown_.empty() ? 0 : host_.valid() ? 1 : std::min(kMonitorVantages, nodes_.size());
    for (std::size_t v = 0; v < vantages; ++v) {
        std::vector<bool> seen = unreachableFrom(host_.valid() ? host_ : NodeId(v * nodes_.size() / vantages));
        if (ranges::count(seen, true) < ranges::count(cutOff_, true)) cutOff_ = std::move(seen);
    }
    for (const std::uint32_t index : partitioned_) {
        const std::vector<std::vector<NodeId>> groups = partitionGroups(partitions_[index], platform_);
        const auto own = host_.valid()
                             ? ranges::find_if(groups, [this](const auto& group) { return ranges::count(group, host_) > 0; })
                             : std::ranges::max_element(groups, {}, [](const auto& group) { return group.size(); });
        for (auto group = groups.begin(); own != groups.end() && group != groups.end(); ++group) {
            if (group == own || (partitions_[index].oneWay && own != groups.begin() && group != groups.begin())) continue;
            for (const NodeId node : *group) cutOff_[node.index()] = true;
        }
    }
}

bool HealthProbes::answers(NodeId node) {
    const NodeHealth& health = nodes_[node.index()];
    if (!health.up || sight_ == Sight::truth) return health.up;
    if (!cutOffKnown_) findCutOff();
    return !health.paused && !cutOff_[node.index()];
}

bool HealthProbes::monitorWorks() const { return !host_.valid() || (nodes_[host_.index()].up && !nodes_[host_.index()].paused); }

double HealthProbes::countNodes(bool up) const {
    double count = 0;
    for (std::size_t n = 0; n < nodes_.size(); ++n)
        count += oneIf(nodes_[n].listed && nodes_[n].up == up && platform_.computes(NodeId(n)));
    return count;
}

Probe HealthProbes::ofListedNodes(Function<Reading(NodeId)> value) const {
    Probe probe = probeOfNodes(platform_, [this, value = std::move(value)](NodeId node, Time) {
        return nodes_[node.index()].listed ? value(node) : std::nullopt;
    });
    probe.target = nullptr;
    return probe;
}

// A node that lists no disks has one.
Probe HealthProbes::ofDisks() {
    disks_.clear();
    for (std::size_t n = 0; n < nodes_.size(); ++n)
        for (std::uint32_t disk = 0; disk < std::max<std::size_t>(1, platform_.node(NodeId(n)).disks.size()); ++disk)
            disks_.emplace_back(NodeId(n), disk);
    const auto labels = [this](std::size_t i) {
        const auto [node, disk] = disks_[i];
        const std::vector<DiskInfo>& listed = platform_.node(node).disks;
        promql::Labels all = labelsOfNode(platform_, node);
        promql::setLabel(all, "disk", listed.empty() || listed[disk].name.empty() ? std::to_string(disk) : listed[disk].name);
        return all;
    };
    return {[this] { return disks_.size(); }, labels,
            [this](std::size_t i, Time) { return oneIf(!disksDown_.contains(disks_[i])); },
            [this](std::size_t i) { return disks_[i].first; }};
}

Probe HealthProbes::probe(std::string_view name) {
    if (name == "up") return ofListedNodes([this](NodeId node) { return oneIf(answers(node)); });
    if (name == "nodes_up" || name == "nodes_down")
        return probeOfCluster([this, up = name == "nodes_up"] { return countNodes(up); });
    if (name == "node_speed") return probeOfNodes(platform_, [this](NodeId node, Time) { return nodes_[node.index()].speed; });
    if (name == "node_cordoned") return ofListedNodes([this](NodeId node) { return oneIf(nodes_[node.index()].cordoned); });
    if (name == "node_suspected") return ofListedNodes([this](NodeId node) { return oneIf(nodes_[node.index()].suspected); });
    if (name == "node_disk_up") return ofDisks();
    if (name == "link_up") return links_.probe([this](LinkId link) { return oneIf(!linksDown_.contains(link)); });
    if (name == "link_capacity")
        return links_.probe([this](LinkId link) { return linkRates_.contains(link) ? linkRates_.at(link) : 1.0; });
    if (name == "scheduler_up")
        return {[this] { return schedulersDown_.size(); }, [this](std::size_t i) { return labelsOfWorkload(scenario_, i); },
                [this](std::size_t i, Time) { return oneIf(!schedulersDown_[i]); }};
    return {
        [this] { return faults_.size(); }, [this](std::size_t i) { return faults_[i].labels; },
        [this](std::size_t i, Time now) { return faults_[i].from <= now && now < faults_[i].until ? Reading(1) : std::nullopt; }};
}

}  // namespace loom

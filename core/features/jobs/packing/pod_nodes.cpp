#include "core/features/jobs/packing/pod_nodes.h"

#include <array>
#include <cmath>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/jobs/clusters/kubernetes.h"
#include "core/io/text/lines.h"

namespace loom {
namespace {

constexpr double kUsualMaxPods = 110;  // the kubelet's default
constexpr double kLeastAssumedCores = 4, kAssumedGibOfCore = 4;

// From k8s.io/api/core/v1/well_known_taints.go, the cluster autoscaler and Karpenter.
constexpr std::string_view kTaintsOfState[]{"node.kubernetes.io/not-ready",           "node.kubernetes.io/unreachable",
                                            "node.kubernetes.io/unschedulable",       "node.kubernetes.io/memory-pressure",
                                            "node.kubernetes.io/disk-pressure",       "node.kubernetes.io/pid-pressure",
                                            "node.kubernetes.io/network-unavailable", "node.kubernetes.io/out-of-service",
                                            "ToBeDeletedByClusterAutoscaler",         "karpenter.sh/disrupted"};

std::string_view instanceOf(const PodNode& node) {
    return firstLabel(node.labels, {"node.kubernetes.io/instance-type", "beta.kubernetes.io/instance-type"});
}

class PodNodeReader {
public:
    explicit PodNodeReader(const PodDemand& demand) : demand_(demand) {}

    Result<PodNodes> read(const NodesOfPods& source) {
        for (const TreeValue& node : source.listed) addListedNode(node);
        if (error_) return error_->in(source.file);
        if (source.platform != nullptr) addNodesOf(*source.platform);
        if (nodes_.empty()) assumeNodes();
        PodNodes made{{}, nameTypes(), {}};
        made.typeSizes.resize(made.typeNames.size());
        for (const PodNode& node : nodes_) made.typeSizes[node.type] = sizeOf(node);
        for (const InstanceType& offer : source.offers) addOffer(offer, made);
        made.all.insert(made.all.begin(), nodes_.begin(), nodes_.end());
        for (PodNode& node : made.all)
            for (const std::size_t r : {kPodCpu, kPodMemory})
                node.allocatable[r] = std::floor(node.allocatable[r] * source.usableShare);
        return made;
    }

private:
    [[nodiscard]] InstanceType sizeOf(const PodNode& node) const {
        const double memory = node.allocatable[kPodMemory] + node.reserved[kPodMemory];
        InstanceType size{std::string(instanceOf(node)),
                          static_cast<std::uint32_t>(
                              std::clamp(std::ceil((node.allocatable[kPodCpu] + node.reserved[kPodCpu]) / 1000), 1.0, 1e6)),
                          0, memory < kUnlimitedAmount ? memory : 0};
        for (std::size_t r = 0; r < demand_.resources.size(); ++r)
            if (demand_.resources[r].ends_with(".com/gpu"))
                size.gpus += static_cast<std::uint32_t>(std::min(1e4, node.allocatable[r]));
        return size;
    }

    // One node for each type and zone of today's. It reserves as much as that one, and has its memory for each core unless the
    // offer states some.
    void addOffer(const InstanceType& offer, PodNodes& made) const {
        const auto isAlike = [&](const PodNode& node) {
            return !node.isControlPlane && (sizeOf(node).gpus > 0) == (offer.gpus > 0);
        };
        const bool hasAlike = ranges::any_of(nodes_, isAlike);
        std::set<std::pair<std::uint32_t, std::string_view>> seen;
        std::set<std::string_view> zonesWithAlike;
        for (const PodNode& own : nodes_)
            if (isAlike(own)) zonesWithAlike.insert(zoneLabelOf(own.labels));
        for (const PodNode& there : nodes_) {
            // A zone without such a node gets a copy of one from elsewhere.
            const bool borrows = hasAlike && !zonesWithAlike.contains(zoneLabelOf(there.labels));
            const PodNode& own = borrows ? *ranges::find_if(nodes_, isAlike) : there;
            if (there.isControlPlane || (hasAlike && !isAlike(own)) || !seen.emplace(own.type, zoneLabelOf(there.labels)).second)
                continue;
            PodNode& node = made.all.emplace_back(own);
            for (const auto& [key, value] : there.labels)
                if (key.ends_with("/zone")) node.labels[key] = value;
            const InstanceType size = sizeOf(own);
            const double memory = offer.memory > 0 ? offer.memory : size.memory / size.cores * offer.cores;
            node.allocatable[kPodCpu] = std::max(0.0, 1000.0 * offer.cores - own.reserved[kPodCpu]);
            node.allocatable[kPodMemory] = memory > 0 ? std::max(0.0, memory - own.reserved[kPodMemory]) : kUnlimitedAmount;
            for (std::size_t r = 0; r < demand_.resources.size(); ++r)
                if (demand_.resources[r].ends_with(".com/gpu") && (size.gpus == 0 || own.allocatable[r] > 0))
                    node.allocatable[r] = offer.gpus;
            node.labels["node.kubernetes.io/instance-type"] = offer.name;
            std::tie(node.name, node.isUsable, node.type) =
                std::tuple("", false, static_cast<std::uint32_t>(made.typeNames.size()));
        }
        made.typeNames.push_back(offer.name);
        made.typeSizes.push_back(offer);
    }

    // Taints that tell of a node's state pass, and a new node does not have them.
    void addListedNode(TreeValue object) {
        PodNode node{object["metadata"]["name"].text(), {}, !isKubernetesNodeDown(object), false, kubernetesLabelsOf(object)};
        const TreeValue has = object["status"][object["status"]["allocatable"] ? "allocatable" : "capacity"];
        for (const std::string_view resource : demand_.resources)
            node.allocatable.push_back(
                podAmountIn(has, resource, node.name, error_).value_or(resource == "pods" ? kUsualMaxPods : 0));
        if (!error_ && !(has["cpu"] && has["memory"]))
            error_ = failure("node %1 states no allocatable cpu and memory", {shown(node.name)});
        for (const std::size_t r : {kPodCpu, kPodMemory})
            node.reserved[r] =
                std::max(0.0, podAmountIn(object["status"]["capacity"], demand_.resources[r], node.name, error_).value_or(0) -
                                  node.allocatable[r]);
        node.labels[kNodeNameField] = node.name;
        node.labels.try_emplace(kHostnameLabel, node.name);
        for (const TreeValue& taint : object["spec"]["taints"].items()) {
            if (taint["effect"].text() == "PreferNoSchedule") continue;
            const std::string_view key = taint["key"].text();
            if (ranges::count(kTaintsOfState, key) > 0)
                node.isUsable = false;
            else
                node.taints.push_back(taint);
            node.isControlPlane = node.isControlPlane || ranges::count(kControlPlaneRoles, key) > 0;
        }
        nodes_.push_back(std::move(node));
    }

    // Such a node has no limit on what is neither a common resource nor a device.
    [[nodiscard]] PodAmounts plainAllocatable(double cores, double memory, double pods, const PodAmounts& devices) const {
        PodAmounts has{1000 * cores, memory, pods};
        for (std::size_t r = has.size(); r < demand_.resources.size(); ++r)
            has.push_back(demand_.isDevice(r) ? devices[r] : kUnlimitedAmount);
        return has;
    }

    void addNodesOf(const Platform& platform) {
        for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
            const NodeInfo& node = platform.node(NodeId(n));
            PodAmounts devices(demand_.resources.size());
            for (const AcceleratorInfo& each : node.accelerators)
                for (std::size_t r = 0; r < devices.size(); ++r)
                    devices[r] += demand_.resources[r].ends_with(".com/" + each.kind) ? each.count : 0;
            if (node.cores > 0)
                nodes_.push_back({node.name, plainAllocatable(node.cores, node.memory > 0 ? node.memory : kUnlimitedAmount,
                                                              kUsualMaxPods, devices)});
        }
    }

    // One type without devices and one with them. Each holds the fullest of today's nodes, and any pod beside all daemons.
    void assumeNodes() {
        const auto hasDevices = [&](const PodAmounts& load) {
            for (std::size_t r = 0; r < load.size(); ++r)
                if (demand_.isDevice(r) && load[r] > 0) return true;
            return false;
        };
        std::map<bool, PodAmounts> needs;
        for (const PodDemand::Pod& pod : demand_.pods) raiseEach(needs[hasDevices(pod.shape.request)], pod.shape.request);
        for (auto& [withDevices, need] : needs)
            for (const auto& [name, daemon] : demand_.daemons)
                for (std::size_t r = 0; r < kCommonPodResources; ++r) need[r] += daemon.largest.request[r];
        for (const auto& [name, load] : demand_.loads) raiseEach(needs[hasDevices(load)], load);
        for (auto& [withDevices, need] : needs) {
            double cores = kLeastAssumedCores;
            while (1000 * cores < need[kPodCpu]) cores *= 2;
            double memory = cores * kAssumedGibOfCore * kBytesOfGib;
            while (memory < need[kPodMemory]) memory *= 2;
            need = plainAllocatable(cores, memory, std::max(kUsualMaxPods, need[kPodSlots]), need);
            nodes_.push_back({{}, need, false});
        }
        for (const auto& [name, load] : demand_.loads) nodes_.push_back({name, needs[hasDevices(load)]});
    }

    [[nodiscard]] std::string sizeText(const PodNode& node) const {
        std::string text = cpuAndMemoryText(node.allocatable);
        for (std::size_t r = 0; r < demand_.resources.size(); ++r)
            if (demand_.isDevice(r) && node.allocatable[r] > 0)
                text += '/' + formatNumber(node.allocatable[r]) + ' ' + std::string(demand_.resources[r]);
        return text;
    }

    // A type is named by its instance type or size, and by the taints, pools and selected labels in which nodes differ.
    std::vector<std::string> nameTypes() {
        std::set<std::string_view> keys{"agentpool", "cloud.google.com/gke-nodepool", "eks.amazonaws.com/nodegroup",
                                        "karpenter.sh/nodepool"};
        std::set<std::uint32_t> used;
        for (const PodDemand::Pod& pod : demand_.pods)
            if (used.insert(pod.shape.rule).second) demand_.rules[pod.shape.rule].addLabelKeys(keys);
        ranges::erase_if(keys, [&](std::string_view key) {
            return key == kHostnameLabel || key == kNodeNameField || key.ends_with("/zone") || key.ends_with("/instance-type") ||
                   ranges::all_of(nodes_, [&](const PodNode& node) {
                       return node.labels.contains(key) == nodes_[0].labels.contains(key) &&
                              firstLabel(node.labels, {key}) == firstLabel(nodes_[0].labels, {key});
                   });
        });
        std::map<std::string_view, std::set<std::string>> sizes;
        for (const PodNode& node : nodes_) sizes[instanceOf(node)].insert(sizeText(node));
        std::map<std::string, std::uint32_t> types;
        for (PodNode& node : nodes_) {
            std::vector<std::string> words{std::string(instanceOf(node))};
            if (words[0].empty() || sizes[instanceOf(node)].size() > 1) words.push_back(sizeText(node));
            for (const std::string_view key : keys)
                if (node.labels.contains(key))
                    words.push_back(joinTexts(std::array{key.substr(key.rfind('/') + 1), node.labels[key]},
                                              node.labels[key].empty() ? "" : "="));
            for (const TreeValue& taint : node.taints)
                words.push_back(joinTexts(std::array{taint["key"].text(), taint["effect"].text()}, ":"));
            node.type = numberIn(types, joinTexts(words, " "));
        }
        return keysByNumber(types);
    }

    const PodDemand& demand_;
    std::vector<PodNode> nodes_;
    std::optional<Error> error_;
};

}  // namespace

Result<PodNodes> podNodesOf(const NodesOfPods& source, const PodDemand& demand) { return PodNodeReader(demand).read(source); }

std::string cpuAndMemoryText(const PodAmounts& amounts) {
    const double gib = amounts[kPodMemory] / kBytesOfGib;
    const std::string cpu = formatNumber(amounts[kPodCpu] / 1000, 9) + " CPU";
    return amounts[kPodMemory] >= kUnlimitedAmount
               ? cpu
               : cpu + '/' + (gib < 10 ? formatNumber(gib, 2) : formatNumber(std::round(gib), 9)) + " GiB";
}

}  // namespace loom

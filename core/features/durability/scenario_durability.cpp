#include "core/features/durability/scenario_durability.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <string_view>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/storage/storage_layout.h"
#include "core/scenario/failures/failures_file.h"
#include "core/scenario/failures/fault_targets.h"

namespace loom {

namespace {

class DurabilityOfScenario {
public:
    explicit DurabilityOfScenario(const Scenario& scenario)
        : scenario_(&scenario), plan_(settledFailures(scenario)), targets_(plan_, *scenario.platform) {}

    ScenarioDurability read() {
        const StorageLayout* store = scenario_->part<StorageLayout>() && scenario_->part<StorageLayout>()->fileSystem
                                         ? scenario_->part<StorageLayout>().get()
                                         : nullptr;
        readNodes(store);
        if (store != nullptr)
            readFileSystem(*store, *store->fileSystem);
        else
            note(Message("The scenario has no file system, so its nodes are taken to keep the data."));
        for (const RandomFailures& rule : plan_.random) readRule(rule);
        if (nodeLosses_ > 0)
            setTime("mttf", nodes() / nodeLosses_);
        else
            note(Message("No random failure of the scenario destroys a node's data."));
        if (rackLosses_ > 0) setTime("rack-mttf", racks_ / rackLosses_);
        if (nodesAway_ > 0) set("down", std::min(1.0, nodesAway_ / nodes()));
        if (racksAway_ > 0) set("rack-down", std::min(1.0, racksAway_ / racks_));
        if (burst_ > 0) set("burst", std::min(0.5, burst_ / nodeLosses_));
        readCrashes();
        return known_;
    }

private:
    [[nodiscard]] double nodes() const { return static_cast<double>(dataNodes_.size()); }
    [[nodiscard]] bool keepsData(const FaultTarget& target) const {
        return ranges::any_of(target.nodes, [&](NodeId node) { return dataNodes_.contains(node); });
    }
    void set(std::string_view key, double value) { known_.keys.set(key, formatNumber(value, 12)); }
    // Writes the value with a unit if that loses no precision.
    void setQuantity(std::string_view key, double value, Dimension dimension) {
        const std::string text = formatQuantity(value, dimension);
        const Result<double> back = parseQuantity(text, dimension);
        if (back && std::fabs(*back - value) <= 1e-9 * value)
            known_.keys.set(key, text);
        else
            set(key, value);
    }
    void setTime(std::string_view key, double seconds) { setQuantity(key, seconds, Dimension::time); }
    void note(const Message& sentence) { addOnce(known_.notes, sentence); }
    std::vector<FaultTarget> hit(FaultScope scope, const std::string& names) {
        Result<std::vector<FaultTarget>> found = targets_.find(scope, names);
        if (!found) return {};
        ranges::erase_if(*found, [&](const FaultTarget& target) { return !keepsData(target); });
        return std::move(*found);
    }

    void readNodes(const StorageLayout* store) {
        const Platform& platform = *scenario_->platform;
        if (store != nullptr) dataNodes_.insert(store->dataNodes.begin(), store->dataNodes.end());
        for (std::size_t node = 0; store == nullptr && node < platform.nodeCount(); ++node)
            if (platform.computes(NodeId(node))) dataNodes_.insert(NodeId(node));
        std::map<std::string_view, std::uint32_t> racks;
        for (const NodeId node : dataNodes_)
            known_.rackOfNode.push_back(
                racks.try_emplace(platform.node(node).group, static_cast<std::uint32_t>(racks.size())).first->second);
        racks_ = static_cast<double>(racks.size());
        set("nodes", nodes());
        set("racks", racks_);
        known_.keys.set("seed", std::to_string(scenario_->file.seed % 9'000'000'000'000'000U));
    }

    void readFileSystem(const StorageLayout& store, const FileSystemSettings& settings) {
        known_.layout = DataLayout{{settings.needed, settings.width - settings.needed}, settings.placement};
        wipes_ = settings.crashWipes;
        double bytes = 0;
        for (const StoredFile& file : store.files) bytes += file.bytes;
        const double blocks = static_cast<double>(store.blockCount()) * settings.needed;
        // Small files have small blocks.
        setQuantity("block", bytes >= 1 ? std::max(1.0, std::ceil(bytes / blocks)) : settings.block, Dimension::bytes);
        if (bytes >= 1) set("blocks", blocks);
        setTime("detection", settings.dead.seconds());
        set("streams", settings.streams);
        // A node's streams share its link and its disk.
        const NodeId first = *dataNodes_.begin();
        double bandwidth = scenario_->platform->pathCost(first, *dataNodes_.rbegin()).bandwidth;
        if (const auto& disks = scenario_->platform->node(first).disks; !disks.empty())
            bandwidth = std::min({bandwidth, disks.front().readBandwidth, disks.front().writeBandwidth});
        const double rate = std::min(bandwidth / settings.streams, settings.rate > 0 ? settings.rate : bandwidth);
        if (rate >= 1 && rate <= 1e15) setQuantity("rate", rate, Dimension::bandwidth);
        if (settings.work == 0) {
            set("repair", 1e15);
            note(Message("The file system repairs nothing."));
        }
    }

    void readRule(const RandomFailures& rule) {
        const auto count = static_cast<double>(hit(rule.scope, rule.nodes).size());
        if (count == 0) return;
        if (rule.scope == FaultScope::region || rule.scope == FaultScope::domain)
            return note(Message("Failures of regions and domains are left out."));
        const bool destroys = rule.scope == FaultScope::disk || rule.meanTimeToRepair == 0 || wipes_,
                   ofRacks = rule.scope == FaultScope::rack;
        if (destroys) (ofRacks ? rackLosses_ : nodeLosses_) += count / rule.meanTimeToFailure;
        if (rule.scope != FaultScope::disk)
            (ofRacks ? racksAway_ : nodesAway_) +=
                count * rule.meanTimeToRepair / (rule.meanTimeToFailure + rule.meanTimeToRepair);
        if (rule.distributions.up.name != "exponential")
            note(Message("Times between failures are taken as exponential, with the scenario's means."));
        if (rule.burst.chance == 0) return;
        if (destroys && !ofRacks && (rule.burst.everywhere || racks_ == 1))
            burst_ += rule.burst.chance * count / rule.meanTimeToFailure;
        else
            note(Message("Bursts within a rack, of racks, or of failures that destroy nothing are left out."));
    }

    // The instant at which most data nodes are destroyed becomes the event that is asked about.
    void readCrashes() {
        struct Instant {
            std::set<std::string> racks;
            std::set<NodeId> nodes;  // those of the racks too
        };
        std::map<Time, Instant> instants;
        for (const NodeCrash& crash : plan_.crashes) {
            if (crash.scope != FaultScope::disk && crash.repair != Time::never() && !wipes_) continue;
            for (const FaultTarget& target : hit(crash.scope, crash.node))
                for (const NodeId node : target.nodes) {
                    if (!dataNodes_.contains(node)) continue;
                    instants[crash.at].nodes.insert(node);
                    if (crash.scope == FaultScope::rack) instants[crash.at].racks.insert(scenario_->platform->node(node).group);
                }
        }
        if (instants.empty()) return;
        const Instant& worst =
            std::ranges::max_element(instants, {}, [](const auto& each) { return each.second.nodes.size(); })->second;
        const auto single = [&](NodeId node) { return !worst.racks.contains(scenario_->platform->node(node).group); };
        set("lose-racks", static_cast<double>(worst.racks.size()));
        set("lose-nodes", static_cast<double>(ranges::count_if(worst.nodes, single)));
    }

    const Scenario* scenario_;
    FailurePlan plan_;
    FaultTargets targets_;
    ScenarioDurability known_;
    std::set<NodeId> dataNodes_;
    double racks_ = 1;
    bool wipes_ = false;
    double nodeLosses_ = 0, rackLosses_ = 0;  // per second, over all nodes
    double burst_ = 0;                        // sum over the rules of burst probability times node losses per second
    double nodesAway_ = 0, racksAway_ = 0;    // mean number that are down
};

}  // namespace

ScenarioDurability scenarioDurability(const Scenario& scenario) { return DurabilityOfScenario(scenario).read(); }

}  // namespace loom

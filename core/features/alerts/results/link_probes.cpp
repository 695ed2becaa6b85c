// Transfers of data and of blocks, by link and by node. Records tell when a transfer begins and ends, not its rate.
#include <algorithm>
#include <limits>
#include <map>
#include <utility>

#include "core/features/alerts/results/probes.h"
#include "core/features/storage/storage_layout.h"
#include "core/model/record/storage_records.h"
#include "core/systems/system_flows.h"

namespace loom {

namespace {

class LinkProbes final : public ProbeSet {
public:
    explicit LinkProbes(const Scenario& scenario)
        : scenario_(scenario), platform_(*scenario.platform), listed_(platform_), nodes_(platform_.nodeCount()) {}

    bool read(const Record& record) override {
        const RecordKind kind = record.kind;
        const StorageLayout* store = scenario_.part<StorageLayout>().get();
        const bool hasBlocks = store != nullptr && store->fileSystem;
        if (const std::optional<SystemFlow> flow = flows_.read(record)) {
            move(record, kind == RecordKind::flowBegin, flow->arrived ? flow->bytes : 0);
        } else if (kind == RecordKind::transferBegin || kind == RecordKind::transferEnd || kind == RecordKind::transferLost) {
            if (hasBlocks && record.extra == kReadFromStore) return false;
            move(record, kind == RecordKind::transferBegin,
                 kind == RecordKind::transferEnd ? scenario_.graph->dataBytes(record.data()) : 0);
        } else if (kind == RecordKind::blockFlow && hasBlocks && record.subject < store->blockCount()) {
            move(record, flowStepOf(record) == FlowStep::begins,
                 flowStepOf(record) == FlowStep::ends ? store->copyBytes(record.subject) : 0);
        } else if (kind == RecordKind::linkRate) {
            links_[record.link()].share = record.a / 1e6;
        } else if (kind == RecordKind::linkDown || kind == RecordKind::linkUp) {
            links_[record.link()].up = kind == RecordKind::linkUp;
        } else if (kind == RecordKind::nodeDown) {
            nodes_[record.subject] = {};
        } else {
            return false;
        }
        loadsKnown_ = false;
        return true;
    }

    Probe probe(std::string_view name) override {
        if (name == "link_transfers") return listed_.probe([this](LinkId link) { return links_[link].transfers; });
        if (name == "link_bytes_total") return listed_.probe([this](LinkId link) { return links_[link].bytes; });
        if (name == "link_utilisation") return listed_.probe([this](LinkId link) { return utilisation(link); });
        const auto bytes = name == "node_receive_bytes_total" ? &Traffic::received : &Traffic::sent;
        return probeOfNodes(platform_, [this, bytes](NodeId node, Time) { return nodes_[node.index()].*bytes; });
    }

private:
    struct Tally {
        double transfers = 0, bytes = 0;
        double share = 1;  // of its nominal bandwidth
        bool up = true;
        double load = 0;  // B/s
    };
    struct Traffic {
        double sent = 0, received = 0;
    };
    struct ActiveRoute {
        std::vector<LinkId> links;
        double transfers = 0;
    };

    void move(const Record& record, bool begins, double arrived) {
        if (record.a == record.b) return;
        const auto [place, added] = routes_.try_emplace({record.a, record.b});
        ActiveRoute& route = place->second;
        if (added && begins) platform_.routeAt(record.from(), record.to(), record.time, route.links);
        for (const LinkId link : route.links) {
            listed_.add(link);
            Tally& tally = links_[link];
            tally.transfers += begins ? 1 : -1;
            tally.bytes += arrived;
        }
        nodes_[record.a].sent += arrived;
        nodes_[record.b].received += arrived;
        route.transfers += begins ? 1 : -1;
        if (route.transfers <= 0) routes_.erase(place);
    }

    double bandwidth(LinkId link) { return links_[link].up ? platform_.link(link).bandwidth * links_[link].share : 0; }

    // A transfer's rate is its smallest equal share of any link on its route.
    double utilisation(LinkId id) {
        if (!std::exchange(loadsKnown_, true)) {
            for (auto& [link, tally] : links_) tally.load = 0;
            for (const auto& [ends, route] : routes_) {
                double rate = std::numeric_limits<double>::infinity();
                for (const LinkId link : route.links)
                    rate = std::min(
                        rate, bandwidth(link) / (platform_.link(link).sharing == Sharing::shared ? links_[link].transfers : 1));
                for (const LinkId link : route.links) links_[link].load += rate * route.transfers;
            }
        }
        return bandwidth(id) > 0 ? std::min(1.0, links_[id].load / bandwidth(id)) : 0;
    }

    const Scenario& scenario_;
    const Platform& platform_;
    ListedLinks listed_;
    std::map<LinkId, Tally> links_;
    std::vector<Traffic> nodes_;
    std::map<std::pair<std::uint32_t, std::uint32_t>, ActiveRoute> routes_;  // with transfers under way, by their ends
    bool loadsKnown_ = true;
    FlowReader flows_;
};

}  // namespace

std::unique_ptr<ProbeSet> makeLinkProbes(const Scenario& scenario) { return std::make_unique<LinkProbes>(scenario); }

}  // namespace loom

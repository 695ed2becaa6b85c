// What the nodes keep: data of tasks, and the blocks of a file system.
#include <algorithm>
#include <cmath>

#include "core/features/alerts/results/probes.h"
#include "core/features/storage/storage_layout.h"
#include "core/features/storage/storage_state.h"
#include "core/results/trace/data_copies.h"

namespace loom {

namespace {

class StorageProbes final : public ProbeSet {
public:
    explicit StorageProbes(const Scenario& scenario)
        : graph_(*scenario.graph),
          platform_(*scenario.platform),
          layout_(scenario.part<StorageLayout>().get()),
          copies_(graph_, platform_.nodeCount()),
          dataBytes_(platform_.nodeCount()) {
        if (layout_ != nullptr && layout_->fileSystem) blocks_.emplace(*layout_);
    }

    bool read(const Record& record) override {
        if (blocks_) blocks_->read(record);
        switch (record.kind) {
            case RecordKind::dataInitial:
                copies_.placeInitially(record.data(), record.node());
                dataBytes_[record.a] += graph_.dataBytes(record.data());
                return true;
            case RecordKind::computeEnd:
                for (const DataId data : graph_.outputs(record.task())) keep(data, record.node());
                return true;
            case RecordKind::transferEnd:
                keep(record.data(), record.to());
                return true;
            case RecordKind::dataLost:
                if (copies_.on(record.data(), record.node()))
                    dataBytes_[record.a] = std::max(0.0, dataBytes_[record.a] - graph_.dataBytes(record.data()));
                copies_.remove(record.data(), record.node());
                return true;
            case RecordKind::nodeDown:
                if (record.node() == platform_.storage()) return true;
                copies_.wipe(record.node());
                dataBytes_[record.subject] = 0;
                return true;
            default:
                return isStorageRecord(record);
        }
    }

    Probe probe(std::string_view name) override {
        if (name == "node_disk_used_bytes")
            return probeOfNodes(platform_, [this](NodeId node, Time) {
                return dataBytes_[node.index()] + (blocks_ ? blocks_->bytesOn(node) : 0);
            });
        if (name == "node_disk_free_bytes") return probeOfNodes(platform_, [this](NodeId node, Time) { return freeBytes(node); });
        if (name == "storage_under_replicated_blocks") return ofStore(&StorageState::underReplicated);
        if (name == "storage_missing_blocks") return ofStore(&StorageState::missing);
        if (name == "storage_lost_blocks") return ofStore(&StorageState::lost);
        if (name == "storage_repairs") return ofStore(&StorageState::repairsUnderWay);
        if (name == "storage_used_bytes") return ofStore(&StorageState::usedBytes);
        if (name == "storage_repair_bytes_total") return ofStore(&StorageState::repairBytes);
        return probeOfCluster([this] {
            return blocks_ ? Reading(layout_->nameServers.empty() || blocks_->nameServer().valid() ? 1 : 0) : std::nullopt;
        });
    }

private:
    void keep(DataId data, NodeId node) {
        if (!copies_.on(data, node)) dataBytes_[node.index()] += graph_.dataBytes(data);
        copies_.add(data, node);
    }

    [[nodiscard]] Reading freeBytes(NodeId node) const {
        if (!blocks_ || !layout_->fileSystem || !layout_->isDataNode(node)) return std::nullopt;
        const double capacity = layout_->fileSystem->capacity;
        return capacity > 0 && std::isfinite(capacity) ? Reading(capacity - blocks_->bytesOn(node)) : std::nullopt;
    }

    template <class Figure>
    Probe ofStore(Figure figure) {
        return probeOfCluster([this, figure] { return blocks_ ? Reading(((*blocks_).*figure)()) : std::nullopt; });
    }

    const TaskGraph& graph_;
    const Platform& platform_;
    const StorageLayout* layout_;  // may be null
    DataCopies copies_;
    std::vector<double> dataBytes_;  // by node
    std::optional<StorageState> blocks_;
};

}  // namespace

std::unique_ptr<ProbeSet> makeStorageProbes(const Scenario& scenario) { return std::make_unique<StorageProbes>(scenario); }

}  // namespace loom

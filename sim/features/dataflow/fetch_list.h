// What one attempt has still to fetch of a shuffle, and from where.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "core/base/rng.h"
#include "sim/features/dataflow/bundle_sources.h"
#include "sim/features/dataflow/fetch_order.h"
#include "sim/features/dataflow/map_outputs.h"

namespace loom {

// What the fetches of one shuffle share.
struct ShuffleContext {
    ShuffleContext(SystemRuntime& of, std::uint32_t maps) : runtime(of), outputs(maps), sources(of, outputs) {}

    SystemRuntime& runtime;
    MapOutputs outputs;
    BundleSources sources;  // kept up only where the shuffle is bundled
    // Attempts that wait for the next output of a map; also some that have ended.
    std::map<std::uint32_t, std::vector<AttemptId>> waiters;
};

// The outputs that one flow brings.
struct FetchBatch {
    enum class Kind : std::uint8_t {
        listed,  // `maps`
        logged,  // `maps`, and all that the log has of the node
        local,   // a bundle: of the reader itself,
        rack,    // of the other nodes of its rack,
        remote,  // or of other racks
    };
    Kind kind = Kind::listed;
    NodeId from = {};
    OutputSum sum = {};
    std::vector<std::uint32_t> maps = {};

    [[nodiscard]] bool isBundle() const { return kind >= Kind::local; }
};

// It walks the log of outputs once. Memory goes with the nodes that it fetches from one by one, not with the maps.
class FetchList {
public:
    // `bundleMaps` is how many outputs make a bundle; 0: every node sends its own.
    FetchList(ShuffleContext& context, const FetchOrder& order, std::uint32_t bundleMaps);

    [[nodiscard]] std::uint32_t maps() const { return maps_; }
    [[nodiscard]] std::uint32_t bundleMaps() const { return bundleMaps_; }
    // What to fetch next from another node, and from the reader's own; none for now. No more is given of a node until release().
    std::optional<FetchBatch> nextRemote();
    std::optional<FetchBatch> nextLocal();
    void release(const FetchBatch& batch);
    // Takes back a batch that has not arrived. Returns those of its maps that its node still holds; they wait until resume().
    std::vector<std::uint32_t> putBack(const FetchBatch& batch);
    void resume(NodeId node);
    // The node has lost outputs.
    void review(NodeId node);
    // A map that this fetch was waiting for has an output now.
    void deliver(std::uint32_t map);

    [[nodiscard]] bool lacks(std::uint32_t map) const;
    [[nodiscard]] bool isIn(const FetchBatch& batch, std::uint32_t map) const;
    // A map that was found without an output since the last call.
    std::optional<std::uint32_t> takeMissing() { return std::exchange(missing_, std::nullopt); }

private:
    struct Host {
        FetchBatch batch = {};
        bool busy = false, resting = false, queued = false;
    };

    void want(std::uint32_t map);
    void offer(NodeId node);
    void claimEach();
    bool claimBundle();
    [[nodiscard]] std::vector<std::uint32_t> mapsOf(const FetchBatch& batch) const;
    [[nodiscard]] FetchBatch::Kind distanceTo(NodeId node) const;
    OutputSum& bundleOf(FetchBatch::Kind kind);
    [[nodiscard]] bool isRipe(const OutputSum& bundle) const;
    std::optional<FetchBatch> takeBundle(FetchBatch::Kind kind);
    std::optional<FetchBatch> takeHost(NodeId node);

    ShuffleContext& context_;
    AttemptId attempt_;
    NodeId reader_;
    double share_;
    std::uint32_t bundleMaps_;
    std::uint32_t maps_ = 0;
    std::uint32_t cursor_ = 0;   // position in the log
    std::uint32_t awaited_ = 0;  // number of maps that it waits for
    std::map<NodeId, Host> hosts_;
    std::vector<NodeId> queue_;  // other nodes that may have something to give
    std::array<OutputSum, 3> bundles_{};
    std::multimap<NodeId, FetchBatch> restingBundles_;
    std::optional<std::uint32_t> missing_;
    bool starved_ = false;  // nobody is left to send a bundle
    RandomStream random_;
};

}  // namespace loom

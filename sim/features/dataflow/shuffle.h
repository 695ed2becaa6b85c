// One shuffle: the outputs of its maps, and the attempts that fetch their partitions from them.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "sim/features/dataflow/fetch_order.h"
#include "sim/features/dataflow/map_outputs.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

class ShuffleFetches;

// Up to kMaxExactPairs pairs of a map and a reduce, every fetch is a flow from the node that holds the output. Beyond, equal
// flows are handled together: see resources/manual/explanations/shuffle.md. A fetch ends with its attempt, and what it has
// fetched stays fetched. Refers to the runtime, and must live as long as the driver.
class Shuffle {
public:
    static constexpr std::uint64_t kMaxExactPairs = 65'536;

    // `reduces` is how many fetches are expected; it decides only how they are bundled.
    Shuffle(SystemRuntime& runtime, std::uint32_t maps, std::uint32_t reduces, std::uint64_t maxExactPairs = kMaxExactPairs);
    Shuffle(Shuffle&&) noexcept;
    Shuffle& operator=(Shuffle&&) noexcept;
    ~Shuffle();

    [[nodiscard]] const MapOutputs& outputs() const;
    // Replaces the map's output, if it has one. `bytes` covers all partitions.
    void registerOutput(std::uint32_t map, NodeId node, double bytes);
    void unregister(std::uint32_t map);
    // Returns their maps, ascending. Nothing is unregistered by itself: a driver with a shuffle service keeps the outputs of a
    // node that is back.
    std::vector<std::uint32_t> unregisterOn(NodeId node);

    // May be called before there is any output. An attempt has one fetch per shuffle at a time.
    void fetch(FetchOrder order);
    // What has broken is fetched again from where it is registered. Does nothing without such a fetch.
    void retry(AttemptId attempt, NodeId from);
    // The share of its maps that the attempt has, 0 to 1; 1 without a fetch.
    [[nodiscard]] double fetched(AttemptId attempt) const;
    // Whether the attempt has a fetch under way that has not got the output of this map. Of a bundle on its way nobody knows, and
    // it counts as lacking.
    [[nodiscard]] bool lacks(AttemptId attempt, std::uint32_t map) const;
    // Whether any fetch lacks it. O(fetches).
    [[nodiscard]] bool isAwaited(std::uint32_t map) const;
    // Whether equal flows are handled together.
    [[nodiscard]] bool isBundled() const;

private:
    std::unique_ptr<ShuffleFetches> fetches_;
};

}  // namespace loom

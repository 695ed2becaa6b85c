// Which node sends a bundle: a flow that stands for the equal fetches from many.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "sim/features/dataflow/map_outputs.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

// Racks take turns in proportion to the bytes that they hold. Within a rack the sender is drawn in proportion to what it has
// still to send, as from an urn. So every link and disk carries what it would pair by pair, to within a few bundles, and fetches
// collide at a sender as they do in a random order. Its arguments must outlive it.
class BundleSources {
public:
    BundleSources(const SystemRuntime& runtime, const MapOutputs& outputs);

    // Call these after the outputs have changed.
    void added(std::uint32_t map);
    void removed(NodeId node);

    // A fetch begins that takes its bundles a few at a time. Without any, the nodes of a rack take strict turns, as all are asked
    // at once.
    void expect(double share) { due_ += share; }

    // The entries of the log that name a node of the reader's rack, itself included.
    [[nodiscard]] OutputSum inRack(NodeId reader, std::uint32_t first, std::uint32_t end) const;
    // Who sends these bytes: a node of the reader's rack or of another, else any that answers, else any that holds an output,
    // else none().
    NodeId choose(NodeId reader, bool sameRack, double bytes);

    // Holders that are silent, or from which a flow has broken and none has arrived since. They stand for nobody else, and nobody
    // for them. Ascending.
    const std::set<NodeId>& doubtful();
    void doubt(NodeId node);
    void trust(NodeId node);

private:
    struct Rack {
        LogExtract entries = {};
        std::set<std::pair<double, NodeId>> turns = {};  // the next first
        double clock = 0;                                // the last turn
        double due = 0;                                  // the due share by which turns are drawn
        std::size_t taken = 0;                           // turns since `due` changed
        double bytes = 0;                                // bytes of the nodes in `turns`
        std::uint64_t draws = 0;                         // draws by readers in this rack
    };
    struct Sender {
        double pass = 0;   // B sent over B held
        double bytes = 0;  // B held
        double turn = 0;
        double bundle = 0;  // B of its last bundle
    };

    void review(NodeId node, double pass);
    [[nodiscard]] double drawTurn(const Rack& rack, const Sender& sender);
    void drawAgain(Rack& rack);
    [[nodiscard]] Rack* otherRack(std::uint32_t own);
    NodeId firstBut(Rack* rack, NodeId reader);

    const SystemRuntime& runtime_;
    const MapOutputs& outputs_;
    RandomStream random_;
    double due_ = 0;  // the share of every output that the fetches so far want
    std::map<std::uint32_t, Rack> racks_;
    std::map<NodeId, Sender> senders_;
    std::vector<std::pair<double, std::uint32_t>> ladder_;  // cumulative B by rack; empty while out of date
    std::set<NodeId> broken_, doubtful_;
    std::uint64_t nodeChanges_ = 0;  // the count of node changes when doubtful_ was updated
};

}  // namespace loom

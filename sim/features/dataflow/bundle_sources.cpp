#include "sim/features/dataflow/bundle_sources.h"

#include <algorithm>

#include "core/base/ranges.h"

namespace loom {

namespace {

// 2^64 over the golden ratio, and times the square root of 2: multiples of either are spread evenly over any stretch.
constexpr std::uint64_t kBundleDrawStep = 0x9E3779B97F4A7C15U;
constexpr std::uint64_t kBundleRackStep = 0x6A09E667F3BCC908U;
// The entity of the runtime's stream that draws senders.
constexpr std::uint64_t kBundleSenderStream = std::uint64_t{0xB07D} << 40U;
// Later than any turn that is drawn.
constexpr double kTurnOfOverdrawn = 1e9;

}  // namespace

BundleSources::BundleSources(const SystemRuntime& runtime, const MapOutputs& outputs)
    : runtime_(runtime), outputs_(outputs), random_(runtime.stream(kBundleSenderStream)) {}

// Of exponential clocks, each is the first in proportion to its rate. Those that have sent their due come last, the least
// overdrawn first. A node is due to send what the fetches so far want of it, but for those of its own.
double BundleSources::drawTurn(const Rack& rack, const Sender& sender) {
    const double due = rack.due * (1 - 1 / static_cast<double>(runtime_.platform().nodeCount()));
    const double left = sender.bytes * (due - sender.pass) - sender.bundle / 2;
    if (left < 1) return kTurnOfOverdrawn + sender.pass;
    return rack.clock + random_.exponential(1 / left);
}

void BundleSources::added(std::uint32_t map) {
    const NodeId node = outputs_.node(map);
    Rack& rack = racks_[runtime_.racks().of(node)];
    const bool first = !outputs_.outdated().contains(outputs_.positionOf(map));
    if (first) rack.entries.add(outputs_.positionOf(map), outputs_.bytes(map));
    // Of an output that is made again, the others have sent their part already.
    const double sent = first || rack.turns.empty() ? 0 : senders_[rack.turns.begin()->second].pass * outputs_.bytes(map);
    const Sender& sender = senders_[node];
    const double held = outputs_.bytesOn(node);
    review(node, held > 0 ? (sender.pass * sender.bytes + sent) / held : 0);
}

void BundleSources::removed(NodeId node) {
    if (outputs_.holders().at(node).maps.empty()) broken_.erase(node);
    review(node, senders_[node].pass);
}

void BundleSources::review(NodeId node, double pass) {
    Rack& rack = racks_[runtime_.racks().of(node)];
    Sender& sender = senders_[node];
    if (rack.turns.erase({sender.turn, node}) > 0) rack.bytes = rack.turns.empty() ? 0 : std::max(0.0, rack.bytes - sender.bytes);
    const MapOutputs::Holder& holder = outputs_.holders().at(node);
    sender = {pass, holder.bytes};
    ladder_.clear();
    doubtful_.erase(node);
    if (holder.maps.empty()) return;
    if (runtime_.nodes().isSilent(node) || broken_.contains(node)) {
        doubtful_.insert(node);
    } else if (sender.bytes > 0) {
        sender.turn = drawTurn(rack, sender);
        rack.turns.emplace(sender.turn, node);
        rack.bytes += sender.bytes;
    }
}

const std::set<NodeId>& BundleSources::doubtful() {
    if (std::exchange(nodeChanges_, runtime_.nodes().changes()) == runtime_.nodes().changes()) return doubtful_;
    for (const auto& [node, sender] : senders_)
        if (runtime_.nodes().isSilent(node) != doubtful_.contains(node)) review(node, sender.pass);
    return doubtful_;
}

void BundleSources::doubt(NodeId node) {
    if (broken_.insert(node).second) review(node, senders_[node].pass);
}

void BundleSources::trust(NodeId node) {
    if (broken_.erase(node) > 0) review(node, senders_[node].pass);
}

OutputSum BundleSources::inRack(NodeId reader, std::uint32_t first, std::uint32_t end) const {
    const auto found = racks_.find(runtime_.racks().of(reader));
    return found == racks_.end() ? OutputSum{} : found->second.entries.sum(first, end);
}

BundleSources::Rack* BundleSources::otherRack(std::uint32_t own) {
    if (ladder_.empty())
        for (const auto& [number, rack] : racks_)
            if (!rack.turns.empty()) ladder_.emplace_back((ladder_.empty() ? 0 : ladder_.back().first) + rack.bytes, number);
    Rack& mine = racks_[own];
    if (ladder_.size() <= (mine.turns.empty() ? 0U : 1U)) return nullptr;
    const std::uint64_t draw = ++mine.draws * kBundleDrawStep + own * kBundleRackStep;
    const double at = static_cast<double>(draw >> 11U) * 0x1p-53 * (ladder_.back().first - mine.bytes);
    auto step = std::partition_point(ladder_.begin(), ladder_.end(),
                                     [&](const auto& each) { return each.first - (each.second >= own ? mine.bytes : 0) <= at; });
    if (step == ladder_.end()) --step;  // by rounding, as the next
    if (step->second == own) step += step == ladder_.begin() ? 1 : -1;
    return &racks_[step->second];
}

// New fetches fill the urn, though not more often than its use pays for.
void BundleSources::drawAgain(Rack& rack) {
    if (rack.due == due_ || (rack.due > 0 && 2 * rack.taken < rack.turns.size())) return;
    rack.due = due_;
    rack.taken = 0;
    for (const auto& [turn, node] : std::exchange(rack.turns, {})) {
        Sender& sender = senders_[node];
        sender.turn = drawTurn(rack, sender);
        rack.turns.emplace(sender.turn, node);
    }
}

NodeId BundleSources::firstBut(Rack* rack, NodeId reader) {
    if (rack == nullptr) return NodeId::none();
    drawAgain(*rack);
    for (const auto& [turn, node] : rack->turns)
        if (node != reader) return node;
    return NodeId::none();
}

NodeId BundleSources::choose(NodeId reader, bool sameRack, double bytes) {
    doubtful();
    const std::uint32_t own = runtime_.racks().of(reader);
    NodeId node = firstBut(sameRack ? &racks_[own] : otherRack(own), reader);
    if (!node.valid()) node = firstBut(sameRack ? otherRack(own) : &racks_[own], reader);
    if (!node.valid()) {
        if (!doubtful_.empty()) return *doubtful_.begin();
        const auto any = ranges::find_if(outputs_.holders(), [](const auto& each) { return !each.second.maps.empty(); });
        return any == outputs_.holders().end() ? NodeId::none() : any->first;
    }
    Sender& sender = senders_[node];
    Rack& rack = racks_[runtime_.racks().of(node)];
    auto turn = rack.turns.extract({sender.turn, node});
    if (sender.turn < kTurnOfOverdrawn) rack.clock = std::max(rack.clock, sender.turn);
    ++rack.taken;
    sender.bundle = bytes;
    sender.pass += bytes / sender.bytes;
    turn.value().first = sender.turn = drawTurn(rack, sender);
    rack.turns.insert(std::move(turn));
    return node;
}

}  // namespace loom

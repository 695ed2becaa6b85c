#include "sim/features/storage/file_clients.h"

#include <algorithm>
#include <cassert>
#include <limits>
#include <tuple>
#include <utility>

#include "core/base/hash.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

// Failures that come faster than a block moves would otherwise keep a run going for ever.
constexpr std::uint32_t kMaxSetbacks = 10'000;
// Hadoop's dfs.namenode.redundancy.considerLoad.factor.
constexpr double kMaxLoadOverMean = 2;

}  // namespace

void FileClients::open(const StoreRequest& request, bool writes) {
    if (request.id >= accesses_.size()) accesses_.resize(request.id + 1);
    accesses_[request.id] = Access{request.client, request.file, writes};
    due_.push_back(request.id);
}

void FileClients::cancel(std::uint32_t request, Context& context) {
    const Access access = std::exchange(accesses_[request], Access{});
    for (const Leg& leg : access.legs) {
        if (leg.flow.valid()) transfers_.stopFlow(leg.flow, context);
        if (access.writes && !leg.arrived) nodes_[leg.node].used -= layout_.copyBytes(blockOf(access));
    }
    if (access.writes) blocks_.dropFile(access.file, context);
}

void FileClients::flowEnded(const BlockTransfer& flow, Reason broken, Context& context) {
    assert(accesses_[flow.owner].client.valid());
    due_.push_back(flow.owner);
    if (broken != Reason::none) ++accesses_[flow.owner].setbacks;
    if (flow.cause == FlowCause::write) return writeEnded(flow, broken, context);
    readEnded(flow, broken, context);
}

void FileClients::wakeWaiting() {
    due_.insert(due_.end(), waiting_.begin(), waiting_.end());
    waiting_.clear();
}

void FileClients::advance(Context& context) {
    while (!due_.empty()) {
        std::vector<std::uint32_t> requests = std::exchange(due_, {});
        std::ranges::sort(requests);
        requests.erase(std::unique(requests.begin(), requests.end()), requests.end());
        for (const std::uint32_t request : requests) step(request, context);
    }
}

void FileClients::step(std::uint32_t request, Context& context) {
    const Access& access = accesses_[request];
    if (!access.client.valid()) return;
    if (access.setbacks >= kMaxSetbacks) return giveUp(request, Message("failures held it up %1 times", {kMaxSetbacks}), context);
    if (access.writes) return stepWrite(request, context);
    stepRead(request, context);
}

void FileClients::wait(std::uint32_t request) {
    ++accesses_[request].setbacks;
    waiting_.push_back(request);
}

void FileClients::giveUp(std::uint32_t request, const Message& why, Context& context) {
    const Access& access = accesses_[request];
    const Message what("node %1 cannot %select{read|write}2 file %3: %4",
                       {layout_.platform->node(access.client).name, access.writes, layout_.fileName(access.file), why});
    cancel(request, context);
    listener_.failed(request, why.empty() ? why : what, context);
}

void FileClients::stepRead(std::uint32_t request, Context& context) {
    Access& read = accesses_[request];
    Time delay;
    if (!read.opened) {
        const std::optional<Time> answer = nodes_.askNameServer(read.client);
        if (!answer)
            return nodes_.namesAreGone() ? giveUp(request, Message("the name server is permanently down"), context)
                                         : wait(request);
        read.opened = true;
        delay = *answer;
    }
    if (read.legs.size() == settings_.needed && ranges::all_of(read.legs, &Leg::arrived)) {
        const bool degraded = ranges::any_of(read.legs, [this](const Leg& leg) { return leg.unit >= settings_.needed; });
        if (degraded && !read.decoded) {
            const Time decoding = Time::fromSeconds(layout_.blockBytes(blockOf(read)) / settings_.decode);
            read.decoded = context.now() + decoding;
            agenda_.setAlarm({FileSystemAlarm::For::access, request}, decoding, context);
        }
        if (read.decoded && context.now() < *read.decoded) return;
        read.decoded.reset();
        read.legs.clear();
        read.setbacks = 0;
        if (++read.done == layout_.files[read.file].blocks) {
            read = Access{};
            return listener_.done(request, context);
        }
    }
    while (read.legs.size() < settings_.needed)
        if (!fetchUnit(request, delay, context))
            return giveUp(
                request,
                blocks_.state(read.file) == FileState::readable ? Message("no route leads from a node that has it") : Message(),
                context);
}

// Returns false if no node is left to ask.
bool FileClients::fetchUnit(std::uint32_t request, Time delay, Context& context) {
    Access& read = accesses_[request];
    const std::uint32_t block = blockOf(read);
    // As Hadoop sorts them: stale nodes last, then by distance, equals at random. Parity is read only in place of data.
    const auto rank = [&](const BlockReplica& copy) {
        const bool avoided = copy.node != read.client && (nodes_[copy.node].liveness >= DataNode::Liveness::stale ||
                                                          !nodes_.reach().leads(copy.node, read.client));
        return std::tuple(avoided, copy.unit >= settings_.needed, layout_.distance(copy.node, read.client),
                          mix64(mix64(std::uint64_t{block} << 32U | copy.node.value) ^ read.client.value));
    };
    const auto helps = [&](const BlockReplica& copy) {
        return ranges::count(read.legs, copy.unit, &Leg::unit) == 0 && ranges::count(read.shunned, copy.node) == 0;
    };
    const BlockReplica* best = nullptr;
    for (const BlockReplica& copy : copies_.of(block))
        if (nodes_.serves(copy) && helps(copy) && (best == nullptr || rank(copy) < rank(*best))) best = &copy;
    if (best == nullptr) return false;
    for (const BlockReplica& copy : copies_.of(block))
        if (!nodes_[copy.node].up && helps(copy) && rank(copy) < rank(*best)) delay += settings_.timeout;
    const FlowCause cause = best->unit >= settings_.needed ? FlowCause::degradedRead : FlowCause::read;
    const ActivityId flow(
        transfers_.addFlow({cause, request, block, best->node, read.client, best->unit, DiskAccess::streamRead}));
    read.legs.push_back({best->node, best->unit, flow});
    if (!read.server.valid()) {
        read.server = best->node;
        listener_.serving(request, read.server, context);
    }
    transfers_.beginFlow(flow, delay, context);
    return true;
}

void FileClients::readEnded(const BlockTransfer& flow, Reason broken, Context& context) {
    Access& read = accesses_[flow.owner];
    const auto leg = ranges::find(read.legs, flow.unit, &Leg::unit);
    const bool found = broken == Reason::none && flow.rotten && settings_.checksums;
    if (broken == Reason::none && !found) {
        *leg = {flow.from, flow.unit, ActivityId::none(), true};
        if (flow.rotten) listener_.spoiled(flow.owner);
        return;
    }
    read.legs.erase(leg);
    if (broken == Reason::cannotRun) read.shunned.push_back(flow.from);
    if (read.server == flow.from) read.server = NodeId::none();
    if (found) repairs_.condemn(flow.block, flow.from, context);
}

void FileClients::stepWrite(std::uint32_t request, Context& context) {
    Access& write = accesses_[request];
    const std::uint32_t block = blockOf(write);
    // A node that failed is left out, and the block goes on with the rest.
    ranges::erase_if(write.legs, [&](const Leg& leg) {
        if (leg.arrived || leg.flow.valid() || (nodes_.isLive(leg.node) && !nodes_[leg.node].disks.empty())) return false;
        nodes_[leg.node].used -= layout_.copyBytes(block);
        return true;
    });
    if (!ranges::all_of(write.legs, &Leg::arrived)) return feedLegs(request, Time::zero(), context);
    write.legs.clear();
    if (copies_.units(block, [](const BlockReplica& copy) { return !copy.gone; }) >= settings_.needed) {
        write.setbacks = 0;
        if (++write.done == layout_.files[write.file].blocks) return completeFile(request, context);
    }
    beginBlock(request, context);
}

void FileClients::beginBlock(std::uint32_t request, Context& context) {
    Access& write = accesses_[request];
    const std::uint32_t block = blockOf(write);
    const double bytes = layout_.copyBytes(block);
    while (!copies_.of(block).empty()) blocks_.removeCopy(block, copies_.of(block).back().node, BlockChange::dropped, context);
    const std::optional<Time> answer = nodes_.askNameServer(write.client);
    if (!answer)
        return nodes_.namesAreGone() ? giveUp(request, Message("the name server is permanently down"), context) : wait(request);
    chooseTargets(write);
    if (places_.size() < settings_.needed) {
        const auto left = ranges::count_if(layout_.dataNodes, [this](NodeId node) { return !nodes_[node].gone; });
        const auto withRoom = ranges::count_if(layout_.dataNodes, [&](NodeId node) {
            return !nodes_[node].gone && nodes_[node].used + bytes <= settings_.capacity;
        });
        if (withRoom >= settings_.needed) return wait(request);
        return giveUp(request,
                      left < settings_.needed ? Message("too few data nodes are left") : Message("the file system is full"),
                      context);
    }
    for (std::size_t i = 0; i < places_.size(); ++i) {
        const NodeId node = layout_.dataNodes[places_[i]];
        nodes_[node].used += bytes;
        write.legs.push_back({node, static_cast<std::uint8_t>(settings_.coded() ? i : 0)});
    }
    feedLegs(request, *answer, context);
}

// Fills places_. Busy nodes are skipped, unless that costs a replica or the second rack.
void FileClients::chooseTargets(const Access& write) {
    const std::uint32_t block = blockOf(write);
    const bool fixedSets = placer_.policy() == BlockPlacer::Policy::copysets || placer_.policy() == BlockPlacer::Policy::window;
    const double unlimited = std::numeric_limits<double>::infinity();
    double maxLoad = transfers_.totalLoad() == 0 || fixedSets || settings_.coded()
                         ? unlimited
                         : kMaxLoadOverMean * transfers_.totalLoad() / std::max(1U, nodes_.liveCount());
    const BlockPlacer::Usable usable = [&](std::uint32_t place) {
        const NodeId node = layout_.dataNodes[place];
        return blocks_.takes(node, block) && (node == write.client || transfers_.load(node) <= maxLoad) &&
               nodes_.reach().leads(write.client, node);
    };
    places_.clear();
    placer_.place(layout_.placeOf[write.client.index()], usable, placing_, places_);
    const auto besideFirst = [this](std::uint32_t place) { return placer_.rackOf(place) == placer_.rackOf(places_.front()); };
    if (maxLoad == unlimited ||
        (places_.size() == settings_.width && !(layout_.spansRacks() && ranges::all_of(places_, besideFirst))))
        return;
    maxLoad = unlimited;
    places_.clear();
    placer_.place(layout_.placeOf[write.client.index()], usable, placing_, places_);
}

// What one packet takes at the slowest link or disk of the pipeline.
Time FileClients::packetTime(const Access& write) const {
    const Platform& platform = *layout_.platform;
    double rate = std::numeric_limits<double>::infinity();
    NodeId from = write.client;
    for (const Leg& leg : write.legs) {
        if (from != leg.node) rate = std::min(rate, platform.pathCost(from, leg.node).bandwidth);
        if (const std::vector<DiskInfo>& disks = platform.node(leg.node).disks; !disks.empty())
            rate = std::min(rate, disks[0].writeBandwidth);
        from = leg.node;
    }
    return rate > 0 ? Time::fromSeconds(std::min(settings_.packet, layout_.copyBytes(blockOf(write))) / rate) : Time::zero();
}

// Every hop of a pipeline is a flow that begins when the first packet has reached its sender. The block is written when the last
// ends.
void FileClients::feedLegs(std::uint32_t request, Time delay, Context& context) {
    Access& write = accesses_[request];
    NodeId from = write.client;
    std::optional<Time> packet;
    for (Leg& leg : write.legs) {
        if (!leg.arrived && !leg.flow.valid()) {
            if (!nodes_.reach().leads(from, leg.node)) from = write.client;
            leg.flow = ActivityId(transfers_.addFlow(
                {FlowCause::write, request, blockOf(write), from, leg.node, leg.unit, DiskAccess::streamWrite}));
            transfers_.beginFlow(leg.flow, delay, context);
            if (settings_.coded()) continue;
            if (!packet) packet = packetTime(write);
            delay += *packet + Time::fromSeconds(from == leg.node ? 0 : layout_.platform->pathCost(from, leg.node).latency);
        }
        if (!settings_.coded() && nodes_.isLive(leg.node)) from = leg.node;
    }
}

void FileClients::writeEnded(const BlockTransfer& flow, Reason broken, Context& context) {
    Access& write = accesses_[flow.owner];
    const auto leg = ranges::find(write.legs, flow.to, &Leg::node);
    leg->flow = ActivityId::none();
    if (broken == Reason::none) {
        leg->arrived = true;
        blocks_.addCopy(flow.block, flow.to, flow.unit, BlockChange::written, flow.from, context);
        if (flow.rotten) blocks_.rot(flow.block, flow.to, context);
    } else if (!nodes_.reach().leads(write.client, flow.to)) {
        nodes_[flow.to].used -= layout_.copyBytes(flow.block);
        write.legs.erase(leg);
    }
}

// The client has the data until the file is closed, and writes them again if a block has not lasted so long.
void FileClients::completeFile(std::uint32_t request, Context& context) {
    Access& write = accesses_[request];
    const std::uint32_t file = write.file, first = layout_.files[file].firstBlock, end = first + layout_.files[file].blocks;
    for (std::uint32_t block = first; block < end; ++block) {
        if (copies_.units(block, [](const BlockReplica& copy) { return !copy.gone; }) >= settings_.needed) continue;
        write.done = block - first;
        return due_.push_back(request);
    }
    write = Access{};
    agenda_.needsBalancing = settings_.balancer;
    blocks_.markComplete(file, context);
    listener_.done(request, context);
    for (std::uint32_t block = first; block < end; ++block) repairs_.consider(block, context);
}

}  // namespace loom

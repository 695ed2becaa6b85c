#include "sim/features/dataflow/replica_files.h"

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

#include "core/base/ranges.h"

namespace loom {

namespace {

// Entities of the runtime's streams from these on place the inputs, and what attempts write.
constexpr std::uint64_t kInputPlaceStreams = std::uint64_t{0xF11E} << 40U;
constexpr std::uint64_t kOutputPlaceStreams = std::uint64_t{0xF11F} << 40U;

}  // namespace

Locality localityOf(const NodeRacks& racks, NodeId holder, NodeId reader) {
    if (holder == reader) return Locality::node;
    return holder.valid() && racks.of(holder) == racks.of(reader) ? Locality::rack : Locality::any;
}

ReplicaFiles::ReplicaFiles(SystemRuntime& runtime) : runtime_(runtime), serving_(runtime.platform().nodeCount()) {
    for (std::size_t n = 0; n < runtime.platform().nodeCount(); ++n)
        if (runtime.platform().computes(NodeId(n))) dataNodes_.emplace_back(n);
}

const BlockPlacer& ReplicaFiles::placerOf(std::uint32_t replicas) {
    const auto most = static_cast<std::uint32_t>(std::min<std::size_t>(dataNodes_.size(), Redundancy::kMaxUnits));
    replicas = std::clamp(replicas, 1U, most);
    if (const auto known = placers_.find(replicas); known != placers_.end()) return known->second;
    BlockPlacer::Nodes racks;
    for (const NodeId node : dataNodes_) racks.push_back(runtime_.racks().of(node));
    Spec policy;
    policy.name = "rack";
    Result<BlockPlacer> placer = BlockPlacer::make(policy, {1, replicas - 1}, racks, runtime_.scenario().file.seed);
    return placers_.emplace(replicas, std::move(*placer)).first->second;
}

// Returns the nodes in the order of the pipeline. Inputs, which have no writer, were there before any node failed.
std::vector<NodeId> ReplicaFiles::place(std::uint32_t replicas, NodeId writer, std::uint64_t entity) {
    RandomStream random = runtime_.stream(entity);
    BlockPlacer::Usable usable;
    std::uint32_t first = BlockPlacer::kNoNode;
    if (writer.valid()) {
        usable = [this, writer](std::uint32_t at) { return dataNodes_[at] == writer || runtime_.nodes().isOpen(dataNodes_[at]); };
        first = static_cast<std::uint32_t>(ranges::lower_bound(dataNodes_, writer) - dataNodes_.begin());
    }
    BlockPlacer::Nodes places;
    placerOf(replicas).place(first, usable, random, places);
    std::vector<NodeId> nodes;
    for (const std::uint32_t at : places) nodes.push_back(dataNodes_[at]);
    return nodes;
}

JobFileId ReplicaFiles::add(JobFile file, bool exists) {
    const JobFileId id(files_.size());
    std::vector<NodeId> places = std::exchange(file.places, {});
    if (exists && places.empty() && runtime_.platform().storage().valid()) places = {runtime_.platform().storage()};
    if (exists && places.empty()) places = place(file.replicas, NodeId::none(), kInputPlaceStreams + id.value);
    files_.push_back({std::move(file), {}, exists});
    if (exists)
        for (const NodeId node : places) files_.back().replicas.push_back({node});
    return id;
}

bool ReplicaFiles::isKept(const Replica& replica) const {
    return runtime_.nodes().diskLosses(replica.node) == replica.diskLosses && !runtime_.nodes().isGone(replica.node);
}

std::vector<NodeId> ReplicaFiles::holders(JobFileId id) const {
    std::vector<NodeId> nodes;
    for (const Replica& replica : files_[id.index()].replicas)
        if (isKept(replica) && !runtime_.nodes().isDown(replica.node)) nodes.push_back(replica.node);
    return nodes;
}

bool ReplicaFiles::isLost(JobFileId id) const {
    const Row& row = files_[id.index()];
    return row.exists && ranges::none_of(row.replicas, [this](const Replica& replica) { return isKept(replica); });
}

void ReplicaFiles::read(AttemptId attempt, JobFileId id, JobFiles::ReadThen then, double maxRate, double bytes) {
    tryRead(std::make_shared<Read>(Read{attempt, id, std::move(then), maxRate, bytes < 0 ? file(id).bytes : bytes}));
}

// A node that is given back has left its replicas to others, as a data node does that is decommissioned.
void ReplicaFiles::handOver(JobFileId id) {
    std::vector<Replica>& replicas = files_[id.index()].replicas;
    for (Replica& replica : replicas) {
        if (!runtime_.nodes().isGivenBack(replica.node) || !isKept(replica)) continue;
        std::vector<NodeId> takers;
        for (const NodeId node : dataNodes_)
            if (!runtime_.nodes().isDown(node) && ranges::find(replicas, node, &Replica::node) == replicas.end())
                takers.push_back(node);
        if (takers.empty()) return;
        const NodeId taker = takers[(id.index() + replica.node.index()) % takers.size()];
        replica = {taker, runtime_.nodes().diskLosses(taker)};
    }
}

void ReplicaFiles::tryRead(const std::shared_ptr<Read>& read) {
    if (!runtime_.isAlive(read->attempt)) return;
    const NodeId reader = runtime_.facts(read->attempt).node;
    handOver(read->file);
    const auto rank = [&](NodeId node) {
        return std::tuple(runtime_.nodes().isSilent(node), localityOf(runtime_.racks(), node, reader), serving_[node.index()]);
    };
    NodeId best;
    bool away = false;
    for (const Replica& replica : files_[read->file.index()].replicas) {
        if (!isKept(replica) || ranges::find(read->shunned, replica.node) != read->shunned.end()) continue;
        if (runtime_.nodes().isDown(replica.node))
            away = true;
        else if (!best.valid() || rank(replica.node) < rank(best))
            best = replica.node;
    }
    if (!best.valid() && away) return waiting_.push_back(read);
    if (!best.valid()) {
        const Reason reason = read->shunned.empty() ? Reason::outputLost : read->reason;
        runtime_.pause(read->attempt, Time::zero(), [read, reason] { read->then({reason, NodeId::none(), Locality::any}); });
        return;
    }
    if (best != reader) ++serving_[best.index()];
    const FlowPurpose purpose = file(read->file).checkpoint ? FlowPurpose::restore : FlowPurpose::input;
    const FlowOrder order{purpose, best, reader, read->bytes, FlowDisks::read, read->attempt, 1, read->maxRate};
    move(order, read->file, [this, read, best, reader](Reason reason) {
        if (reason == Reason::none) return read->then({reason, best, localityOf(runtime_.racks(), best, reader)});
        if (!runtime_.nodes().isSilent(best) && reason != Reason::diskFailed) {
            read->shunned.push_back(best);
            read->reason = reason;
        }
        tryRead(read);
    });
}

void ReplicaFiles::move(const FlowOrder& order, JobFileId reads, SystemRuntime::FlowThen then) {
    if (order.from == order.to) {
        runtime_.move(order, std::move(then));
        return;
    }
    const std::uint64_t number = launched_++;
    const Ticket ticket = runtime_.move(order, [this, number](Reason reason) { flights_.extract(number).mapped().then(reason); });
    flights_.emplace(number, Flight{ticket, order.attempt, order.from, order.to, reads, std::move(then)});
}

// The flows of a paused node stand still and never break. A read stays with it while no other replica answers.
void ReplicaFiles::leaveLostNodes() {
    const auto answers = [this](NodeId node) { return !runtime_.nodes().isSilent(node); };
    for (auto at = flights_.begin(); at != flights_.end();) {
        Flight& flight = at->second;
        const bool alive = runtime_.isAlive(flight.attempt);
        const bool leaves = alive && runtime_.isUnderWay(flight.ticket) &&
                            (runtime_.nodes().isLost(flight.from) || runtime_.nodes().isLost(flight.to)) &&
                            (!flight.reads.valid() || ranges::any_of(holders(flight.reads), answers));
        if (leaves) {
            runtime_.cancel(flight.ticket);
            runtime_.pause(flight.attempt, Time::zero(), [then = std::move(flight.then)] { then(Reason::suspected); });
        }
        at = leaves || !alive ? flights_.erase(at) : std::next(at);
    }
}

void ReplicaFiles::settle() {
    if (std::exchange(nodeChanges_, runtime_.nodes().changes()) == runtime_.nodes().changes()) return;
    leaveLostNodes();
    for (const std::shared_ptr<Read>& read : std::exchange(waiting_, {})) tryRead(read);
}

bool ReplicaFiles::anyWaits() const {
    return ranges::any_of(waiting_, [this](const auto& read) { return runtime_.isAlive(read->attempt); });
}

void ReplicaFiles::write(AttemptId attempt, JobFileId id, SystemRuntime::FlowThen then, double maxRate) {
    const NodeId writer = runtime_.facts(attempt).node;
    const auto write = std::make_shared<Write>(Write{attempt, std::move(then), file(id).bytes, maxRate});
    NodeId from = writer;
    for (const NodeId node : place(file(id).replicas, writer, kOutputPlaceStreams + attempt.value)) {
        const FlowPurpose first = file(id).checkpoint ? FlowPurpose::checkpoint : FlowPurpose::output;
        feed(write, from, node, write->underWay == 0 ? first : FlowPurpose::replica);
        from = node;
    }
    runtime_.atEnd(attempt, [this, write, id](bool commits) {
        if (!commits || write->written.empty()) return;
        files_[id.index()].replicas = write->written;
        files_[id.index()].exists = true;
    });
}

// All hops of a pipeline flow at once.
void ReplicaFiles::feed(const std::shared_ptr<Write>& write, NodeId from, NodeId to, FlowPurpose purpose) {
    ++write->underWay;
    const FlowOrder order{purpose, from, to, write->bytes, FlowDisks::write, write->attempt, 1, write->maxRate};
    move(order, JobFileId::none(), [this, write, from, to, purpose](Reason reason) {
        --write->underWay;
        const NodeId writer = runtime_.facts(write->attempt).node;
        if (reason == Reason::none) write->written.push_back({to, runtime_.nodes().diskLosses(to)});
        // The writer takes the place of a sender that has failed, and writes its own replica again on its next disk.
        const bool senderFailed =
            from != writer && !runtime_.nodes().isDown(to) && !runtime_.nodes().isLost(to) && reason != Reason::diskFailed;
        if (reason != Reason::none && (senderFailed || (to == writer && reason == Reason::diskFailed)))
            feed(write, writer, to, purpose);
        if (write->underWay == 0) write->then(write->written.empty() ? reason : Reason::none);
    });
}

}  // namespace loom

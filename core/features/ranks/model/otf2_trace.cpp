#include "core/features/ranks/model/otf2_trace.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/features/ranks/collectives/collective_names.h"
#include "core/features/ranks/model/otf2_archive.h"
#include "core/features/ranks/model/rank_recorder.h"

namespace loom {

namespace {

// The sizes of one collective, summed over all ranks except the root.
struct Otf2CollectiveSizes {
    double ranks = 0, sent = 0, received = 0;  // the number of ranks and their total bytes
};

// Score-P counts as if every rank sent its block to each rank that needs it, itself included unless the call is in place
// (src/adapters/mpi/scorep_mpi_coll.inc.c). Whether it was is not recorded: it is assumed where the size would not be whole.
double bufferOfScorepCollective(const Otf2Call& call, const Otf2CollectiveSizes& sizes, double ranks) {
    if (sizes.ranks == 0 || ranks < 2) return 0;
    const double sent = sizes.sent / sizes.ranks, received = sizes.received / sizes.ranks;
    const bool inPlace = call.sizes == Otf2Call::Sizes::even && std::fmod(sent, ranks) != 0 && std::fmod(sent, ranks - 1) == 0;
    const double block = sent / (inPlace ? ranks - 1 : ranks);
    // clang-format off
    switch (call.collective) {
        case CollectiveKind::barrier:   return 0;
        case CollectiveKind::broadcast: return received;
        case CollectiveKind::reduce:    return sent;
        case CollectiveKind::gather:    return sent * ranks;
        case CollectiveKind::scatter:   return received * ranks;
        case CollectiveKind::allReduce: return block;
        case CollectiveKind::scan:      return (sent + received) / (call.sizes == Otf2Call::Sizes::exclusive ? ranks - 1 : ranks + 1);
        default:                        return block * ranks;
    }
    // clang-format on
}

// EZTrace counts what the call's own arguments say: one block, or the sum of a list of counts.
double bufferOfEzTraceCollective(const Otf2Call& call, const Otf2CollectiveSizes& sizes, double ranks) {
    using enum CollectiveKind;
    if (sizes.ranks == 0 || call.collective == barrier) return 0;
    const double block = (call.collective == scatter ? sizes.received : sizes.sent) / sizes.ranks;
    const bool evenAllToAll = call.collective == allToAll && call.sizes == Otf2Call::Sizes::even;
    const bool ofBlocks = call.collective == gather || call.collective == scatter || call.collective == allGather || evenAllToAll;
    return ofBlocks ? block * ranks : block;
}

class Otf2Replay {
public:
    explicit Otf2Replay(Otf2Archive archive) : archive_(std::move(archive)) {}

    Result<RankJob> job() {
        RankRecorder::Shared shared{Communicators(static_cast<std::uint32_t>(archive_.ranks.size())), false};
        for (std::uint32_t rank = 0; rank < archive_.ranks.size(); ++rank)
            if (const Status placed = place(rank, shared.groups); !placed) return placed.error();
        Result<std::shared_ptr<const RankPrograms>> programs =
            recordRanks(std::move(shared), [this](RankRecorder& mpi) { return replay(mpi); });
        if (!programs) return programs.error();
        RankJob made = jobOfRecording({}, std::move(*programs));
        made.recordedSeconds = archive_.seconds;
        made.format = "OTF2 trace";
        made.warnings = archive_.warnings;
        return made;
    }

private:
    struct Group {
        std::uint32_t id = 0;
        std::map<std::uint32_t, std::uint32_t> places = {};  // by rank of the whole job
        std::vector<Otf2CollectiveSizes> collectives = {};   // in call order
    };
    static constexpr std::uint32_t kShared = 0xFFFFFFFFU;

    // MPI_COMM_SELF differs for each rank. The first communicator that has all ranks in order is the job's own.
    Group& groupOf(std::uint32_t id, const Otf2Communicator& communicator, std::uint32_t rank, Communicators& all) {
        const bool isSelf = communicator.members.empty();
        const auto [entry, isNew] = groups_.try_emplace({id, isSelf ? rank : kShared});
        if (!isNew) return entry->second;
        const std::vector<std::uint32_t> members = isSelf ? std::vector{rank} : communicator.members;
        for (std::uint32_t place = 0; place < members.size(); ++place) entry->second.places[members[place]] = place;
        if (members != all.members(0) || std::exchange(hasWorld_, true)) entry->second.id = all.add(members);
        return entry->second;
    }

    // Translates the rank's communicators and peers to the job's groups, and adds its sizes to those of the collectives.
    Status place(std::uint32_t rank, Communicators& all) {
        std::map<std::uint32_t, std::size_t> collectives;  // collectives seen so far, by group
        for (Otf2Call& call : archive_.ranks[rank]) {
            const bool isCollective = call.kind == Otf2Call::Kind::collective;
            if (!isCollective && call.kind != Otf2Call::Kind::send && call.kind != Otf2Call::Kind::receive) continue;
            const auto wrong = [&, id = call.communicator](const Message& cause) {
                return failure("rank %1 uses communicator %2, %3", {rank, id, cause});
            };
            const auto communicator = archive_.communicators.find(call.communicator);
            if (communicator == archive_.communicators.end()) return wrong(Message("which is unknown or an intercommunicator"));
            Group& group = groupOf(call.communicator, communicator->second, rank, all);
            if (!group.places.contains(rank)) return wrong(Message("of which it is not a member"));
            const bool hasPeer = !isCollective || hasRoot(call.collective);
            if (hasPeer && communicator->second.hasGlobalRanks) {
                if (!group.places.contains(call.peer)) return wrong(Message("with a rank that is not a member"));
                call.peer = group.places.at(call.peer);
            }
            if (!hasPeer) call.peer = 0;
            call.communicator = group.id;
            if (!isCollective) continue;
            byId_[group.id] = &group;
            const std::size_t number = collectives[group.id]++;
            if (number == group.collectives.size()) group.collectives.emplace_back();
            if (hasPeer && call.peer == group.places.at(rank)) continue;
            Otf2CollectiveSizes& sizes = group.collectives[number];
            sizes = {sizes.ranks + 1, sizes.sent + call.amount, sizes.received + call.received};
        }
        return Done{};
    }

    std::uint32_t join(RankRecorder& mpi, const Otf2Call& call, std::size_t number, CallStyle style) {
        if (call.sizes == Otf2Call::Sizes::uneven)
            addOnce(archive_.warnings,
                    Message("collectives with a size for each rank are replayed with the mean of those sizes"));
        const auto bufferOf = archive_.isOfEzTrace ? bufferOfEzTraceCollective : bufferOfScorepCollective;
        const double bytes = bufferOf(call, byId_.at(call.communicator)->collectives[number], mpi.size(call.communicator));
        return mpi.collective({.kind = call.collective, .root = call.peer, .bytes = bytes}, call.communicator, style);
    }

    Status replay(RankRecorder& mpi) {
        std::map<std::uint64_t, std::uint32_t> requests;
        std::map<std::uint32_t, std::size_t> collectives;
        for (const Otf2Call& call : std::exchange(archive_.ranks[mpi.rank()], {})) {
            const CallStyle style = call.request == Otf2Call::kBlocking ? CallStyle::blocking : CallStyle::immediate;
            const MessageCall message{static_cast<double>(call.peer), call.amount, static_cast<double>(call.tag),
                                      call.communicator, call.mode};
            if (call.kind == Otf2Call::Kind::compute) mpi.computeFor(call.amount);
            if (call.kind == Otf2Call::Kind::send) requests[call.request] = mpi.send(message, style);
            if (call.kind == Otf2Call::Kind::receive) requests[call.request] = mpi.receive(message, style);
            if (call.kind == Otf2Call::Kind::collective)
                requests[call.request] = join(mpi, call, collectives[call.communicator]++, style);
            if (call.kind == Otf2Call::Kind::unnamedReceive)
                requests[call.request] = mpi.receive({MessageCall::kAny, 0, MessageCall::kAny}, style);
            if (call.kind == Otf2Call::Kind::waitAll) {
                mpi.waitAll();
                requests.clear();
            }
            if (call.kind == Otf2Call::Kind::wait)
                if (const auto open = requests.extract(call.request)) mpi.wait(open.mapped());
        }
        return mpi.status() ? Status(Done{}) : failure("rank %1: %2", {mpi.rank(), mpi.status().error().cause});
    }

    Otf2Archive archive_;
    std::map<std::pair<std::uint32_t, std::uint32_t>, Group> groups_;  // by communicator, and by rank or kShared
    std::map<std::uint32_t, const Group*> byId_;                       // only groups that have collectives
    bool hasWorld_ = false;
};

}  // namespace

Result<RankJob> readOtf2Trace(std::string_view anchor, const RankSource& source) {
    Result<Otf2Archive> archive = readOtf2Archive(anchor, source);
    if (!archive) return archive.error();
    return Otf2Replay(std::move(*archive)).job();
}

}  // namespace loom

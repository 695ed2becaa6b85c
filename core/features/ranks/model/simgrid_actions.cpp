// The arguments are those that src/smpi/internals/smpi_replay.cpp of SimGrid reads, and those that SimGrid 3.32 writes.
#include "core/features/ranks/model/simgrid_actions.h"

#include <algorithm>
#include <cmath>

#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/io/text/lines.h"

namespace loom {

namespace {

constexpr std::uint32_t kUnevenGroup = 1;
constexpr double kSimgridProcNull = -666;
constexpr std::array<double, 3> kKeyOfCollectives{-1, -1, -1};

// By the ids of src/smpi/mpi/smpi_datatype.cpp, on x86-64: MPI_DOUBLE, MPI_INT, MPI_CHAR, MPI_SHORT, MPI_LONG ...
constexpr std::uint8_t kSimgridTypeBytes[]{8, 4,  1, 2,  8,  4, 1,  8,  1, 1,  2,  4,  8,  8,  16, 4, 1,  1,  2, 4,
                                           8, 1,  2, 4,  8,  8, 16, 32, 8, 8,  8,  16, 16, 8,  8,  8, 16, 16, 4, 4,
                                           8, 16, 8, 16, 16, 4, 2,  4,  8, 16, 32, 1,  8,  16, 32, 0, 0,  1,  8, 8};

const std::vector<std::string>& simgridCallNames() {
    static const std::vector<std::string> names{
        "send",   "ssend",   "bsend",   "recv",     "barrier",   "bcast",      "reduce",   "allreduce", "scan",         "exscan",
        "gather", "gatherv", "scatter", "scatterv", "allgather", "allgatherv", "alltoall", "alltoallv", "reducescatter"};
    return names;
}

const std::vector<std::string>& simgridIdleNames() {
    static const std::vector<std::string> names{"finalize", "comm_size", "comm_split", "comm_dup",
                                                "location", "testall",   "testany",    "testsome"};
    return names;
}

const std::vector<std::string>& simgridActionNames() {
    static const std::vector<std::string> names = [] {
        std::vector<std::string> all{"init", "compute", "sleep", "sendrecv", "wait", "test", "waitall", "waitany"};
        all.insert(all.end(), simgridIdleNames().begin(), simgridIdleNames().end());
        for (const std::string& call : simgridCallNames()) all.insert(all.end(), {call, "i" + call});
        return all;
    }();
    return names;
}

}  // namespace

bool isSimgridAction(std::string_view name) { return ranges::count(simgridActionNames(), name) > 0; }

void SimgridReplay::act(const std::string& name, std::span<const std::string_view> arguments) {
    name_ = name;
    arguments_ = arguments;
    const CallStyle style = name.starts_with('i') ? CallStyle::immediate : CallStyle::blocking;
    const std::string_view call = name_.substr(style == CallStyle::immediate ? 1 : 0);
    if (name == "compute") return mpi_.compute(takes(1, 1) ? number(0) : 0);
    if (name == "sleep") return mpi_.computeFor(takes(1, 1) ? number(0) : 0);
    if (call == "send" || call == "recv") return message(call == "send", SendMode::standard, style);
    if (call == "ssend" || call == "bsend")
        return message(true, call == "ssend" ? SendMode::synchronous : SendMode::buffered, style);
    if (name == "wait" || name == "test") return wait(name == "test");
    if (name == "waitall") return waitAll();
    if (name == "waitany") return waitAny();
    if (name == "sendrecv") return sendReceive();
    if (name == "init")
        usualTypeBytes_ = arguments.empty() ? 1 : sizeof(double);
    else if (!collective(call, style) && ranges::count(simgridIdleNames(), name) == 0)
        mpi_.fail(Message("unknown action %1%2", {shown(name), didYouMean(name, simgridActionNames())}));
}

bool SimgridReplay::takes(std::size_t least, std::size_t most) {
    if (arguments_.size() >= least && arguments_.size() <= most) return true;
    mpi_.fail(Message("%1 takes %2%3%select{ numbers| number}4, found %5",
                      {shown(name_), least, most > least ? Message(" to %1", {most}) : Message(), most == 1, arguments_.size()}));
    return false;
}

double SimgridReplay::number(std::size_t index, double absent) {
    if (index >= arguments_.size()) return absent;
    const std::optional<double> value = finiteNumber(arguments_[index]);
    if (!value) mpi_.fail(Message("expected a number, found %1", {shown(arguments_[index])}));
    return value.value_or(0);
}

double SimgridReplay::bytes(std::size_t countIndex, std::size_t typeIndex) {
    const double count = number(countIndex), type = number(typeIndex);
    if (count < 0) mpi_.fail(Message("a count cannot be negative"));
    if (typeIndex >= arguments_.size()) return count * usualTypeBytes_;
    if (type >= 0 && type < std::size(kSimgridTypeBytes) && type == std::floor(type))
        return count * kSimgridTypeBytes[static_cast<std::size_t>(type)];
    if (type != -1) mpi_.fail(Message("there is no datatype %1", {shown(arguments_[typeIndex])}));
    if (count > 0)
        addOnce(dialect_.warnings, Message("the trace does not say how large derived datatypes are; each element counts as 1 B"));
    return count;
}

std::uint32_t SimgridReplay::root(std::size_t index) {
    const double rank = number(index);
    if (rank >= 0 && rank < mpi_.size() && rank == std::floor(rank)) return static_cast<std::uint32_t>(rank);
    mpi_.fail(Message(kNoSuchRoot, {shown(arguments_[index])}));
    return 0;
}

// SimGrid omits a blocking receive from MPI_PROC_NULL. A non-blocking one looks like MPI_ANY_SOURCE, so the unmatched messages
// decide.
double SimgridReplay::sender(double written, double tag, CallStyle style) const {
    if (written >= 0) return written;
    const auto isLeft = [&](double ofTag) {
        const auto found = dialect_.unclaimed.find({mpi_.rank(), ofTag});
        return found != dialect_.unclaimed.end() && found->second > 0;
    };
    const bool inVain = written == kSimgridNoRank && style == CallStyle::immediate && !(isLeft(tag) && isLeft(kSimgridAnyTag));
    return written == kSimgridProcNull || inVain ? MessageCall::kNobody : MessageCall::kAny;
}

void SimgridReplay::message(bool sends, SendMode mode, CallStyle style) {
    const std::size_t count = dialect_.hasTags ? 2 : 1;
    if (!takes(count + 1, count + 2)) return;
    const double peer = number(0), tag = dialect_.hasTags ? number(1) : 0, self = mpi_.rank();
    if (sends) {
        const double to = peer == kSimgridNoRank || peer == kSimgridProcNull ? MessageCall::kNobody : peer;
        open({self, peer, tag}, mpi_.send({to, bytes(count, count + 1), tag, 0, mode}, style));
    } else {
        number(count);
        open({peer, self, tag}, mpi_.receive({sender(peer, tag, style), 0, tag < 0 ? MessageCall::kAny : tag}, style));
    }
}

// SimGrid writes this call without its tags.
void SimgridReplay::sendReceive() {
    if (!takes(4, 6)) return;
    const double to = number(1);
    mpi_.sendReceive({to < 0 ? MessageCall::kNobody : to, bytes(0, 4)}, {sender(number(3), 0, CallStyle::blocking)});
}

void SimgridReplay::open(const RequestKey& key, std::uint32_t request) {
    if (request == RankOperation::kBlocking) return;
    if (dialect_.hasTags)
        requests_.emplace(key, OpenRequest{request});
    else
        untagged_.push_back(request);
}

// A test never waits, as in SimGrid. It may have ended its request, so a wait goes on to the next of the same key.
void SimgridReplay::wait(bool testsOnly) {
    if (!dialect_.hasTags) {
        if (testsOnly || untagged_.empty()) return;
        mpi_.wait(untagged_.back());
        return untagged_.pop_back();
    }
    if (!takes(3, 3)) return;
    const RequestKey written{number(0), number(1), number(2)};
    const RequestKey key = written[2] < 0 && written[2] != kSimgridAnyTag ? kKeyOfCollectives : written;
    auto [next, end] = requests_.equal_range(key);
    if (testsOnly && next != end) std::prev(end)->second.tested = true;
    for (bool goesOn = !testsOnly; goesOn && next != end; next = requests_.erase(next)) {
        mpi_.wait(next->second.request);
        goesOn = next->second.tested;
    }
}

// The trace does not say which request ended. After as many such waits as requests, all have ended.
void SimgridReplay::waitAny() {
    const std::size_t open = requests_.size() + untagged_.size();
    if (++anyWaits_ >= open) return waitAll();
    addOnce(dialect_.warnings,
            Message("the trace does not say which request a waitAny ended; the last of a series waits for all"));
}

void SimgridReplay::waitAll() {
    mpi_.waitAll();
    requests_.clear();
    untagged_.clear();
    anyWaits_ = 0;
}

void SimgridReplay::join(const Collective& collective, double flop, CallStyle style) {
    open(kKeyOfCollectives, mpi_.collective(collective, 0, style));
    mpi_.compute(flop);
}

// The block size of "SENT RECEIVED [ROOT] [TYPE TYPE]". SimGrid leaves a received count of 0 out, and either may be 0 where it
// has no meaning.
double SimgridReplay::blockBytes(bool rooted) {
    const std::size_t types = rooted ? 3 : 2;
    if (!takes(2, types + 2)) return 0;
    if (arguments_.size() == types + 1) return bytes(0, types - 1);
    return std::max(bytes(0, types), bytes(1, types + 1));
}

double SimgridReplay::sumOfBytes(std::size_t firstCount, std::size_t typeIndex) {
    double sum = 0;
    for (std::size_t rank = 0; rank < mpi_.size(); ++rank) sum += bytes(firstCount + rank, typeIndex);
    return sum;
}

bool SimgridReplay::collective(std::string_view name, CallStyle style) {
    using enum CollectiveKind;
    const std::size_t ranks = mpi_.size(), given = arguments_.size();
    const auto all = static_cast<double>(ranks);
    const auto make = [&](CollectiveKind kind, double size, std::uint32_t rootRank = 0, double flop = 0) {
        join({.kind = kind, .root = rootRank, .bytes = size}, flop, style);
    };
    if (name == "barrier") {
        make(barrier, 0);
    } else if (name == "bcast") {
        if (takes(1, 3)) make(broadcast, bytes(0, 2), root(1));
    } else if (name == "reduce") {
        if (takes(2, 4)) make(reduce, bytes(0, 3), root(2), number(1));
    } else if (name == "allreduce" || name == "scan" || name == "exscan") {
        if (takes(2, 3)) make(name == "allreduce" ? allReduce : scan, bytes(0, 2), 0, number(1));
    } else if (name == "gather" || name == "scatter") {
        make(name == "gather" ? gather : scatter, all * blockBytes(true), root(given == 4 ? 1 : 2));
    } else if (name == "allgather" || name == "alltoall") {
        make(name == "allgather" ? allGather : allToAll, all * blockBytes(false));
    } else if (name == "allgatherv") {
        // The counts may be followed by as many displacements, and then by the types.
        const std::size_t type = given > ranks + 3 ? 2 * ranks + 2 : ranks + 2;
        if (takes(ranks + 1, 2 * ranks + 3)) make(allGather, sumOfBytes(1, type));
    } else if (name == "reducescatter") {
        // For MPI_Reduce_scatter_block SimGrid 3.32 writes a zero for each element of a block, then the type.
        const bool ofBlocks =
            given > 1 && std::all_of(arguments_.begin(), arguments_.end() - 1, [](auto word) { return word == "0"; });
        if (ofBlocks) addOnce(dialect_.warnings, Message("a reducescatter has no sizes in the trace and counts as one of 0 B"));
        if (ofBlocks)
            make(reduceScatter, 0);
        else if (takes(ranks + 1, ranks + 2))
            make(reduceScatter, sumOfBytes(0, ranks + 1), 0, number(ranks));
    } else if (name == "gatherv" || name == "scatterv" || name == "alltoallv") {
        if (style == CallStyle::immediate) addOnce(dialect_.warnings, Message("%1 is replayed as a call that blocks", {name_}));
        name == "alltoallv" ? unevenAllToAll() : unevenRooted(name == "gatherv");
    } else {
        return false;
    }
    return true;
}

// "gatherv SENT COUNTS ROOT TYPE TYPE", "scatterv COUNTS RECEIVED ROOT TYPE TYPE": the root talks to every rank, as in SimGrid.
void SimgridReplay::unevenRooted(bool gathers) {
    const std::size_t ranks = mpi_.size();
    if (!takes(ranks + 1, ranks + 4)) return;
    const std::uint32_t hub = root(ranks + 1);
    if (mpi_.rank() != hub) {
        const MessageCall own{static_cast<double>(hub), gathers ? bytes(0, ranks + 2) : 0, 0, kUnevenGroup};
        gathers ? mpi_.send(own) : mpi_.receive(own);
        return;
    }
    std::vector<std::uint32_t> requests;
    for (std::size_t rank = 0; rank < ranks; ++rank) {
        const MessageCall part{static_cast<double>(rank), gathers ? 0 : bytes(rank, ranks + 2), 0, kUnevenGroup};
        if (rank != hub)
            requests.push_back(gathers ? mpi_.receive(part, CallStyle::immediate) : mpi_.send(part, CallStyle::immediate));
    }
    for (const std::uint32_t request : requests) mpi_.wait(request);
}

// "alltoallv SUM COUNTS SUM COUNTS TYPE TYPE": all messages at once, and none for a count of 0.
void SimgridReplay::unevenAllToAll() {
    const std::size_t ranks = mpi_.size();
    if (!takes(2 * ranks + 2, 2 * ranks + 4)) return;
    std::vector<std::uint32_t> requests;
    for (std::size_t step = 1; step < ranks; ++step) {
        const std::size_t from = (mpi_.rank() + ranks - step) % ranks, to = (mpi_.rank() + step) % ranks;
        if (number(ranks + 2 + from) > 0)
            requests.push_back(mpi_.receive({static_cast<double>(from), 0, 0, kUnevenGroup}, CallStyle::immediate));
        if (const double size = bytes(1 + to, 2 * ranks + 2); number(1 + to) > 0)
            requests.push_back(mpi_.send({static_cast<double>(to), size, 0, kUnevenGroup}, CallStyle::immediate));
    }
    for (const std::uint32_t request : requests) mpi_.wait(request);
}

}  // namespace loom

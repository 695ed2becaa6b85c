#include "sim/features/studies/farm/rank_dispatch.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include "core/base/packed_fields.h"

namespace loom {

namespace {

constexpr std::uint32_t kFarmTag = 1;

// A rank is given this part of its fair share of what is left, so that the pieces shrink towards the end: guided self-scheduling
// (Polychronopoulos and Kuck, IEEE Trans. Computers 1987), with smaller pieces as runs differ widely in length.
constexpr std::size_t kPiecesOfShare = 16;

struct FarmMessage {
    enum class Kind : std::uint8_t {
        results,      // to rank 0
        asks,         // like `results`, and asks for more runs
        failed,       // to rank 0: `error`
        interrupted,  // to rank 0
        left,         // to rank 0: the last message
        runs,         // from rank 0
        done,         // from rank 0, with the results that all need
        stop,         // from rank 0
    };
    Kind kind = Kind::results;
    std::vector<FinishedRun> finished = {};
    std::vector<std::size_t> runs = {};
    std::string error = {};
};

std::string bytesOfFarmMessage(FarmMessage message) {
    return packFields(message.kind, message.finished, message.runs, message.error);
}

FarmMessage farmMessageOf(const Parcel& parcel) {
    FarmMessage message;
    if (unpackFields(parcel.bytes, message.kind, message.finished, message.runs, message.error)) return message;
    return {.kind = parcel.from == 0 ? FarmMessage::Kind::stop : FarmMessage::Kind::failed,
            .error = "its message cannot be read"};
}

// Simulates until rank 0 says that all is done or cancelled, and returns that message.
FarmMessage simulateForFirstRank(ProcessGroup& group, const FarmedRuns& runs, unsigned threads, Progress& progress) {
    using Kind = FarmMessage::Kind;
    const auto tell = [&](FarmMessage message) { group.send(0, kFarmTag, bytesOfFarmMessage(std::move(message))); };
    RunPool pool(runs, threads);
    bool asked = false, gaveUp = false;
    for (;;) {
        std::vector<FinishedRun> finished = pool.finished(asked || !pool.hasRoom() ? kRankLookSeconds : 0);
        const bool asks = !asked && pool.hasRoom();
        if (asks || !finished.empty()) tell({asks ? Kind::asks : Kind::results, std::move(finished)});
        asked = asked || asks;
        if (const Status status = pool.status(); (!status || progress.cancelled()) && !std::exchange(gaveUp, true))
            tell(status ? FarmMessage{Kind::interrupted} : FarmMessage{.kind = Kind::failed, .error = status.error().text()});
        const std::optional<Parcel> parcel = group.poll(0, kFarmTag);
        if (!parcel) continue;
        FarmMessage message = farmMessageOf(*parcel);
        if (message.kind == Kind::stop) progress.cancel();  // before the pool is waited for
        if (message.kind != Kind::runs) return message;
        pool.add(message.runs);
        asked = false;
    }
}

void leaveFarmRound(ProcessGroup& group) {
    group.send(0, kFarmTag, bytesOfFarmMessage({FarmMessage::Kind::left}));
    group.barrier();  // messages move only while their ranks are in the group's calls
}

}  // namespace

std::vector<FinishedRun> RankDispatcher::serve(RunPool& pool) {
    using Kind = FarmMessage::Kind;
    std::vector<FinishedRun> finished;
    while (const std::optional<Parcel> parcel = group_.poll(ProcessGroup::kAny, kFarmTag)) {
        FarmMessage message = farmMessageOf(*parcel);
        std::move(message.finished.begin(), message.finished.end(), std::back_inserter(finished));
        if (message.kind == Kind::asks) asking_.push_back(parcel->from);
        if (message.kind == Kind::interrupted) interrupted_ = true;
        if (message.kind == Kind::failed) status_ = failure("rank %1: %2", {parcel->from, message.error});
    }
    for (; !asking_.empty(); asking_.pop_back()) {
        std::vector<std::size_t> runs = pool.giveAway(kPiecesOfShare * group_.size());
        if (runs.empty()) break;
        group_.send(asking_.back(), kFarmTag, bytesOfFarmMessage({.kind = Kind::runs, .runs = std::move(runs)}));
    }
    return finished;
}

void RankDispatcher::dismiss(std::vector<FinishedRun> results, bool stop) {
    using Kind = FarmMessage::Kind;
    const std::string bytes = bytesOfFarmMessage({stop ? Kind::stop : Kind::done, std::move(results)});
    for (std::uint32_t rank = 1; rank < group_.size(); ++rank) group_.send(rank, kFarmTag, bytes);
    for (std::uint32_t rank = 1; rank < group_.size(); ++rank)
        while (farmMessageOf(group_.receive(rank, kFarmTag)).kind != Kind::left && !group_.abandoned()) continue;
    group_.barrier();
}

bool workForFirstRank(ProcessGroup& group, const FarmedRuns& runs, unsigned threads, Progress& progress) {
    const FarmMessage last = simulateForFirstRank(group, runs, threads, progress);
    leaveFarmRound(group);
    for (const FinishedRun& each : last.finished)
        if (each.run >= runs.count || !runs.unpack(each.run, each.packed.result))
            group.abandon(Message("the result of run %1 has arrived damaged", {each.run}));
    return last.kind == FarmMessage::Kind::stop;
}

void endRankDispatch(ProcessGroup& group) {
    using Kind = FarmMessage::Kind;
    if (group.rank() == 0) return RankDispatcher(group).dismiss({}, true);
    for (Kind last = Kind::done; last != Kind::stop;) {
        group.send(0, kFarmTag, bytesOfFarmMessage({Kind::interrupted}));
        last = farmMessageOf(group.receive(0, kFarmTag)).kind;
        leaveFarmRound(group);
    }
}

}  // namespace loom

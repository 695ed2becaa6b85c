#include "core/features/ranks/model/rank_recorder.h"

#include <cmath>
#include <deque>
#include <mutex>
#include <utility>

#include "core/base/function.h"
#include "core/base/units.h"
#include "core/features/ranks/collectives/collective_names.h"

namespace loom {

namespace {

constexpr double kMaxMessageTag = 2147483647;
constexpr double kMaxComputeSeconds = 1e9;
constexpr double kMaxComputeFlop = 1e30;
constexpr std::uint32_t kMaxOpenRequests = 1'000'000;
constexpr std::uint32_t kMaxSplitsOfRank = 64;
constexpr std::uint32_t kDeepestRepeat = 32;

bool isWholeUpTo(double value, double most) { return value >= 0 && value <= most && value == std::floor(value); }

}  // namespace

void RankRecorder::fail(Message cause) {
    if (status_) status_ = failure(std::move(cause));
}

void RankRecorder::spend(double calls) {
    shared_.calls += calls;
    if (shared_.calls > kMaxRankCalls)
        fail(Message(
            "the ranks make more than %1 million calls; rounds that are the same count once if they are written as a repetition",
            {formatNumber(kMaxRankCalls / 1e6)}));
}

void RankRecorder::checkRoom(double operations) {
    if (shared_.operations + operations > kMaxRankOperations)
        fail(Message("the ranks have more than %1 million operations that do not repeat",
                     {formatNumber(kMaxRankOperations / 1e6)}));
}

std::uint32_t RankRecorder::record(RankOperation operation, CallStyle style) {
    spend(1);
    checkRoom(static_cast<double>(folder_.held()) / 2);
    if (requests_ == kMaxOpenRequests) fail(Message("more than %1 requests are open at once", {kMaxOpenRequests}));
    if (!status_) return RankOperation::kBlocking;
    if (style == CallStyle::immediate) operation.request = freed_.empty() ? requests_++ : freed_.extract(freed_.begin()).value();
    operation.line = line_;
    folder_.add(operation);
    return operation.request;
}

void RankRecorder::compute(double flop) {
    if (!(flop >= 0 && flop <= kMaxComputeFlop)) fail(Message("cannot compute %1 flop", {formatNumber(flop)}));
    if (flop != 0) record({.kind = RankOperation::Kind::compute, .amount = flop});
}

void RankRecorder::computeFor(double seconds) {
    if (!(seconds >= 0 && seconds <= kMaxComputeSeconds)) fail(Message("cannot compute for %1 s", {formatNumber(seconds)}));
    if (seconds != 0) record({.kind = RankOperation::Kind::computeFor, .amount = seconds});
}

std::uint32_t RankRecorder::message(RankOperation::Kind kind, const MessageCall& message, CallStyle style) {
    const bool sends = kind == RankOperation::Kind::send;
    const bool anyPeer = message.peer == MessageCall::kAny, anyTag = message.tag == MessageCall::kAny;
    const std::uint32_t ranks = size(message.group);
    if (message.peer == MessageCall::kNobody) return RankOperation::kBlocking;
    if (sends && (anyPeer || anyTag)) fail(Message("only a receive takes any rank or any tag"));
    if (!anyPeer && !isWholeUpTo(message.peer, ranks - 1)) fail(Message(kNoSuchPeer, {formatNumber(message.peer), ranks - 1}));
    if (!anyTag && !isWholeUpTo(message.tag, kMaxMessageTag))
        fail(Message("a tag is a whole number from 0 to %1, not %2", {formatNumber(kMaxMessageTag), formatNumber(message.tag)}));
    if (!(message.bytes >= 0 && message.bytes <= kMaxCollectiveBytes))
        fail(Message("a message cannot have %1 bytes", {formatNumber(message.bytes)}));
    if (!status_) return RankOperation::kBlocking;
    const std::vector<std::uint32_t>& members = shared_.groups.members(message.group);
    return record({.kind = kind,
                   .mode = sends ? message.mode : SendMode::standard,
                   .peer = anyPeer ? RankOperation::kAny : members[static_cast<std::size_t>(message.peer)],
                   .tag = anyTag ? RankOperation::kAny : static_cast<std::uint32_t>(message.tag),
                   .group = message.group,
                   .amount = sends ? message.bytes : 0},
                  style);
}

std::uint32_t RankRecorder::send(const MessageCall& out, CallStyle style) {
    return message(RankOperation::Kind::send, out, style);
}

std::uint32_t RankRecorder::receive(const MessageCall& in, CallStyle style) {
    return message(RankOperation::Kind::receive, in, style);
}

std::uint32_t RankRecorder::collective(const Collective& collective, std::uint32_t group, CallStyle style) {
    if (const Status sound = checkCollective(collective, size(group)); !sound) fail(sound.error().cause);
    return record({.kind = RankOperation::Kind::collective, .group = group, .collective = collective}, style);
}

void RankRecorder::sendReceive(const MessageCall& out, const MessageCall& in) {
    const std::uint32_t received = receive(in, CallStyle::immediate);
    const std::uint32_t sent = send(out, CallStyle::immediate);
    wait(received);
    wait(sent);
}

void RankRecorder::wait(std::uint32_t request) {
    if (request == RankOperation::kBlocking) return;
    if (request >= requests_ || !freed_.insert(request).second) return fail(Message("the request is not open"));
    while (!freed_.empty() && *freed_.rbegin() == requests_ - 1) freed_.erase(--requests_);
    record({.kind = RankOperation::Kind::wait, .request = request});
}

void RankRecorder::waitAll() {
    if (requests_ == 0) return;
    requests_ = 0;
    freed_.clear();
    record({.kind = RankOperation::Kind::waitAll});
}

void RankRecorder::save() { record({.kind = RankOperation::Kind::save}); }

void RankRecorder::repeat(double times, const Function<bool()>& round) {
    if (!isWholeUpTo(times, kMaxRankRounds))
        fail(Message("the number of rounds is a whole number from 0 to 10^12, not %1", {formatNumber(times)}));
    if (++depth_ > kDeepestRepeat) fail(Message("more than %1 repetitions are nested", {kDeepestRepeat}));
    while (times > 0 && status_) {
        const std::uint32_t requests = requests_, splits = splitCount_;
        const std::set<std::uint32_t> freed = freed_;
        spend(1 + static_cast<double>(freed.size()));
        folder_.openLoop();
        const bool steady = round() && requests == requests_ && freed == freed_ && splits == splitCount_;
        folder_.closeLoop(steady ? times : 1);
        times = steady ? 0 : times - 1;
    }
    --depth_;
}

Function<void(double)> RankRecorder::stretch(const Function<void()>& calls) {
    folder_.openLoop();
    calls();
    return [this, stretch = folder_.closeStretch()](double times) {
        spend(1);
        if (stretch && times > 0 && status_) folder_.addStretch(*stretch, times);
    };
}

Communicators::Membership RankRecorder::split(const Communicators::Membership& parent, std::int64_t color, std::int64_t key) {
    if (++splitCount_ > kMaxSplitsOfRank) fail(Message("a rank may split %1 times at most", {kMaxSplitsOfRank}));
    if (!status_) return {};
    const Communicators::SplitCall call{parent.group, splits_[parent.group]++, rank_, parent.place, color, key};
    if (const std::optional<Communicators::Membership> joined = shared_.groups.split(call)) return *joined;
    unanswered_ = call;
    fail(Message("all ranks of a communicator must split it"));
    return {};
}

Result<std::vector<RankOperation>> RankRecorder::finish() {
    waitAll();
    checkRoom(folder_.length());
    if (!status_) return status_.error();
    shared_.operations += folder_.length();
    return folder_.operations();
}

Result<std::shared_ptr<const RankPrograms>> recordRanks(RankRecorder::Shared shared, const RankProgram& program) {
    auto programs = std::make_shared<RankPrograms>();
    std::deque<std::uint32_t> ready(shared.groups.members(0).begin(), shared.groups.members(0).end());
    programs->ranks.resize(ready.size());
    std::map<std::uint32_t, std::pair<Communicators::SplitCall, Error>> stopped;  // by rank
    for (; !ready.empty(); ready.pop_front()) {
        RankRecorder mpi(shared, ready.front());
        const Status ran = program(mpi);
        stopped.erase(mpi.rank());
        for (const std::uint32_t rank : shared.groups.takeAnswered()) ready.push_back(rank);
        if (mpi.unansweredSplit()) {
            stopped.emplace(mpi.rank(), std::pair(*mpi.unansweredSplit(), (ran ? mpi.status() : ran).error()));
            continue;
        }
        Result<std::vector<RankOperation>> operations = ran ? mpi.finish() : ran.error();
        if (!operations) return operations.error();
        programs->ranks[mpi.rank()] = std::move(*operations);
    }
    if (!stopped.empty()) {
        auto& [call, error] = stopped.begin()->second;
        error.cause += Message(", and rank %1 does not", {shared.groups.missingFrom(call)});
        return error;
    }
    programs->groups = std::move(shared.groups).all();
    return std::shared_ptr<const RankPrograms>(std::move(programs));
}

RankJob jobOfProgram(std::string name, std::optional<std::uint32_t> ranks, RankProgram program) {
    using Recording = Result<std::shared_ptr<const RankPrograms>>;
    struct Kept {
        std::mutex mutex;
        std::shared_ptr<const RankPrograms> programs;
    };
    const auto record = [program = std::move(program), kept = std::make_shared<Kept>()](std::uint32_t size) -> Recording {
        if (size < 1 || size > kMaxProgramRanks)
            return failure("a program runs on 1 to %1 ranks, not %2", {kMaxProgramRanks, size});
        const std::lock_guard lock(kept->mutex);
        if (kept->programs != nullptr && kept->programs->ranks.size() == size) return kept->programs;
        Recording made = recordRanks({Communicators(size)}, program);
        if (made) kept->programs = *made;
        return made;
    };
    return {std::move(name), ranks, record};
}

RankJob jobOfRecording(std::string name, std::shared_ptr<const RankPrograms> programs) {
    const auto ranks = static_cast<std::uint32_t>(programs->ranks.size());
    return {std::move(name), ranks,
            [ranks, programs = std::move(programs)](std::uint32_t size) -> Result<std::shared_ptr<const RankPrograms>> {
                if (size == ranks) return programs;
                return failure("the trace was recorded on %1 ranks and cannot run on %2", {ranks, size});
            }};
}

}  // namespace loom

// The calls of MPI as one rank makes them, checked and written down as its operations. Texts, scripts, traces and generators all
// go through it.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>

#include "core/base/function.h"
#include "core/base/message.h"
#include "core/features/ranks/model/communicators.h"
#include "core/features/ranks/model/loop_folder.h"
#include "core/features/ranks/model/rank_job.h"

namespace loom {

inline constexpr double kMaxRankCalls = 2e8;       // calls of all ranks; those in a `repeat` count once
inline constexpr double kMaxRankOperations = 2e7;  // operations of all ranks once their loops are folded: 1 GB
inline constexpr double kMaxRankRounds = 1e12;     // rounds of one `repeat`

struct MessageCall {
    static constexpr double kAny = -1e300;     // MPI_ANY_SOURCE, MPI_ANY_TAG
    static constexpr double kNobody = -2e300;  // MPI_PROC_NULL
    double peer = 0;                           // rank within the group
    double bytes = 0;
    double tag = 0;
    std::uint32_t group = 0;
    SendMode mode = SendMode::standard;
};

inline constexpr Text kNoSuchPeer("there is no rank %1; the ranks are 0 to %2");
inline constexpr Text kNoSuchRoot("there is no rank %1 to be the root");

enum class CallStyle : std::uint8_t { blocking, immediate };

// The first error is kept and makes every later call a no-op, so callers make their calls and then look at status().
class RankRecorder {
public:
    // What the recorders of a job have in common.
    struct Shared {
        Communicators groups;
        bool linesMatter = true;  // see LoopFolder
        double calls = 0, operations = 0;
    };

    RankRecorder(Shared& shared, std::uint32_t rank) : shared_(shared), rank_(rank), folder_(shared.linesMatter) {}

    [[nodiscard]] std::uint32_t rank() const { return rank_; }
    [[nodiscard]] std::uint32_t size(std::uint32_t group = 0) const {
        return static_cast<std::uint32_t>(shared_.groups.members(group).size());
    }
    [[nodiscard]] const Status& status() const { return status_; }
    void fail(Message cause);
    // The line of the calls that follow.
    void at(std::uint32_t line) { line_ = line; }
    // Charges work that produces no operation against kMaxRankCalls.
    void spend(double calls);

    void compute(double flop);
    void computeFor(double seconds);
    // A non-blocking call returns its request. For MPI_PROC_NULL that is RankOperation::kBlocking, which wait() accepts.
    std::uint32_t send(const MessageCall& message, CallStyle style = CallStyle::blocking);
    std::uint32_t receive(const MessageCall& message, CallStyle style = CallStyle::blocking);
    std::uint32_t collective(const Collective& collective, std::uint32_t group = 0, CallStyle style = CallStyle::blocking);
    void sendReceive(const MessageCall& out, const MessageCall& in);
    void wait(std::uint32_t request);
    void waitAll();
    void save();
    // `round` makes the calls of one iteration and returns whether the next would be the same. It is called until it returns true
    // for an iteration that leaves the open requests unchanged.
    void repeat(double times, const Function<bool()>& round);
    // For calls that are made in many places: records them once, and returns a function that makes them a whole number of times.
    // No request may be open before or after them. The function refers to the recorder.
    Function<void(double times)> stretch(const Function<void()>& calls);

    // Takes no simulated time. Fails until the other ranks have reached the same call; recordRanks() then restarts this rank.
    Communicators::Membership split(const Communicators::Membership& parent, std::int64_t color, std::int64_t key);
    [[nodiscard]] const std::optional<Communicators::SplitCall>& unansweredSplit() const { return unanswered_; }

    // Ends the recording with a last wait for the requests that are still open.
    Result<std::vector<RankOperation>> finish();

private:
    std::uint32_t record(RankOperation operation, CallStyle style = CallStyle::blocking);
    std::uint32_t message(RankOperation::Kind kind, const MessageCall& message, CallStyle style);
    void checkRoom(double operations);

    Shared& shared_;
    std::uint32_t rank_;
    std::uint32_t line_ = 0;
    Status status_ = Done{};
    LoopFolder folder_;
    // The lowest free number is taken, so that the rounds of a loop look the same.
    std::uint32_t requests_ = 0;     // all request numbers from this one on are free
    std::set<std::uint32_t> freed_;  // free request numbers below requests_
    std::uint32_t depth_ = 0;        // nesting depth of repeats
    std::uint32_t splitCount_ = 0;
    std::map<std::uint32_t, std::uint32_t> splits_;  // splits so far, by parent
    std::optional<Communicators::SplitCall> unanswered_;
};

// Makes the calls of one rank. Returns the recorder's error with its location, or an error of its own.
using RankProgram = Function<Status(RankRecorder& mpi)>;
Result<std::shared_ptr<const RankPrograms>> recordRanks(RankRecorder::Shared shared, const RankProgram& program);

// A job that records the program for as many ranks as it is asked for, and keeps the last recording.
RankJob jobOfProgram(std::string name, std::optional<std::uint32_t> ranks, RankProgram program);
// A job that runs on as many ranks as it was recorded on.
RankJob jobOfRecording(std::string name, std::shared_ptr<const RankPrograms> programs);

}  // namespace loom

// What the actions of a time-independent trace mean.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>

#include "core/features/ranks/model/rank_recorder.h"

namespace loom {

// Written by SimGrid for a peer that is MPI_ANY_SOURCE or MPI_PROC_NULL, and for MPI_ANY_TAG (smpi.h).
inline constexpr double kSimgridNoRank = -333, kSimgridAnyTag = -444;

// Properties that can only be told from the whole trace.
struct SimgridDialect {
    bool hasTags = true;  // "send TO TAG COUNT [TYPE]"; older traces have "send TO COUNT [TYPE]"
    // By rank and tag: messages to it less the receives that name their sender; kSimgridAnyTag stands for all tags.
    std::map<std::pair<double, double>, std::int64_t> unclaimed = {};
    Messages warnings = {};
};

// The name must be in lower case.
bool isSimgridAction(std::string_view name);

// The second group of the recorder is a duplicate of the first, for the messages of collectives with a size for each rank.
class SimgridReplay {
public:
    SimgridReplay(RankRecorder& mpi, SimgridDialect& dialect) : mpi_(mpi), dialect_(dialect) {}

    // `name` must be in lower case. Errors go to the recorder.
    void act(const std::string& name, std::span<const std::string_view> arguments);

private:
    using RequestKey = std::array<double, 3>;  // sender, receiver, tag
    struct OpenRequest {
        std::uint32_t request = 0;
        bool tested = false;
    };

    bool takes(std::size_t least, std::size_t most);
    double number(std::size_t index, double absent = 0);
    double bytes(std::size_t countIndex, std::size_t typeIndex);
    std::uint32_t root(std::size_t index);
    double sender(double written, double tag, CallStyle style) const;

    void message(bool sends, SendMode mode, CallStyle style);
    void sendReceive();
    void wait(bool testsOnly);
    void waitAny();
    void waitAll();
    void open(const RequestKey& key, std::uint32_t request);
    bool collective(std::string_view name, CallStyle style);
    void join(const Collective& collective, double flop, CallStyle style);
    double blockBytes(bool rooted);
    double sumOfBytes(std::size_t firstCount, std::size_t typeIndex);
    void unevenRooted(bool gathers);
    void unevenAllToAll();

    RankRecorder& mpi_;
    SimgridDialect& dialect_;
    std::string_view name_;
    std::span<const std::string_view> arguments_;
    double usualTypeBytes_ = 1;
    std::multimap<RequestKey, OpenRequest> requests_;  // requests with the same key are kept oldest first
    std::vector<std::uint32_t> untagged_;              // replaces requests_ if the trace has no tags
    std::size_t anyWaits_ = 0;                         // waitAny calls since the last wait for all
};

}  // namespace loom

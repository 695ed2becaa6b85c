// The loops of the ranks' programs: which of them make the steps of the job, and how a rank goes through them.
#pragma once

#include <cstdint>
#include <vector>

#include "core/features/ranks/model/rank_job.h"

namespace loom {

enum class LoopRole : std::uint8_t {
    plain,
    folded,       // it only computes, and is done in one stretch
    steps,        // all ranks have it, and each iteration is a step of the gang
    savingSteps,  // like `steps`, and each iteration ends with a `save`
};

// What a rank does in a stretch of its program, with every iteration counted.
struct ProgramSums {
    double flop = 0, seconds = 0;
    double saves = 0, communications = 0;
    double operations = 0;  // operations to be simulated: a folded loop is one
};

struct RankLoop {
    static constexpr std::uint32_t kOutermost = 0xFFFFFFFFU;
    std::uint32_t begin = 0, end = 0;   // positions of its `repeat` and `end` in the program
    std::uint32_t parent = kOutermost;  // index among the rank's loops
    LoopRole role = LoopRole::plain;
    double count = 0;
    ProgramSums body = {};  // the sums of one iteration
};

struct MpiLoops {
    std::vector<std::vector<RankLoop>> ofRank;  // in the order of their begin
    std::vector<ProgramSums> sums;              // by rank: the sums of its whole program
    double steps = 0;
    double leastOperations = 0;  // operations to be simulated if all steps can be reused
};

// Which loops that only compute are folded.
enum class LoopFolding : std::uint8_t { none, unshared, all };

// Of nested loops that all ranks have, those become steps whose reuse saves most. A rank with an empty program has no say.
MpiLoops findMpiLoops(const RankPrograms& programs, LoopFolding folding);

// Calls visit(operation, how often the rank gets to it).
template <class Visit>
void forEachCounted(const std::vector<RankOperation>& program, Visit visit) {
    std::vector<double> times{1};
    for (const RankOperation& operation : program) {
        visit(operation, times.back());
        if (operation.kind == RankOperation::Kind::repeat) times.push_back(times.back() * operation.amount);
        if (operation.kind == RankOperation::Kind::end) times.pop_back();
    }
}

// The place of one rank in its program. The program and its loops must outlive it.
class RankCursor {
public:
    // Never a `repeat` or an `end`.
    struct Move {
        enum class Kind : std::uint8_t { operation, foldedLoop, stepEnds, programEnds };
        Kind kind = Kind::programEnds;
        const RankOperation* operation = nullptr;
        const RankLoop* loop = nullptr;  // a loop that is folded, or of steps
    };

    RankCursor(const std::vector<RankOperation>& program, const std::vector<RankLoop>& loops)
        : program_(&program), loops_(&loops) {}
    Move next();
    // Directly after a step has ended: the iterations of its loop that remain, and leaving some of them out.
    [[nodiscard]] std::uint64_t stepsLeft() const { return frames_.back().left; }
    void skip(std::uint64_t steps) { frames_.back().left -= steps; }

private:
    struct Frame {
        const RankLoop* loop = nullptr;
        std::uint64_t left = 0;
    };

    const std::vector<RankOperation>* program_;
    const std::vector<RankLoop>* loops_;
    std::vector<Frame> frames_;
    std::uint32_t at_ = 0;
    bool counted_ = false;  // the iteration at whose `end` it stands
};

}  // namespace loom

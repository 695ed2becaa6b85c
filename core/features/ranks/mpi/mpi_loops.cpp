#include "core/features/ranks/mpi/mpi_loops.h"

#include <algorithm>
#include <map>
#include <utility>

#include "core/base/ranges.h"

namespace loom {

namespace {

using OperationKind = RankOperation::Kind;

constexpr double kStepsUntilSteady = 6;  // roughly how many steps of a reused loop are simulated
constexpr int kDeepestSharedLoop = 8;

void addProgramSums(ProgramSums& sums, const ProgramSums& more, double times) {
    sums.flop += more.flop * times;
    sums.seconds += more.seconds * times;
    sums.saves += more.saves * times;
    sums.communications += more.communications * times;
}

ProgramSums sumsOfOperation(const RankOperation& operation) {
    if (operation.kind == OperationKind::compute) return {.flop = operation.amount};
    if (operation.kind == OperationKind::computeFor) return {.seconds = operation.amount};
    return operation.kind == OperationKind::save ? ProgramSums{.saves = 1} : ProgramSums{.communications = 1};
}

double operationsOfLoop(const RankLoop& loop) {
    return loop.role == LoopRole::folded ? 1 : loop.count * (loop.body.operations + 1);
}

ProgramSums readRankLoops(const std::vector<RankOperation>& program, bool mayFold, std::vector<RankLoop>& loops) {
    ProgramSums whole;
    std::uint32_t open = RankLoop::kOutermost;
    const auto sums = [&]() -> ProgramSums& { return open == RankLoop::kOutermost ? whole : loops[open].body; };
    for (std::uint32_t at = 0; at < program.size(); ++at) {
        if (program[at].kind == OperationKind::repeat) {
            loops.push_back({.begin = at, .parent = open, .count = program[at].amount});
            open = static_cast<std::uint32_t>(loops.size() - 1);
        } else if (program[at].kind == OperationKind::end) {
            RankLoop& loop = loops[open];
            loop.end = at;
            if (mayFold && loop.body.saves + loop.body.communications == 0) loop.role = LoopRole::folded;
            open = loop.parent;
            addProgramSums(sums(), loop.body, loop.count);
            sums().operations += operationsOfLoop(loop);
        } else {
            addProgramSums(sums(), sumsOfOperation(program[at]), 1);
            ++sums().operations;
        }
    }
    return whole;
}

// Loops of different ranks are taken for the same if they have the same count and stand in the same order. Where that is wrong,
// messages cross the ends of steps, and nothing is reused.
class StepChooser {
public:
    StepChooser(const RankPrograms& programs, MpiLoops& loops, LoopFolding folding)
        : programs_(programs), loops_(loops), folding_(folding) {
        for (std::uint32_t rank = 0; rank < programs.ranks.size(); ++rank)
            if (!programs.ranks[rank].empty()) ranks_.push_back(rank);
    }

    void choose() {
        for (const ProgramSums& sums : loops_.sums) loops_.leastOperations += sums.operations;
        if (ranks_.empty()) return;
        const Choice choice = chooseWithin(Shared(ranks_.size(), RankLoop::kOutermost), 0);
        loops_.steps = choice.steps;
        loops_.leastOperations -= choice.saved;
        for (const Shared& shared : choice.loops)
            for (std::size_t i = 0; i < ranks_.size(); ++i)
                loopOf(shared, i).role = loopOf(shared, i).body.saves > 0 ? LoopRole::savingSteps : LoopRole::steps;
    }

private:
    using Shared = std::vector<std::uint32_t>;  // a loop of each of ranks_
    struct Choice {
        std::vector<Shared> loops = {};
        double steps = 0, saved = 0;  // `saved` counts operations
    };

    RankLoop& loopOf(const Shared& shared, std::size_t i) { return loops_.ofRank[ranks_[i]][shared[i]]; }

    // The loops within `parent`, in order, grouped by their count.
    [[nodiscard]] std::map<double, std::vector<std::uint32_t>> childrenOf(std::size_t i, std::uint32_t parent) const {
        const std::vector<RankLoop>& loops = loops_.ofRank[ranks_[i]];
        const bool ofAll = parent == RankLoop::kOutermost;
        std::map<double, std::vector<std::uint32_t>> children;
        for (std::uint32_t k = ofAll ? 0 : parent + 1; k < loops.size() && (ofAll || loops[k].begin < loops[parent].end); ++k)
            if (loops[k].parent == parent && loops[k].count > 0) children[loops[k].count].push_back(k);
        return children;
    }

    std::vector<Shared> sharedWithin(const Shared& parent) {
        std::vector<Shared> shared;
        for (const auto& [count, children] : childrenOf(0, parent[0]))
            for (const std::uint32_t child : children) shared.push_back({child});
        std::sort(shared.begin(), shared.end());
        for (std::size_t i = 1; i < ranks_.size() && !shared.empty(); ++i) {
            auto children = childrenOf(i, parent[i]);
            std::uint32_t from = 0;
            for (Shared& each : shared) {
                const std::vector<std::uint32_t>& equal = children[loopOf(each, 0).count];
                const auto found = ranges::lower_bound(equal, from);
                if (found == equal.end()) continue;
                each.push_back(*found);
                from = *found + 1;
            }
            ranges::erase_if(shared, [i](const Shared& each) { return each.size() == i; });
        }
        return shared;
    }

    // A loop can be the steps if no rank checkpoints in it, or all do so once, at its end.
    bool canBeSteps(const Shared& shared) {
        bool allFolded = true;
        for (std::size_t i = 0; i < ranks_.size(); ++i) {
            const RankLoop& loop = loopOf(shared, i);
            const bool endsWithSave = programs_.ranks[ranks_[i]][loop.end - 1].kind == OperationKind::save;
            if (loop.body.saves != loopOf(shared, 0).body.saves || loop.body.saves != (endsWithSave ? 1 : 0)) return false;
            allFolded = allFolded && loop.role == LoopRole::folded;
        }
        return !allFolded || folding_ != LoopFolding::all;
    }

    Choice chooseOf(const Shared& shared, int depth) {
        const double count = loopOf(shared, 0).count;
        bool anyFolded = false;  // the loops in it are never entered
        for (std::size_t i = 0; i < ranks_.size(); ++i) anyFolded = anyFolded || loopOf(shared, i).role == LoopRole::folded;
        Choice inner = depth < kDeepestSharedLoop && !anyFolded ? chooseWithin(shared, depth + 1) : Choice{};
        inner.steps *= count;
        inner.saved *= count;
        if (!canBeSteps(shared)) return inner;
        double saved = 0;
        for (std::size_t i = 0; i < ranks_.size(); ++i)
            saved += operationsOfLoop(loopOf(shared, i)) * std::max(0.0, 1 - kStepsUntilSteady / count);
        return saved >= inner.saved ? Choice{{shared}, count, saved} : inner;
    }

    Choice chooseWithin(const Shared& parent, int depth) {
        Choice all;
        for (const Shared& shared : sharedWithin(parent)) {
            Choice one = chooseOf(shared, depth);
            all.steps += one.steps;
            all.saved += one.saved;
            for (Shared& loop : one.loops) all.loops.push_back(std::move(loop));
        }
        return all;
    }

    const RankPrograms& programs_;
    MpiLoops& loops_;
    LoopFolding folding_;
    std::vector<std::uint32_t> ranks_;  // ranks that do anything
};

}  // namespace

MpiLoops findMpiLoops(const RankPrograms& programs, LoopFolding folding) {
    MpiLoops loops;
    for (const std::vector<RankOperation>& program : programs.ranks)
        loops.sums.push_back(readRankLoops(program, folding != LoopFolding::none, loops.ofRank.emplace_back()));
    StepChooser(programs, loops, folding).choose();
    return loops;
}

RankCursor::Move RankCursor::next() {
    while (at_ < program_->size()) {
        const RankOperation& operation = (*program_)[at_];
        if (operation.kind == OperationKind::repeat) {
            const RankLoop& loop = *ranges::lower_bound(*loops_, at_, {}, &RankLoop::begin);
            const bool enters = loop.role != LoopRole::folded && loop.count > 0;
            at_ = (enters ? loop.begin : loop.end) + 1;
            if (enters) frames_.push_back({&loop, static_cast<std::uint64_t>(loop.count)});
            if (loop.role == LoopRole::folded) return {Move::Kind::foldedLoop, nullptr, &loop};
        } else if (operation.kind != OperationKind::end) {
            ++at_;
            const bool endsStep =
                operation.kind == OperationKind::save && !frames_.empty() && frames_.back().loop->role == LoopRole::savingSteps;
            if (!endsStep) return {Move::Kind::operation, &operation};
        } else if (Frame& frame = frames_.back(); !std::exchange(counted_, !counted_)) {
            --frame.left;
            if (frame.loop->role != LoopRole::plain) return {Move::Kind::stepEnds, nullptr, frame.loop};
        } else if (frame.left > 0) {
            at_ = frame.loop->begin + 1;
        } else {
            frames_.pop_back();
            ++at_;
        }
    }
    return {};
}

}  // namespace loom

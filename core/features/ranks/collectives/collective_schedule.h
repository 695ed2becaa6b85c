// A collective as messages: what each rank sends and receives in each step. Computed when asked, so it takes no memory by rank.
//
// Each rank works in place on a buffer of Collective::bytes, cut into blocks() equal blocks. A message is in the same step of its
// sender and its receiver, and two ranks exchange at most one each way in a step. A step sends the buffer as it was before that
// step, so a real run receives into a second buffer and then copies or reduces. Reductions must commute.
//
//     kind                  a rank begins with           and ends with
//     broadcast             all (the root)               all
//     reduce                all                          all (the root)
//     all-reduce, scan      all                          all; the scan is inclusive
//     reduce-scatter        all                          its block
//     gather, all-gather    its block                    all (of a gather, the root)
//     scatter               all (the root)               its block
//     all-to-all            block d for rank d           what rank s has sent, in block resultBlock(rank, s)
//
// In the last four rows there is a block for each rank. Blocks that a rank does not end with may have been overwritten.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "core/features/ranks/collectives/collective.h"
#include "core/features/ranks/collectives/collective_group.h"

namespace loom {

// `count` blocks from `first` on, in runs of `run` that begin `stride` apart. They wrap round the end of the buffer.
struct BlockSet {
    std::uint32_t first = 0, count = 0;
    std::uint32_t run = 1, stride = 1;
    // The i-th block of the set, in a buffer of `blocks` blocks.
    [[nodiscard]] std::uint32_t at(std::uint32_t i, std::uint32_t blocks) const {
        return static_cast<std::uint32_t>((first + std::uint64_t{i / run} * stride + i % run) % blocks);
    }
};

// One end of a message. The i-th block of the sender goes to the i-th block of the receiver.
struct CollectiveMessage {
    std::uint32_t peer = 0;
    BlockSet blocks;
    bool reduces = false;  // the receiver combines the data with its own instead of overwriting it
    double bytes = 0;
    // In a folded schedule one message stands for several: `bytes` is their total, and `blocks` is meaningless.
    std::uint32_t rounds = 1;      // messages sent one after another
    std::uint32_t streams = 1;     // messages sent in parallel
    std::uint32_t idleRounds = 0;  // rounds of other ranks before this message begins
    double roundBytes = 0;         // bytes through one port in each round
};

struct CollectiveStep {
    std::vector<CollectiveMessage> sends, receives;
};

enum class ScheduleForm : std::uint8_t {
    exact,
    folded,  // for timing only: equal rounds of rings, pipelines and all-to-alls are one message
};

struct CollectivePhase;

// Immutable and thread-safe; cheap to copy. The group must outlive the schedule.
class CollectiveSchedule {
public:
    // The algorithm must not be `automatic`: see chooseCollective(). Segments of 0 count as 1.
    CollectiveSchedule(const Collective& collective, const CollectiveGroup& group, ScheduleForm form = ScheduleForm::exact);

    [[nodiscard]] std::uint32_t blocks() const { return blocks_; }
    [[nodiscard]] std::uint32_t steps() const { return steps_; }
    // The first step from `step` on in which the rank sends or receives, which is put into `out`; steps() if there is none.
    //     for (auto k = schedule.next(rank, 0, out); k < schedule.steps(); k = schedule.next(rank, k + 1, out))
    std::uint32_t next(std::uint32_t rank, std::uint32_t step, CollectiveStep& out) const;
    // The position of a result block in the rank's buffer. It differs from `block` only after an all-to-all.
    [[nodiscard]] std::uint32_t resultBlock(std::uint32_t rank, std::uint32_t block) const;
    // An upper bound on the messages of all ranks.
    [[nodiscard]] double messages() const;
    [[nodiscard]] ScheduleForm form() const { return form_; }
    // Whether no rank begins before all have entered, as when the schedule is folded or switches reduce.
    [[nodiscard]] bool needsAll() const;
    // Whether each step also waits until all ranks have ended the previous one, as the slowest link paces a whole ring.
    [[nodiscard]] bool isLockstep() const { return needsAll() && collective_.algorithm != CollectiveAlgorithm::pairwise; }

private:
    Collective collective_;
    std::uint32_t ranks_ = 1, blocks_ = 1, steps_ = 0;
    ScheduleForm form_;
    std::shared_ptr<const std::vector<CollectivePhase>> phases_;
};

// The index of a block's first element in a buffer of `elements`. For the block after the last it is `elements`.
[[nodiscard]] constexpr std::uint64_t firstOfBlock(std::uint64_t elements, std::uint32_t block, std::uint32_t blocks) {
    return elements / blocks * block + elements % blocks * block / blocks;
}

}  // namespace loom

// The items that wait for an answer, by urgency, and who has had which.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "core/features/crowd/system/crowd_plan.h"

namespace loom {

// Each lane is a log to which items are appended. A person's place in it only moves forward, past the items that the person has
// had, so finding the next item takes constant time on average however many the person has seen. People who replay a recorded set
// have logs of their own, with the items that they have answers to. The plan must outlive it.
class ItemQueue {
public:
    static constexpr std::uint8_t kLanes = 20;        // 0 is the most urgent
    static constexpr std::uint8_t kTieLane = kLanes;  // for the experts who adjudicate, and their only one

    explicit ItemQueue(const CrowdPlan& plan);

    // Appends the item to the lane, unless it is in that lane already.
    void post(std::uint32_t item, std::uint8_t lane);
    void remove(std::uint32_t item);
    // Fills `items` with the first `most` that the person may take.
    void offer(std::uint32_t person, std::size_t most, bool leastUrgentFirst, std::vector<std::uint32_t>& items);
    // The person will not be offered the item again.
    void take(std::uint32_t item, std::uint32_t person);
    // The person has not seen it after all. It is removed, to be posted anew.
    void untake(std::uint32_t item, std::uint32_t person);

    // Whether everybody who may answer the item has had it, among the adjudicating experts or among the others.
    [[nodiscard]] bool isExhausted(std::uint32_t item, bool ofExperts) const;
    [[nodiscard]] bool hasItems(bool forExperts) const { return (filled_ & lanesOf(forExperts)) != 0; }
    // Grows with every item that is posted.
    [[nodiscard]] std::uint64_t posts() const { return posts_; }
    // People who replay, and whose logs have grown since the last call; some more than once.
    std::vector<std::uint32_t> takeCalled() { return std::exchange(called_, {}); }

private:
    static constexpr std::uint8_t kNoLane = 0xFF;
    struct Entry {
        std::uint32_t item = 0, post = 0;  // it is stale once the item is removed
        std::uint32_t next = 0;            // for a stale entry: all entries before this index are stale too
    };
    using Log = std::vector<Entry>;
    struct Row {
        std::vector<std::uint32_t> takers;  // ascending
        std::uint32_t post = 0;
        std::array<std::uint32_t, 2> untaken{};  // how many who may answer it have not had it: of the others, of the experts
        std::uint8_t lane = kNoLane;
    };
    struct Reader {
        std::array<std::uint32_t, kLanes + 1> places{};
        std::vector<Log> own;  // by lane; empty if the person reads the common ones
    };

    [[nodiscard]] static std::uint32_t lanesOf(bool experts) { return experts ? 1U << kTieLane : (1U << kLanes) - 1; }
    [[nodiscard]] bool hasTaken(std::uint32_t item, std::uint32_t person) const;
    std::uint32_t skipStale(Log& log, std::uint32_t from) const;

    const CrowdPlan& plan_;
    std::vector<Row> rows_;        // by item
    std::vector<Reader> readers_;  // by person
    std::array<Log, kLanes + 1> common_;
    std::array<std::uint32_t, kLanes + 1> standing_{};  // items by lane
    std::uint32_t filled_ = 0;                          // a bit for each lane that has any
    std::uint64_t posts_ = 0;
    std::vector<std::uint32_t> called_;
};

}  // namespace loom

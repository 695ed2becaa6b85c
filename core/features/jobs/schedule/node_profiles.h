// The free cores of every node as a step function of time, for reservations of particular machines.
#pragma once

#include <bit>
#include <cstdint>
#include <span>
#include <vector>

#include "core/base/id.h"
#include "core/base/time.h"

namespace loom {

// A block of neighbouring nodes shares its steps. The counts of a step are bit-sliced: plane p of its row has bit p of each
// node's count, so one operation on words adds or compares the counts of 64 nodes.
class NodeProfiles {
public:
    // Cores on some nodes. It is valid only for the profiles that filled it.
    struct Allocation {
        std::vector<std::uint32_t> blocks;
        std::vector<std::uint64_t> rows;  // one for each of `blocks`
    };

    explicit NodeProfiles(std::span<const std::uint64_t> cores = {});  // by node

    // A node may be added once.
    void add(Allocation& allocation, NodeId node, std::uint64_t cores) const;
    // Takes cores that are free during [start, end), or gives back cores that are taken then.
    void occupy(Time start, Time end, const Allocation& allocation) { change(start, end, allocation, true); }
    void vacate(Time start, Time end, const Allocation& allocation) { change(start, end, allocation, false); }
    // Nothing before `time` will be asked about or changed.
    void forgetBefore(Time time) { now_ = time; }

    // Whether `cores` stay free during [start, end) on the nodes whose bit is set in `among`. An empty `among` allows all nodes.
    bool search(Time start, Time end, std::uint64_t cores, std::span<const std::uint64_t> among);
    // A later interval of the same length that starts before this time fails too or, after a success, has no more cores on any
    // node.
    [[nodiscard]] Time nextStart() const { return nextStart_; }
    // After a successful search, calls visit(node, cores) in ascending order for the nodes with free cores, until it returns
    // false.
    template <class Visit>
    void forEachFree(Visit visit) const {
        for (std::size_t word = 0; word < blocks_.size() * words_; ++word) {
            const std::uint64_t* counts = &least_[word / kBlockWords * rowSize() + word % kBlockWords];
            std::uint64_t any = 0;
            for (std::size_t p = 0; p < planes_; ++p) any |= counts[p * words_];
            for (; any != 0; any &= any - 1) {
                const auto bit = static_cast<std::size_t>(std::countr_zero(any));
                std::uint64_t cores = counts[0] >> bit & 1;
                for (std::size_t p = 1; p < planes_; ++p) cores |= (counts[p * words_] >> bit & 1) << p;
                if (!visit(NodeId(word * 64 + bit), cores)) return;
            }
        }
    }

private:
    static constexpr std::size_t kBlockWords = 16;
    struct Step {
        Time at;
        std::uint32_t row = 0;
        bool drops = false;  // some node has fewer free cores than in the step before
    };
    using Steps = std::vector<Step>;
    // The step of a block that a search reads next.
    struct Cursor {
        Time end;
        std::size_t block = 0, step = 0;
        std::uint64_t cores = 0;  // an upper bound on the sum of the block's row in least_
    };

    [[nodiscard]] std::size_t rowSize() const { return planes_ * words_; }
    [[nodiscard]] std::uint64_t* rowOf(const Step& step) { return &rows_[step.row * rowSize()]; }
    static std::size_t stepAt(const Steps& steps, Time time);
    std::size_t split(Steps& steps, Time time);
    void compareWithPrevious(Steps& steps, std::size_t step);
    void change(Time start, Time end, const Allocation& allocation, bool takes);
    void seek(Cursor& cursor, Time start) const;

    std::size_t planes_ = 1, words_ = 1;  // a row has so many planes of so many words
    std::vector<Steps> blocks_;
    std::vector<std::uint64_t> rows_;
    std::vector<std::uint32_t> unusedRows_;
    std::vector<std::uint64_t> capacities_;  // cores by block
    Time now_ = {};

    std::vector<std::uint64_t> least_;  // a row for each block: the minimum over the steps that the search has read
    std::vector<Cursor> cursors_;
    Time nextStart_ = {};
};

}  // namespace loom

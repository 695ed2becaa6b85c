#include "core/features/jobs/schedule/node_profiles.h"

#include <algorithm>
#include <cassert>
#include <utility>

namespace loom {

namespace {

// Arithmetic on rows of bit-sliced counts. With a single plane it is that of sets, which compilers vectorise.
struct BitSlices {
    std::size_t planes, words;

    // The nodes of word `w` whose count is smaller in `a` than in `b`.
    [[nodiscard]] std::uint64_t less(const std::uint64_t* a, const std::uint64_t* b, std::size_t w) const {
        std::uint64_t borrow = ~a[w] & b[w];
        for (std::size_t i = w + words; i < planes * words; i += words) borrow = (~a[i] & b[i]) | (~(a[i] ^ b[i]) & borrow);
        return borrow;
    }
    void lowerTo(std::uint64_t* row, const std::uint64_t* other) const {
        if (planes == 1) {
            for (std::size_t w = 0; w < words; ++w) row[w] &= other[w];
            return;
        }
        for (std::size_t w = 0; w < words; ++w) {
            const std::uint64_t lower = less(other, row, w);
            for (std::size_t i = w; lower != 0 && i < planes * words; i += words) row[i] ^= (row[i] ^ other[i]) & lower;
        }
    }
    void add(std::uint64_t* row, const std::uint64_t* other, bool subtracts) const {
        if (planes == 1) {
            for (std::size_t w = 0; w < words; ++w) row[w] ^= other[w];
            return;
        }
        for (std::size_t w = 0; w < words; ++w) {
            std::uint64_t carry = 0;
            for (std::size_t i = w; i < planes * words; i += words) {
                const std::uint64_t own = subtracts ? ~row[i] : row[i];
                row[i] ^= other[i] ^ carry;
                carry = (own & other[i]) | ((own | other[i]) & carry);
            }
            assert(carry == 0);
        }
    }
    // Counts bits by bytes, which hold the sum of up to 31 words. std::popcount is a library call on baseline x86-64.
    [[nodiscard]] std::uint64_t sum(const std::uint64_t* row) const {
        std::uint64_t total = 0;
        for (std::size_t p = 0; p < planes; ++p) {
            std::uint64_t bytes = 0;
            for (std::uint64_t bits : std::span(row + p * words, words)) {
                bits -= bits >> 1 & 0x5555555555555555;
                bits = (bits & 0x3333333333333333) + (bits >> 2 & 0x3333333333333333);
                bytes += (bits + (bits >> 4)) & 0x0F0F0F0F0F0F0F0F;
            }
            total += (((bytes & 0x00FF00FF00FF00FF) + (bytes >> 8 & 0x00FF00FF00FF00FF)) * 0x0001000100010001 >> 48) << p;
        }
        return total;
    }
};

}  // namespace

NodeProfiles::NodeProfiles(std::span<const std::uint64_t> cores) : words_(std::min(kBlockWords, cores.size() / 64 + 1)) {
    for (const std::uint64_t count : cores) planes_ = std::max<std::size_t>(planes_, std::bit_width(count));
    Allocation all;
    for (std::size_t n = 0; n < cores.size(); ++n) add(all, NodeId(n), cores[n]);
    least_ = rows_ = std::move(all.rows);
    for (const std::uint32_t block : all.blocks) {
        blocks_.push_back({Step{Time::zero(), block}});
        capacities_.push_back(BitSlices{planes_, words_}.sum(rowOf(blocks_.back().front())));
    }
}

void NodeProfiles::add(Allocation& allocation, NodeId node, std::uint64_t cores) const {
    assert(cores >> planes_ == 0);
    const std::size_t word = node.index() / 64;
    if (allocation.blocks.empty() || allocation.blocks.back() != word / kBlockWords) {
        allocation.blocks.push_back(static_cast<std::uint32_t>(word / kBlockWords));
        allocation.rows.resize(allocation.rows.size() + rowSize());
    }
    for (std::size_t i = allocation.rows.size() - rowSize() + word % kBlockWords; cores != 0; i += words_, cores >>= 1)
        allocation.rows[i] |= (cores & 1) << (node.value % 64);
}

// The last step that begins at or before the time. The binary search has no branch to mispredict.
std::size_t NodeProfiles::stepAt(const Steps& steps, Time time) {
    assert(steps.front().at <= time);
    std::size_t step = 0;
    for (std::size_t left = steps.size(); left > 1; left -= left / 2)
        step += steps[step + left / 2].at.nanoseconds() <= time.nanoseconds() ? left / 2 : 0;
    return step;
}

// Returns the step that begins at the time, and makes it if there is none.
std::size_t NodeProfiles::split(Steps& steps, Time time) {
    const std::size_t step = stepAt(steps, time);
    if (steps[step].at == time) return step;
    if (unusedRows_.empty()) {
        unusedRows_.push_back(static_cast<std::uint32_t>(rows_.size() / rowSize()));
        rows_.resize(rows_.size() + rowSize());
    }
    const Step later{time, unusedRows_.back()};
    unusedRows_.pop_back();
    std::copy_n(rowOf(steps[step]), rowSize(), rowOf(later));
    steps.insert(steps.begin() + static_cast<std::ptrdiff_t>(step) + 1, later);
    return step + 1;
}

// Removes the step if it changes nothing, and otherwise sets `drops`.
void NodeProfiles::compareWithPrevious(Steps& steps, std::size_t step) {
    if (step == 0) return;
    const std::uint64_t *row = rowOf(steps[step]), *previous = rowOf(steps[step - 1]);
    if (std::equal(row, row + rowSize(), previous)) {
        unusedRows_.push_back(steps[step].row);
        steps.erase(steps.begin() + static_cast<std::ptrdiff_t>(step));
        return;
    }
    std::uint64_t lower = 0;
    for (std::size_t w = 0; w < words_; ++w) lower |= BitSlices{planes_, words_}.less(row, previous, w);
    steps[step].drops = lower != 0;
}

void NodeProfiles::change(Time start, Time end, const Allocation& allocation, bool takes) {
    if (start == end) return;
    const BitSlices slices{planes_, words_};
    for (std::size_t i = 0; i < allocation.blocks.size(); ++i) {
        Steps& steps = blocks_[allocation.blocks[i]];
        auto current = steps.begin();
        for (; current + 1 != steps.end() && current[1].at <= now_; ++current) unusedRows_.push_back(current->row);
        steps.erase(steps.begin(), current);
        const std::size_t first = split(steps, start), last = split(steps, end);
        const std::uint64_t* cores = &allocation.rows[i * rowSize()];
        for (std::size_t step = first; step < last; ++step) slices.add(rowOf(steps[step]), cores, takes);
        compareWithPrevious(steps, last);
        compareWithPrevious(steps, first);
    }
}

// Moves the cursor back over the steps that only free cores, as they cannot lower a minimum.
void NodeProfiles::seek(Cursor& cursor, Time start) const {
    const Steps& steps = blocks_[cursor.block];
    while (!steps[cursor.step].drops && steps[cursor.step].at > start) --cursor.step;
    cursor.end = cursor.step + 1 < steps.size() ? steps[cursor.step + 1].at : Time::never();
}

// The steps are read from the latest to the earliest. Once too few cores are left, every interval that covers the steps read so
// far fails as well, so the next one can start after the earliest of them.
bool NodeProfiles::search(Time start, Time end, std::uint64_t cores, std::span<const std::uint64_t> among) {
    assert(now_ <= start && start < end);
    const BitSlices slices{planes_, words_};
    std::ranges::fill(least_, among.empty() ? ~std::uint64_t{0} : 0);
    for (std::size_t word = 0; word < among.size(); ++word)
        for (std::size_t p = 0; p < planes_; ++p)
            least_[word / kBlockWords * rowSize() + p * words_ + word % kBlockWords] = among[word];
    std::uint64_t left = 0;
    cursors_.resize(blocks_.size());
    for (std::size_t block = 0; block < blocks_.size(); ++block) {
        cursors_[block] = {{}, block, stepAt(blocks_[block], Time::fromNanoseconds(end.nanoseconds() - 1)), capacities_[block]};
        seek(cursors_[block], start);
        left += capacities_[block];
    }
    nextStart_ = Time::never();
    std::ranges::make_heap(cursors_, {}, &Cursor::end);
    for (std::span heap(cursors_); !heap.empty() && left >= cores;) {
        std::ranges::pop_heap(heap, {}, &Cursor::end);
        Cursor& cursor = heap.back();
        const Step& step = blocks_[cursor.block][cursor.step];
        std::uint64_t* least = &least_[cursor.block * rowSize()];
        slices.lowerTo(least, rowOf(step));
        left -= std::exchange(cursor.cores, slices.sum(least));
        left += cursor.cores;
        nextStart_ = cursor.end;
        if (step.at <= start) {
            heap = heap.first(heap.size() - 1);
            continue;
        }
        --cursor.step;
        seek(cursor, start);
        if (heap.size() > 1) std::ranges::push_heap(heap, {}, &Cursor::end);
    }
    return left >= cores;
}

}  // namespace loom

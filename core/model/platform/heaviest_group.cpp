#include "core/model/platform/heaviest_group.h"

#include <algorithm>
#include <numeric>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

// Groups grow greedily from one point after another, for as long as a point's neighbourhood could hold a heavier group.
class GroupSearch {
public:
    GroupSearch(std::span<const double> weights, std::span<const JoinedPair> joined)
        : weights_(weights), begin_(weights.size() + 1, 0), reach_(weights.begin(), weights.end()), common_(weights.size(), 0) {
        for (const auto& [a, b] : joined) {
            ++begin_[a + 1];
            ++begin_[b + 1];
            reach_[a] += weights[b];
            reach_[b] += weights[a];
        }
        std::partial_sum(begin_.begin(), begin_.end(), begin_.begin());
        order_.resize(weights.size());
        std::iota(order_.begin(), order_.end(), 0u);
        stableSort(order_, [&](std::uint32_t a, std::uint32_t b) { return reach_[a] > reach_[b]; });
        sortNeighbours(joined);
    }

    std::vector<std::uint32_t> best() {
        constexpr std::uint64_t kMaxGroupSearchSteps = 20'000'000;  // about 50 ms, after which the best group so far is used
        std::vector<std::uint32_t> best;
        std::vector<bool> tried(weights_.size(), false);
        double most = 0;
        for (const std::uint32_t seed : order_) {
            if (reach_[seed] <= most || steps_ > kMaxGroupSearchSteps) break;
            if (tried[seed] || weights_[seed] <= 0) continue;
            std::vector<std::uint32_t> group = grow({&seed, 1});
            double sum = 0;
            for (const std::uint32_t point : group) {
                tried[point] = true;
                sum += weights_[point];
            }
            if (sum <= most) continue;
            most = sum;
            best = std::move(group);
        }
        return best;
    }

    // `start` and every neighbour that is joined with all taken before it; empty if `start` is not joined itself.
    std::vector<std::uint32_t> grow(std::span<const std::uint32_t> start) {
        std::vector<std::uint32_t> group;
        const auto take = [&](std::uint32_t point) {
            if (common_[point] != group.size()) return false;
            group.push_back(point);
            for (const std::uint32_t next : neighbours(point)) ++common_[next];
            steps_ += neighbours(point).size();
            return true;
        };
        const bool together = ranges::all_of(start, take);
        if (together)
            for (const std::uint32_t next : neighbours(start.front()))
                if (weights_[next] > 0) take(next);
        for (const std::uint32_t point : group)
            for (const std::uint32_t next : neighbours(point)) common_[next] = 0;
        return together ? group : std::vector<std::uint32_t>{};
    }

private:
    [[nodiscard]] std::span<const std::uint32_t> neighbours(std::uint32_t point) const {
        return std::span(neighbours_).subspan(begin_[point], begin_[point + 1] - begin_[point]);
    }

    // Sorts by descending reach.
    void sortNeighbours(std::span<const JoinedPair> joined) {
        std::vector<std::uint32_t> unsorted(2 * joined.size());
        std::vector<std::size_t> next(begin_.begin(), begin_.end() - 1);
        for (const auto& [a, b] : joined) {
            unsorted[next[a]++] = b;
            unsorted[next[b]++] = a;
        }
        neighbours_.resize(unsorted.size());
        next.assign(begin_.begin(), begin_.end() - 1);
        for (const std::uint32_t point : order_)
            for (std::size_t i = begin_[point]; i < begin_[point + 1]; ++i) neighbours_[next[unsorted[i]]++] = point;
    }

    std::span<const double> weights_;
    std::vector<std::size_t> begin_;  // by point: the start of its neighbours in the adjacency list
    std::vector<std::uint32_t> neighbours_;
    std::vector<double> reach_;         // by point: its weight and its neighbours'
    std::vector<std::uint32_t> order_;  // the points by descending reach
    std::vector<std::size_t> common_;   // by point: how many members of the growing group it is joined to
    std::uint64_t steps_ = 0;
};

}  // namespace

std::vector<std::uint32_t> heaviestGroup(std::span<const double> weights, std::span<const std::uint32_t> must,
                                         std::span<const JoinedPair> joined) {
    GroupSearch search(weights, joined);
    std::vector<std::uint32_t> group = must.empty() ? search.best() : search.grow(must);
    std::sort(group.begin(), group.end());
    return group;
}

}  // namespace loom

// Finds a child's cheapest node, for cost tables that need it for every node of the parent.
#pragma once

#include <algorithm>
#include <vector>

#include "core/model/cost/estimator.h"

namespace loom {

// Computes the minimum over all workers q of cost(q) + way(p, q), where way(p, p) is zero. Transfer costs are never negative, so
// workers are tried by rising cost until none can be better: usually a few, at worst all. `Cost` is Time or double.
template <class Cost>
class CheapestTransfer {
public:
    explicit CheapestTransfer(const Estimator& estimate) : estimate_(estimate) {}

    // Sets each worker's cost, which applies until the next call.
    void look(const std::vector<Cost>& costs) {
        alike_ = estimate_.waysAlike();
        costs_ = costs;
        order_.resize(costs.size());
        for (std::size_t q = 0; q < order_.size(); ++q) order_[q] = static_cast<std::uint32_t>(q);
        std::sort(order_.begin(), order_.end(), [&](std::uint32_t a, std::uint32_t b) { return costs_[a] < costs_[b]; });
    }
    // `way(q)`: what it costs to get from worker p to another.
    template <class TransferCostOf>
    [[nodiscard]] Cost from(std::size_t p, TransferCostOf way) const {
        Cost best = costs_[p];
        for (const std::uint32_t q : order_) {
            if (costs_[q] >= best) break;
            if (q == p) continue;
            best = std::min(best, costs_[q] + way(q));
            if (alike_) break;
        }
        return best;
    }

private:
    const Estimator& estimate_;
    bool alike_ = false;
    std::vector<Cost> costs_;
    std::vector<std::uint32_t> order_;  // workers by rising cost
};

}  // namespace loom

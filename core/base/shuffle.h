// The Fisher-Yates shuffle. Unlike std::shuffle, it gives the same order with every standard library.
#pragma once

#include <utility>
#include <vector>

#include "core/base/rng.h"

namespace loom {

template <class Element, class Random = RandomStream>
void randomShuffle(std::vector<Element>& all, Random& random) {
    for (std::size_t left = all.size(); left > 1; --left) std::swap(all[left - 1], all[random.below(left)]);
}

}  // namespace loom

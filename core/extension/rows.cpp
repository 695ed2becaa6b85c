#include "core/extension/rows.h"

#include <cassert>

namespace loom {

std::vector<std::size_t> orderAfter(std::span<const std::string> names, std::span<const std::string_view> after,
                                    [[maybe_unused]] bool complete) {
    assert(names.size() == after.size());
    // The items form a forest with two further roots, which is read in preorder.
    const std::size_t front = names.size(), end = front + 1;
    std::vector<std::vector<std::size_t>> followers(end + 1);
    for (std::size_t item = 0; item < names.size(); ++item) {
        std::size_t parent = after[item] == kAtFront ? front : end;
        for (std::size_t other = 0; after[item] != kAtEnd && other < names.size(); ++other)
            if (names[other] == after[item] && (other < item || names[item] != after[item])) parent = other;
        assert((parent != end || after[item] == kAtEnd || !complete) && "an item follows a name that its list lacks");
        followers[parent].push_back(item);
    }
    std::vector<std::size_t> order, pending{end, front};
    while (!pending.empty()) {
        const std::size_t next = pending.back();
        pending.pop_back();
        if (next < front) order.push_back(next);
        pending.insert(pending.end(), followers[next].rbegin(), followers[next].rend());
    }
    assert(order.size() == names.size() && "items follow each other in a circle");
    return order;
}

}  // namespace loom

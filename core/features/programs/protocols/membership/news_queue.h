// The updates that a member still has to gossip. The least often sent go first, and among those the newest (hashicorp/memberlist
// queue.go).
#pragma once

#include "core/base/flat_map.h"
#include "core/features/programs/protocols/membership/swim.h"

namespace loom::membership {

class NewsQueue {
public:
    // Takes the place of older news of the same member.
    void add(const News& news);
    [[nodiscard]] bool empty() const { return newest_.empty(); }
    // Appends up to `most` pieces of news to `words`; what has been told `limit` times is dropped. Returns how many.
    std::size_t take(std::size_t most, std::size_t limit, std::vector<std::uint64_t>& words);

private:
    struct Entry {
        News news;
        std::uint64_t number = 0;
        std::size_t times = 0;  // how often the news was sent
    };
    std::vector<std::vector<Entry>> told_;          // indexed by times sent; the newest entry is last
    FlatMap<std::uint32_t, std::uint64_t> newest_;  // each member's current entry; older ones are skipped
    std::uint64_t last_ = 0;
    std::vector<Entry> again_;  // entries to requeue at the end of a call
};

}  // namespace loom::membership

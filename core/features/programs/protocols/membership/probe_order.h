// Visits all members in random order, reshuffling after each pass. Memory grows only with the members drawn.
#pragma once

#include <cstdint>
#include <unordered_map>

#include "core/base/rng.h"

namespace loom::membership {

class ProbeOrder {
public:
    explicit ProbeOrder(std::uint32_t members) : members_(members) {}

    // Whether every member has had its turn, so that the next call begins a new order.
    [[nodiscard]] bool complete() const { return position_ == members_; }
    // Fisher and Yates' shuffle, one step a call; only places whose content was exchanged are stored.
    std::uint32_t next(RandomStream& rng) {
        if (complete()) {
            position_ = 0;
            moved_.clear();
        }
        const std::uint32_t drawn = position_ + static_cast<std::uint32_t>(rng.below(members_ - position_));
        const std::uint32_t member = at(drawn);
        if (drawn != position_) moved_[drawn] = at(position_);
        moved_.erase(position_++);
        return member;
    }

private:
    [[nodiscard]] std::uint32_t at(std::uint32_t place) const {
        const auto moved = moved_.find(place);
        return moved == moved_.end() ? place : moved->second;
    }

    std::uint32_t members_;
    std::uint32_t position_ = 0;
    std::unordered_map<std::uint32_t, std::uint32_t> moved_;
};

}  // namespace loom::membership

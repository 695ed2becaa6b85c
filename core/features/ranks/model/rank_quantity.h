// The values of a program's text: numbers that know their unit.
#pragma once

#include <array>
#include <map>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace loom {

struct RankQuantity {
    using Unit = std::array<int, 3>;  // the powers of seconds, bytes and flop
    static constexpr Unit kPlain{0, 0, 0}, kSeconds{1, 0, 0}, kBytes{0, 1, 0}, kFlop{0, 0, 1};

    double value = 0;
    Unit unit = kPlain;

    // "10 ms", "3 B/s", for messages.
    [[nodiscard]] std::string text() const;
};

// A number with a unit of time, size, work, bandwidth or speed, or with none.
Result<RankQuantity> parseRankQuantity(std::string_view text);
Result<std::map<std::string, RankQuantity>> parseRankConstants(const std::map<std::string, std::string>& constants);
// The value of a constant whose default `usual` is overridden by `given`. A plain number takes the default's unit.
Result<RankQuantity> overriddenConstant(const std::string& name, const RankQuantity& usual, const RankQuantity& given);

}  // namespace loom

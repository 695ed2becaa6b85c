// Counting what happens many times in a file.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/message.h"

namespace loom {

// Many cases of one thing become one sentence with the first as an example.
class CaseTally {
public:
    void add(std::string_view example) {
        if (count_++ == 0) first_ = example.substr(0, 100);
    }
    [[nodiscard]] std::uint64_t count() const { return count_; }
    // "3 files have no size (first: a.dat)", and then `rest`. In the pattern %1 is the count.
    [[nodiscard]] Message line(const Text& pattern, const Message& rest = {}) const {
        return line(Message(pattern, {count_}), rest);
    }
    [[nodiscard]] Message line(const Message& counted, const Message& rest = {}) const {
        return Message("%1%select{ (first: %3)|}2%4", {counted, first_.empty(), first_, rest});
    }

private:
    std::uint64_t count_ = 0;
    std::string first_;
};

}  // namespace loom

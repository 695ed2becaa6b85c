// A server's log: entries without gaps, the old ones cut off behind a snapshot.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

namespace loom::raft {

struct Entry {
    std::uint32_t term = 0;
    std::uint32_t command = 0;
    std::uint32_t client = 0;
    std::uint32_t serial = 0;  // 0 if no client waits for the entry

    [[nodiscard]] std::uint64_t head() const { return std::uint64_t{term} << 32 | command; }
    [[nodiscard]] std::uint64_t tail() const { return std::uint64_t{client} << 32 | serial; }
    static Entry from(std::uint64_t head, std::uint64_t tail) {
        return {static_cast<std::uint32_t>(head >> 32), static_cast<std::uint32_t>(head), static_cast<std::uint32_t>(tail >> 32),
                static_cast<std::uint32_t>(tail)};
    }
};

class Log {
public:
    // The index of the first entry that has not been compacted; initially 1.
    [[nodiscard]] std::uint64_t first() const { return base_ + 1; }
    [[nodiscard]] std::uint64_t last() const { return base_ + entries_.size() - 1; }
    // Valid from first() - 1 on, because the entry before the first is kept.
    [[nodiscard]] const Entry& operator[](std::uint64_t index) const { return entries_[index - base_]; }
    [[nodiscard]] bool holds(std::uint64_t index) const { return index >= base_ && index <= last(); }
    [[nodiscard]] bool matches(std::uint64_t index, std::uint64_t term) const {
        return holds(index) && (*this)[index].term == term;
    }

    void append(const Entry& entry) { entries_.push_back(entry); }
    // `index` becomes the last entry.
    void cutAfter(std::uint64_t index) { entries_.resize(index - base_ + 1); }
    // Discards the entries up to and including `index`.
    void forgetUpTo(std::uint64_t index) {
        entries_.erase(entries_.begin(), entries_.begin() + static_cast<std::ptrdiff_t>(index - base_));
        base_ = index;
    }
    // Empties the log. `before` becomes the entry before the first.
    void restart(std::uint64_t index, const Entry& before) {
        base_ = index;
        entries_.assign(1, before);
    }

private:
    std::uint64_t base_ = 0;
    std::vector<Entry> entries_{Entry{}};  // the entries from base_ on
};

}  // namespace loom::raft

// What the messages of a run carried, by number: append-only, in blocks that never move. One thread appends; any number read
// what is published without locks.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "core/base/message.h"
#include "core/model/process/process.h"

namespace loom {

class ShownLog;
class TimerLog;

class MessageLog {
public:
    static constexpr std::size_t kChunkMessages = std::size_t{1} << 14;
    static constexpr std::size_t kMaxChunks = std::size_t{1} << 14;  // 268 M messages

    // Appending thread only. The message's number is size() before the call. False when the log is full.
    bool append(Words words);
    // Appending thread only. The size of all that was appended.
    [[nodiscard]] std::size_t bytes() const { return bytes_; }
    // Any thread. Messages [0, size()) will never change.
    [[nodiscard]] std::size_t size() const { return published_.load(std::memory_order_acquire); }
    // Empty for an unknown message number, since not every run keeps payloads.
    [[nodiscard]] Words operator[](std::size_t number) const;

    // The names and variables of JSON programs; null without such programs. It is set before the first record.
    std::shared_ptr<ShownLog> shown;
    // It is set before the first record, too. Null in a saved run.
    std::shared_ptr<TimerLog> timers;
    // The values that scripts give to pictures only, outside the trace and its fingerprint; null where they are not kept. It is
    // set before the first record. The first byte of each entry is kDrawnMark, with which no entry of a ShownLog begins.
    std::shared_ptr<MessageLog> drawn;
    static constexpr std::uint8_t kDrawnMark = 'D';

private:
    using Chunk = std::array<const std::uint64_t*, kChunkMessages>;  // each entry points to a count, which the words follow

    const std::uint64_t* store(Words words);

    std::array<std::atomic<Chunk*>, kMaxChunks> chunks_{};
    std::vector<std::unique_ptr<Chunk>> owned_;  // owns the chunks
    std::vector<std::unique_ptr<std::uint64_t[]>> blocks_;
    std::uint64_t* next_ = nullptr;  // the next free word in the last block
    std::size_t room_ = 0;           // words left in the last block
    std::size_t bytes_ = 0;
    std::atomic<std::size_t> published_{0};
};

}  // namespace loom

#include "core/model/process/message_log.h"

#include <algorithm>

namespace loom {

namespace {
constexpr std::size_t kBlockWords = std::size_t{1} << 15;  // 256 KiB
}  // namespace

bool MessageLog::append(Words words) {
    const std::size_t number = published_.load(std::memory_order_relaxed);
    const std::size_t chunk = number / kChunkMessages;
    if (chunk == kMaxChunks) return false;
    if (chunk == owned_.size()) {
        owned_.push_back(std::make_unique<Chunk>());
        chunks_[chunk].store(owned_.back().get(), std::memory_order_release);
    }
    (*owned_[chunk])[number % kChunkMessages] = store(words);
    published_.store(number + 1, std::memory_order_release);
    return true;
}

const std::uint64_t* MessageLog::store(Words words) {
    const std::size_t needed = words.size() + 1;
    if (needed > room_) {
        room_ = std::max(needed, kBlockWords);
        blocks_.push_back(std::make_unique_for_overwrite<std::uint64_t[]>(room_));
        next_ = blocks_.back().get();
    }
    std::uint64_t* const begin = next_;
    *begin = words.size();
    std::copy(words.begin(), words.end(), begin + 1);
    next_ += needed;
    room_ -= needed;
    bytes_ += needed * sizeof(std::uint64_t);
    return begin;
}

Words MessageLog::operator[](std::size_t number) const {
    if (number >= size()) return {};
    const std::uint64_t* const begin =
        (*chunks_[number / kChunkMessages].load(std::memory_order_acquire))[number % kChunkMessages];
    return Words(begin + 1, static_cast<std::size_t>(*begin));
}

}  // namespace loom

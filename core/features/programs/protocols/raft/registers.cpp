#include "core/features/programs/protocols/raft/registers.h"

#include <algorithm>

#include "core/base/ranges.h"

namespace loom::raft {

void Registers::apply(const Entry& entry) {
    if (kindOf(entry.command) != CommandKind::write || registerOf(entry.command) >= kRegisters) return;
    if (entry.serial != 0) {
        const std::uint64_t session = std::uint64_t{entry.client} << 32;
        const auto at = ranges::lower_bound(sessions_, session);
        if (at == sessions_.end() || *at >> 32 != entry.client) {
            sessions_.insert(at, entry.tail());
        } else if (*at >= entry.tail()) {
            return;
        } else {
            *at = entry.tail();
        }
    }
    values_[registerOf(entry.command)] = valueOf(entry.command);
}

bool Registers::carriedOut(std::uint32_t client, std::uint32_t serial) const {
    const auto at = ranges::lower_bound(sessions_, std::uint64_t{client} << 32 | serial);
    return serial != 0 && at != sessions_.end() && *at >> 32 == client;
}

void Registers::write(std::vector<std::uint64_t>& words) const {
    const std::size_t count = words.size();
    words.push_back(0);
    for (std::uint32_t i = 0; i < kRegisters; ++i)
        if (values_[i] != 0) words.push_back(std::uint64_t{i} << 32 | values_[i]);
    words[count] = words.size() - count - 1;
    words.insert(words.end(), sessions_.begin(), sessions_.end());
}

bool Registers::read(Words words) {
    if (words.empty() || words[0] > kRegisters || words[0] >= words.size()) return false;
    const Words values = words.subspan(1, words[0]), sessions = words.subspan(1 + words[0]);
    if (ranges::any_of(values, [](std::uint64_t word) { return word >> 32 >= kRegisters; })) return false;
    if (!std::is_sorted(sessions.begin(), sessions.end())) return false;
    values_.fill(0);
    for (const std::uint64_t word : values) values_[word >> 32] = static_cast<std::uint32_t>(word);
    sessions_.assign(sessions.begin(), sessions.end());
    return true;
}

}  // namespace loom::raft

// The replicated state machine: registers a to z. Remembers each session's last command, so that one sent twice is carried out
// once (Ongaro 2014, section 6.3).
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "core/features/programs/protocols/raft/log.h"
#include "core/features/programs/protocols/raft/words.h"
#include "core/model/process/process.h"

namespace loom::raft {

class Registers {
public:
    void apply(const Entry& entry);
    // Returns 0 for a register that does not exist.
    [[nodiscard]] std::uint32_t operator[](std::uint32_t which) const { return which < kRegisters ? values_[which] : 0; }
    [[nodiscard]] bool carriedOut(std::uint32_t client, std::uint32_t serial) const;

    // Appends the registers in the snapshot layout of words.h.
    void write(std::vector<std::uint64_t>& words) const;
    // Returns false, and changes nothing, if the snapshot is invalid.
    bool read(Words words);

private:
    std::array<std::uint32_t, kRegisters> values_{};
    std::vector<std::uint64_t> sessions_;  // client << 32 | last serial, in order
};

}  // namespace loom::raft

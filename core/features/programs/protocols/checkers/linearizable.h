// Whether what clients saw of a register can have happened one operation after the other, each between its call and its answer.
// Wing and Gong 1993, Testing and verifying concurrent objects, with the cache of Lowe 2017, Testing for linearizability.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <vector>

namespace loom::linearizability {

struct Operation {
    // An append extends the polynomial hash of a text: it multiplies the register by `expected` and adds `value`.
    enum class Kind : std::uint8_t { write, read, swap, noSwap, append };
    static constexpr std::uint64_t kNever = std::numeric_limits<std::uint64_t>::max();

    Kind kind = Kind::write;
    std::uint64_t value = 0;     // the value written or read
    std::uint64_t expected = 0;  // the value compared with: a swap found it and wrote `value`, a noSwap found another
    std::uint64_t call = 0;      // times are in any unit and must be distinct
    std::uint64_t end = kNever;  // with kNever, the operation takes effect at any time after its call, or not at all
};

enum class Verdict : std::uint8_t { linearizable, impossible, undecided };

struct HistoryVerdict {
    Verdict verdict = Verdict::linearizable;
    std::size_t operation = 0;  // if impossible, an operation that fits no order; if undecided, how far the search got
};

// `first` is the register's initial value. If a value is written twice, the check searches for an order, and `effort` limits both
// its steps and the 8-byte words that it stores. Operations that overlap little need about ten each.
HistoryVerdict judgeHistory(const std::vector<Operation>& operations, std::uint64_t first, std::uint64_t effort = 20'000'000);

}  // namespace loom::linearizability

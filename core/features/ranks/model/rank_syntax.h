// A program's text, parsed and with every name resolved.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/message.h"
#include "core/features/ranks/model/rank_quantity.h"
#include "core/features/ranks/model/rank_recorder.h"

namespace loom {

struct RankTextPlace {
    std::uint32_t line = 0, column = 0;  // from 1
    [[nodiscard]] Error wrong(Message cause) const {
        return failureAt(std::to_string(line) + ":" + std::to_string(column), std::move(cause));
    }
};

struct RankExpression {
    // clang-format off
    enum class Kind : std::uint8_t {
        quantity, variable, rank, size, random,
        choice,  // operands: the value, the condition, the other value
        either, both, negation,
        equal, unequal, less, atMost, greater, atLeast,
        plus, minus, times, divided, quotient, remainder, power, negative,
        min, max, floor, ceil, abs, sqrt, log2, exclusiveOr,
    };
    // clang-format on
    Kind kind = Kind::quantity;
    RankTextPlace place = {};
    RankQuantity quantity = {};
    std::uint32_t slot = 0;  // the slot of a variable, or of the communicator of `rank` and `size`
    std::vector<RankExpression> operands = {};
};

// The clauses of a statement: its amount, and the values after the keywords of the same names.
enum class RankClause : std::uint8_t { amount, to, from, tag, root, segments, color, key, by, algorithm, in, as };
inline constexpr std::size_t kRankValueClauses = static_cast<std::size_t>(RankClause::by) + 1;

struct RankStatement {
    // clang-format off
    enum class Kind : std::uint8_t {
        let, compute, send, receive, sendReceive, collective, wait, waitAll, save, split,
        repeat, count, branch,  // `count` is a `for` loop that starts at its amount
    };
    // clang-format on
    Kind kind = Kind::compute;
    RankTextPlace place = {};
    CallStyle style = CallStyle::blocking;
    SendMode mode = SendMode::standard;
    Collective collective = {};
    std::array<std::optional<RankExpression>, kRankValueClauses> values = {};
    std::uint32_t slot = 0;                    // the slot of the variable or communicator that it makes
    std::uint32_t communicator = 0;            // the slot of the communicator after `in`; 0 has all ranks
    std::vector<std::uint32_t> requests = {};  // the slots of the names after `as` or `wait`
    std::string constant = {};                 // the name that a `const` declares
    std::vector<RankStatement> body = {}, otherwise = {};

    [[nodiscard]] const std::optional<RankExpression>& value(RankClause clause) const {
        return values[static_cast<std::size_t>(clause)];
    }
};

struct RankSyntax {
    std::vector<RankStatement> statements;
    std::optional<std::uint32_t> ranks;
    std::uint32_t variables = 0, communicators = 1, requests = 0;  // numbers of slots
};

Result<RankSyntax> parseRankText(std::string_view text);

// The meaning of a call's name, in text programs and in Lua: "issend", "allreduce", "MPI_Ibcast".
struct RankCall {
    RankStatement::Kind kind = RankStatement::Kind::send;  // or receive, sendReceive, collective
    CallStyle style = CallStyle::blocking;
    SendMode mode = SendMode::standard;
    CollectiveKind collective = CollectiveKind::barrier;
};
std::optional<RankCall> rankCallOf(std::string_view name);
// The standard spelling of each call.
const std::vector<std::string>& rankCallNames();
bool beginsRankStatement(std::string_view word);

}  // namespace loom

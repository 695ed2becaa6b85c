// "Did you mean": the known word nearest to a misspelt one.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/message.h"

namespace loom {

// Other terms for the same thing, in lower case: "raft" and "paxos" for "consensus". Letter case, blanks, hyphens, underscores and
// a plural s in `word` are ignored. The views refer to a constant table.
std::vector<std::string_view> synonymsOf(std::string_view word);

// The candidate of smallest edit distance (first in order on a tie); empty when there are none or when even
// the best differs in more than half its letters. A synonym wins unless a candidate is within one edit of `word`.
std::string nearestWord(std::string_view word, const std::vector<std::string>& candidates);

// "; did you mean 'x'?", or empty with nothing near.
Message didYouMean(std::string_view word, const std::vector<std::string>& known);

inline constexpr Text kUnknownWord("unknown %1 '%2'%3");
inline constexpr Text kKeyNoun("key");
// "unknown WHAT 'word'; did you mean 'x'?" or, with nothing near, "...; known: a, b, c".
Message unknownWord(const Message& what, std::string_view word, const std::vector<std::string>& known);

}  // namespace loom

// Finds phrases in a typed sentence, English or Chinese.
//
// `phrases` is a list in lower case with | between its members. Letter case does not count. Latin phrases are whole words, or the
// beginnings of words if they end in *.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

namespace loom {

// The length of the first of the phrases that stands at `at`, to the end of its word; 0 if none does.
std::size_t phraseAt(std::string_view text, std::size_t at, std::string_view phrases);
// The position of the first phrase, or npos.
std::size_t findPhrase(std::string_view text, std::string_view phrases);
inline bool saysPhrase(std::string_view text, std::string_view phrases) { return findPhrase(text, phrases) != text.npos; }
// Blanks, colons and equals signs at that end do not count.
bool beginsInPhrase(std::string_view text, std::string_view phrases);
bool endsInPhrase(std::string_view text, std::string_view phrases);
// Wherever one of the phrases stands in `text`, the same bytes of `copy` become blanks.
void blankPhrases(std::string_view text, std::string_view phrases, std::span<char> copy);

// The text with single blanks, and digits for numbers that are written as words: "every 1 day" for "daily", "0.5 小时" for
// "半小时".
std::string withNumerals(std::string_view typed);

}  // namespace loom

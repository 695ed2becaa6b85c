// The pieces of a line in a lesson's head or block. Signs may be ASCII or full-width. Inside app/features/lessons/course/format
// only.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/features/lessons/course/format/fences.h"
#include "core/scenario/variation.h"

namespace loom {

// "key: value".
struct KeyedLine {
    int number = 0;
    std::string key{};         // in lower case; "-" for a choice; empty: the line has none
    std::string_view value{};  // the whole line if it has no key
};
KeyedLine keyedLine(const SourceLine& line);

// The parts between commas outside of brackets and quotes, trimmed.
std::vector<std::string_view> commaParts(std::string_view text);

// The number of opening minus closing brackets, outside of quotes.
int openBrackets(std::string_view text);

// Splits a line at a bar outside comments and trims both halves. Without a bar the second half is empty.
enum class BarSide : std::uint8_t { first, last };
std::pair<std::string_view, std::string_view> splitAtBar(std::string_view text, BarSide side);

// The same at the first of the signs outside of brackets and quotes.
std::pair<std::string_view, std::string_view> splitAtSign(std::string_view text, std::initializer_list<std::string_view> signs);

// "a.makespan / 2 s" as the expression and its unit, which may be empty.
std::pair<std::string_view, std::string_view> splitOffUnit(std::string_view text);

// Returns none unless the text begins "PATH =".
std::optional<Setting> settingOf(std::string_view text);

}  // namespace loom

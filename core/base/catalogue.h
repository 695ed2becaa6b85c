// The Chinese translations of patterns, from resources/translations/messages_zh_CN.ts. Thread-safe; the file is read on first
// use.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace loom {

// Null where the catalogue has no translation.
const std::string* chineseOf(std::string_view pattern, std::string_view context);

// All patterns of one context, each with its translation.
std::vector<std::pair<std::string, std::string>> chineseOfContext(std::string_view context);

// A pattern of the catalogue with the arguments that make a given English text of it.
struct PatternMatch {
    const char* pattern = "";            // lives as long as the program
    std::vector<std::string> arguments;  // the argument of %1 comes first
};
// Finds the pattern with the most literal text among those that can produce `english`.
std::optional<PatternMatch> findPattern(std::string_view english);
// Whether some texts in place of the placeholders make `english` of the pattern. The catalogue is not read.
bool canReadAs(std::string_view pattern, std::string_view english);

}  // namespace loom

// By what a format is told from its content.
#pragma once

#include <string_view>
#include <vector>

#include "core/base/function.h"
#include "core/base/result.h"

namespace loom {

// The content from its first byte that is not blank.
std::string_view withoutLeadingBlanks(std::string_view content);

// Calls `take` with each key of the outermost JSON object until it returns false. Needs no valid JSON.
void eachTopLevelKey(std::string_view json, const Function<bool(std::string_view)>& take);

// The first key of the outermost JSON object that is one of `keys`, or empty. Needs no valid JSON beyond it.
std::string_view firstTopLevelKey(std::string_view json, const std::vector<std::string_view>& keys);

// Refuses a million blanks in a row: the JSON parser keeps them all to quote them, six bytes each, if an error follows.
Status checkBlanks(std::string_view json);

// The local name of the root element behind the XML declaration, comments and DOCTYPE; empty if this is not XML.
std::string_view xmlRoot(std::string_view content);
// Where a DOCTYPE declares an entity; npos if none does.
std::size_t xmlEntity(std::string_view content);

// The first `count` lines that are not blank, without line ends.
std::vector<std::string_view> firstLines(std::string_view content, std::size_t count);
// The words of a line, at most `limit` of them.
std::vector<std::string_view> words(std::string_view line, std::size_t limit);
bool isWhole(std::string_view word);   // digits only
bool isNumber(std::string_view word);  // a decimal number, exponent and sign allowed

}  // namespace loom

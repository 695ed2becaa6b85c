// Long JSON texts that are lists of small objects, one object at a time and only the members asked for: memory follows what
// is wanted, not the file.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/function.h"
#include "core/base/result.h"
#include "core/io/text/json_value.h"
#include "core/io/text/text_window.h"

namespace loom {

struct JsonRecords {
    std::string_view list;                // the key of the array of records in the outermost object; empty: the text is the array
    std::vector<std::string_view> keys;   // of members to keep, in records and in what they hold
    std::uint32_t depth = 64;             // nesting inside a record
    bool looseComma = false;              // a comma may stand behind the last record
};

// How a list ends.
enum class ListEnd : std::uint8_t {
    closed,
    early,  // the text ends before the list does
};

// Calls `take` with each record that is an object, until it fails. Errors of the text carry line:column. A text that ends early is no
// error: what to make of it is for the caller to say.
Result<ListEnd> eachRecord(TextWindow& text, const JsonRecords& shape, const Function<Status(const JsonValue&)>& take);
// The error of one that must not end early.
Error endsEarly(const TextWindow& text);

// The key that comes first of those a text's first record has; empty if the text is no such list.
std::string_view firstKeyOfRecord(std::string_view text, const std::vector<std::string_view>& keys);

}  // namespace loom

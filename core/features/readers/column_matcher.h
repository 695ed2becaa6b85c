// Finds the columns of a table by the titles in its heading, whatever their letter case and punctuation.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/units.h"

namespace loom {

inline constexpr std::size_t kLongestColumnTitle = 80;  // bytes; a longer title matches nothing

// Where a title may state a unit, other than in brackets.
enum class UnitSuffix : std::uint8_t {
    none,
    word,     // as its last word: "runtime_s", "Runtime in minutes", "start UTC"
    attached  // with or without a separator, or as any text with a colon: "memoryGB", "耗时秒", "Duration h:mm"
};

// A column that a reader knows. Lists of words have a blank before and after each word, and are in lower case without
// punctuation.
struct ColumnDef {
    std::string_view synonyms;  // in order of preference
    UnitSuffix unitSuffix = UnitSuffix::none;
    Dimension dimension = Dimension::time;  // the dimension of an attached unit
    std::string_view endings{};             // may follow a synonym: "id" in "worker_id"
    // Whether a word may stand before a synonym: "actual" in "actual end". Such a title ranks behind all without one.
    bool (*isQualifier)(std::string_view word) = nullptr;
};

// How the titles of one kind of table are written.
struct TitleSyntax {
    std::string_view punctuation = "_-.:*#/,";  // separates words, as blanks do
    std::string_view unitMarks = "([";          // the first of them ends the name and begins the unit
};

struct TitleMatch {
    std::size_t def = 0;   // index of the ColumnDef
    std::size_t rank = 0;  // a lower rank is a better match
    std::string unit{};
};

class ColumnTitle {
public:
    explicit ColumnTitle(std::string_view written, const TitleSyntax& syntax = {});

    // The words of the name, joined.
    [[nodiscard]] const std::string& key() const { return key_; }
    // The first column that the title matches.
    [[nodiscard]] std::optional<TitleMatch> match(std::span<const ColumnDef> defs) const;
    [[nodiscard]] std::optional<TitleMatch> match(const ColumnDef& def) const { return match({&def, 1}); }

private:
    [[nodiscard]] std::optional<TitleMatch> matchBeforeUnitWord(std::span<const ColumnDef> defs) const;
    [[nodiscard]] std::optional<TitleMatch> matchBeforeAttachedUnit(std::span<const ColumnDef> defs) const;

    TitleSyntax syntax_;
    std::string name_, key_;
    std::vector<std::string> words_;   // the words of the title without its unit
    std::optional<std::string> unit_;  // the unit that the title gives in brackets
};

struct MatchedColumn {
    std::size_t index = std::string::npos;  // npos: the table has no such column
    std::string unit{};
};

struct MatchedColumns {
    std::vector<MatchedColumn> columns;  // one for each ColumnDef
    std::vector<std::string> ignored;    // the other titles that are not empty
};

// Gives each column the title that fits it best, and of equal ones the first.
MatchedColumns matchColumns(std::span<const std::string> titles, std::span<const ColumnDef> defs, const TitleSyntax& syntax = {});

// In lower case; split at blanks, at punctuation and where a capital follows a small letter.
std::vector<std::string> wordsOfTitle(std::string_view title, const TitleSyntax& syntax = {});
// Whether a list such as " up down " holds the word.
bool isListedWord(std::string_view word, std::string_view list);
// "h" for "Std.", "min" for "Minuten": units of time in the languages of the headings. Any other text stays.
std::string withTimeSymbol(std::string_view unit);

}  // namespace loom

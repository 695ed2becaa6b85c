#include "core/features/readers/table/sheet_numbers.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/features/readers/column_matcher.h"
#include "core/io/text/lines.h"

namespace loom {
namespace {

constexpr char kEitherMark = '?';

// The decimal mark that the text shows: '.' or ',', kEitherMark for "1,500" and "1.500", or 0 if it has none.
char decimalMarkOf(std::string_view text) {
    const std::string_view number = text.substr(0, text.find_first_not_of("0123456789.,:' +"));
    const std::size_t last = number.find_last_of(".,");
    if (last == std::string_view::npos) return 0;
    const char mark = number[last];
    if (number.find(mark) != last) return mark == '.' ? ',' : '.';
    const std::size_t digits = std::min(number.find(' ', last), number.size()) - last - 1;
    const bool exponent = text.substr(number.size(), 1).find_first_of("eE") == 0;
    return digits == 3 && last >= 1 && last <= 3 && number[0] != '0' && !exponent ? kEitherMark : mark;
}

// "1:30" with its units, where the column's says which they are.
std::string withClockUnits(std::string text, const std::string& unit) {
    const std::string form = lowerCase(unit);
    if (ranges::count(text, ':') != 1) return text;
    const Result<double> length = parseQuantity("1 " + unit, Dimension::time);
    if (form.ends_with("h:mm") || (length && *length == 3600)) return text + ":00";
    if (form == "mm:ss" || form == "m:ss" || (length && *length == 60)) return text.replace(text.find(':'), 1, "min") + "s";
    return text;
}

}  // namespace

bool isBareNumber(std::string_view cell) { return plainTyped(cell).find_first_not_of("0123456789.,' +-eE") == std::string::npos; }

bool statesNothing(std::string_view cell) {
    constexpr std::string_view kWords = "||-|--|–|—|/|none|n/a|na|null|nan|无|";
    return cell.size() < 20 && kWords.find("|" + lowerCase(trim(plainTyped(cell))) + "|") != std::string_view::npos;
}

std::optional<double> SheetNumbers::plain(std::string_view cell) const {
    const bool pointIsDecimal = !comma_ && (point_ || separator_ != ';');
    if (!ranges::all_of(cell, [&](char c) { return (c >= '0' && c <= '9') || (c == '.' && pointIsDecimal); })) return {};
    return finiteNumber(cell);
}

void SheetNumbers::learn(std::string_view cell) {
    if (ranges::all_of(cell, [&](char c) { return (c >= '0' && c <= '9') || (c == '.' && point_); }) &&
        ranges::count(cell, '.') < 2)
        return;
    const char mark = decimalMarkOf(plainTyped(cell));
    point_ = point_ || mark == '.';
    comma_ = comma_ || mark == ',';
}

Result<std::string> SheetNumbers::withDecimalPoint(std::string text) const {
    char mark = decimalMarkOf(text);
    if (mark == kEitherMark) {
        // Without other evidence: spreadsheets separate by semicolons where the comma is the decimal mark.
        const char usual = separator_ == ';' ? ',' : '.';
        if (point_ == comma_ && (point_ || text.find(usual) == std::string::npos))
            return failure(
                "the mark in '%1' could group thousands or begin decimals; write the number without grouping, or with another "
                "number of decimals",
                {text.substr(0, 60)});
        mark = point_ ? '.' : comma_ ? ',' : usual;
        std::erase(text, mark == '.' ? ',' : '.');
    }
    if (mark == ',')
        for (char& c : text) c = c == ',' ? '.' : c == '.' ? ',' : c;
    return text;
}

Result<double> SheetNumbers::read(std::string_view cell, const std::string& unit, Dimension dimension) const {
    std::string typed = plainTyped(cell);
    if (const std::size_t word = typed.find_first_not_of("0123456789.,' +");
        dimension == Dimension::time && word != std::string::npos)
        typed = typed.substr(0, word) + withTimeSymbol(typed.substr(word));
    const Result<std::string> text = withDecimalPoint(std::move(typed));
    if (!text) return text.error();
    if (isBareNumber(*text)) return parseQuantity(*text + " " + unit, dimension);
    return parseQuantity(dimension == Dimension::time ? withClockUnits(*text, unit) : *text, dimension);
}

}  // namespace loom

#include "core/features/readers/table/trace_sheet.h"

#include <vector>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/readers/table/log_table.h"

namespace loom {
namespace {

// A cell may state an interval, as in "01.03.2026 00:00 - 01.03.2026 01:00".
std::string_view startOfInterval(std::string_view cell) { return cell.substr(0, cell.find(" - ")); }

bool isDatedCell(std::string_view cell) { return LogClock::looksLikeDate(startOfInterval(cell)); }

// What a value under this title is multiplied by.
Result<double> factorOfTraceTitle(const std::string& written, bool isPrice) {
    constexpr double kKilogramsInPound = 0.45359237;
    const std::string title = lowerCase(written);
    const double perKilowattHour = title.contains("mwh") ? 1e-3 : 1;
    if (isPrice) return perKilowattHour * (title.contains("cent") || title.contains("ct/") || title.contains("p/kwh") ? 0.01 : 1);
    if (title.contains("kg")) return 1000 * perKilowattHour;
    if (title.contains("lb")) return 1000 * kKilogramsInPound * perKilowattHour;
    if (title.contains("mwh")) return failure("the unit of '%1' is not known; give g/kWh, kg/MWh or lb/MWh", {written});
    return 1.0;
}

// The one column of numbers whose title is `wanted`, or else contains it.
Result<std::size_t> valueColumnOfTrace(const std::vector<std::string>& titles, const std::vector<std::string>& row,
                                       const std::string& wanted) {
    std::vector<std::size_t> fitting;
    std::vector<std::string> offered;
    for (std::size_t column = 0; column < row.size(); ++column) {
        if (statesNothing(row[column]) || !isBareNumber(row[column]) || isDatedCell(row[column])) continue;
        const std::string title = column < titles.size() ? titles[column] : std::to_string(column + 1);
        if (!wanted.empty() && title == wanted) return column;
        if (lowerCase(title).contains(lowerCase(wanted))) fitting.push_back(column);
        offered.push_back(title);
    }
    if (fitting.size() == 1) return fitting.front();
    if (offered.empty()) return failure("the first row of the trace has no number");
    return failure("choose one column as in FILE.csv#TITLE, where a part of the title is enough; those with numbers are '%1'",
                   {joinTexts(offered, "', '")});
}

// `first` is at the first row with a date, and `titles` is the row above it.
Result<std::map<double, double>> readTraceRows(const SheetRows& first, const std::vector<std::string>& titles,
                                               const std::string& wanted, bool isPrice) {
    const auto wrong = [](const SheetRows& row, const Message& cause) {
        return failureAt("line " + std::to_string(row.line()), cause);
    };
    const auto timeColumn = static_cast<std::size_t>(ranges::find_if(first.cells(), isDatedCell) - first.cells().begin());
    const Result<std::size_t> column = valueColumnOfTrace(titles, first.cells(), wanted);
    const Result<double> factor =
        column ? factorOfTraceTitle(*column < titles.size() ? titles[*column] : "", isPrice) : column.error();
    if (!factor) return wrong(first, factor.error().cause);
    SheetNumbers numbers(first.separator());
    LogClock clock;
    static_cast<void>(clock.date("1970-01-01T00:00Z"));  // the clock counts from its first date, in that date's zone
    SheetRows rows = first;
    do {
        clock.learn(startOfInterval(rows.cell(timeColumn)));
        numbers.learn(rows.cell(*column));
    } while (rows.next());
    std::map<double, double> values;
    rows = first;
    do {
        const Result<double> time = clock.date(startOfInterval(rows.cell(timeColumn)));
        if (!time) return wrong(rows, time.error().cause);
        const Result<double> value = numbers.read(rows.cell(*column), "", Dimension::number);
        if (!value || *value < 0)
            return wrong(rows, Message("expected a value of 0 or more, found '%1'", {rows.cell(*column).substr(0, 40)}));
        if (!values.emplace(*time, *value * *factor).second) return wrong(rows, Message("this time is given twice"));
    } while (rows.next());
    return values;
}

}  // namespace

Result<std::map<double, double>> traceOfSheet(std::string_view content, const std::string& column, bool isPrice) {
    constexpr std::size_t kRowsAboveTrace = 20;
    std::string decoded;
    const Result<std::string_view> text = sheetAsUtf8(content, guessEncoding(content), decoded);
    if (!text) return text.error();
    for (const char separator : {'\t', '|', ';', ','}) {
        SheetRows rows(*text, separator);
        std::vector<std::string> titles;
        for (std::size_t row = 0; row < kRowsAboveTrace && rows.next(); ++row, titles = rows.cells())
            if (rows.writtenCells() > 1 && ranges::any_of(rows.cells(), isDatedCell))
                return readTraceRows(rows, titles, column, isPrice);
    }
    return failure("expected a date and a time, such as 2026-03-02 22:00");
}

}  // namespace loom

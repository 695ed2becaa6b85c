#include "core/features/readers/table/log_table.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/typed_text.h"
#include "core/features/readers/column_matcher.h"
#include "core/features/readers/workbook.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"
#include "core/io/text/text_encoding.h"
#include "core/io/text/text_escape.h"

namespace loom {
namespace {

constexpr std::size_t kRowsAboveLog = 20, kBytesAboveLog = 1 << 16;
constexpr double kFirstSheetDay = 36'526, kLastSheetDay = 54'789;  // as spreadsheets number the years 2000 to 2049

// Like statesNothing(), but also knows Slurm's placeholders and SWF's -1.
bool logStatesNothing(std::string_view cell) {
    if (cell.empty() || (cell[0] >= '0' && cell[0] <= '9')) return cell.empty();
    constexpr std::string_view kWords =
        "|-1|-1.0|-1,0|unknown|unlimited|infinite|inf|invalid|partition_limit|nat|(null)|\\n|#n/a|";
    return statesNothing(cell) || (cell.size() < 20 && kWords.find("|" + lowerCase(cell) + "|") != std::string_view::npos);
}

}  // namespace

std::optional<SheetRows> findHeadingRow(std::string_view text, HeadingTest isHeading, SheetRows::Quotes quotes) {
    if (withoutLeadingBlanks(text).substr(0, 1).find_first_of("{[<") == 0) return std::nullopt;
    for (const char separator : {'\t', '|', ';', ','}) {
        SheetRows first(text.substr(0, kBytesAboveLog), separator, quotes);
        for (std::size_t row = 0; row < kRowsAboveLog && first.next(); ++row) {
            if (first.cells().size() < 2 || !isHeading(first.cells())) continue;
            SheetRows rows(text, separator, quotes);
            for (std::size_t skipped = 0; skipped <= row; ++skipped) rows.next();
            return rows;
        }
    }
    return std::nullopt;
}

std::size_t placeOfTitle(const std::vector<std::string>& titles, std::initializer_list<std::string_view> names) {
    for (const std::string_view name : names)
        for (std::size_t index = 0; index < titles.size(); ++index)
            if (titles[index].size() == name.size() && sameWord(titles[index], name)) return index;
    return std::string::npos;
}

Status withSheetText(std::string_view content, WorkloadDraft& draft, FunctionRef<Status(std::string_view)> read) {
    if (const Message warning = takeWorkbookWarning(content); !warning.empty()) draft.tellDropped(warning);
    const std::string encoding = guessEncoding(content);
    std::string decoded;
    const Result<std::string_view> text = sheetAsUtf8(content, encoding, decoded);
    if (!text) return text.error();
    if (!isPlainEncoding(encoding)) draft.tellRead(Message("the text is read as '%1'", {encoding}));
    return read(*text);
}

bool LogTable::Column::setUnit(std::string_view word, Dimension dimension, bool isMoment) {
    if (word.empty()) return false;
    const std::string symbol = withTimeSymbol(word);
    const Result<double> size = parseQuantity("1 " + symbol, dimension);
    if (!size && (isMoment || word.find(':') == std::string_view::npos)) return false;
    unit = symbol;
    factor = size ? *size : 0;
    return true;
}

LogTable::Column LogTable::column(std::initializer_list<std::string_view> names) const {
    std::vector<std::string> joined = titles();
    for (std::string& title : joined) std::erase(title, ' ');
    return {placeOfTitle(joined, names)};
}

void LogTable::survey(const std::vector<Column>& numbers, const std::vector<Column>& moments) {
    while (next()) {
        for (const Column& column : numbers) numbers_.learn(cell(column));
        for (const Column& column : moments) {
            if (LogClock::looksLikeDate(cell(column)))
                clock_.learn(cell(column));
            else
                numbers_.learn(cell(column));
        }
    }
    rewind();
}

void LogTable::allowSeparatorsIn(const std::vector<Column>& texts, const std::vector<Column>& numbers,
                                 const std::vector<Column>& moments) {
    constexpr double kCostStep = 1e-6;  // so small that it only breaks ties
    for (const Column& each : texts)
        if (each) known_.push_back({KnownColumn::Kind::text, each.index, kCostStep * static_cast<double>(known_.size() + 1)});
    if (known_.empty()) return;
    for (const Column& each : numbers)
        if (each) known_.push_back({KnownColumn::Kind::number, each.index});
    for (const Column& each : moments)
        if (each) known_.push_back({KnownColumn::Kind::moment, each.index});
    stableSort(known_, [](const KnownColumn& a, const KnownColumn& b) { return a.index < b.index; });
}

// Dynamic programming over the known columns: best[s] is the cheapest reading in which the texts so far hold s separators.
void LogTable::joinSplitTexts() {
    constexpr double kEmptyPieceCost = 1e-3;  // a text seldom begins or ends with a separator
    const std::size_t fewest = std::max(cells().size(), width_) - width_;
    const std::size_t most = std::max(rows_.writtenCells(), heading_.writtenCells() + fewest) - heading_.writtenCells();
    isAmbiguous_ = false;
    if (most == 0) return;
    struct Reading {
        double cost = std::numeric_limits<double>::infinity();
        std::vector<std::size_t> separators;  // by known column
        bool hasRival = false;                // another reading fits the numbers and moments as well
    };
    std::vector<Reading> best(most + 1, {.separators = std::vector<std::size_t>(known_.size())});
    best[0].cost = 0;
    for (std::size_t k = 0; k < known_.size(); ++k) {
        const KnownColumn& known = known_[k];
        for (std::size_t s = 0; s <= most; ++s) {
            const std::string_view piece = cell({known.index + s});
            if (known.kind != KnownColumn::Kind::text) {
                const bool fits = known.kind == KnownColumn::Kind::moment
                                      ? LogClock::looksLikeDate(piece)
                                      : piece.find_first_not_of("0123456789:-._+") == std::string_view::npos;
                if (piece.empty() || !(fits || logStatesNothing(piece))) best[s].cost += 1;
            } else if (s > 0) {
                const bool isBesideEmpty = piece.empty() || cell({known.index + s - 1}).empty();
                const double cost = best[s - 1].cost + (isBesideEmpty ? kEmptyPieceCost : known.separatorCost);
                const bool isTie = std::abs(cost - best[s].cost) < kEmptyPieceCost / 2;
                best[s].hasRival = best[s].hasRival || isTie;
                if (cost >= best[s].cost) continue;
                best[s] = {cost, best[s - 1].separators, best[s - 1].hasRival || isTie};
                ++best[s].separators[k];
            }
        }
    }
    const auto chosen =
        std::ranges::min_element(best.begin() + static_cast<std::ptrdiff_t>(fewest), best.end(), {}, &Reading::cost);
    isAmbiguous_ = chosen->hasRival;
    for (std::size_t k = 0; k < known_.size(); ++k) rows_.joinCells(known_[k].index, chosen->separators[k]);
}

bool LogTable::next() {
    const auto isRule = [](const std::string& cell) { return cell.find_first_not_of("-:") == std::string::npos; };
    while (!draft_.failed() && rows_.next()) {
        if (rows_.endsInsideQuotes()) draft_.fail(std::to_string(line()), Message("a quotation mark is not closed"));
        if (cells() == titles() || (cells().size() == 1 && cells()[0].find_first_of("#`") == 0) ||
            ranges::all_of(cells(), isRule))
            continue;
        if (!known_.empty()) joinSplitTexts();
        // A note beside the table stands behind an empty cell; a cell right behind the last column is one too many.
        if (cells().size() > width_ && finiteNumber(cells()[width_]))
            draft_.fail(std::to_string(line()),
                        Message("the row has more cells than the heading; put a cell with separators in quotation marks"));
        return !draft_.failed();
    }
    return false;
}

std::string_view LogTable::cell(const Column& column) const {
    return column.index < cells().size() ? std::string_view(cells()[column.index]) : std::string_view();
}

std::string_view LogTable::text(const Column& column) const {
    const std::string_view written = cell(column);
    return written.empty() || written == "-" || written == "-1" ? std::string_view() : written;
}

void LogTable::refuse(const Column& column, const Message& cause) {
    draft_.fail(std::to_string(line()), Message("%1: %2", {titles()[column.index].substr(0, 100), cause}));
}

double LogTable::quantity(const Column& column, Dimension dimension) {
    const std::string_view written = cell(column);
    if (const std::optional<double> number = numbers_.plain(written)) {
        if (column.factor > 0 && column.factor < 1) return *number / std::round(1 / column.factor);
        return *number * std::max(column.factor, 1.0);
    }
    if (logStatesNothing(written)) return RecordedRun::kUnknown;
    const Result<double> value = numbers_.read(written, column.unit, dimension);
    if (!value) refuse(column, value.error().cause);
    return value ? *value : RecordedRun::kUnknown;
}

double LogTable::moment(const Column& column) {
    const std::string_view written = cell(column);
    double seconds = 0;
    if (const std::optional<double> number = numbers_.plain(written)) {
        if (*number == 0 && clock_.zero()) return RecordedRun::kUnknown;  // as programs write what never happened
        seconds = clock_.count(*number, column.factor);
        dayNumbers_ = dayNumbers_ && column.factor == 0 && *number > kFirstSheetDay && *number < kLastSheetDay;
        dayFractions_ = dayFractions_ || *number != std::floor(*number);
    } else if (logStatesNothing(written)) {
        return RecordedRun::kUnknown;
    } else if (LogClock::looksLikeDate(written)) {
        const Result<double> date = clock_.date(written);
        if (!date) refuse(column, date.error().cause);
        seconds = date ? *date : RecordedRun::kUnknown;
    } else if (const Result<double> time = parseTimeOfDay(written); time && column.unit.empty()) {
        timesOfDay_ = true;
        seconds = clock_.count(*time, 1);
    } else {
        seconds = quantity(column, Dimension::time);
        if (std::isnan(seconds)) return seconds;
        seconds = clock_.count(seconds, column.unit.empty() && isBareNumber(written) ? 0 : 1);
    }
    if (clock_.isMixed())
        refuse(column,
               Message("%1 and the times before it are not all dates or all seconds from the beginning", {shown(written)}));
    return seconds;
}

void LogTable::setClock() {
    if (const std::optional<WallTime> zero = clock_.zero())
        draft_.setClock(*zero);
    else if (timesOfDay_)
        draft_.setClock(WallTime());
    if (hasDayNumbers())
        draft_.tellAssumed(
            Message("the times look like a spreadsheet's numbers of days but count as seconds; format those cells as dates"));
    if (clock_.isUniversal()) draft_.tellRead(kTimesAreUniversal);
}

}  // namespace loom

// The rows of a log that is a table under a heading, with its cells as numbers and moments.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/message.h"
#include "core/features/readers/table/log_clock.h"
#include "core/features/readers/table/sheet_numbers.h"
#include "core/features/readers/table/sheet_rows.h"
#include "core/features/readers/workload_draft.h"
#include "core/io/fields/function_ref.h"

namespace loom {

using HeadingTest = bool (*)(const std::vector<std::string>& titles);

// Finds the heading among the first rows of UTF-8 text, trying each usual separator.
std::optional<SheetRows> findHeadingRow(std::string_view text, HeadingTest isHeading,
                                        SheetRows::Quotes quotes = SheetRows::Quotes::spanLines);
// The column of the first name that is a title, ignoring case, or npos.
std::size_t placeOfTitle(const std::vector<std::string>& titles, std::initializer_list<std::string_view> names);

// Calls `read` with the content as UTF-8, and tells the draft how it was decoded.
Status withSheetText(std::string_view content, WorkloadDraft& draft, FunctionRef<Status(std::string_view)> read);

// An unreadable cell fails the draft with its line and title, and gives NaN, as does one that states nothing.
class LogTable {
public:
    struct Column {
        std::size_t index = std::string::npos;
        std::string unit{};  // applies to numbers without a unit
        double factor = 0;   // that unit in seconds or bytes; 0: there is none
        explicit operator bool() const { return index != std::string::npos; }
        // Takes the unit of a title; false if the word is none. Only a quantity, not a moment, may have a form such as "h:mm".
        bool setUnit(std::string_view word, Dimension dimension, bool isMoment);
    };

    // `heading` must be positioned at the heading's row.
    LogTable(const SheetRows& heading, WorkloadDraft& draft)
        : heading_(heading), rows_(heading), draft_(draft), numbers_(heading.separator()) {}

    [[nodiscard]] const std::vector<std::string>& titles() const { return heading_.cells(); }
    // The first of the names that is a title, also with blanks in it.
    [[nodiscard]] Column column(std::initializer_list<std::string_view> names) const;

    // Learns the decimal mark and the order of day and month from these columns of all rows. Call it before next().
    void survey(const std::vector<Column>& numbers, const std::vector<Column>& moments);
    // Passes over repeated headings, rules and comments. False at the end, and once the draft has failed.
    bool next();
    void rewind() { rows_ = heading_; }
    // Where cells are not quoted, separators in the columns of `texts` make more cells. They are joined again so that most of
    // `numbers` and `moments` hold what they should. Where that leaves a choice, the earlier of `texts` has the separators.
    void allowSeparatorsIn(const std::vector<Column>& texts, const std::vector<Column>& numbers,
                           const std::vector<Column>& moments);
    // Whether the row left such a choice.
    [[nodiscard]] bool isAmbiguous() const { return isAmbiguous_; }

    [[nodiscard]] const std::vector<std::string>& cells() const { return rows_.cells(); }
    [[nodiscard]] std::string_view cell(const Column& column) const;
    // Empty where the cell states nothing.
    [[nodiscard]] std::string_view text(const Column& column) const;
    double quantity(const Column& column, Dimension dimension);
    // Seconds on the table's clock.
    double moment(const Column& column);
    void refuse(const Column& column, const Message& cause);
    [[nodiscard]] std::size_t line() const { return rows_.line(); }

    // The date at second 0, or nothing if the table has no dates.
    [[nodiscard]] std::optional<WallTime> zero() const { return clock_.zero(); }
    [[nodiscard]] bool hasTimesOfDay() const { return timesOfDay_; }
    // Whether the moments so far look like a spreadsheet's numbers of days, though they were read as seconds.
    [[nodiscard]] bool hasDayNumbers() const { return dayNumbers_ && dayFractions_; }
    // Gives the draft the clock on which the moments were read.
    void setClock();

private:
    struct KnownColumn {
        enum class Kind { text, number, moment } kind = Kind::text;
        std::size_t index = 0;
        double separatorCost = 0;  // of a text; a cell that holds the wrong kind of value costs 1
    };
    void joinSplitTexts();

    SheetRows heading_, rows_;
    WorkloadDraft& draft_;
    SheetNumbers numbers_;
    LogClock clock_;
    std::size_t width_ = titles().size();
    std::vector<KnownColumn> known_;  // in the order of the heading; empty unless a text may hold separators
    bool isAmbiguous_ = false, timesOfDay_ = false;
    bool dayNumbers_ = true, dayFractions_ = false;  // all moments could be a spreadsheet's numbers of days; some are not whole
};

}  // namespace loom

// One description of a result, for people and for programs. README.md lists the writers.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "core/base/function.h"
#include "core/base/message.h"
#include "core/io/report/number_formats.h"
#include "core/io/report/report_value.h"

namespace loom {

// Who a report is made for. What that reader would not get need not be computed, and a page has room for more than a terminal.
enum class ReportAudience : std::uint8_t { terminal, page, program };

// Scripts read the window's English exports, so a column that is renamed or moved on screen keeps its heading and place there.
struct ReleasedColumn {
    std::string heading = {};  // without the unit; empty: the title
    int place = 0;             // from 1; equal places keep their order, and columns without one follow
};

struct ReportColumn {
    std::string key = {};               // for programs; empty: they do not get the column
    std::optional<Message> title = {};  // for people; none: they do not see it
    NumberFormat format = nullptr;      // null shows whole numbers in full, and others with four digits
    std::string unit = {};              // the SI base unit of its numbers, such as "s", for tables that are copied or exported
    ReleasedColumn released = {};
    std::optional<Message> exportTitle = {};  // replaces the title in exports of any language, unless `released` does
    Messages choices = {};                    // if any, a number in a named row is an index into them
    bool isMoney = false;                     // a number in a named row is an amount of the currency `unit`
};

class ReportCell {
public:
    ReportCell();
    template <class T>
    requires std::is_constructible_v<ReportValue, const T&> ReportCell(const T& value)
        : ReportCell(ReportValue(value), std::nullopt) {}
    // People read `shown` in the place of the value.
    ReportCell(ReportValue value, std::optional<Message> shown);
    ReportCell(ReportValue value, const std::string& shown);
    ReportCell(const ReportCell& other);
    ReportCell(ReportCell&& other) noexcept;
    ReportCell& operator=(const ReportCell& other);
    ReportCell& operator=(ReportCell&& other) noexcept;
    ~ReportCell();

    // Programs do not get its key in this row, and people see nothing.
    static ReportCell absent();

    [[nodiscard]] const ReportValue& value() const { return value_; }
    [[nodiscard]] bool isAbsent() const { return isAbsent_; }
    // What people read. A null value is kNoFigure, and a truth value is "yes" or "no".
    [[nodiscard]] std::string text(const ReportColumn& column, const Locale& locale) const;

private:
    ReportValue value_;
    std::optional<Message> shown_;
    bool isAbsent_ = false;
};

using ReportRow = std::vector<ReportCell>;

class ReportTable {
public:
    ReportTable(std::vector<ReportColumn> columns = {});
    // Rows that are made when a writer asks for them. `row` owns what it reads, or that outlives the table and its data().
    ReportTable(std::vector<ReportColumn> columns, std::size_t rows, Function<ReportRow(std::size_t)> row);
    // A name and a value in each row, for people.
    static ReportTable ofFacts(const Message& nameTitle, const Message& valueTitle = {});
    ReportTable(const ReportTable& other);
    ReportTable(ReportTable&& other) noexcept;
    ReportTable& operator=(const ReportTable& other);
    ReportTable& operator=(ReportTable&& other) noexcept;
    ~ReportTable();

    void addColumns(std::initializer_list<ReportColumn> more);
    // Missing cells are absent, and cells beyond the last column are dropped.
    void add(ReportRow row);
    void add(std::initializer_list<ReportCell> row);

    // A named row has a name in column 0 and numbers in the others, which take eight bytes each. NaN is an empty cell.
    // People read `shown` in the place of the name. All rows of a table are added in the same way.
    void addNamed(std::string rowName, std::initializer_list<double> numbers = {}, Message shown = {});
    void extendRow(std::initializer_list<double> numbers);  // the last one
    void reserveNamed(std::size_t rows);
    [[nodiscard]] const std::string& nameOf(std::size_t row) const;
    [[nodiscard]] Message titleOf(std::size_t row) const;
    [[nodiscard]] double number(std::size_t row, std::size_t column) const;
    [[nodiscard]] double number(std::size_t row, std::string_view key) const;  // NaN without such a column

    [[nodiscard]] std::size_t size() const;
    [[nodiscard]] ReportRow row(std::size_t index) const;
    // One row as an object of the columns that have a key, and all rows as a list of such objects.
    [[nodiscard]] ReportValue data(std::size_t index) const;
    [[nodiscard]] ReportValue data() const;
    // What people read of at most `maxRows` rows, after a row of the titles.
    [[nodiscard]] std::vector<std::vector<std::string>> texts(std::size_t maxRows, const Locale& locale) const;

    std::vector<ReportColumn> columns;
    Message title;                          // a heading on a page; a terminal leaves it out
    bool isFolded = false;                  // a page shows it after a click
    bool keepsLastRows = false;             // a cut table keeps its last rows instead of its first
    Message caption;                        // a line above it
    std::size_t maxPrintedRows = SIZE_MAX;  // a terminal prints at most this many, and says so
    Message whereAllRowsAre;                // ends that remark; empty: "--json has all"
    double usualTime = 0;                   // s; durations take its unit. 0: that of the shortest in their column
    std::optional<std::size_t> markedRow;   // the answer, which a window selects
    // Of a table that a run offers by name. A terminal and JSON leave out a folded one unless it is asked for.
    std::string name;
    bool joinsEqualRows = false;  // people see neighbours that read the same as one row: "0-15"
    bool isTrivial = false;       // it has nothing to tell of this run, so reports give it to programs only

private:
    struct Rows;
    Rows& ownRows();
    std::shared_ptr<Rows> rows_;  // shared by copies until one of them changes; may be null
};

struct ReportBlock {
    enum class Kind : std::uint8_t {
        paragraph,  // a sentence after a blank line
        line,       // one that directly follows the block before it
        detail,     // an indented line
        command,    // a command for a shell
        table,
    };
    Kind kind = Kind::line;
    Message text = {};
    std::shared_ptr<const ReportTable> table = {};
};

// Empty messages are left out, and so are tables without rows.
struct ReportSection {
    ReportSection(Message inTitle = {});
    ReportSection(const ReportSection& other);
    ReportSection(ReportSection&& other) noexcept;
    ReportSection& operator=(const ReportSection& other);
    ReportSection& operator=(ReportSection&& other) noexcept;
    ~ReportSection();

    void paragraph(const Message& sentence);
    void line(const Message& sentence);
    void lines(const Messages& sentences);
    void paragraphOfLines(const Messages& sentences);  // the first as a paragraph, and the others as lines
    void details(const Messages& sentences);
    void command(const std::string& words);
    // Shows the table to people. Programs get it where its data() is put into `data`.
    void table(ReportTable table);

    Message title;  // a heading on a page; a terminal leaves it out
    std::vector<ReportBlock> blocks;
    ReportValue data;  // null, or an object whose members go into the JSON of the report
};

using Report = std::vector<ReportSection>;

// The members of all sections, as one object.
ReportValue dataOf(const Report& report);

// A terminal spells things as they are typed in options. A window spells them in words, and has room for other columns.
enum class ReportMedium : std::uint8_t { terminal, window };

// The title of a column that people see only in some cases.
inline std::optional<Message> titleIf(bool isShown, const Message& title) {
    return isShown ? std::optional(title) : std::nullopt;
}

}  // namespace loom

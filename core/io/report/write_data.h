// The data of a report for programs. Bytes that are no UTF-8 are replaced.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "core/base/function.h"
#include "core/io/report/report.h"

namespace loom {

// With `indented`, each member and item has a line of its own; else there is no white space.
std::string writeJson(const ReportValue& value, bool indented = true, const Locale& locale = {});

// Appends the data of the table's rows to the list `rows`. Each begins with the members of `lead`.
void appendTableRows(const ReportTable& table, const ReportValue& lead, ReportValue& rows);

// Turns objects into the rows of one table. Columns are numbered in the order in which their keys first appear, and the keys of
// nested objects are joined by dots.
class ColumnCollector {
public:
    using CellVisitor = Function<void(std::size_t column, const ReportValue& value)>;

    // Adds the columns that are new in `row`, and visits its values.
    void read(const ReportValue& row, const CellVisitor& visit, const std::string& prefix = {});
    // Adds the column if it is new.
    std::size_t columnOf(const std::string& key);
    [[nodiscard]] const std::vector<std::string>& keys() const { return keys_; }

private:
    std::vector<std::string> keys_;
    std::map<std::string, std::size_t> columns_;
};

// A list of objects as CSV; empty without rows. Numbers and lists are written as in JSON, and no cell is a formula to a
// spreadsheet. `arrange` may reorder the keys of the columns and add some.
std::string writeCsv(const ReportValue& rows, const char* lineEnd = "\n",
                     void (*arrange)(std::vector<std::string>& keys) = nullptr);
// The columns that have a key. Numbers have `digits` significant digits, or with 0 all. A table without rows still has its
// heading.
std::string writeTableCsv(const ReportTable& table, const char* lineEnd = "\n", int digits = 0);

}  // namespace loom

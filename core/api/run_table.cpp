#include "core/api/run_table.h"

#include <algorithm>
#include <cstddef>
#include <deque>
#include <limits>
#include <memory>
#include <unordered_map>
#include <utility>

#include "core/base/nearest.h"
#include "core/base/os/process.h"
#include "core/features/formats/export/csv.h"
#include "core/features/programs/results/check_sections.h"
#include "core/io/report/report.h"
#include "core/results/bill/bill.h"
#include "core/results/sections/run_sections.h"

namespace clusterloom {

namespace {

constexpr double kNoNumber = std::numeric_limits<double>::quiet_NaN();

// Filling a long column costs less than the faults of its small pages would.
template <class T>
void reserveCells(std::vector<T>& cells, std::size_t count) {
    cells.reserve(count);
    loom::adviseHugePages(cells.data(), count * sizeof(T));
}

// Gives each word its place among the words of a column.
class WordCoder {
public:
    std::int32_t codeOf(std::string_view word) {
        if (word.empty()) return -1;
        if (last_ >= 0 && words_[static_cast<std::size_t>(last_)] == word) return last_;
        if (const auto known = codes_.find(word); known != codes_.end()) return last_ = known->second;
        last_ = static_cast<std::int32_t>(words_.size());
        codes_.emplace(words_.emplace_back(word), last_);
        return last_;
    }
    [[nodiscard]] std::vector<std::string> words() const { return {words_.begin(), words_.end()}; }

private:
    std::deque<std::string> words_;                             // a deque, so that the keys of codes_ stay valid
    std::unordered_map<std::string_view, std::int32_t> codes_;  // never iterated
    std::int32_t last_ = -1;
};

class ColumnSink final : public loom::RowSink {
public:
    ColumnSink(const std::vector<loom::RunColumn>& shapes, std::size_t expectedRows) : coders_(shapes.size()) {
        for (const loom::RunColumn& shape : shapes) {
            Column& column = table_.columns.emplace_back(Column{shape.name, shape.unit});
            if (shape.type == loom::CellType::integer)
                column.values = std::vector<std::int64_t>();
            else if (shape.type == loom::CellType::text && column.name == "name")
                column.values = std::vector<std::string>();
            else if (shape.type == loom::CellType::text)
                column.values = Categories();
            std::visit([&](auto& values) { reserveCells(cellsOf(values), expectedRows); }, column.values);
        }
    }

    void integer(std::int64_t value) override { std::get<std::vector<std::int64_t>>(next().values).push_back(value); }
    void real(double value) override { std::get<std::vector<double>>(next().values).push_back(value); }
    void text(std::string_view value) override {
        WordCoder& coder = coders_[column_];
        Column& column = next();
        if (auto* categories = std::get_if<Categories>(&column.values))
            categories->codes.push_back(coder.codeOf(value));
        else
            std::get<std::vector<std::string>>(column.values).emplace_back(value);
    }
    void null() override {
        const auto& values = table_.columns[column_].values;
        if (std::holds_alternative<std::vector<double>>(values)) return real(kNoNumber);
        if (std::holds_alternative<std::vector<std::int64_t>>(values)) return integer(-1);
        text({});
    }
    loom::Status endRow() override {
        column_ = 0;
        ++table_.rows;
        return loom::Done{};
    }

    Table finish() {
        for (std::size_t c = 0; c < coders_.size(); ++c)
            if (auto* categories = std::get_if<Categories>(&table_.columns[c].values)) categories->words = coders_[c].words();
        return std::move(table_);
    }

private:
    template <class T>
    static std::vector<T>& cellsOf(std::vector<T>& values) {
        return values;
    }
    static std::vector<std::int32_t>& cellsOf(Categories& values) { return values.codes; }
    Column& next() { return table_.columns[column_++]; }

    Table table_;
    std::vector<WordCoder> coders_;  // by column
    std::size_t column_ = 0;
};

// With fewer records the table would be empty, or full of zeros.
loom::RecordDetail detailForTable(const loom::Run& run, std::string_view name) {
    if (name == "records" || name == "incumbents") return loom::RecordDetail::none;
    if (name == "transfers" || name == "links") return loom::RecordDetail::full;
    if (name == "bill" || name == "payers") return std::min(loom::detailForBill(*run.scenario), loom::RecordDetail::tasks);
    return loom::RecordDetail::tasks;
}

std::size_t expectedRowsOf(const loom::Run& run, std::string_view name) {
    if (name == "records") return run.trace->size();
    return name == "tasks" || name == "attempts" || name == "decisions" ? run.scenario->graph->taskCount() : 0;
}

Result<Table> tableOfRun(const loom::Run& run, const loom::RunTableDef& definition) {
    const std::string name = definition.name;
    if (auto lacking = checkRecorded(run, detailForTable(run, name), "the table '" + name + "'")) return *lacking;
    ColumnSink sink(loom::exportedColumns(run, definition), expectedRowsOf(run, name));
    if (const loom::Status written = loom::writeExportedRows(run, definition, sink); !written) return errorOf(written.error());
    Table table = sink.finish();
    if (run.detail == loom::RecordDetail::full) return table;
    for (Column& column : table.columns)
        if (column.name == "bytes_in" || column.name == "bytes_out") column.values = std::vector<double>(table.rows, kNoNumber);
    return table;
}

Column columnOfSystem(const loom::ReportTable& table, std::size_t place) {
    const loom::ReportColumn& shape = table.columns[place];
    std::vector<double> cells(table.size());
    for (std::size_t row = 0; row < cells.size(); ++row) cells[row] = table.number(row, place);
    if (shape.choices.empty()) return {shape.key, shape.unit, std::move(cells)};
    WordCoder coder;
    Categories categories;
    for (const double cell : cells) {
        const bool hasText = cell >= 0 && cell < static_cast<double>(shape.choices.size());
        categories.codes.push_back(hasText ? coder.codeOf(shape.choices[static_cast<std::size_t>(cell)].english()) : -1);
    }
    categories.words = coder.words();
    return {shape.key, {}, std::move(categories)};
}

Table tableOfSystem(const loom::ReportTable& table) {
    std::vector<std::string> names(table.size());
    for (std::size_t row = 0; row < names.size(); ++row) names[row] = table.nameOf(row);
    Table out{table.size(), {{table.columns.front().key, {}, std::move(names)}}};
    for (std::size_t place = 1; place < table.columns.size(); ++place) out.columns.push_back(columnOfSystem(table, place));
    return out;
}

Table tableOfChecks(const loom::Run& run) {
    std::vector<std::string> programs, results, rules, texts;
    std::vector<double> times;
    for (const loom::ProgramCheck& check : loom::checkPrograms(run)) {
        programs.push_back(check.program);
        results.emplace_back(loom::validityName(check.validity));
        rules.push_back(check.rule);
        texts.push_back(check.text.english());
        times.push_back(check.validity == loom::Validity::valid ? std::nan("") : check.at.seconds());
    }
    return {times.size(),
            {{"program", {}, programs}, {"result", {}, results}, {"rule", {}, rules}, {"text", {}, texts}, {"time", "s", times}}};
}

// Adds a prefix where a system's table has the name of a general one.
std::string nameOfSystemTable(const loom::ReportTable& table) {
    return (loom::findRunTable(table.name) != nullptr ? "system." : "") + table.name;
}

}  // namespace

std::vector<std::string> tableNamesOf(const loom::Run& run) {
    std::vector<std::string> names;
    for (const loom::RunTableDef& table : loom::runTableDefs())
        if (run.detail <= detailForTable(run, table.name)) names.emplace_back(table.name);
    for (const loom::ReportTable& table : loom::systemTablesOf(run)) names.push_back(nameOfSystemTable(table));
    if (loom::isAlwaysChecked(*run.scenario)) names.emplace_back("checks");
    return names;
}

Result<Table> tableCalled(const loom::Run& run, std::string_view name) {
    if (const loom::RunTableDef* definition = loom::findRunTable(name)) return tableOfRun(run, *definition);
    if (name == "checks" && loom::isAlwaysChecked(*run.scenario)) return tableOfChecks(run);
    if (run.scenario->system != nullptr)
        if (auto lacking = checkRecorded(run, loom::RecordDetail::tasks, "a system's table")) return *lacking;
    for (const loom::ReportTable& table : loom::systemTablesOf(run))
        if (name == nameOfSystemTable(table)) return tableOfSystem(table);
    return Error{{}, {}, loom::unknownWord(loom::Message("table"), name, tableNamesOf(run)).english()};
}

}  // namespace clusterloom

#include "core/io/report/report.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <utility>

#include "core/base/function.h"
#include "core/base/money_text.h"

namespace loom {

namespace {

ReportCell cellOfNamedRow(const ReportColumn& column, double number) {
    if (std::isnan(number)) return {};
    if (number >= 0 && number < static_cast<double>(column.choices.size()))
        return column.choices[static_cast<std::size_t>(number)];
    if (!column.choices.empty()) return kNoFigure;
    const ReportValue value = ReportValue::wholeIfExact(number);
    return column.isMoney ? ReportCell(value, std::isinf(number) ? kNoFigure : formatMoney(number, column.unit))
                          : ReportCell(value);
}

}  // namespace

ReportCell::ReportCell() = default;
ReportCell::ReportCell(ReportValue value, std::optional<Message> shown) : value_(std::move(value)), shown_(std::move(shown)) {}
ReportCell::ReportCell(ReportValue value, const std::string& shown) : ReportCell(std::move(value), Message::verbatim(shown)) {}
ReportCell::ReportCell(const ReportCell& other) = default;
ReportCell::ReportCell(ReportCell&& other) noexcept = default;
ReportCell& ReportCell::operator=(const ReportCell& other) = default;
ReportCell& ReportCell::operator=(ReportCell&& other) noexcept = default;
ReportCell::~ReportCell() = default;

ReportCell ReportCell::absent() {
    ReportCell cell({}, Message());
    cell.isAbsent_ = true;
    return cell;
}

std::string ReportCell::text(const ReportColumn& column, const Locale& locale) const {
    using Kind = ReportValue::Kind;
    if (shown_) return shown_->render(locale);
    const Kind kind = value_.kind();
    if (kind == Kind::boolean) return Message(value_.number() != 0 ? Text("yes") : Text("no")).render(locale);
    const bool isNumber = kind == Kind::integer || kind == Kind::count || kind == Kind::number;
    if (isNumber && column.format != nullptr) return column.format(value_.number());
    if (value_.isNull()) return kNoFigure;
    return kind == Kind::number ? figure(value_.number(), 4) : value_.text(locale);
}

struct ReportTable::Rows {
    std::size_t onDemand = 0;
    Function<ReportRow(std::size_t)> make = {};
    std::vector<ReportRow> added = {};
    std::vector<std::string> names = {};
    Messages titles = {};              // by row, up to the last that has one
    std::vector<double> numbers = {};  // row by row
};

ReportTable::ReportTable(std::vector<ReportColumn> inColumns) : columns(std::move(inColumns)) {}
ReportTable::ReportTable(std::vector<ReportColumn> inColumns, std::size_t rows, Function<ReportRow(std::size_t)> row)
    : columns(std::move(inColumns)), rows_(std::make_shared<Rows>(Rows{rows, std::move(row)})) {}
ReportTable::ReportTable(const ReportTable& other) = default;
ReportTable::ReportTable(ReportTable&& other) noexcept = default;
ReportTable& ReportTable::operator=(const ReportTable& other) = default;
ReportTable& ReportTable::operator=(ReportTable&& other) noexcept = default;
ReportTable::~ReportTable() = default;

ReportTable ReportTable::ofFacts(const Message& nameTitle, const Message& valueTitle) {
    return ReportTable({{"", nameTitle}, {"", valueTitle}});
}

ReportTable::Rows& ReportTable::ownRows() {
    if (rows_.use_count() != 1) rows_ = rows_ ? std::make_shared<Rows>(*rows_) : std::make_shared<Rows>();
    return *rows_;
}

void ReportTable::addColumns(std::initializer_list<ReportColumn> more) { columns.insert(columns.end(), more); }

void ReportTable::add(ReportRow row) { ownRows().added.push_back(std::move(row)); }

void ReportTable::add(std::initializer_list<ReportCell> row) { add(ReportRow(row)); }

void ReportTable::addNamed(std::string rowName, std::initializer_list<double> numbers, Message shown) {
    ownRows().names.push_back(std::move(rowName));
    if (!shown.empty()) {
        rows_->titles.resize(size());
        rows_->titles.back() = std::move(shown);
    }
    extendRow(numbers);
}

void ReportTable::extendRow(std::initializer_list<double> numbers) {
    std::vector<double>& all = ownRows().numbers;
    all.insert(all.end(), numbers);
}

void ReportTable::reserveNamed(std::size_t rows) {
    ownRows().names.reserve(rows);
    rows_->numbers.reserve(rows * (columns.size() - 1));
}

const std::string& ReportTable::nameOf(std::size_t row) const {
    assert(row < size() && rows_->names.size() == size());
    return rows_->names[row];
}

Message ReportTable::titleOf(std::size_t row) const {
    const std::string& own = nameOf(row);
    if (row < rows_->titles.size() && !rows_->titles[row].empty()) return rows_->titles[row];
    // Kinds of tasks are named in English, as "superstep 3", because saved runs hold them.
    const bool isNumbered = own.find(' ') != std::string::npos && own.back() >= '0' && own.back() <= '9';
    return isNumbered ? Message::stored(own) : Message::verbatim(own);
}

double ReportTable::number(std::size_t row, std::size_t column) const {
    const std::size_t width = columns.size() - 1;
    assert(row < size() && column >= 1 && column <= width && rows_->numbers.size() == size() * width);
    return rows_->numbers[row * width + column - 1];
}

double ReportTable::number(std::size_t row, std::string_view key) const {
    for (std::size_t c = 1; c < columns.size(); ++c)
        if (columns[c].key == key) return number(row, c);
    return std::nan("");
}

std::size_t ReportTable::size() const { return rows_ ? rows_->onDemand + rows_->added.size() + rows_->names.size() : 0; }

ReportRow ReportTable::row(std::size_t index) const {
    assert(index < size());
    if (!rows_->names.empty()) {
        ReportRow named{ReportCell(nameOf(index), titleOf(index))};
        for (std::size_t c = 1; c < columns.size(); ++c) named.push_back(cellOfNamedRow(columns[c], number(index, c)));
        return named;
    }
    ReportRow cells = index < rows_->onDemand ? rows_->make(index) : rows_->added[index - rows_->onDemand];
    cells.resize(columns.size(), ReportCell::absent());
    return cells;
}

ReportValue ReportTable::data(std::size_t index) const {
    const ReportRow cells = row(index);
    ReportValue object = ReportValue::object();
    for (std::size_t c = 0; c < columns.size(); ++c)
        if (!columns[c].key.empty() && !cells[c].isAbsent()) object[columns[c].key] = cells[c].value();
    return object;
}

ReportValue ReportTable::data() const {
    return ReportValue::listOnDemand(size(), [table = *this](std::size_t index) { return table.data(index); });
}

std::vector<std::vector<std::string>> ReportTable::texts(std::size_t maxRows, const Locale& locale) const {
    std::vector<std::vector<std::string>> lines(1);
    for (const ReportColumn& column : columns)
        if (column.title) lines.back().push_back(column.title->render(locale));
    const std::size_t shown = std::min(size(), maxRows), first = keepsLastRows ? size() - shown : 0;
    // The durations of a column, from a second on, share a unit.
    std::vector<std::vector<std::pair<double, std::size_t>>> durations(lines.front().size());  // with their lines
    for (std::size_t r = first; r < first + shown; ++r) {
        const ReportRow cells = row(r);
        std::vector<std::string>& line = lines.emplace_back();
        for (std::size_t c = 0; c < columns.size(); ++c) {
            if (!columns[c].title) continue;
            line.push_back(cells[c].text(columns[c], locale));
            if (const double value = cells[c].value().number(); value >= 1 && line.back() == formatDuration(value, 4))
                durations[line.size() - 1].emplace_back(value, lines.size() - 1);
        }
    }
    for (std::size_t c = 0; c < durations.size(); ++c) {
        const double shortest = durations[c].empty() ? 0 : std::ranges::min(durations[c]).first;
        for (const auto& [value, line] : durations[c])
            lines[line][c] = formatDuration(value, 4, usualTime > 0 ? usualTime : shortest);
    }
    return lines;
}

ReportSection::ReportSection(Message inTitle) : title(std::move(inTitle)) {}
ReportSection::ReportSection(const ReportSection& other) = default;
ReportSection::ReportSection(ReportSection&& other) noexcept = default;
ReportSection& ReportSection::operator=(const ReportSection& other) = default;
ReportSection& ReportSection::operator=(ReportSection&& other) noexcept = default;
ReportSection::~ReportSection() = default;

void ReportSection::paragraph(const Message& sentence) {
    if (!sentence.empty()) blocks.push_back({ReportBlock::Kind::paragraph, sentence});
}

void ReportSection::line(const Message& sentence) {
    if (!sentence.empty()) blocks.push_back({ReportBlock::Kind::line, sentence});
}

void ReportSection::lines(const Messages& sentences) {
    for (const Message& sentence : sentences) line(sentence);
}

void ReportSection::paragraphOfLines(const Messages& sentences) {
    const std::size_t first = blocks.size();
    lines(sentences);
    if (blocks.size() > first) blocks[first].kind = ReportBlock::Kind::paragraph;
}

void ReportSection::details(const Messages& sentences) {
    for (const Message& sentence : sentences)
        if (!sentence.empty()) blocks.push_back({ReportBlock::Kind::detail, sentence});
}

void ReportSection::command(const std::string& words) {
    blocks.push_back({ReportBlock::Kind::command, Message::verbatim(words)});
}

void ReportSection::table(ReportTable table) {
    if (table.size() > 0) blocks.push_back({ReportBlock::Kind::table, {}, std::make_shared<const ReportTable>(std::move(table))});
}

ReportValue dataOf(const Report& report) {
    ReportValue all = ReportValue::object();
    for (const ReportSection& section : report) all.merge(section.data);
    return all;
}

}  // namespace loom

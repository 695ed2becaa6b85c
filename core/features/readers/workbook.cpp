#include "core/features/readers/workbook.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <map>
#include <optional>
#include <vector>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"
#include "core/base/wall_time.h"
#include "core/features/readers/job_heading.h"
#include "core/features/readers/table/log_table.h"
#include "core/features/readers/table/zip_archive.h"
#include "core/features/readers/task_heading.h"
#include "core/features/readers/xml_tree.h"
#include "core/import/importer.h"
#include "core/io/text/lines.h"
#include "core/io/text/text_encoding.h"
#include "core/io/text/text_escape.h"

namespace loom {
namespace {

constexpr std::size_t kMaxSheetRows = 1'048'576;
constexpr std::size_t kSheetStartBytes = 1 << 16;  // bytes of a sheet's CSV that are searched for a heading
constexpr std::string_view kWorkbookWarning = "\n# workbook: ";

// Returns 0 if the text is not a number.
std::size_t sheetIndex(const std::string& text) {
    std::size_t index = 0;
    std::from_chars(text.data(), text.data() + text.size(), index);
    return index;
}

// Row and column count from 1; 0 means not stated.
struct CellPlace {
    std::size_t row = 0, column = 0;
    friend auto operator<=>(const CellPlace&, const CellPlace&) = default;
};

// Parses a reference such as "C3".
CellPlace cellPlace(const std::string& reference) {
    CellPlace place;
    std::size_t at = 0;
    for (; at < 3 && at < reference.size() && reference[at] >= 'A' && reference[at] <= 'Z'; ++at)
        place.column = place.column * 26 + static_cast<std::size_t>(reference[at] - 'A' + 1);
    place.row = sheetIndex(reference.substr(at));
    return place;
}

// The text of a string item, whose runs may differ in their fonts.
std::string textOfRuns(const XmlElement& item) {
    std::string text;
    for (const XmlElement& part : item.children())
        text += part.name() == "t" ? part.content() : part.name() == "r" ? textOfRuns(part) : "";
    return text;
}

// What a number stands for, by its format. A time or a date is a number of days. Without a year the value decides: "m/d h:mm"
// shows a date, and "d hh:mm" may show a duration.
enum class CellStyle : std::uint8_t { number, time, dateOrTime, date, dateWithFraction };

// A format's code without its literal text, colours, conditions and locales (ECMA-376 part 1, 18.8.31). "[h]", "[m]" and "[s]"
// give h.
std::string symbolsOfFormat(const std::string& written) {
    const std::string code = lowerCase(written);
    std::string symbols;
    for (std::size_t at = 0; at < code.size(); ++at) {
        if (code[at] == '\\' || code[at] == '_' || code[at] == '*') {
            ++at;
        } else if (code[at] == '"' || code[at] == '[') {
            const std::size_t end = std::min(code.find(code[at] == '[' ? ']' : '"', at + 1), code.size());
            if (code[at] == '[' && end > at + 1 && code.find_first_not_of("hms", at + 1) == end) symbols += 'h';
            at = end;
        } else {
            symbols += code[at];
        }
    }
    return symbols;
}

CellStyle styleOfFormat(const std::string& code) {
    const std::string symbols = symbolsOfFormat(code);
    const auto has = [&](const char* part) { return symbols.find(part) != std::string::npos; };
    const bool fraction = has("s.0") || has("s,0") || has("h.0");
    if (has("general") || has("standard") || (!fraction && (has("0") || has("#")))) return CellStyle::number;
    if (fraction && (has("y") || has("d"))) return CellStyle::dateWithFraction;
    if (has("y") || has("mmm")) return CellStyle::date;
    if (has("d")) return CellStyle::dateOrTime;
    return has("h") || has("s") ? CellStyle::time : CellStyle::number;
}

// The formats that need no declaration (ECMA-376 part 1, 18.8.30). Those from 27 to 36 and from 50 to 58 are of Chinese, Japanese
// and Korean editions; some are a date in one edition and a time in another.
CellStyle builtInStyle(std::size_t format) {
    const auto within = [format](std::size_t first, std::size_t last) { return format >= first && format <= last; };
    if (within(14, 17) || format == 22 || within(27, 31)) return CellStyle::date;
    if (within(18, 21) || within(32, 33) || within(45, 47)) return CellStyle::time;
    return within(34, 36) || within(50, 58) ? CellStyle::dateOrTime : CellStyle::number;
}

// Formats a date as "2026-03-02 09:00:00.200".
std::string dateWithMilliseconds(double seconds) {
    const double all = std::round(seconds * 1000), whole = std::floor(all / 1000);
    return formatWallTime({whole, true}) + (std::fmod(whole, 60) == 0 ? ":00." : ".") +
           formatNumber(1000 + all - 1000 * whole, 15).substr(1);
}

// The sheet with the lowest kind of table is read. Tasks and jobs come first, then featureTables().
constexpr std::size_t kWorkloadTable = 0;

struct SheetHeading {
    std::size_t table;
    char separator;
    std::size_t line, width;
};

std::optional<SheetHeading> headingOfSheet(std::string_view csv) {
    if (const std::optional<TaskHeading> tasks = findTaskHeading(csv))
        return SheetHeading{kWorkloadTable, tasks->rows.separator(), tasks->rows.line(), tasks->titles.size()};
    for (std::size_t table = kWorkloadTable; table <= featureTables().size(); ++table)
        if (const std::optional<SheetRows> rows =
                findHeadingRow(csv, table == kWorkloadTable ? &isJobHeading : featureTables()[table - 1].isHeading))
            return SheetHeading{table, rows->separator(), rows->line(), rows->cells().size()};
    return std::nullopt;
}

class WorkbookReader {
public:
    WorkbookReader(std::string_view archive, std::uint64_t limit) : archive_(archive), left_(limit) {}

    Result<std::string> read() {
        walk("xl/_rels/workbook.xml.rels", {}, &WorkbookReader::takeRelation);
        walk("xl/workbook.xml", "sheets", &WorkbookReader::takeSheet);
        walk("xl/sharedStrings.xml", {}, &WorkbookReader::takeString);
        walk("xl/styles.xml", {}, &WorkbookReader::takeStyles);
        std::optional<SheetHeading> heading;
        auto chosen = sheets_.cend(), sheet = sheets_.cbegin();
        std::uint64_t allowed = 0;
        for (; sheet != sheets_.cend() && !(heading && heading->table == kWorkloadTable); ++sheet) {
            const std::uint64_t before = left_;
            readSheet(*sheet);
            const std::optional<SheetHeading> found = status_ ? headingOfSheet(csv_) : std::nullopt;
            if (!found || (heading && heading->table <= found->table)) continue;
            heading = found;
            chosen = sheet;
            allowed = before;
        }
        if (!heading) return status_ ? failure(kNoTaskHeading) : status_.error();
        const auto readAgain = [&](Merges applied) {
            status_ = Done{};
            left_ = allowed;
            readSheet(*chosen, std::move(applied));
        };
        if (chosen + 1 != sheet) readAgain({});
        // Notes beside the table are left out.
        const bool hasNotes = heading->separator == ',' && widest_ > heading->width;
        if (hasNotes) lastColumn_ = heading->width;
        // Merged titles and headings stay single cells.
        const std::size_t headingRow = rowOfLine_[heading->line];
        ranges::erase_if(merges_, [&](const auto& merge) { return merge.first.row <= headingRow; });
        if (hasNotes || !merges_.empty()) readAgain(std::move(merges_));
        if (!status_) return status_.error();
        std::string csv = std::move(csv_);
        return std::move(csv.append(warningOfOtherTables(chosen, heading->table)));
    }

private:
    struct VisibleSheet {
        std::string name, part;
    };
    // The last row of each range of several rows, by its top left cell.
    using Merges = std::map<CellPlace, std::size_t>;
    struct MergedText {
        std::size_t lastRow;
        std::string text;
    };

    // A sheet lists its merged ranges after its rows, so they are applied in a second reading.
    void readSheet(const VisibleSheet& sheet, Merges applied = {}) {
        csv_.clear();
        merges_.clear();
        merged_.clear();
        rowOfLine_.clear();
        applied_ = std::move(applied);
        rows_ = widest_ = lines_ = 0;
        walk(sheet.part, "sheetData", &WorkbookReader::takeSheetPart);
    }

    // Reads the beginnings of the later sheets. One that is damaged or too large does not refuse the workbook.
    std::string warningOfOtherTables(std::vector<VisibleSheet>::const_iterator read, std::size_t table) {
        std::vector<std::string> names;
        lastColumn_ = kMaxSheetColumns;
        onlyStart_ = true;
        for (auto sheet = read + 1; sheet != sheets_.end(); ++sheet) {
            status_ = Done{};
            readSheet(*sheet);
            const std::optional<SheetHeading> heading = headingOfSheet(csv_);
            if (heading && (table != kWorkloadTable || heading->table == table)) names.push_back(sheet->name);
        }
        if (names.empty()) return {};
        std::string line = (table == kWorkloadTable ? "1" : "0") + read->name + "\t" + joinTexts(names, ", ").substr(0, 400);
        std::ranges::replace(line, '\n', ' ');
        return std::string(kWorkbookWarning) + line;
    }

    bool spend(std::uint64_t bytes) {
        if (bytes > left_) status_ = failure("the workbook is too large; save the sheet as CSV");
        left_ -= std::min(bytes, left_);
        return status_.ok();
    }

    // Does nothing if the part is absent, or after an error.
    void walk(const std::string& part, std::string_view list, void (WorkbookReader::*take)(const XmlElement&)) {
        const std::optional<std::uint64_t> size = archive_.sizeOf(part);
        if (!size || !spend(*size)) return;
        const Result<std::string> text = archive_.read(part);
        const Result<XmlSource> source =
            text ? XmlSource::of(std::string_view(*text).substr(text->starts_with("\xEF\xBB\xBF") ? 3 : 0))
                 : Result<XmlSource>(text.error());
        const auto each = [&](const XmlElement& element) {
            (this->*take)(element);
            return onlyStart_ && csv_.size() > kSheetStartBytes ? Status(failure("the rest is not needed")) : status_;
        };
        status_ = source ? XmlWalk(*source, {}, list).each(each, each) : Status(source.error());
    }

    void takeRelation(const XmlElement& relation) {
        const std::string target = relation.text("Target");
        targets_[relation.text("Id")] = target.starts_with('/') ? target.substr(1) : "xl/" + target;
    }

    void takeSheet(const XmlElement& sheet) {
        if (sheet.name() == "workbookPr" && (sheet.text("date1904") == "1" || sheet.text("date1904") == "true"))
            dayOf1970_ = 24'107;
        if (sheet.name() == "sheet" && sheet.text("state", "visible") == "visible")
            sheets_.push_back({sheet.text("name").substr(0, 128), targets_[sheet.text("r:id")].substr(0, 256)});
    }

    void takeString(const XmlElement& item) {
        if (item.name() == "si") strings_.push_back(textOfRuns(item));
    }

    void takeStyles(const XmlElement& list) {
        for (const XmlElement& style : list.children()) {
            const std::size_t format = sheetIndex(style.text("numFmtId"));
            if (list.name() == "numFmts") formats_[format] = styleOfFormat(style.text("formatCode"));
            if (list.name() == "cellXfs") styles_.push_back(formats_.contains(format) ? formats_[format] : builtInStyle(format));
        }
    }

    [[nodiscard]] std::string textOf(const XmlElement& cell) const {
        std::string value, formula;
        for (const XmlElement& part : cell.children()) {
            if (part.name() == "is") return textOfRuns(part);
            if (part.name() == "v") value = part.content();
            if (part.name() == "f") formula = "=" + part.content();
        }
        const std::string type = cell.text("t", "n");
        if (value.empty()) return type == "n" ? formula : value;  // a formula that was never calculated is not an empty cell
        if (type == "s") return sheetIndex(value) < strings_.size() ? strings_[sheetIndex(value)] : "#REF!";
        const std::optional<double> number = finiteNumber(std::string_view(value));
        if (type != "n" || !number) return value;
        const std::size_t style = sheetIndex(cell.text("s"));
        const CellStyle shows = style < styles_.size() ? styles_[style] : CellStyle::number;
        const double since1970 = (*number - dayOf1970_) * kSecondsInDay;
        if (shows == CellStyle::dateWithFraction && since1970 >= 0) return dateWithMilliseconds(since1970);
        if (shows == CellStyle::date || (shows == CellStyle::dateOrTime && since1970 >= 0))
            return formatWallTime({std::round(since1970), true});
        if (shows != CellStyle::number) return formatNumber(std::round(*number * 86'400'000), 15) + " ms";
        return formatNumber(*number, 15);
    }

    void takeSheetPart(const XmlElement& part) {
        if (part.name() == "row") takeRow(part);
        if (part.name() != "mergeCells") return;
        for (const XmlElement& range : part.children()) {
            const std::string corners = range.text("ref");
            const CellPlace first = cellPlace(corners), last = cellPlace(corners.substr(corners.find(':') + 1));
            if (last.row > first.row) merges_[first] = last.row;
        }
    }

    // The content of a merged range is stored in its top left cell (ECMA-376 Part 1, 18.3.1.55 mergeCells) and counts for each
    // row that has text of its own. The size of a range costs nothing: only what is written is walked, and that is paid for.
    void addMergedTexts(std::map<std::size_t, std::string>& texts) {
        const auto isCovered = [&](const auto& text) {
            const auto found = merged_.find(text.first);
            return found != merged_.end() && found->second.lastRow >= rows_;
        };
        ranges::erase_if(texts, isCovered);
        if (texts.empty()) return;
        ranges::erase_if(merged_, [&](const auto& each) { return each.second.lastRow < rows_; });
        for (const auto& [column, text] : texts)
            if (const auto range = applied_.find({rows_, column}); range != applied_.end())
                merged_[column] = {range->second, text};
        for (const auto& [column, above] : merged_) texts.emplace(column, above.text);
    }

    void takeRow(const XmlElement& row) {
        const std::size_t number = std::max(rows_ + 1, std::min(sheetIndex(row.text("r")), kMaxSheetRows));
        append(std::string(number - rows_ - 1, '\n'));
        rows_ = number;
        if (csv_.size() <= kSheetStartBytes) rowOfLine_[lines_ + 1] = number;
        std::map<std::size_t, std::string> texts;  // by column
        std::size_t column = 0, written = 1;
        for (const XmlElement& cell : row.children()) {
            column = std::max(column + 1, cellPlace(cell.text("r")).column);
            if (!status_ || column > lastColumn_) break;
            // The text counts against the size limit at once, because many cells may refer to one long shared string.
            if (std::string text = textOf(cell); !text.empty() && spend(text.size())) texts[column] = std::move(text);
        }
        addMergedTexts(texts);
        for (const auto& [at, text] : texts) {
            widest_ = std::max(widest_, at);
            append(std::string(at - written, ',') + csvQuoted(text));
            written = at;
        }
        append("\n");
    }

    void append(const std::string& text) {
        if (!spend(text.size())) return;
        csv_ += text;
        lines_ += static_cast<std::size_t>(ranges::count(text, '\n'));
    }

    ZipArchive archive_;
    std::uint64_t left_;
    Status status_ = Done{};
    std::map<std::string, std::string> targets_;  // parts by relationship
    std::vector<VisibleSheet> sheets_;
    std::vector<std::string> strings_;
    std::map<std::size_t, CellStyle> formats_;  // the declared formats, by number
    std::vector<CellStyle> styles_;
    double dayOf1970_ = 25'569;  // the serial number of 1970-01-01, unless the workbook counts from 1904
    std::string csv_;
    std::size_t rows_ = 0, lines_ = 0, widest_ = 0, lastColumn_ = kMaxSheetColumns;
    std::map<std::size_t, std::size_t> rowOfLine_;  // the sheet row of each early CSV line; a cell may span lines
    Merges merges_, applied_;                       // merged ranges found in this pass, and in the previous pass
    std::map<std::size_t, MergedText> merged_;      // by column: the ranges that have begun
    bool onlyStart_ = false;
};

}  // namespace

bool isWorkbook(std::string_view content) {
    if (!content.starts_with("PK\3\4")) return false;
    // Without the library every zip file passes, so that reading it says what is missing.
    return !ZipArchive::checkLibrary() || ZipArchive(content).sizeOf("xl/workbook.xml").has_value();
}

Result<std::string> workbookAsCsv(std::string_view content, std::uint64_t limit) {
    if (const Status loaded = ZipArchive::checkLibrary(); !loaded) return loaded.error();
    return WorkbookReader(content, limit).read();
}

Message takeWorkbookWarning(std::string_view& csv) {
    const std::size_t last = csv.rfind('\n');
    if (last == std::string_view::npos || !csv.substr(last).starts_with(kWorkbookWarning)) return {};
    // The line holds a flag for whether other sheets have tasks, the name of the sheet read, a tab, and the other names.
    const std::string line = validUtf8(csv.substr(last + kWorkbookWarning.size()));
    const std::size_t tab = line.find('\t');
    if (tab == std::string::npos || tab == 0) return {};
    csv = csv.substr(0, last);
    return Message("only the sheet '%1' is read; left out%select{| with their tasks}2: '%3'",
                   {line.substr(1, tab - 1), line[0] == '1', line.substr(tab + 1)});
}

}  // namespace loom

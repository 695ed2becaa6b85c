#include "core/import/workbook.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <map>
#include <vector>

#include "core/base/typed_text.h"
#include "core/base/units.h"
#include "core/import/importer.h"
#include "core/import/task_heading.h"
#include "core/import/zip_member.h"
#include "core/text/lines.h"
#include "core/text/text_escape.h"
#include "core/text/xml_tree.h"

namespace loom {
namespace {

constexpr std::size_t kMostSheetRows = 1'048'576;

// 0 for what is no number.
std::size_t sheetIndex(const std::string& text) {
    std::size_t index = 0;
    std::from_chars(text.data(), text.data() + text.size(), index);
    return index;
}

// Of a string item, whose runs may differ in their fonts.
std::string textOfRuns(const XmlElement& item) {
    std::string text;
    for (const XmlElement& part : item.children())
        text += part.name() == "t" ? part.content() : part.name() == "r" ? textOfRuns(part) : "";
    return text;
}

// "h:mm", "[h]:mm:ss", "mm:ss", "[m]": the cell holds days.
bool isTimeFormat(const std::string& code) {
    std::string symbols;
    bool literal = false;
    for (const char c : lowerCase(code)) {
        if (c == '"')
            literal = !literal;
        else if (!literal)
            symbols += c;
    }
    return std::ranges::any_of(std::array{"h:m", "m:s", "hmm", "mss", "h]", "m]", "s]"},
                               [&](const char* part) { return symbols.find(part) != std::string::npos; });
}

class WorkbookReader {
public:
    WorkbookReader(std::string_view archive, std::uint64_t limit) : members_(zipMembers(archive)), left_(limit) {}

    Result<std::string> read() {
        walk("xl/_rels/workbook.xml.rels", {}, &WorkbookReader::takeRelation);
        walk("xl/workbook.xml", "sheets", &WorkbookReader::takeSheet);
        walk("xl/sharedStrings.xml", {}, &WorkbookReader::takeString);
        walk("xl/styles.xml", {}, &WorkbookReader::takeStyles);
        for (const std::string& sheet : sheets_) {
            const std::uint64_t allowed = left_;
            readSheet(sheet);
            const std::optional<TaskHeading> heading = status_ ? findTaskHeading(csv_) : std::nullopt;
            if (!heading) continue;
            // Notes beside the table are left out.
            if (heading->rows.separator() == ',' && widest_ > heading->titles.size()) {
                lastColumn_ = heading->titles.size();
                left_ = allowed;
                readSheet(sheet);
            }
            return std::move(csv_);
        }
        return status_ ? failure(kNoTaskHeading) : status_.error();
    }

private:
    void readSheet(const std::string& part) {
        csv_.clear();
        rows_ = widest_ = 0;
        walk(part, "sheetData", &WorkbookReader::takeRow);
    }

    bool spend(std::uint64_t bytes) {
        if (bytes > left_) status_ = failure("the workbook is too large; save the sheet as CSV");
        left_ -= std::min(bytes, left_);
        return status_.ok();
    }

    // Nothing for an absent part, or after an error.
    void walk(const std::string& part, std::string_view list, void (WorkbookReader::*take)(const XmlElement&)) {
        const auto member = members_.find(part);
        if (member == members_.end() || !spend(member->second.size)) return;
        const Result<std::string> text = unzipMember(member->second);
        const Result<XmlSource> source =
            text ? XmlSource::of(std::string_view(*text).substr(text->starts_with("\xEF\xBB\xBF") ? 3 : 0))
                 : Result<XmlSource>(text.error());
        const auto each = [&](const XmlElement& element) {
            (this->*take)(element);
            return status_;
        };
        status_ = source ? XmlWalk(*source, {}, list).each(each, each) : Status(source.error());
    }

    void takeRelation(const XmlElement& relation) {
        const std::string target = relation.text("Target");
        targets_[relation.text("Id")] = target.starts_with('/') ? target.substr(1) : "xl/" + target;
    }

    void takeSheet(const XmlElement& sheet) {
        if (sheet.name() == "sheet" && sheet.text("state", "visible") == "visible")
            sheets_.push_back(targets_[sheet.text("r:id")].substr(0, 256));
    }

    void takeString(const XmlElement& item) {
        if (item.name() == "si") strings_.push_back(textOfRuns(item));
    }

    void takeStyles(const XmlElement& list) {
        for (const XmlElement& style : list.children()) {
            const std::size_t format = sheetIndex(style.text("numFmtId"));
            if (list.name() == "numFmts") timeFormats_[format] = isTimeFormat(style.text("formatCode"));
            if (list.name() == "cellXfs") timeStyles_.push_back(timeFormats_[format]);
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
        if (style < timeStyles_.size() && timeStyles_[style]) return formatNumber(std::round(*number * 86'400'000), 15) + " ms";
        return formatNumber(*number, 15);
    }

    void takeRow(const XmlElement& row) {
        if (row.name() != "row") return;
        const std::size_t number = std::max(rows_ + 1, std::min(sheetIndex(row.text("r")), kMostSheetRows));
        append(std::string(number - rows_ - 1, '\n'));
        rows_ = number;
        std::size_t column = 0, written = 1;
        for (const XmlElement& cell : row.children()) {
            std::size_t named = 0;
            for (const char c : cell.text("r").substr(0, 3))
                if (c >= 'A' && c <= 'Z') named = named * 26 + static_cast<std::size_t>(c - 'A' + 1);
            column = std::max(column + 1, named);
            std::string text = status_ ? textOf(cell) : std::string();
            if (text.empty() || column > lastColumn_) continue;
            widest_ = std::max(widest_, column);
            append(std::string(column - written, ',') + csvText(text));
            written = column;
        }
        append("\n");
    }

    void append(const std::string& text) {
        if (spend(text.size())) csv_ += text;
    }

    std::map<std::string, ZipMember> members_;
    std::uint64_t left_;
    Status status_ = Done{};
    std::map<std::string, std::string> targets_;  // parts by relationship
    std::vector<std::string> sheets_, strings_;
    // By number; at first the built-in ones.
    std::map<std::size_t, bool> timeFormats_{{18, true}, {19, true}, {20, true}, {21, true}, {32, true},
                                             {33, true}, {45, true}, {46, true}, {47, true}};
    std::vector<bool> timeStyles_;
    std::string csv_;
    std::size_t rows_ = 0, widest_ = 0, lastColumn_ = kMostSheetColumns;
};

}  // namespace

bool isWorkbook(std::string_view content) {
    return content.starts_with("PK\3\4") && zipMembers(content).contains("xl/workbook.xml");
}

Result<std::string> workbookAsCsv(std::string_view content, std::uint64_t limit) { return WorkbookReader(content, limit).read(); }

}  // namespace loom

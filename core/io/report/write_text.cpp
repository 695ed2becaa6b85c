#include "core/io/report/write_text.h"

#include <algorithm>
#include <cctype>

#include "core/base/ranges.h"

namespace loom {

namespace {

// Columns a text takes on a terminal: code points, wide East Asian ones twice.
std::size_t displayWidth(const std::string& text) {
    std::size_t width = 0;
    for (const char c : text) {
        const auto byte = static_cast<unsigned char>(c);
        if ((byte & 0xC0) == 0x80) continue;
        width += byte >= 0xE3 && byte <= 0xED ? 2 : 1;
    }
    return width;
}

// How many words a cell has that begins with a number: 1 for "3", 2 for "3 s", 3 for "2 of 7". 0 for any other cell.
std::size_t wordsOfNumber(const std::string& cell) {
    const std::size_t sign = !cell.empty() && (cell[0] == '-' || cell[0] == '+') ? 1 : 0;
    if (cell.size() <= sign || std::isdigit(static_cast<unsigned char>(cell[sign])) == 0) return 0;
    return 1 + static_cast<std::size_t>(ranges::count(cell, ' '));
}

std::string alignedLines(const std::vector<std::vector<std::string>>& lines) {
    const std::size_t columns = lines.front().size();
    std::vector<std::size_t> width(columns, 0);
    std::vector<bool> right(columns);
    std::size_t total = 2 * (columns - 1);
    for (std::size_t c = 0; c < columns; ++c) {
        right[c] = isColumnOfFigures(lines, c);
        for (const std::vector<std::string>& cells : lines) width[c] = std::max(width[c], displayWidth(cells[c]));
        total += width[c];
    }
    std::string out;
    for (const std::vector<std::string>& cells : lines) {
        std::string line;
        for (std::size_t c = 0; c < columns; ++c) {
            const std::string fill(width[c] - displayWidth(cells[c]), ' ');
            line.append(c == 0 ? "" : "  ").append(right[c] ? fill : cells[c]).append(right[c] ? cells[c] : fill);
        }
        out.append(line, 0, line.find_last_not_of(' ') + 1).append("\n");
        if (&cells == lines.data()) out.append(total, '-').append("\n");
    }
    return out;
}

std::string tableText(const ReportTable& table, std::string (*clean)(const std::string&)) {
    std::vector<std::vector<std::string>> lines = table.texts(table.maxPrintedRows, {});
    for (std::vector<std::string>& cells : lines) std::ranges::transform(cells, cells.begin(), clean);
    std::string out = (table.caption.empty() ? "" : clean(table.caption.english()) + "\n") + alignedLines(lines);
    if (table.size() <= table.maxPrintedRows) return out;
    return out + (table.keepsLastRows ? "(the last " : "(the first ") + std::to_string(table.maxPrintedRows) + " of " +
           std::to_string(table.size()) + "; " +
           (table.whereAllRowsAre.empty() ? "--json has all" : table.whereAllRowsAre.english()) + ")\n";
}

// A word joiner keeps GitHub from making links of addresses, mentions and references, which a backslash does not.
std::string markdownText(const std::string& text) {
    std::string out;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const char c = text[i];
        const bool beginsList = (c == '-' || c == '+' || c == '=') && i == 0;
        if (beginsList || std::string_view("\\`*_[]<>|#~&$!").find(c) != std::string_view::npos) out += '\\';
        out += c;
        const bool isBeforeWord = i + 1 < text.size() && text[i + 1] != ' ';
        if (isBeforeWord && (c == '@' || c == '#' || c == ':' || out.ends_with("www."))) out += "&NoBreak;";
    }
    return out;
}

}  // namespace

std::string writeMarkdown(const Report& report, std::string (*clean)(const std::string&)) {
    std::string out;
    for (const ReportSection& section : report)
        for (const ReportBlock& block : section.blocks) {
            const Message& text = block.table ? block.table->caption : block.text;
            if (const std::string line = markdownText(clean(text.english())); !line.empty())
                out += out.empty() ? "### " + line + "\n" : "\n" + line + "\n";
            if (!block.table) continue;
            const std::vector<std::vector<std::string>> lines = block.table->texts(block.table->maxPrintedRows, {});
            out += '\n';
            for (const std::vector<std::string>& cells : lines) {
                for (const std::string& cell : cells) out += "| " + markdownText(clean(cell)) + " ";
                out += "|\n";
                if (&cells != lines.data()) continue;
                for (std::size_t c = 0; c < cells.size(); ++c) out += isColumnOfFigures(lines, c) ? "| ---: " : "| --- ";
                out += "|\n";
            }
        }
    return out;
}

bool isColumnOfFigures(const std::vector<std::vector<std::string>>& lines, std::size_t column) {
    std::size_t words = 0;
    for (std::size_t r = 1; r < lines.size(); ++r) {
        const std::string& cell = lines[r][column];
        if (cell.empty() || cell == kNoFigure || cell == "failed" || cell == "never") continue;
        const std::size_t own = wordsOfNumber(cell);
        if (own == 0 || (words != 0 && own != words)) return false;
        words = own;
    }
    return words != 0;
}

std::string writeText(const Report& report, std::string (*clean)(const std::string&)) {
    using Kind = ReportBlock::Kind;
    std::string out;
    for (const ReportSection& section : report)
        for (const ReportBlock& block : section.blocks) {
            if (!out.empty() && (&block == section.blocks.data() || block.kind == Kind::paragraph || block.kind == Kind::table))
                out += '\n';
            if (block.kind == Kind::detail || block.kind == Kind::command) out += "  ";
            out += block.kind == Kind::table ? tableText(*block.table, clean) : clean(block.text.english()) + "\n";
        }
    return out;
}

}  // namespace loom

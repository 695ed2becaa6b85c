// What an id and a label say, once their escapes are read (graphviz.org/doc/info/lang.html,
// graphviz.org/docs/attr-types/escString).
#include <utility>

#include "core/features/formats/workflows/dot_lexer.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

constexpr std::pair<std::string_view, char> kEntities[] = {{"&lt;", '<'},   {"&gt;", '>'},    {"&amp;", '&'},
                                                           {"&quot;", '"'}, {"&apos;", '\''}, {"&nbsp;", ' '}};

// Rows and line breaks end a line; other tags say only how it looks.
std::string withoutTags(std::string_view markup) {
    std::string text;
    for (std::size_t at = 0; at < markup.size(); ++at) {
        const std::string_view rest = markup.substr(at);
        if (rest[0] == '<') {
            if (rest.starts_with("<br") || rest.starts_with("<BR") || rest.starts_with("</tr") || rest.starts_with("</TR"))
                text += '\n';
            at = markup.find('>', at);
            if (at == std::string_view::npos) break;
            continue;
        }
        bool entity = false;
        for (const auto& [written, letter] : kEntities) {
            if (!rest.starts_with(written)) continue;
            text += letter;
            at += written.size() - 1;
            entity = true;
            break;
        }
        if (!entity) text += rest[0] == '\n' ? ' ' : rest[0];
    }
    return text;
}

// \n, \l and \r end lines that are centred, left and right; \N is the node's name; any other letter stands for itself.
std::string withoutEscapes(std::string_view label, std::string_view name) {
    std::string text;
    for (std::size_t at = 0; at < label.size(); ++at) {
        if (label[at] != '\\' || at + 1 == label.size()) {
            text += label[at];
            continue;
        }
        const char escaped = label[++at];
        if (escaped == 'N')
            text += name;
        else
            text += escaped == 'n' || escaped == 'l' || escaped == 'r' ? '\n' : escaped;
    }
    return text;
}

}  // namespace

std::string dotName(std::string id) {
    std::size_t kept = 0;
    for (std::size_t at = 0; at < id.size(); ++at, ++kept) {
        id[kept] = id[at];
        if (id[at] == '\\' && at + 1 < id.size() && id[at + 1] == '\\') ++at;
    }
    id.resize(kept);
    return id;
}

std::vector<std::string> dotLabel(std::string_view label, bool markup, std::string_view name) {
    const std::string text = markup ? withoutTags(label) : withoutEscapes(label, name);
    std::vector<std::string> lines;
    for (const std::string_view line : firstLines(text, 100)) lines.emplace_back(withoutLeadingBlanks(line));
    return lines;
}

}  // namespace loom

// A document that is one long list, element by element.
#include <algorithm>
#include <string>

#include "core/features/readers/xml_tree.h"

namespace loom {

// The next piece of markup from `from` on. A piece that does not end is the end of the text, from its beginning.
XmlWalk::Mark XmlWalk::next(std::size_t from) const {
    using enum Mark::Kind;
    const std::size_t begin = std::min(text_.find('<', from), text_.size());
    const std::string_view rest = text_.substr(begin);
    const auto until = [&](Mark::Kind kind, std::string_view close) {
        const std::size_t at = text_.find(close, begin + 2);
        return at == std::string_view::npos ? Mark{end, begin, text_.size()} : Mark{kind, begin, at + close.size()};
    };
    if (rest.starts_with("<!--")) return until(other, "-->");
    if (rest.starts_with("<![CDATA[")) return until(other, "]]>");
    if (rest.starts_with("<?")) return until(other, "?>");
    if (rest.starts_with("</")) return until(closing, ">");
    // Values in quotes may hold '>', and so may the brackets of a DOCTYPE.
    const bool doctype = rest.starts_with("<!");
    for (std::size_t at = begin; (at = text_.find_first_of("\"'>[", at)) != std::string_view::npos; ++at) {
        const char found = text_[at];
        if (found == '>') return {doctype ? other : text_[at - 1] == '/' ? empty : opening, begin, at + 1};
        if (found == '[' && !doctype) continue;
        at = text_.find(found == '[' ? ']' : found, at + 1);
        if (at == std::string_view::npos) break;
    }
    return {end, begin, text_.size()};
}

Error XmlWalk::unended(const Mark& mark) const {
    return failureAt(source_.place(mark.begin), "not well-formed XML: the text ends inside an element");
}

Status XmlWalk::takePart(std::string_view text, std::size_t offset, const Take& take) const {
    const Result<XmlTree> tree = XmlTree::parsePart(source_, text, offset, limits_);
    if (!tree) return tree.error();
    return take(tree->root());
}

// Takes an element's start tag, as an element without children.
Status XmlWalk::takeStart(const Mark& mark, const Take& take) const {
    std::string start(text_.substr(mark.begin, mark.behind - mark.begin));
    if (mark.kind == Mark::Kind::opening) start.insert(start.size() - 1, "/");
    return takePart(start, mark.begin, take);
}

bool XmlWalk::opensList(const Mark& mark) const {
    std::string_view name = text_.substr(mark.begin + 1, mark.behind - mark.begin - 2);
    name = name.substr(0, name.find_first_of(" \t\r\n/"));
    const std::size_t colon = name.find(':');
    return mark.kind == Mark::Kind::opening && !list_.empty() &&
           name.substr(colon == std::string_view::npos ? 0 : colon + 1) == list_;
}

Status XmlWalk::each(const Take& root, const Take& child) {
    using enum Mark::Kind;
    Mark mark = next(0);
    while (mark.kind == other) mark = next(mark.behind);
    if (mark.kind == end) return mark.begin == text_.size() ? failure("no XML element in the file") : unended(mark);
    if (Status taken = takeStart(mark, root); !taken || mark.kind != opening) return taken;
    std::size_t lists = 0;  // number of open list elements
    for (mark = next(mark.behind); mark.kind != closing || lists > 0; mark = next(mark.behind)) {
        if (mark.kind == end) return unended(mark);
        if (mark.kind == closing) --lists;
        if (mark.kind == other || mark.kind == closing) continue;
        if (opensList(mark)) {
            if (Status taken = takeStart(mark, child); !taken) return taken;
            ++lists;
            continue;
        }
        const std::size_t begin = mark.begin;
        for (std::size_t depth = mark.kind == opening ? 1 : 0; depth > 0;) {
            if (depth >= limits_.depth)
                return failureAt(source_.place(mark.begin), "elements are nested deeper than %1", {limits_.depth});
            mark = next(mark.behind);
            if (mark.kind == end) return unended(mark);
            depth += mark.kind == opening ? 1 : 0;
            depth -= mark.kind == closing ? 1 : 0;
        }
        if (Status taken = takePart(text_.substr(begin, mark.behind - begin), begin, child); !taken) return taken;
    }
    return Done{};
}

}  // namespace loom

#include "app/common/markdown/markdown.h"

#ifndef LOOM_WITHOUT_MD4C
#include <md4c-html.h>
#endif

#include <algorithm>
#include <cctype>
#include <initializer_list>

#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/io/text/lines.h"
#include "core/io/text/text_escape.h"

namespace loom {

#ifdef LOOM_WITHOUT_MD4C

Status checkMarkdownIsBuilt() { return failure("formatted text needs the library md4c, which this build lacks"); }

std::string markdownHtml(std::string_view markdown, MarkdownLinks) {
    return "<p style='white-space: pre-wrap'>" + markdownInlineHtml(markdown) + "</p>";
}

std::string markdownInlineHtml(std::string_view markdown) { return xmlText(validUtf8(trim(markdown))); }

#else

namespace {

// A noncharacter that the parser takes for a letter. It steers parsing and is removed from the HTML.
constexpr std::string_view kFiller = "\xEF\xB7\x90";
constexpr std::size_t kNotFound = std::string_view::npos;

// These look at the first character of `text`. UTF-8 sorts as its code points do.
bool beginsWithin(std::string_view text, std::string_view first, std::string_view last) {
    return text >= first && text.substr(0, 3) <= last;
}
bool isChineseMark(std::string_view text) {
    return beginsWithin(text, "\u3000", "\u303F") || beginsWithin(text, "\uFF01", "\uFF60");
}
bool isChinese(std::string_view text) { return beginsWithin(text, "\u2E80", "\u9FFF") || isChineseMark(text); }
bool isDashOrQuote(std::string_view text) { return beginsWithin(text, "\u2014", "\u2026"); }

std::string_view lastThreeBytes(std::string_view text) {
    return text.size() < 3 ? std::string_view() : text.substr(text.size() - 3);
}

// The length of the code span or fenced block that `text` begins with, or of its opening backticks if it is not closed.
std::size_t codeLength(std::string_view text) {
    const std::string_view ticks = text.substr(0, text.find_first_not_of('`'));
    const std::size_t close = text.find(ticks, ticks.size());
    if (close == kNotFound || (ticks.size() < 3 && text.substr(0, close).find("\n\n") != kNotFound)) return ticks.size();
    return close + ticks.size();
}

std::string withoutComments(std::string_view text) {
    std::string out;
    const std::size_t lastClose = text.rfind("-->");
    for (std::size_t at = 0; at < text.size();) {
        if (lastClose != kNotFound && at + 2 <= lastClose && text.substr(at).starts_with("<!--")) {
            at = text.find("-->", at + 2) + 3;
            continue;
        }
        const std::size_t length = text[at] == '`' ? codeLength(text.substr(at)) : text[at] == '\\' ? 2 : 1;
        out += text.substr(at, length);
        at += length;
    }
    return out;
}

// md4c 0.4.8 wants three dashes under each heading of a table, where GitHub takes ":-:".
std::string withLongTableRules(std::string_view text) {
    std::string out;
    bool fenced = false;
    Lines lines(text);
    for (std::string_view line; lines.next(line); out += '\n') {
        if (trim(line).starts_with("```")) fenced = !fenced;
        const bool rule =
            !fenced && !line.starts_with("    ") && line.find('|') != kNotFound && line.find_first_not_of("|-: ") == kNotFound;
        for (const char c : line) out.append(rule && c == '-' ? 3 : 1, c);
    }
    return out;
}

// CommonMark wants a space outside stars that have punctuation inside. Chinese has no spaces, so such stars get letters beside
// them.
std::string withChineseEmphasis(std::string_view text) {
    const auto isBlank = [](char c) { return std::isspace(static_cast<unsigned char>(c)) != 0; };
    std::string out;
    std::size_t done = 0;
    for (std::size_t at = text.find('*'); at != kNotFound; at = text.find('*', done)) {
        const std::size_t end = std::min(text.find_first_not_of('*', at), text.size());
        const bool inside = at > 0 && end < text.size() && !isBlank(text[at - 1]) && text[at - 1] != '\\' && !isBlank(text[end]);
        const std::string_view filler =
            inside && (isChinese(lastThreeBytes(text.substr(0, at))) || isChinese(text.substr(end))) ? kFiller : "";
        out.append(text.substr(done, at - done)).append(filler).append(text.substr(at, end - at)).append(filler);
        done = end;
    }
    return out.append(text.substr(done));
}

// `tag` is md4c's own: every quote and angle bracket of the author is escaped in it.
std::string_view harmlessTag(std::string_view tag) {
    const auto leadsTo = [&](std::initializer_list<std::string_view> beginnings) {
        return ranges::any_of(beginnings, [&](std::string_view each) { return tag.substr(tag.find('"') + 1).starts_with(each); });
    };
    if (tag.starts_with("<a ")) return leadsTo({"https://", "http://", "mailto:"}) ? tag : "<a>";
    if (!tag.starts_with("<img ") || leadsTo({"data:image/png;", "data:image/jpeg;"})) return tag;
    const std::string_view description = tag.substr(tag.find(" alt=\"") + 6);
    return description.substr(0, description.find('"'));
}

bool joinsWithoutSpace(std::string_view before, std::string_view after) {
    while (after.starts_with('<') || after.starts_with(kFiller))
        after.remove_prefix(after[0] == '<' ? after.find('>') + 1 : kFiller.size());
    if (isChineseMark(before) || isChineseMark(after)) return true;
    return isChinese(before) ? isChinese(after) || isDashOrQuote(after) : isDashOrQuote(before) && isChinese(after);
}

std::string cleanedHtml(std::string_view html, MarkdownLinks links) {
    std::string out;
    std::string_view before;  // the end of the text so far, without tags
    bool inCode = false;
    for (std::size_t at = 0; at < html.size();) {
        const std::string_view rest = html.substr(at);
        if (rest.starts_with(kFiller)) {
            at += kFiller.size();
        } else if (rest[0] == '<') {
            const std::string_view tag = rest.substr(0, rest.find('>') + 1);
            inCode = inCode ? tag != "</pre>" : tag == "<pre>";
            out += links == MarkdownLinks::all ? tag : harmlessTag(tag);
            at += tag.size();
        } else {
            if (rest[0] != '\n' || inCode || !joinsWithoutSpace(before, rest.substr(1))) out += rest[0];
            before = lastThreeBytes(html.substr(0, ++at));
        }
    }
    return out;
}

}  // namespace

Status checkMarkdownIsBuilt() { return Done{}; }

std::string markdownHtml(std::string_view markdown, MarkdownLinks links) {
    const std::string text = withChineseEmphasis(withLongTableRules(withoutComments(validUtf8(markdown))));
    std::string html;
    const auto append = [](const MD_CHAR* piece, MD_SIZE size, void* to) { static_cast<std::string*>(to)->append(piece, size); };
    const unsigned flags = MD_FLAG_NOHTML | MD_FLAG_TABLES | MD_FLAG_STRIKETHROUGH;
    const bool parsed = md_html(text.data(), static_cast<MD_SIZE>(text.size()), append, &html, flags, 0) == 0;
    const bool whole = parsed && ranges::count(html, '<') == ranges::count(html, '>');
    return cleanedHtml(whole ? html : "<p>" + xmlText(text) + "</p>", links);
}

std::string markdownInlineHtml(std::string_view markdown) {
    // No block begins with a letter, so all lines make one paragraph.
    std::string text = std::string(kFiller) + " ";
    for (const char c : trim(markdown)) {
        if (c != '\r') text += c;
        if (c == '\n') text += kFiller;
    }
    const std::string html = markdownHtml(text);
    return std::string(trim(std::string_view(html).substr(3, html.rfind("</p>") - 3)));
}

#endif

}  // namespace loom

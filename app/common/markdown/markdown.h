// Markdown from any author as HTML that a browser or a QLabel may show.
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.h"

namespace loom {

// Fails in a build without md4c, where Markdown stays plain text.
Status checkMarkdownIsBuilt();

// `all` keeps every link and picture, and is for the manual only.
enum class MarkdownLinks : bool { web, all };

// CommonMark with tables and strike-through. Raw HTML stays text and comments are dropped. Only http, https and mailto links keep
// their target. A picture that is not a data: address becomes its description, so nothing is fetched. Stars beside Chinese
// punctuation emphasise, and a line break inside Chinese text adds no space.
std::string markdownHtml(std::string_view markdown, MarkdownLinks links = MarkdownLinks::web);
// Renders Markdown without paragraphs or other blocks, for a choice, a hint or a title.
std::string markdownInlineHtml(std::string_view markdown);

}  // namespace loom

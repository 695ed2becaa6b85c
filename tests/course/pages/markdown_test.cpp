#include "app/common/markdown/markdown.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace loom {

TEST(Markdown, RawHtmlStaysTextAndCommentsGo) {
    EXPECT_EQ(markdownHtml("<script>x</script>"), "<p>&lt;script&gt;x&lt;/script&gt;</p>\n");
    EXPECT_EQ(markdownHtml("a<!-- it is\n\n7 -->b `<!--c-->` <!--"), "<p>ab <code>&lt;!--c--&gt;</code> &lt;!--</p>\n");
}

TEST(Markdown, RunsAndFetchesNothing) {
    for (const char* link : {"[a](javascript:x)", "[a](JaVa&#115;cript:x)", "[a](file:///x)", "[a](//example.org \"https://\")"})
        EXPECT_EQ(markdownInlineHtml(link), "<a>a</a>");
    EXPECT_EQ(markdownInlineHtml("[a](https://example.org)"), "<a href=\"https://example.org\">a</a>");
    EXPECT_EQ(markdownInlineHtml("![a *\"b\"* <i>](https://example.org/a.png)"), "a &quot;b&quot; &lt;i&gt;");
}

TEST(Markdown, HasTables) { EXPECT_THAT(markdownHtml("| a |\n| -: |\n| 1 |"), testing::HasSubstr("<td align=\"right\">1</td>")); }

TEST(Markdown, ChineseNeedsNoSpaces) {
    EXPECT_EQ(markdownInlineHtml("**记住：**先数，再看**“轮”**的**50%**吧"),
              "<strong>记住：</strong>先数，再看<strong>“轮”</strong>的<strong>50%</strong>吧");
    EXPECT_EQ(markdownInlineHtml("一\n二\n**三**，\n4 要\n5 s\nsix"), "一二<strong>三</strong>，4 要\n5 s\nsix");
    EXPECT_THAT(markdownHtml("```\n一*二\n三\n```"), testing::HasSubstr("一*二\n三"));
}

TEST(Markdown, InlineTextMakesNoBlocks) {
    EXPECT_EQ(markdownInlineHtml("> 5 s"), "&gt; 5 s");
    EXPECT_EQ(markdownInlineHtml("1. _a_\n# b"), "1. <em>a</em>\n# b");
    EXPECT_EQ(markdownInlineHtml(""), "");
}

}  // namespace loom

// JSON texts piece by piece: one value at a time, and only what was asked for.
#include <gtest/gtest.h>

#include <algorithm>

#include "core/features/formats/workflows/json_records.h"
#include "tests/core/import/import_text.h"

namespace loom {
namespace {

using namespace test;

JsonValue picked(JsonPicker& picker, std::string_view text) {
    EXPECT_EQ(picker.read(text, true), JsonPicker::Outcome::whole) << text << ": " << picker.cause();
    return picker.value();
}

TEST(JsonValue, KeepsWhatWasAskedForAndReadsTheRest) {
    JsonPicker picker({"a", "b", "list"}, 8);
    const JsonValue value = picked(
        picker, R"( {"a":1.5,"x":[{"a":7}],"list":[1,"two",{"b":true,"c":0}],"b":{"a":"\u00e4\ud83d\ude00\n"},"a":-2e1} ,)");
    EXPECT_EQ(value["a"].number(), -20);  // of equal keys the last
    EXPECT_EQ(value["b"]["a"].text(), "\xC3\xA4\xF0\x9F\x98\x80\n");
    EXPECT_FALSE(value["x"]);
    std::string written;
    value["list"].each([&](const JsonValue& element) { written += std::string(element.written()) + ";"; });
    EXPECT_EQ(written, R"(1;two;{"b":true,"c":0};)");
    EXPECT_EQ(value["list"].firstElement().whole(), 1u);
    EXPECT_FALSE(value["a"]["b"]["c"].number());
}

TEST(JsonValue, RefusesWhatIsNoJson) {
    JsonPicker picker({"a"}, 3);
    for (const char* text : {"{a:1}", "{\"a\" 1}", "{\"a\":1,}", "[1,]", "[1 2]", "01", "+1", ".5", "1.x", "nul!", "\"\t\"",
                             "\"\\x\"", "\"\\u12g4\"", "[[[[1]]]]", "{\"a\":1e999}", "]"})
        EXPECT_EQ(picker.read(text, true), JsonPicker::Outcome::wrong) << text;
    for (const char* text : {"", " ", "{", "{\"a\"", "{\"a\":1", "[tru", "\"\\u12", "-", "1.", "1e"})
        EXPECT_EQ(picker.read(text, true), JsonPicker::Outcome::early) << text;
    EXPECT_EQ(picker.read("12", false), JsonPicker::Outcome::early);  // more digits may come
    EXPECT_EQ(picker.read("1e-999", true), JsonPicker::Outcome::whole);
}

// Gives a few bytes at a time.
class Crumbs : public TextPieces {
public:
    explicit Crumbs(std::string text) : text_(std::move(text)) {}
    Result<std::size_t> read(char* to, std::size_t room) override {
        const std::size_t count = std::min({room, text_.size() - at_, std::size_t{1} + at_ % 5});
        std::copy_n(text_.begin() + static_cast<std::ptrdiff_t>(at_), count, to);
        at_ += count;
        return count;
    }

private:
    std::string text_;
    std::size_t at_ = 0;
};

std::string told(TextWindow& text, const JsonRecords& shape) {
    std::string out;
    const Result<ListEnd> end = eachRecord(text, shape, [&](const JsonValue& record) -> Status {
        out += record["id"].text() + " ";
        return Done{};
    });
    return out + (!end ? end.error().text() : *end == ListEnd::early ? endsEarly(text).text() : "closed");
}

TEST(JsonRecords, AreTheSameInWhateverPiecesTheyCome) {
    JsonRecords shape;
    shape.list = "records";
    shape.keys = {"id"};
    shape.depth = 4;
    const std::pair<const char*, const char*> cases[] = {
        {"{'n':[1,{'records':5}],\n'records':[{'id':1,'x':[[2]]}, 7,\n {'id':'two'}],'more':{}}\n", "1 two closed"},
        {"{'records':[{'id':1},{'id':2", "1 1:29: unexpected end of JSON"},
        {"{'records':[{'id':1},\n{'id':x}]}", "1 2:7: invalid JSON: this is no value"},
        {"{'records':[{'id':1},]}", "1 1:22: invalid JSON: this is no value"},
        {"{'records':[]} 5", "1:16: invalid JSON: something follows the end"},
        {"{'records':[{'id':[[[[1]]]]}]}", "nested deeper than 4 levels"},
    };
    for (const auto& [text, expected] : cases) {
        const std::string json = quoted(text);
        TextWindow whole(json);
        EXPECT_EQ(told(whole, shape), expected);
        Crumbs crumbs(json);
        TextWindow pieces(crumbs);
        EXPECT_EQ(told(pieces, shape), expected);
    }
}

TEST(TextWindow, GivesLinesAndSkipsThoseThatAreTooLong) {
    Crumbs crumbs("first\r\n\nsecond line is long\nlast");
    TextWindow text(crumbs);
    std::string lines;
    for (TextWindow::Line line; text.nextLine(line, 8);) lines += line.tooLong ? "(long)|" : std::string(line.text) + "|";
    EXPECT_EQ(lines, "first||(long)|last|");
}

}  // namespace
}  // namespace loom

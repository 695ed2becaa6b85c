#include "core/features/formats/workflows/json_records.h"

#include <algorithm>
#include <optional>

#include "core/base/function.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

// From record to record. An error ends the walk, and so does the end of the text.
class RecordWalk {
public:
    RecordWalk(TextWindow& text, const JsonRecords& shape, const Function<Status(const JsonValue&)>& take)
        : text_(text), shape_(shape), take_(take), records_(shape.keys, shape.depth), others_({}, shape.depth) {}

    Result<ListEnd> run() {
        const bool whole = shape_.list.empty() ? readList() : readOuterObject();
        if (!text_.status()) return text_.status().error();
        if (error_) return *error_;
        if (!whole) return ListEnd::early;
        text_.passBlanks();
        if (!text_.rest().empty()) return wrong(0, Message("something follows the end"));
        return ListEnd::closed;
    }

private:
    // All of these are false when the walk is over: by an error, or at the end of the text.
    bool readOuterObject();
    bool readMember();
    bool readList();
    bool pick(JsonPicker& picker);
    // The next character that is no blank is this one; it is passed.
    bool opens(char c, const Message& what) {
        text_.passBlanks();
        if (text_.rest().empty()) return false;
        if (text_.rest()[0] != c) return fail(0, what);
        text_.pass(1);
        return true;
    }
    // Behind a value: true at a comma; `closed` at the bracket. Both are passed.
    bool goesOn(char bracket, bool& closed);
    [[nodiscard]] Error wrong(std::size_t offset, const Message& cause) const {
        return failureAt(text_.placeOf(offset), "invalid JSON: %1", {cause});
    }
    bool fail(std::size_t offset, const Message& cause) {
        error_ = wrong(offset, cause);
        return false;
    }

    TextWindow& text_;
    const JsonRecords& shape_;
    const Function<Status(const JsonValue&)>& take_;
    JsonPicker records_, others_;
    std::optional<Error> error_;
};

// Reads a value that may be longer than what is in memory. It is still to be passed.
bool RecordWalk::pick(JsonPicker& picker) {
    for (;;) {
        const bool final = text_.ended();
        const JsonPicker::Outcome outcome = picker.read(text_.rest(), final);
        if (outcome == JsonPicker::Outcome::whole) return true;
        if (outcome == JsonPicker::Outcome::wrong) break;
        if (final) return false;
        (void)text_.more();
    }
    if (!picker.cause().is(kJsonTooDeep)) return fail(picker.end(), picker.cause());
    error_ = failure(picker.cause());
    return false;
}

bool RecordWalk::goesOn(char bracket, bool& closed) {
    text_.passBlanks();
    if (text_.rest().empty()) return false;
    closed = text_.rest()[0] == bracket;
    if (!closed && text_.rest()[0] != ',') return fail(0, Message("a comma or '%1' is missing", {std::string(1, bracket)}));
    text_.pass(1);
    text_.passBlanks();
    return true;
}

bool RecordWalk::readList() {
    if (!opens('[', Message("a list is missing"))) return false;
    text_.passBlanks();
    bool closed = text_.rest().starts_with(']');
    if (closed) text_.pass(1);
    while (!closed) {
        if (text_.rest().empty() || !pick(records_)) return false;
        if (records_.value().kind() == JsonKind::object) {
            if (Status taken = take_(records_.value()); !taken) {
                error_ = taken.error();
                return false;
            }
        }
        text_.pass(records_.end());
        if (!goesOn(']', closed)) return false;
        if (closed || !shape_.looseComma || !text_.rest().starts_with(']')) continue;
        text_.pass(1);
        closed = true;
    }
    return true;
}

bool RecordWalk::readOuterObject() {
    if (!opens('{', Message("an object is missing"))) return false;
    text_.passBlanks();
    bool closed = text_.rest().starts_with('}');
    if (closed) text_.pass(1);
    while (!closed)
        if (text_.rest().empty() || !readMember() || !goesOn('}', closed)) return false;
    return true;
}

bool RecordWalk::readMember() {
    if (!text_.rest().starts_with('"')) return fail(0, Message("a member's name is missing"));
    if (!pick(others_)) return false;
    const bool isList = others_.value().text() == shape_.list;
    text_.pass(others_.end());
    if (!opens(':', Message("a colon is missing"))) return false;
    text_.passBlanks();
    if (text_.rest().empty()) return false;
    if (isList && text_.rest()[0] == '[') return readList();
    if (!pick(others_)) return false;
    text_.pass(others_.end());
    return true;
}

}  // namespace

Result<ListEnd> eachRecord(TextWindow& text, const JsonRecords& shape, const Function<Status(const JsonValue&)>& take) {
    return RecordWalk(text, shape, take).run();
}

Error endsEarly(const TextWindow& text) { return failureAt(text.placeOf(text.rest().size()), "unexpected end of JSON"); }

std::string_view firstKeyOfRecord(std::string_view text, const std::vector<std::string_view>& keys) {
    text = withoutLeadingBlanks(text);
    if (!text.starts_with("[")) return {};
    return firstTopLevelKey(text.substr(1), keys);
}

}  // namespace loom

// One JSON value, checked whole (RFC 8259) and kept only as far as its members were asked for. Memory is used again for the next
// value, so that long lists of records cost nothing a record.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/message.h"

namespace loom {

enum class JsonKind : std::uint8_t { none, null, truth, untruth, number, text, array, object };

struct JsonItem {
    JsonKind kind = JsonKind::none;
    bool escaped = false;    // the text has backslashes
    std::uint32_t next = 0;  // index of the item after this one and its children
    double number = 0;
    std::string_view key;      // as written; empty in arrays
    std::string_view written;  // a text without its quotes, anything else as it stands
};

// A reference into the value that JsonPicker read last. Asking for something absent or of another type gives an empty result.
class JsonValue {
public:
    JsonValue() = default;
    JsonValue(const std::vector<JsonItem>& items, std::uint32_t at) : items_(&items), at_(at) {}

    [[nodiscard]] JsonKind kind() const { return items_ == nullptr ? JsonKind::none : item().kind; }
    explicit operator bool() const { return kind() != JsonKind::none; }
    // If a key is repeated, the last one counts.
    [[nodiscard]] JsonValue operator[](std::string_view key) const;
    [[nodiscard]] std::optional<double> number() const;  // a returned number is always finite
    [[nodiscard]] std::optional<std::uint64_t> whole() const;
    [[nodiscard]] std::string text() const;  // also gives the digits of a number, because ids may be either
    [[nodiscard]] bool isTrue() const { return kind() == JsonKind::truth; }
    // Calls visit(value) for each element of an array.
    template <class Visit>
    void each(Visit visit) const {
        if (kind() != JsonKind::array) return;
        for (std::uint32_t i = at_ + 1; i < item().next; i = (*items_)[i].next) visit(JsonValue(*items_, i));
    }
    // Calls visit(value) for each member of an object. Only such a value has a key.
    template <class Visit>
    void eachMember(Visit visit) const {
        if (kind() != JsonKind::object) return;
        for (std::uint32_t i = at_ + 1; i < item().next; i = (*items_)[i].next) visit(JsonValue(*items_, i));
    }
    [[nodiscard]] std::string key() const;
    [[nodiscard]] std::string_view writtenKey() const { return item().key; }
    [[nodiscard]] JsonValue firstElement() const;
    [[nodiscard]] std::string_view written() const { return items_ == nullptr ? std::string_view() : item().written; }

private:
    [[nodiscard]] const JsonItem& item() const { return (*items_)[at_]; }

    const std::vector<JsonItem>* items_ = nullptr;
    std::uint32_t at_ = 0;
};

inline constexpr Text kJsonTooDeep("nested deeper than %1 levels");

class JsonPicker {
public:
    // Only members named in `keys` are kept, at any level. `depth` limits the nesting.
    JsonPicker(std::vector<std::string_view> keys, std::uint32_t depth);
    // Keeps all members.
    explicit JsonPicker(std::uint32_t depth) : depth_(depth), keepsAll_(true) {}

    enum class Outcome : std::uint8_t { whole, early, wrong };
    // Reads the value at the beginning of `text`, blanks before it allowed. `early`: the text ends in it; a number at the very
    // end may go on unless the text is `final`. The value holds as long as the text and until the next read.
    Outcome read(std::string_view text, bool final);
    [[nodiscard]] JsonValue value() const { return JsonValue(items_, 0); }
    // Bytes read: up to the value's end, or to what is wrong.
    [[nodiscard]] std::size_t end() const { return static_cast<std::size_t>(at_ - begin_); }
    [[nodiscard]] const Message& cause() const { return cause_; }

private:
    bool readValue(std::string_view key, bool keep, std::uint32_t depth);
    bool readObject(bool keep, std::uint32_t depth);
    bool readArray(bool keep, std::uint32_t depth);
    bool readText(std::string_view& written, bool& escaped);
    bool readEscape();
    bool readNumber(double& number, bool keep);
    bool readDigits();
    bool readWord(std::string_view word);
    bool skipBlanks();
    bool fail(Message cause);
    [[nodiscard]] bool isWanted(std::string_view key) const;

    std::vector<std::string_view> keys_;  // sorted
    std::uint64_t lengths_ = 0;           // a bit for each length that a wanted key has; the last bit stands for longer keys
    std::uint32_t depth_;
    bool keepsAll_ = false;
    const char* begin_ = nullptr;
    const char* at_ = nullptr;
    const char* last_ = nullptr;  // the end of the text
    bool final_ = true;
    Message cause_;  // empty: the text ended early
    std::vector<JsonItem> items_;
};

}  // namespace loom

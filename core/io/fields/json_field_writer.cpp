// The visitor that writes: writeFields() and formatFields(), and the layout of canonical text.
#include <algorithm>
#include <cassert>
#include <nlohmann/json.hpp>
#include <utility>

#include "core/base/ranges.h"
#include "core/io/fields/json_values.h"

namespace loom {

namespace {

// Receives a JSON value piece by piece. Inside an object, key() comes before each value.
class JsonSink {
public:
    virtual ~JsonSink() = default;
    virtual void key(std::string_view name) = 0;
    virtual void text(std::string_view value) = 0;
    virtual void value(const Json& whole) = 0;
    virtual void open(bool isObject) = 0;
    virtual void close() = 0;
};

class JsonTreeSink final : public JsonSink {
public:
    explicit JsonTreeSink(Json& root) : root_(&root) {}

    void key(std::string_view name) override { key_ = name; }
    void text(std::string_view value) override { next() = std::string(value); }
    void value(const Json& whole) override { next() = whole; }
    void open(bool isObject) override { open_.push_back(&(next() = isObject ? Json::object() : Json::array())); }
    void close() override { open_.pop_back(); }

private:
    Json& next() {
        if (open_.empty()) return *root_;
        return open_.back()->is_array() ? open_.back()->emplace_back() : (*open_.back())[key_];
    }

    Json* root_;
    std::vector<Json*> open_;  // the open containers; the pointers stay valid because only the innermost grows
    std::string key_;
};

// Text that grows by small pieces. The appends of std::string are library calls, which would take half the time of writing.
class TextBuffer {
public:
    void operator+=(char letter) { *extend(1) = letter; }
    void operator+=(std::string_view piece) { std::ranges::copy(piece, extend(piece.size())); }
    char* extend(std::size_t count) {
        if (size_ + count > text_.size()) text_.resize(size_ + count + kSpareBytes);
        return &text_[std::exchange(size_, size_ + count)];
    }
    void reserve(std::size_t size) { text_.reserve(size); }
    void truncate(std::size_t size) { size_ = size; }
    [[nodiscard]] char* data() { return text_.data(); }
    [[nodiscard]] std::size_t size() const { return size_; }
    [[nodiscard]] std::string take() {
        text_.resize(std::exchange(size_, 0));
        return std::exchange(text_, {});
    }

private:
    static constexpr std::size_t kSpareBytes = 1024;

    std::string text_;
    std::size_t size_ = 0;  // the bytes of `text_` that are in use
};

// Writes every member on a line of its own, and joins the lines of a container that turns out to be small. So a workload of a
// million tasks needs no tree.
class JsonTextSink final : public JsonSink {
public:
    explicit JsonTextSink(std::initializer_list<std::string_view> linesKeys = {}, std::size_t expectedBytes = 0)
        : linesKeys_(linesKeys) {
        out_.reserve(expectedBytes);
    }

    std::string finish() {
        out_ += '\n';
        return out_.take();
    }

    void key(std::string_view name) override {
        beginLine();
        quote(name);
        out_ += ": ";
        keepsLines_ = ranges::count(linesKeys_, name) > 0;
    }

    void text(std::string_view value) override {
        beginValue();
        quote(value);
    }

    void value(const Json& whole) override {
        if (whole.is_string()) return text(whole.get_ref<const std::string&>());
        if (whole.is_primitive()) {
            beginValue();
            out_ += whole.is_number_unsigned() ? std::to_string(whole.get<std::uint64_t>()) : compactJson(whole);
            return;
        }
        open(whole.is_object());
        for (auto member = whole.begin(); member != whole.end(); ++member) {
            if (whole.is_object()) key(member.key());
            value(*member);
        }
        close();
    }

    void open(bool isObject) override {
        const bool keepsLines = keepsLines_ && !isObject;
        beginValue();
        open_.push_back({.start = out_.size(), .isObject = isObject, .mayBeJoined = !open_.empty() && !keepsLines});
        out_ += isObject ? '{' : '[';
    }

    void close() override {
        const Container done = open_.back();
        open_.pop_back();
        const bool isSmall = done.size <= kMaxJoined;
        if (done.mayBeJoined && (isSmall || (done.isFlat && !done.isObject)))
            joinLines(done.start);
        else if (done.size > 0)
            breakLine();
        out_ += done.isObject ? '}' : ']';
        if (open_.empty()) return;
        Container& outer = open_.back();
        outer.isFlat = false;
        outer.mayBeJoined = outer.mayBeJoined && done.isFlat && isSmall && done.isObject == outer.isObject;
    }

private:
    static constexpr std::size_t kMaxJoined = 16;

    struct Container {
        std::size_t start = 0, size = 0;
        bool isObject = false;
        bool isFlat = true;       // whether the container has only plain values
        bool mayBeJoined = true;  // the containers that it holds are small, flat and of its own kind
    };

    void breakLine() {
        out_ += '\n';
        std::fill_n(out_.extend(2 * open_.size()), 2 * open_.size(), ' ');
    }

    void beginLine() {
        if (open_.back().size++ > 0) out_ += ',';
        breakLine();
    }

    void beginValue() {
        keepsLines_ = false;
        if (!open_.empty() && !open_.back().isObject) beginLine();
    }

    void quote(std::string_view value) {
        const std::size_t start = out_.size();
        char* next = out_.extend(value.size() + 2);
        *next++ = '"';
        for (const char c : value) {
            if (c < ' ' || c > '~' || c == '"' || c == '\\') return escape(value, start);
            *next++ = c;
        }
        *next = '"';
    }

    // Replaces the text from `start` on.
    [[gnu::noinline]] void escape(std::string_view value, std::size_t start) {
        out_.truncate(start);
        out_ += compactJson(Json(std::string(value)));
    }

    // Texts have their line breaks escaped, so every break after `start` begins a member.
    void joinLines(std::size_t start) {
        const std::size_t indent = 2 * (open_.size() + 1);
        char* const text = out_.data();
        std::size_t to = start + 1;
        for (std::size_t from = to; from < out_.size();) {
            if (to > start + 1) text[to++] = ' ';
            from += 1 + indent;
            const std::size_t end = std::min(std::string_view(text, out_.size()).find('\n', from), out_.size());
            std::char_traits<char>::move(text + to, text + from, end - from);
            to += end - from;
            from = end;
        }
        out_.truncate(to);
    }

    TextBuffer out_;
    std::vector<std::string_view> linesKeys_;
    std::vector<Container> open_;
    bool keepsLines_ = false;  // the last key was one of `linesKeys_`
};

class JsonFieldWriter final : public Fields {
public:
    static void write(JsonSink& sink, DescribeFields describe) {
        JsonFieldWriter writer(sink, nullptr);
        sink.open(true);
        describe(writer);
        sink.close();
    }

private:
    JsonFieldWriter(JsonSink& sink, const char* shortMember) : Fields(Role::writer), sink_(sink), shortMember_(shortMember) {}

    // Writes the key if the field is written, and returns whether the member's value must follow.
    bool begin(const FieldOptions& field, bool isDefault) {
        if (shortMember_ != nullptr) return field.key == shortMember_;
        if (!field.isWritten.value_or(field.isRequired || !isDefault || !field.writtenText.empty())) return false;
        if (field.place != FieldOptions::Place::element) sink_.key(field.key);
        if (!field.writtenText.empty()) sink_.text(field.writtenText);
        return field.writtenText.empty();
    }

    static bool isDefault(const FieldOptions& field, double value) {
        return !field.isOptional && value == field.defaultNumber.value_or(0);
    }

    void visitText(const FieldOptions& field, std::string& value) override {
        if (begin(field, value == field.defaultText)) sink_.text(value);
    }

    void visitFlag(const FieldOptions& field, bool& value) override {
        if (begin(field, isDefault(field, value ? 1 : 0))) sink_.value(value);
    }

    bool visitNumber(const FieldOptions& field, std::optional<double>& value) override {
        const double number = value.value_or(0);
        if (!begin(field, !value.has_value() || isDefault(field, number))) return false;
        using Style = FieldOptions::Style;
        const Dimension unit = field.style == Style::withUnit ? field.dimension : Dimension::number;
        sink_.value(field.style == Style::floating ? Json(number) : quantityJson(number, unit));
        return false;
    }

    bool visitNumber(const FieldOptions& field, std::optional<std::uint64_t>& value) override {
        const std::uint64_t number = value.value_or(0);
        if (begin(field, !value.has_value() || isDefault(field, static_cast<double>(number)))) sink_.value(number);
        return false;
    }

    bool visitNumber(const FieldOptions& field, std::optional<Time>& value) override {
        const Time time = value.value_or(Time::zero());
        const bool isUsual = field.isOptional ? !value.has_value() : time == Time::fromSeconds(field.defaultNumber.value_or(0));
        if (begin(field, isUsual)) sink_.value(exactTimeJson(time));
        return false;
    }

    void visitSpec(const FieldOptions& field, Spec& value) override {
        if (begin(field, field.defaultSpec != nullptr && value == *field.defaultSpec)) sink_.text(value.text());
    }

    bool visitChoice(const FieldOptions& field, std::size_t& index, const std::vector<std::string>& words) override {
        if (begin(field, isDefault(field, static_cast<double>(index)))) sink_.text(words[index]);
        return false;
    }

    void visitCustom(const FieldOptions& field, FunctionRef<Json()> make) override {
        if (begin(field, false)) sink_.value(make());
    }

    void visitObject(const FieldOptions& field, const char*, DescribeFields describe) override {
        if (!begin(field, false)) return;
        if (!field.isWrittenShort) return write(sink_, describe);
        assert(field.shortMember != nullptr);
        JsonFieldWriter ofMember(sink_, field.shortMember);
        describe(ofMember);
    }

    void visitList(const FieldOptions& field, const FieldList& list) override {
        if (!begin(field, list.size == 0)) return;
        assert(!field.isWrittenShort || (field.takesOne && list.size == 1));
        if (!field.isWrittenShort) sink_.open(false);
        for (std::size_t i = 0; i < list.size; ++i) {
            FieldDef each = element(i);
            list.declare(each);
        }
        if (!field.isWrittenShort) sink_.close();
    }

    void visitMap(const FieldOptions& field, const FieldMap& map) override {
        if (!begin(field, map.size == 0)) return;
        sink_.open(true);
        map.declareAll([&](std::string_view name) { return entry(name); });
        sink_.close();
    }

    JsonSink& sink_;
    const char* shortMember_;  // the only member that is written, in place of its object; null: all are
};

}  // namespace

Json writeFields(DescribeFields describe) {
    Json tree;
    JsonTreeSink sink(tree);
    JsonFieldWriter::write(sink, describe);
    return tree;
}

std::string formatFields(DescribeFields describe, std::initializer_list<std::string_view> linesKeys, std::size_t expectedBytes) {
    JsonTextSink sink(linesKeys, expectedBytes);
    JsonFieldWriter::write(sink, describe);
    return sink.finish();
}

std::string formatJson(const Json& value) {
    JsonTextSink sink;
    sink.value(value);
    return sink.finish();
}

}  // namespace loom

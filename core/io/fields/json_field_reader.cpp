// The visitor that reads: readFields().
#include <algorithm>
#include <cassert>
#include <cmath>
#include <nlohmann/json.hpp>
#include <utility>

#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/io/fields/json_values.h"

namespace loom {

namespace {

// A number without a fraction, however written: 2, 2.0, 2e0.
std::optional<std::uint64_t> wholeOf(const Json& value) {
    if (value.is_number_unsigned()) return value.get<std::uint64_t>();
    if (!value.is_number_float()) return std::nullopt;
    const double number = value.get<double>();
    constexpr double kExact = 9007199254740992;  // 2^53, beyond which doubles skip whole numbers
    if (!(number >= 0 && number <= kExact) || number != std::floor(number)) return std::nullopt;
    return static_cast<std::uint64_t>(number);
}

// Reads one object. The first error makes every later call do nothing. Its place is put together on the way out, so a file
// without errors costs no paths.
class JsonFieldReader final : public Fields {
public:
    // With `shortForm`, the value stands for the short member of that field, or for no member at all.
    static Status read(const Json& value, const FieldOptions* shortForm, DescribeFields describe) {
        if (shortForm == nullptr && !value.is_object()) return unexpectedValue(Message("an object"), value);
        JsonFieldReader reader(value, shortForm);
        describe(reader);
        if (shortForm == nullptr && reader.keysFound_ != value.size()) return unknownKey(value, describe);
        if (reader.error_.has_value()) return std::move(*reader.error_);
        return Done{};
    }

    [[nodiscard]] const Json* given() const override { return reads() ? value_ : nullptr; }
    [[nodiscard]] const Json* find(std::string_view name) const override { return reads() ? member(asWritten(name)) : nullptr; }

    using Fields::fail;
    void fail(const Error& error) override {
        if (reads()) error_ = error;
        setFailed();
    }

private:
    JsonFieldReader(const Json& value, const FieldOptions* shortForm) : Fields(Role::reader), value_(&value), short_(shortForm) {}

    // A reader that has failed changes nothing, so it can run the declaration again for the sake of its keys.
    static Error unknownKey(const Json& object, DescribeFields describe) {
        std::vector<std::string> known;
        JsonFieldReader lister(object, nullptr);
        lister.known_ = &known;
        lister.setFailed();
        describe(lister);
        const auto& members = object.get_ref<const Json::object_t&>();
        const auto unknown = ranges::find_if(members, [&](const auto& each) { return ranges::count(known, each.first) == 0; });
        assert(unknown != members.end());
        return failureAt("." + unknown->first.substr(0, 80), unknownWord(kKeyNoun, unknown->first, known));
    }

    [[nodiscard]] bool isShortMember(std::string_view name) const {
        return short_ != nullptr && short_->shortMember != nullptr && name == short_->shortMember;
    }

    [[nodiscard]] const Json* member(std::string_view name) const {
        if (short_ != nullptr) return isShortMember(name) ? value_ : nullptr;
        for (const auto& each : value_->get_ref<const Json::object_t&>())
            if (each.first == name) return &each.second;
        return nullptr;
    }

    void open(FieldOptions& field) override {
        if (known_ != nullptr) known_->emplace_back(field.key);
        field.given = member(field.key);
        if (field.given != nullptr) ++keysFound_;
    }

    void openAlias(FieldOptions& field, std::string_view alias) override {
        if (known_ != nullptr) known_->emplace_back(alias);
        const Json* value = member(alias);
        if (value == nullptr) return;
        ++keysFound_;
        if (field.given != nullptr) fail(alias, Message("is another name for '%1'; give only one of the two", {field.key}));
        field.given = value;
        aliasesUsed_.emplace_back(field.key, alias);
    }

    [[nodiscard]] std::string_view asWritten(std::string_view key) const {
        for (const auto& [name, alias] : aliasesUsed_)
            if (name == key) return alias;
        return key;
    }

    [[nodiscard]] Error placed(const FieldOptions& field, Error error) const {
        if (field.place == FieldOptions::Place::element)
            return field.given == lone_ ? error : errorBelow(field.index, std::move(error));
        if (field.place == FieldOptions::Place::member && isShortMember(field.key) && short_->isShortForText) return error;
        const std::string_view key = field.place == FieldOptions::Place::member ? asWritten(field.key) : field.key;
        return errorBelow("." + std::string(key), std::move(error));
    }

    void failIn(const FieldOptions& field, const Error& error) override { fail(placed(field, error)); }

    bool check(const FieldOptions& field, const Status& status) {
        if (!status) failIn(field, status.error());
        return status.ok();
    }

    bool checkNotEmpty(const FieldOptions& field, bool isEmpty) {
        if (isEmpty && !field.mayBeEmpty) failIn(field, failure(Message(field.whyNotEmpty)));
        return reads();
    }

    bool refuse(const FieldOptions& field, const Message& expected) {
        failIn(field, unexpectedValue(*field.expected.english != '\0' ? Message(field.expected) : expected, *field.given));
        return false;
    }

    [[nodiscard]] bool isAbsent(const FieldOptions& field) const { return field.given == nullptr && reads(); }

    // Whether there is a value that the reader of its type must read, and not one of the field's words or its own reader.
    bool isLeftToType(const FieldOptions& field) {
        if (field.given == nullptr || !reads()) return false;
        for (const char* word : field.words)
            if (word != nullptr && field.given->is_string() && field.given->get_ref<const std::string&>() == word) return false;
        if (field.read) check(field, field.read(*field.given));
        return !field.read;
    }

    void visitText(const FieldOptions& field, std::string& value) override {
        if (isAbsent(field) && !field.defaultText.empty()) value = field.defaultText;
        if (!isLeftToType(field)) return;
        using Numerals = FieldOptions::Numerals;
        if (field.numerals == Numerals::any ? field.given->is_number()
                                            : field.numerals == Numerals::whole && field.given->is_number_integer())
            value = field.given->dump();
        else if (check(field, readText(*field.given, value)))
            checkNotEmpty(field, value.empty());
    }

    void visitFlag(const FieldOptions& field, bool& value) override {
        if (isAbsent(field) && field.defaultNumber.has_value()) value = *field.defaultNumber != 0;
        if (!isLeftToType(field)) return;
        if (field.given->is_boolean() || refuse(field, Message("true or false"))) value = field.given->get<bool>();
    }

    bool visitNumber(const FieldOptions& field, std::optional<double>& value) override {
        if (isAbsent(field) && field.defaultNumber.has_value()) {
            value = field.defaultNumber;
            return true;
        }
        if (!isLeftToType(field)) return false;
        double read = field.given->is_number() ? field.given->get<double>() : std::nan("");
        if (field.isQuantity && !check(field, readQuantity(*field.given, field.dimension, read))) return false;
        if (read >= field.low && read <= field.high) {
            value = read;
            return checkNotEmpty(field, read == 0);
        }
        const std::string low = formatNumber(field.low), high = formatNumber(field.high);
        if (!field.isQuantity) return refuse(field, Message("a number in %1..%2", {low, high}));
        return check(field, failure("must be in %1..%2, not %3", {low, high, exactNumber(read)}));
    }

    bool visitNumber(const FieldOptions& field, std::optional<std::uint64_t>& value) override {
        if (isAbsent(field) && field.defaultNumber.has_value()) {
            value = static_cast<std::uint64_t>(*field.defaultNumber);
            return true;
        }
        if (!isLeftToType(field)) return false;
        value = wholeOf(*field.given);
        if (value.has_value() && static_cast<double>(*value) >= field.low && static_cast<double>(*value) <= field.high)
            return true;
        if (field.high == FieldOptions::kNoLimit) return refuse(field, Message("a whole number from 0 to 2^64 - 1"));
        return refuse(field, Message("a whole number in %1..%2", {std::llround(field.low), std::llround(field.high)}));
    }

    bool visitNumber(const FieldOptions& field, std::optional<Time>& value) override {
        if (isAbsent(field) && field.defaultNumber.has_value()) {
            value = Time::fromSeconds(*field.defaultNumber);
            return true;
        }
        Time read;
        if (!isLeftToType(field) || !check(field, readTime(*field.given, read))) return false;
        value = read;
        return checkNotEmpty(field, read == Time::zero());
    }

    void visitSpec(const FieldOptions& field, Spec& value) override {
        if (isAbsent(field) && field.defaultSpec != nullptr) value = *field.defaultSpec;
        std::string text;
        if (!isLeftToType(field) || !check(field, readText(*field.given, text))) return;
        Result<Spec> read = parseSpec(text);
        if (!read) return failIn(field, failure(read.error().cause));
        value = std::move(*read);
    }

    bool visitChoice(const FieldOptions& field, std::size_t& index, const std::vector<std::string>& words) override {
        if (isAbsent(field) && field.defaultNumber.has_value()) {
            index = static_cast<std::size_t>(*field.defaultNumber);
            return true;
        }
        if (!isLeftToType(field)) return false;
        if (field.takesFlag && field.given->is_boolean()) {
            index = field.given->get<bool>() ? 1 : 0;
            return true;
        }
        std::string word;
        if (!check(field, readText(*field.given, word))) return false;
        const auto found = ranges::find_if(words, [&](const std::string& known) { return sameWord(known, word); });
        index = static_cast<std::size_t>(found - words.begin());
        return found != words.end() || check(field, failure(unknownWord(Message("word"), word, words)));
    }

    void visitCustom(const FieldOptions& field, FunctionRef<Json()>) override {
        [[maybe_unused]] const bool isUnread = isLeftToType(field);
        assert(!isUnread);
    }

    void visitObject(const FieldOptions& field, const char*, DescribeFields describe) override {
        if (!isLeftToType(field)) return;
        const Json& value = *field.given;
        const bool isFlag = field.takesFlag && value.is_boolean();
        if (isFlag && !value.get<bool>()) return;
        assert(!field.takesFlag || field.shortMember == nullptr);
        const bool isShort =
            field.isShortForText ? !value.is_object() : field.shortMember != nullptr && (value.is_string() || value.is_number());
        check(field, read(value, isFlag || isShort ? &field : nullptr, describe));
    }

    // Prefixes the place of an element's error with the place of its list or map.
    void finishContainer(const FieldOptions& field) {
        if (error_.has_value())
            error_ = placed(field, std::move(*error_));
        else
            checkNotEmpty(field, field.given->is_structured() && field.given->empty());
    }

    void visitList(const FieldOptions& field, const FieldList& list) override {
        if (!isLeftToType(field)) return;
        const Json& value = *field.given;
        if (!value.is_array() && !field.takesOne && !refuse(field, Message("an array"))) return;
        // An element takes far more memory than "0,", so only what may become one is counted.
        const auto isFilled = [](const Json& each) { return each.is_object() && !each.empty(); };
        const auto filled = static_cast<double>(value.is_array() ? ranges::count_if(value, isFilled) : 1);
        if (list.clear) list.clear(static_cast<std::size_t>(std::min(filled, field.high)));
        const Json* outerLone = std::exchange(lone_, value.is_array() ? nullptr : &value);
        for (std::size_t i = 0; i < (value.is_array() ? value.size() : 1) && reads(); ++i) {
            FieldDef each = element(i, value.is_array() ? &value[i] : &value);
            if (static_cast<double>(i) >= field.high)
                each.fail(Message(field.whyAtMost, {i}));
            else
                list.declare(each);
        }
        lone_ = outerLone;
        finishContainer(field);
    }

    void visitMap(const FieldOptions& field, const FieldMap& map) override {
        if (!isLeftToType(field) || (!field.given->is_object() && !refuse(field, Message("an object")))) return;
        for (const auto& each : field.given->get_ref<const Json::object_t&>()) {
            FieldDef next = entry(each.first, &each.second);
            if (reads()) map.declareNew(next);
        }
        finishContainer(field);
    }

    const Json* value_;
    const FieldOptions* short_;
    const Json* lone_ = nullptr;  // the element that stands in place of the list being read; its place has no index
    std::vector<std::string>* known_ = nullptr;
    std::vector<std::pair<std::string_view, std::string_view>> aliasesUsed_;  // each key with the alias that the object uses
    std::size_t keysFound_ = 0;
    std::optional<Error> error_;
};

}  // namespace

Status readFields(const Json& object, const std::string& path, DescribeFields describe) {
    const Status read = JsonFieldReader::read(object, nullptr, describe);
    if (read) return Done{};
    Error error = errorBelow(path, read.error());
    if (path.empty()) error.place.erase(0, 1);  // the point before the first key
    return error;
}

}  // namespace loom

// Declares the keys of a JSON object, each once. A declaration is a function that names the members of a struct:
//
//     void describeStoredFile(Fields& f, StoredFileSpec& file) {
//         f.key("name").required().text(file.name);
//         f.key("count", "number of files").byDefault(1).slider(Text("number of files")).whole(file.count, 1, 1000);
//     }
//
// The reader, the writer, the outline and the search for numbers implement Fields, and each runs the same function. README.md has
// the rules that a declaration must keep.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <limits>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "core/base/spec.h"
#include "core/base/time.h"
#include "core/io/archive/run_schema.h"
#include "core/io/fields/function_ref.h"
#include "core/io/fields/number_range.h"

namespace loom {

using Json = nlohmann::ordered_json;

class FieldDef;
class Fields;
class NumberWalk;
class SavedFormatFinder;
struct NameChange;

using DescribeFields = FunctionRef<void(Fields&)>;
using RegistryFunction = const std::vector<RegistryEntry>& (*)();

// What a declaration says of one value. The functions of FieldDef that set the members explain them.
struct FieldOptions {
    static constexpr double kNoLimit = std::numeric_limits<double>::max();
    enum class Place : std::uint8_t { member, element, entry };  // the value belongs to an object, a list or a map
    enum class Style : std::uint8_t { withUnit, withoutUnit, floating };
    enum class Numerals : std::uint8_t { none, whole, any };

    std::string_view key = {};
    const char* help = "";
    const char* whyNoEffect = nullptr;
    const Json* given = nullptr;  // the value in the file; null unless it is being read
    std::size_t index = 0;        // the position of a list element
    std::uint32_t savedFormat = 0;
    Place place = Place::member;
    Style style = Style::withUnit;
    Numerals numerals = Numerals::none;
    Referent referent = Referent::none;
    IfDeleted ifDeleted = IfDeleted::reset;
    bool isQuantity = false, isOptional = false, isRequired = false, mayBeEmpty = true;
    bool takesFlag = false, takesOne = false, isShortForText = false, isReplacedWhole = false, isWrittenShort = false;
    bool hasSlider = false, hidesSliders = false;
    std::optional<bool> isWritten = {};
    Dimension dimension = Dimension::number;
    double low = 0, high = kNoLimit;  // the range of a number; `high` also limits the length of a list
    std::optional<double> defaultNumber = {};
    std::string_view defaultText = {};
    const Spec* defaultSpec = nullptr;
    std::array<const char*, 2> words = {};
    std::string_view writtenText = {};
    const char *shortMember = nullptr, *impliedText = "", *replacedKey = nullptr;
    const char *unnamedStem = nullptr, *parameterMember = nullptr;
    const char *schema = nullptr, *schemaName = nullptr, *schemaPatch = nullptr;
    Text whyNotEmpty = {}, whyAtMost = {}, expected = {}, title = {};
    std::optional<NumberRange> sliderRange = {};
    RegistryFunction registry = nullptr;
    FunctionRef<Status(const Json&)> read = {};
    FunctionRef<void(const NumberWalk&)> numbers = {};
};

// For FieldDef::schemaPatch(), where the published schema does not state the reader's upper limit.
inline constexpr const char* kSchemaWithoutMaximum = R"({"maximum": null})";

// A list as the visitors see it. `declare` appends an element if its index is the size.
struct FieldList {
    std::size_t size = 0;
    FunctionRef<void(std::size_t capacity)> clear = {};
    FunctionRef<void(FieldDef& element)> declare = {};
    FunctionRef<void(const std::vector<std::size_t>& ascending)> keepOnly = {};
};

// An object whose keys the user chooses.
struct FieldMap {
    std::size_t size = 0;
    FunctionRef<void(FunctionRef<FieldDef(std::string_view name)> entry)> declareAll = {};
    FunctionRef<void(FieldDef& entry)> declareNew = {};
};

// The value of an optional member, which is made if there is none.
template <class T>
T& engaged(std::optional<T>& member) {
    return member.has_value() ? *member : member.emplace(T());
}

// One value of a file. Options come first, and a call that names the type and the member ends the declaration. The options refer
// to the lambdas, strings and specs that they are given, so temporary ones must stand in the expression that ends it.
class FieldDef {
public:
    FieldDef(Fields& owner, std::string_view key, FieldOptions::Place place);

    // The documented name of a key whose released name is not the standard term. Files and paths may use either, and the
    // canonical text keeps the released one. This must be the first option, and Fields::has() knows the alias only after it.
    FieldDef& alias(std::string_view standardName);
    // A test demands that changing a key changes the run or its report, or gives a warning. This exempts the value and all in it.
    FieldDef& mayHaveNoEffect(const char* reason);
    // The oldest format of saved runs whose readers know the key. Without it, the key is as old as its object.
    FieldDef& since(std::uint32_t format);
    // What the text, or each text of the list, refers to.
    FieldDef& names(Referent kind, IfDeleted rule = IfDeleted::reset);

    // --- Presence and defaults ---
    FieldDef& required();
    // Without this, a value is written if it is required or differs from its default, and an object if there is one.
    FieldDef& writtenIf(bool isWritten);
    FieldDef& presentIf(bool isPresent) { return writtenIf(isPresent).slidersIf(isPresent); }
    FieldDef& alwaysWritten() { return writtenIf(true); }
    // The reader assigns the default where the key is absent. Without it the default is zero or empty, and the member is left
    // alone.
    FieldDef& byDefault(double value);
    FieldDef& byDefault(Time value);
    FieldDef& byDefault(std::string_view value);
    FieldDef& byDefault(const Spec& value);
    template <class Enum>
    requires std::is_enum_v<Enum> FieldDef& byDefault(Enum value) { return byDefault(static_cast<double>(value)); }

    // --- Limits ---
    FieldDef& notEmpty(const Text& cause = Text("is empty"));
    FieldDef& notZero(const Text& cause = Text("must be positive"));
    FieldDef& atMost(std::size_t elements, const Text& cause);  // %1 is the number
    FieldDef& expects(const Text& what);                        // says more of a list or a map than "an array" or "an object"

    // --- Other forms ---
    // The reader leaves the member alone where this word stands; ask Fields::says(). It is written if it `holds`.
    FieldDef& orWord(const char* word, bool holds = false);
    // true is an empty object or the second word of a choice; false is no object or the first word.
    FieldDef& orFlag();
    FieldDef& orOne();          // an element may stand in place of the list
    FieldDef& orNumber();       // a number may stand in place of the text
    FieldDef& orWholeNumber();  // a whole number may stand in place of the text
    // A text or a number in place of the object is its `member`, and errors name that member.
    FieldDef& shortFor(const char* member);
    // Anything but an object is its `member`, which errors and the paths of parameters leave out.
    FieldDef& textFor(const char* member);
    // A short form that is set by path replaces the whole object, and not only that member.
    FieldDef& replacedWhole();
    // When the key is absent, a path below it sets a parameter of this registry text.
    FieldDef& implies(const char* text);
    FieldDef& unnamedAs(const char* stem);       // in a path, the list's first element is STEM1 if it has no name
    FieldDef& parametersIn(const char* member);  // a path reaches the parameters of each element's `member` without naming it
    // Setting one of the two keys by path removes the other.
    FieldDef& insteadOf(const char* otherKey);
    // Replaces the reader of the type. The places of its errors are relative: "", ".name" or "[2]".
    FieldDef& readBy(FunctionRef<Status(const Json&)> read);

    // --- Canonical text ---
    FieldDef& writtenShortIf(bool isShort);      // writes only the short member, or the only element
    FieldDef& writtenAs(std::string_view text);  // writes this text instead of the member, unless it is empty
    FieldDef& writtenWithoutUnit();              // 2000, not "2 kB"
    FieldDef& writtenAsFloat();                  // 2000.0

    // --- Schema ---
    // Replaces that of the type, unless it is null. With a name it is defined once and referred to.
    FieldDef& schema(const char* json, const char* name = nullptr);
    FieldDef& schemaPatch(const char* json);  // a JSON merge patch (RFC 7396)

    // --- Sliders. In a title, %1 is the number from 1 of the enclosing element, or the key of an entry. ---
    // Offers a number, or the parameters of a registry text. Without a range it has the reader's, cut to what a slider can span.
    FieldDef& slider(const Text& title = Text());
    FieldDef& slider(const Text& title, const NumberRange& range);
    FieldDef& slidersIf(bool areOffered);  // applies to the value and everything in it
    FieldDef& title(const Text& title);    // prefixes the titles of an object's sliders
    FieldDef& slidersBy(FunctionRef<void(const NumberWalk&)> walk);
    FieldDef& registry(RegistryFunction table);

    // --- Types. Those of numbers return whether a slider has set the member. ---
    void text(std::string& member);
    void boolean(bool& member);
    void boolean(std::optional<bool>& member);
    bool whole(std::uint32_t& member, std::uint32_t low, std::uint32_t high);
    bool whole(std::optional<std::uint32_t>& member, std::uint32_t low, std::uint32_t high);
    bool whole(std::uint64_t& member);
    // A number that is not negative, or text with a unit.
    bool quantity(double& member, Dimension dimension, double low = 0, double high = FieldOptions::kNoLimit);
    bool quantity(std::optional<double>& member, Dimension dimension, double low = 0, double high = FieldOptions::kNoLimit);
    bool seconds(double& member, double low = 0, double high = FieldOptions::kNoLimit);
    bool fraction(double& member);  // from 0 to 1
    // A number without a unit, which may be negative.
    bool number(double& member, double low, double high);
    bool number(std::optional<double>& member, double low, double high);
    bool time(Time& member);
    bool time(std::optional<Time>& member);
    void spec(Spec& member);
    void spec(std::optional<Spec>& member);
    // `member` is an enumeration, a bool or an index, in the order of `words`.
    template <class Enum>
    void choice(Enum& member, const std::vector<std::string>& words) {
        auto index = static_cast<std::size_t>(member);
        if (choose(index, words)) member = static_cast<Enum>(index);
    }
    // A value of a custom type. Reading it needs readBy() and schema().
    void custom(FunctionRef<Json()> write);

    // `name` is that of its definition in the schema.
    void object(const char* name, DescribeFields describe);
    template <class T, class Describe>
    void object(const char* name, T& member, Describe describe) {
        object(name, [&](Fields& f) { describe(f, member); });
    }
    template <class T, class Describe>
    void object(const char* name, std::optional<T>& member, Describe describe) {
        if (takes(true, member.has_value())) object(name, [&](Fields& f) { describe(f, engaged(member)); });
    }

    void list(const FieldList& elements);
    template <class T, class Declare>
    void list(std::vector<T>& member, Declare declare) {
        list({member.size(),
              [&](std::size_t capacity) {
                  member.clear();
                  member.reserve(capacity);
              },
              [&](FieldDef& each) {
                  if (each.index() == member.size()) member.emplace_back();
                  declare(each, member[each.index()]);
              },
              [&](const std::vector<std::size_t>& kept) {
                  for (std::size_t i = 0; i < kept.size(); ++i)
                      if (kept[i] != i) member[i] = std::move(member[kept[i]]);
                  while (member.size() > kept.size()) member.pop_back();
              }});
    }
    template <class T, class Describe>
    void objects(const char* name, std::vector<T>& member, Describe describe) {
        list(member, [&](FieldDef& each, T& value) { each.object(name, value, describe); });
    }
    void texts(std::vector<std::string>& member);
    // A text that is written as the list of its lines.
    void lines(std::string& member);
    void quantities(std::vector<double>& member, Dimension dimension, double high = FieldOptions::kNoLimit);
    // A list that is only read, and whose elements `declare` keeps as it likes.
    void each(FunctionRef<void(FieldDef& element)> declare) { list({.declare = declare}); }

    void map(const FieldMap& entries);
    // `member` is a std::map or a vector of pairs.
    template <class Map, class Declare>
    void map(Map& member, Declare declare) {
        map({member.size(),
             [&](FunctionRef<FieldDef(std::string_view)> entryOf) {
                 for (auto& [entryName, value] : member) {
                     FieldDef entry = entryOf(entryName);
                     declare(entry, value);
                 }
             },
             [&](FieldDef& entry) {
                 declare(entry, member.insert(member.end(), typename Map::value_type(std::string(entry.name()), {}))->second);
             }});
    }

    // --- For values of several types, and for checks ---
    // Whether to declare the form that the file's value has if `isGiven`, and the member if `isHeld`. The outline takes all
    // forms.
    [[nodiscard]] bool takes(bool isGiven, bool isHeld) const;
    [[nodiscard]] const Json* given() const;  // null unless it is being read, is present, and all has gone well
    [[nodiscard]] const std::string* givenText() const;
    [[nodiscard]] std::optional<double> givenNumber() const;
    [[nodiscard]] std::string_view name() const { return options_.key; }
    [[nodiscard]] std::size_t index() const { return options_.index; }
    void fail(Message cause) const;
    [[nodiscard]] const NameChange* nameChange() const;

private:
    friend class Fields;
    template <class Wide, class Member>
    bool exchange(Member& member, double low, double high);
    bool choose(std::size_t& index, const std::vector<std::string>& words);

    Fields* owner_;
    FieldOptions options_;
};

// One object of a file, as one of the visitors sees it.
class Fields {
public:
    virtual ~Fields() = default;

    // Keys are written in the order of these calls. `help` goes into the schema and the reference page.
    FieldDef key(std::string_view name, const char* help = "");

    // --- For checks across keys. They do nothing, or give false, unless a file is being read and all has gone well. ---
    [[nodiscard]] bool reads() const { return role_ == Role::reader && !hasFailed_; }
    [[nodiscard]] virtual const Json* given() const { return nullptr; }  // the whole object
    [[nodiscard]] virtual const Json* find(std::string_view) const { return nullptr; }
    [[nodiscard]] bool has(std::string_view name) const { return find(name) != nullptr; }
    [[nodiscard]] bool says(std::string_view name, std::string_view word) const;
    void require(std::string_view name);
    void fail(std::string_view name, Message cause);
    void fail(Message cause);           // about the whole object
    virtual void fail(const Error&) {}  // with a relative place

    // --- For what FieldDef::names() cannot say. They do nothing, or give null or false, outside renameInFields(). ---
    [[nodiscard]] virtual const NameChange* nameChange() const { return nullptr; }
    // Whether the value that was declared last has lost all its names or entries.
    [[nodiscard]] virtual bool lostTarget() const { return false; }
    virtual void dropEntry() {}  // removes this object from its list
    virtual void refuseChange(const Message&) {}

    // --- For the outline and the schema ---
    [[nodiscard]] bool outlines() const { return role_ == Role::outline; }
    // Declares a parameter of a registry text whose value is a registry text itself.
    virtual void parameterRegistry(const char* parameter, RegistryFunction table);
    virtual void about(const char*) {}
    virtual void schemaPatch(const char*) {}
    virtual void schemaNeedsOneOf(std::initializer_list<const char*>) {}

    // Names the object in the titles of the sliders that follow. Without arguments, %1 is its number in its list.
    void title(const Text& pattern, Message::Arguments arguments = {}) {
        if (role_ == Role::numbers) setTitle(pattern, arguments);
    }

protected:
    enum class Role : std::uint8_t { reader, writer, outline, numbers, renamer };
    explicit Fields(Role role) : role_(role) {}

    FieldDef element(std::size_t index, const Json* given = nullptr);
    FieldDef entry(std::string_view name, const Json* given = nullptr);
    void setFailed() { hasFailed_ = true; }

private:
    friend class FieldDef;
    friend class SavedFormatFinder;

    // The visit functions return whether they have assigned the value.
    virtual void open(FieldOptions&) {}
    virtual void openAlias(FieldOptions&, std::string_view) {}
    virtual void setTitle(const Text&, Message::Arguments) {}
    virtual void failIn(const FieldOptions&, const Error&) {}
    virtual void visitText(const FieldOptions& field, std::string& value) = 0;
    virtual void visitFlag(const FieldOptions& field, bool& value) = 0;
    virtual bool visitNumber(const FieldOptions& field, std::optional<double>& value) = 0;
    virtual bool visitNumber(const FieldOptions& field, std::optional<std::uint64_t>& value) = 0;
    virtual bool visitNumber(const FieldOptions& field, std::optional<Time>& value) = 0;
    virtual void visitSpec(const FieldOptions& field, Spec& value) = 0;
    virtual bool visitChoice(const FieldOptions& field, std::size_t& index, const std::vector<std::string>& words) = 0;
    virtual void visitCustom(const FieldOptions& field, FunctionRef<Json()> write) = 0;
    virtual void visitObject(const FieldOptions& field, const char* name, DescribeFields describe) = 0;
    virtual void visitList(const FieldOptions& field, const FieldList& list) = 0;
    virtual void visitMap(const FieldOptions& field, const FieldMap& map) = 0;

    SavedFormatFinder* formatFinder_ = nullptr;  // set only in the readers of savedFormatOf()
    Role role_;
    bool hasFailed_ = false;
};

// Checks types, ranges and names, and returns the first error; an unknown key comes before all others of its object. `path` is
// the JSON path of the object, which is empty at the root of a file.
Status readFields(const Json& object, const std::string& path, DescribeFields describe);

// Canonical JSON without defaults. Writing assigns to no member, so a declaration may be given a const value by const_cast.
Json writeFields(DescribeFields describe);
// The same as text, indented by two spaces. Lists of plain values, small objects of such and small matrices take one line, except
// that a list under one of `linesKeys` has an element a line.
std::string formatFields(DescribeFields describe, std::initializer_list<std::string_view> linesKeys = {},
                         std::size_t expectedBytes = 0);

}  // namespace loom

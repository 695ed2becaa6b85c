// The text form every registry shares: name[key=value,...]. One grammar for schedulers, platforms, workloads,
// kernels and network models; it serves the command line, the scenario file, the forms and the reports.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "core/base/result.h"
#include "core/base/units.h"

namespace loom {

// A few released parameters have the field's standard term as an alias. Help and forms show the alias; code, resolved scenarios
// and JSON listings keep the released name. Returns the alias of `parameter`, or `parameter` if it has none.
std::string documentedName(std::string_view parameter);
// The name that registries and saved files have for a parameter that may be given by its alias.
std::string releasedName(std::string_view parameter);
// Whether two keys name the same parameter, in any letter case and by either of its names.
bool sameParameter(std::string_view a, std::string_view b);

// A name with arguments as written: `heft[average=pairs,insertion=false]`. Order of arguments is kept.
struct Spec {
    std::string name;
    std::vector<std::pair<std::string, std::string>> arguments;

    // The text form; parseSpec(text()) gives an equal Spec.
    [[nodiscard]] std::string text() const;
    // The argument's text, or nullptr. Keys are compared by sameParameter().
    [[nodiscard]] const std::string* find(std::string_view key) const;
    // Sets or replaces one argument.
    void set(std::string_view key, std::string value);
    friend bool operator==(const Spec&, const Spec&) = default;
};

// Reads `name` or `name[k=v,...]`. Values may hold nested brackets and commas inside them: `f[x=g[a=1,b=2]]`. Blanks and quotes
// around the parts go; brackets, commas and equals signs may be those of Chinese keyboards.
// Refuses empty names, repeated keys, missing brackets, and trailing text.
Result<Spec> parseSpec(std::string_view text);

enum class ParamType { integer, number, quantity, boolean, choice, text };

// What the text of a key or a parameter refers to, so that it follows renamings and pseudonyms.
enum class Referent : std::uint8_t {
    none,
    place,          // a node, a group, a label or a switch
    selection,      // places and ranges of nodes with blanks between them, or a disk
    link,
    linkOrPlace,
    process,        // a program, one of its processes, or a node that sends messages
    taskSelection,  // names, kinds and patterns of tasks with blanks between them
    taskPattern,    // one such, where a name has the prefix of its workload
    user,
    text            // any text in which a user's name may stand
};

// What happens when all that a value names has been deleted.
enum class IfDeleted : std::uint8_t {
    reset,
    dropEntry,  // the object or registry text that has the value goes too
    keep        // the name stays, so that the scenario is refused where it would else mean something different
};

// One parameter of a registry entry; enough to check text, draw a form and print help.
struct ParamDef {
    std::string name;
    ParamType type = ParamType::number;
    std::string defaultValue;          // empty for a number or quantity: may be left unset (or empty)
    std::string help;                  // one sentence, with the unit
    double low = 0;                    // inclusive range for integer, number and quantity
    double high = 1e18;
    std::vector<std::string> choices;  // for choice
    Dimension dimension = Dimension::number;  // for quantity
    std::uint32_t savedFormat = 0;            // the oldest format of saved runs whose readers know it; 0: that of its row
    const char* whyNoEffect = nullptr;
    Referent referent = Referent::none;
    IfDeleted ifDeleted = IfDeleted::reset;
    std::vector<std::pair<std::string, std::uint32_t>> choiceFormats = {};  // `savedFormat` of the choices that came later
    bool isFault = false;  // it injects a fault, which all rivals of a comparison must meet

    [[nodiscard]] ParamDef injectsFault() && {
        isFault = true;
        return std::move(*this);
    }
    [[nodiscard]] ParamDef since(std::uint32_t format) && {
        savedFormat = format;
        return std::move(*this);
    }
    [[nodiscard]] ParamDef choicesSince(std::uint32_t format, const std::vector<std::string>& words) && {
        for (const std::string& word : words) choiceFormats.emplace_back(word, format);
        return std::move(*this);
    }
    [[nodiscard]] ParamDef names(Referent kind, IfDeleted rule = IfDeleted::reset) && {
        referent = kind;
        ifDeleted = rule;
        return std::move(*this);
    }
    // Exempts the parameter from the test that changing it changes the run or its report, or gives a warning.
    [[nodiscard]] ParamDef mayHaveNoEffect(const char* reason) && {
        whyNoEffect = reason;
        return std::move(*this);
    }
};

// One row of a registry table.
struct RegistryEntry {
    std::string name;
    std::string description;  // one line
    std::string reference;    // paper or source; may be empty
    std::vector<ParamDef> params;
    std::uint32_t savedFormat = 0;  // the oldest format of saved runs whose readers know it; 0: the row does not decide that
};

// Checked parameter values: every defined parameter is present, but for numbers without a default. Reading an undefined
// or unset one is a programming error.
class Params {
public:
    // False for a number or quantity without a default that was not given: another parameter decides.
    [[nodiscard]] bool has(std::string_view name) const;
    // Whether the spec states it, and not its default.
    [[nodiscard]] bool isGiven(std::string_view name) const;
    [[nodiscard]] std::int64_t integer(std::string_view name) const;
    [[nodiscard]] double number(std::string_view name) const;  // number or quantity, SI base unit
    [[nodiscard]] bool boolean(std::string_view name) const;
    [[nodiscard]] const std::string& text(std::string_view name) const;  // choice or text
    [[nodiscard]] double numberOr(std::string_view name, double unset) const;
    // For integers whose range fits into 32 bits.
    [[nodiscard]] std::uint32_t count(std::string_view name) const;
    [[nodiscard]] std::optional<std::uint32_t> optionalCount(std::string_view name) const;
    // For a choice whose words are listed in the order of the enumeration.
    template <class Enum>
    [[nodiscard]] Enum choice(std::string_view name) const { return static_cast<Enum>(count(name)); }

private:
    friend Result<Params> checkParams(const Spec&, const RegistryEntry&);
    struct Value {
        std::string name, text;
        std::optional<double> number = {};
    };
    [[nodiscard]] const Value* find(std::string_view name) const;
    [[nodiscard]] const std::string& raw(std::string_view name) const;
    std::vector<Value> values_;
    std::vector<std::string> given_;
};

// Fills in defaults and checks every argument; the error names the parameter, its range or choices, or the
// nearest known parameter.
Result<Params> checkParams(const Spec& spec, const RegistryEntry& entry);

// The entry called `name` in any letter case, or an error naming the nearest one. `what` is the registry's noun ("scheduler").
Result<const RegistryEntry*> findEntry(const std::vector<RegistryEntry>& table, std::string_view name,
                                       const Message& what);

// The same spec, checked, with name, keys and words as the registry spells them; quantities stay as written.
Result<Spec> asRegistered(const Spec& written, const std::vector<RegistryEntry>& table, const Message& what);

}  // namespace loom

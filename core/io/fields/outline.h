// What the declarations of a format say, apart from any file: its keys and their forms.
#pragma once

#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/io/fields/fields.h"

namespace loom {

// The properties that all keys of one name share.
struct KeyForm {
    RegistryFunction registry = nullptr;  // the registry of the key's text, short member or elements
    std::string shortMember = {};         // the member that a text or number in place of the object stands for
    std::string definition = {};          // the definition of the object that has the short member or the parameters
    std::string replacedKey = {};         // the key that this one replaces when it is set
    std::string unnamedStem = {}, parameterMember = {};  // of a list; see FieldDef::unnamedAs() and ::parametersIn()
    bool takesFlag = false;                              // true or false may stand in place of the object
    bool isReplacedWhole = false;
    bool isKey = false;  // false for a parameter of a registry text
};

// One key of one definition, which is a kind of object.
struct KeyOutline {
    std::string name, alias = {};
    std::vector<std::string> definitions = {};  // the kinds of object that the value, or its elements, may be
    std::size_t nesting = 0;                    // how many lists or maps lie between the key and those objects
    std::optional<NumberRange> range = {};      // the slider range, if the value is a number
    std::string impliedText = {};               // the registry text whose parameters a path sets when the key is absent
    Referent referent = Referent::none;
    IfDeleted ifDeleted = IfDeleted::reset;
    std::uint32_t savedFormat = 0;
};

struct FormatOutline {
    std::map<std::string, KeyForm, std::less<>> forms;                 // by key name
    std::map<std::string, std::vector<KeyOutline>, std::less<>> keys;  // by definition; the root is ""

    // Returns an empty form for a key that the format does not have.
    [[nodiscard]] const KeyForm& formOf(std::string_view key) const;
    // Finds a key by its name or its alias. Returns null if the definition has no such key.
    [[nodiscard]] const KeyOutline* find(std::string_view definition, std::string_view key) const;
    [[nodiscard]] bool hasKey(std::string_view definition, std::string_view key) const {
        return find(definition, key) != nullptr;
    }
    // Follows a path from the root and replaces its aliases with names. Returns the key at which the path ends, or null.
    const KeyOutline* follow(std::span<std::string> path) const;
};

// `describe` must be bound to a value of its own that has its defaults, because every optional member and list gets filled.
FormatOutline outlineFormat(DescribeFields describe);

}  // namespace loom

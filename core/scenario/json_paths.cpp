#include "core/scenario/json_paths.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>
#include <string_view>
#include <utility>

#include "core/base/join.h"
#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/io/text/lines.h"
#include "core/scenario/json_document.h"
#include "core/scenario/scenario_fields.h"
#include "core/scenario/setting_text.h"
#include "core/schedule/scheduler.h"

namespace loom {

namespace {

constexpr std::size_t kLongestPath = 1000;
constexpr std::size_t kMaxNamesCompared = 1000;

// The registry of the text that stands under `key`, or under its "use"; null where there is none.
const std::vector<RegistryEntry>* registryUnder(const std::string& key) {
    const RegistryFunction table = scenarioOutline().formOf(key).registry;
    return table == nullptr ? nullptr : &table();
}

// Whether `part` is a key of the object under `key`, rather than a parameter of its "use".
bool isKeyBesideUse(const std::string& key, const std::string& part) {
    const KeyForm& form = scenarioOutline().formOf(key);
    return form.shortMember == "use" && scenarioOutline().hasKey(form.definition, part);
}

// If `value` is an element of a list, its member of whose registry text `parts[depth]` is a parameter; else null.
const char* memberWithParameter(const Json& value, const std::vector<std::string>& parts, std::size_t depth) {
    if (depth < 2) return nullptr;
    const KeyForm& list = scenarioOutline().formOf(parts[depth - 2]);
    if (list.parameterMember.empty() || !value.contains(list.parameterMember)) return nullptr;
    return scenarioOutline().hasKey(list.definition, parts[depth]) ? nullptr : list.parameterMember.c_str();
}

// What holds `part` below `value`, which stands under `key`: the value itself, made long where it is short, or its "use". The
// short form of a scheduler depends on its parameters, and is left to schedulerPart().
Json& holderOf(Json& value, const std::string& key, const std::string& part) {
    const KeyForm& form = scenarioOutline().formOf(key);
    if (value.is_boolean() && form.takesFlag) value = Json::object();
    if (form.shortMember.empty() || key == "scheduler") return value;
    if (form.shortMember == "use" && !isKeyBesideUse(key, part)) return value.contains("use") ? value["use"] : value;
    if (value.is_string() || value.is_number()) value = Json{{form.shortMember, value}};
    return value;
}

// The member of the object `value` that `word` in its place is short for, so that the other members stay; null where there is
// none.
Json* shortMemberOf(Json& value, const std::string& key, const Json& word) {
    const KeyForm& form = scenarioOutline().formOf(key);
    const bool keepsOthers = !form.shortMember.empty() && !form.isReplacedWhole && key != "scheduler";
    return keepsOthers && value.is_object() && word != "none" ? &value[form.shortMember] : nullptr;
}

// The parts of "failures.random.0.mttf"; brackets work, too: "failures.random[0].mttf". Aliases become the keys that they stand
// for.
Result<std::vector<std::string>> splitPath(const std::string& path) {
    if (path.size() > kLongestPath) return failure("the path is too long");
    std::vector<std::string> parts(1);
    for (const char c : path) {
        if (c == ']') continue;
        if (c == '.' || c == '[')
            parts.emplace_back();
        else
            parts.back() += c;
    }
    if (ranges::find(parts, "") != parts.end()) return failure("a key is missing in the path");
    scenarioOutline().follow(parts);
    return parts;
}

// What begins like JSON must be JSON; other text stands for itself unless it is a number, true, false or null.
Result<Json> leaf(const std::string& value) {
    Result<Json> json = parseJson(value);
    if (json) return json;
    const std::string plain = plainTyped(value);
    if (Result<Json> typed = parseJson(plain)) return typed;
    if (plain.find_first_of("{[\"") != 0) return Json(value);
    const bool unquoted = plain.find('"') == std::string::npos;
    return failure("the value is not JSON: %1%select{|; keys and words need double quotes, which a shell may have removed}2",
                   {json.error().message(), unquoted});
}

// Sets a parameter of a registry text, or one of a text that is its value: "placement", "scatter". null gives it its default.
Status setParameter(std::string& text, const std::string& owner, std::span<const std::string> keys, const std::string& value) {
    const std::string& key = keys.front();
    Result<Spec> spec = parseSpec(text);
    if (!spec) return failure("'%1' is a text and has no part '%2'", {owner, key});
    std::string written = plainTyped(withoutQuotes(value));
    if (keys.size() > 1) {
        if (spec->find(key) == nullptr) return failure("'%1' has no part '%2'; set %1.%2 first", {owner, key});
        written = *spec->find(key);
        if (Status inner = setParameter(written, owner + "." + key, keys.subspan(1), value); !inner) return inner;
    }
    if (value == "null" && keys.size() == 1)
        ranges::erase_if(spec->arguments, [&](const auto& argument) { return sameParameter(argument.first, key); });
    else
        spec->set(key, written);
    const Result<Spec> back = parseSpec(spec->text());
    if (!back || *back != *spec) return failure("'%1' cannot be a parameter's value", {value});
    text = spec->text();
    return Done{};
}

template <class List>
Result<List*> element(List& array, const std::string& owner, const std::string& part) {
    const std::optional<std::size_t> index = parseExactly<std::size_t>(part);
    if (!index) {
        std::vector<std::string> names;
        const std::string& stem = scenarioOutline().formOf(owner.substr(owner.rfind('.') + 1)).unnamedStem;
        for (List& each : array) {
            if (!stem.empty() && !each.contains("name") && part == stem + std::to_string(&each - &array[0] + 1)) return &each;
            const auto name = each.find(each.contains("id") ? "id" : "name");
            if (name == each.end() || !name->is_string()) continue;
            if (*name == part) return &each;
            if (names.size() < kMaxNamesCompared) names.push_back(name->template get<std::string>());
        }
        if (names.empty()) return failure("'%1' is a list; its parts are numbers from 0, not '%2'", {owner, part});
        const std::string near = nearestWord(part, names);
        return failure(
            "nothing in '%1' is called '%2%3",
            {owner, part, near.empty() ? Message("'; the first is '%1'", {names[0]}) : Message("'; did you mean '%1'?", {near})});
    }
    if (*index >= array.size()) return failure("'%1' has %2 %plural{part|parts}2; there is no '%3'", {owner, array.size(), part});
    return &array[*index];
}

// The key whose registry text has this parameter, such as "platform" for "nodes", or empty.
std::string ownerOf(const std::string& name, const Json& root) {
    std::vector<std::string> owners;
    for (const KeyOutline& key : scenarioOutline().keys.at(""))
        if (scenarioOutline().formOf(key.name).shortMember == "use" && registryUnder(key.name) != nullptr)
            owners.insert(owners.begin(), key.name);
    owners.insert(owners.begin(), {"platform", "scheduler", "system", "workload", "network", "compute"});
    for (const std::string& owner : owners) {
        const auto found = root.find(owner);
        if (found == root.end()) continue;
        const Json& text = found->contains("use") ? (*found)["use"] : *found;
        const Result<Spec> spec = parseSpec(text.is_string() ? text.get<std::string>() : std::string());
        const Result<const RegistryEntry*> entry = spec ? findEntry(*registryUnder(owner), spec->name, Message::ofRegistry(owner))
                                                        : Result<const RegistryEntry*>(spec.error());
        if (!entry) continue;
        for (const ParamDef& param : (*entry)->params)
            if (sameParameter(param.name, name)) return owner;
    }
    return {};
}

bool isSchedulerParameter(const Json& text, const std::string& key) {
    const Result<Spec> spec = parseSpec(text.is_string() ? text.get<std::string>() : std::string());
    if (!spec) return false;
    if (ranges::any_of(spec->arguments, [&](const auto& argument) { return argument.first == key; })) return true;
    const Result<const RegistryEntry*> entry = findEntry(schedulerRegistry(), spec->name, Message("scheduler"));
    return entry && ranges::any_of((*entry)->params, [&](const ParamDef& param) { return sameParameter(param.name, key); });
}

// A scheduler is registry text, or an object with that text as "use". Gives the one of the two that has `next`, the path's next
// key; the text where the path ends.
Json& schedulerPart(Json& scheduler, const std::string& next) {
    const bool ofHost = isKeyBesideUse("scheduler", next);
    if (scheduler.is_object()) return ofHost ? scheduler : scheduler["use"];
    if (ofHost && !isSchedulerParameter(scheduler, next)) scheduler = Json{{"use", scheduler}};
    return scheduler;
}

// In the place of a position, it adds an element at the end of a list.
constexpr std::string_view kAppend = "+";

// What stands at `path` in a file that leaves it out, so that `next` can be set below it.
Json absentValue(const std::string& path, const std::string& next) {
    Result<std::vector<std::string>> parts = splitPath(path);
    const KeyOutline* key = parts ? scenarioOutline().follow(*parts) : nullptr;
    if (key != nullptr && !key->impliedText.empty()) return key->impliedText;
    if (path.starts_with("failures.") && (path.ends_with(".uptime") || path.ends_with(".downtime")))
        return next == "sigma" ? "lognormal" : "weibull";
    return (next == kAppend || parseExactly<std::size_t>(next)) && !path.ends_with("runtimes") ? Json::array() : Json::object();
}

// The element after the last of a list is new if it is the first, is given whole, or gets several keys. A single key there is
// more likely counted from 1.
bool addsElement(const Json& list, const std::vector<std::string>& parts, std::size_t depth, std::span<const Setting> all) {
    if (parseExactly<std::size_t>(parts[depth]) != list.size()) return false;
    if (list.empty() || depth + 1 == parts.size()) return true;
    return ranges::any_of(all, [&](const Setting& setting) {
        const Result<std::vector<std::string>> other = splitPath(setting.path);
        return other && *other != parts && other->size() > depth &&
               std::ranges::equal(std::span(parts).first(depth + 1), std::span(*other).first(depth + 1));
    });
}

// Removes `child`, which is called `key`, from `parent`. A key that was not there stays, as null, if no file may have it: the
// reader then names the nearest.
void removePart(Json& parent, const Json& child, const std::string& key) {
    if (parent.is_array()) return parent.erase(static_cast<std::size_t>(&child - &parent[0]));
    if (!child.is_null() || scenarioOutline().formOf(key).isKey) parent.erase(key);
}

// Gives the last key of `path` its released name in `object`, which an earlier setting may have written with the alias.
void renameAliasedKey(Json& object, std::span<const std::string> path) {
    if (object.contains(path.back())) return;
    std::vector<std::string> parts(path.begin(), path.end());
    const KeyOutline* key = scenarioOutline().follow(parts);
    if (key == nullptr || key->alias.empty() || !object.contains(key->alias)) return;
    Json member = std::move(object[key->alias]);
    object.erase(key->alias);
    object[key->name] = std::move(member);
}

Status setAt(Json& root, const std::vector<std::string>& parts, const std::string& text, std::span<const Setting> all) {
    Result<Json> value = leaf(text);
    if (!value) return value.error();
    Json *at = &root, *parent = &root;
    std::string owner;
    for (std::size_t i = 0; i < parts.size(); ++i) {
        const std::string& part = parts[i];
        const bool last = i + 1 == parts.size();
        if (at->is_null()) *at = absentValue(owner, part);
        if (const char* member = memberWithParameter(*at, parts, i)) at = &(*at)[member];
        if (i > 0) at = &holderOf(*at, parts[i - 1], part);
        parent = at;
        if (at->is_array() && part == kAppend) {
            at = &at->emplace_back();
        } else if (at->is_array()) {
            if (!value->is_null() && addsElement(*at, parts, i, all)) at->push_back(nullptr);
            const Result<Json*> found = element(*at, owner, part);
            if (!found) return found.error();
            at = *found;
        } else if (at->is_object()) {
            if (owner == "platform" && last && (part == "nodes" || part == "bandwidth") && !value->is_structured())
                return failure("the platform is listed or read from a file and has no parameters; cluster.%1 fits any platform",
                               {part});
            renameAliasedKey(*at, std::span(parts).first(i + 1));
            at = &(*at)[part];  // an unknown key is found by the reader, which knows the nearest
            const bool isScheduler = part == "scheduler" && (i == 0 || (i == 2 && parts[0] == "workloads"));
            if (isScheduler && (!last || value->is_string())) {
                if (at->is_null())
                    *at = i > 0 && root.contains("scheduler") ? root["scheduler"] : Json(ScenarioFile{}.scheduler.text());
                at = &schedulerPart(*at, last ? std::string() : parts[i + 1]);
            }
        } else if (at->is_string()) {
            return setParameter(at->get_ref<std::string&>(), owner, std::span(parts).subspan(i), text);
        } else {
            return failure("'%1' has no part '%2'", {owner, part});
        }
        owner += (owner.empty() ? "" : ".") + part;
    }
    if (value->is_null())
        removePart(*parent, *at, parts.back());
    else if (Json* member = value->is_structured() ? nullptr : shortMemberOf(*at, parts.back(), *value))
        *member = std::move(*value);
    else
        *at = std::move(*value);
    if (const std::string& other = scenarioOutline().formOf(parts.back()).replacedKey;
        !other.empty() && parent->contains(parts.back()))
        parent->erase(other);
    return Done{};
}

// The parameter of the registry text that stands under the key `owner`, or one of a text that is its value.
Result<std::string> parameterOf(const std::string& text, const std::string& owner, std::span<const std::string> keys) {
    const std::string& key = keys.front();
    const Result<Spec> spec = parseSpec(text);
    if (!spec) return failure("'%1' is a text and has no part '%2'", {owner, key});
    if (const std::string* written = spec->find(key))
        return keys.size() == 1 ? *written : parameterOf(*written, key, keys.subspan(1));
    const std::vector<RegistryEntry>* table = registryUnder(owner);
    const Result<const RegistryEntry*> entry =
        table != nullptr ? findEntry(*table, spec->name, Message::ofRegistry(owner)) : failure("no registry");
    if (!entry) return std::string("null");
    std::vector<std::string> known;
    for (const ParamDef& param : (*entry)->params) {
        if (sameParameter(param.name, key) && keys.size() > 1) return parameterOf(param.defaultValue, key, keys.subspan(1));
        if (sameParameter(param.name, key)) return param.defaultValue.empty() ? std::string("null") : param.defaultValue;
        known.push_back(documentedName(param.name));
    }
    if (isKeyBesideUse(owner, key)) return std::string("null");
    return failure(unknownWord(Message("parameter"), key, known));
}

Result<std::string> textAt(const Json& root, const std::vector<std::string>& parts) {
    const Json* at = &root;
    std::string owner;
    for (std::size_t i = 0; i < parts.size(); ++i) {
        const std::string& part = parts[i];
        if (at->contains("use") && !isKeyBesideUse(owner, part)) at = &(*at)["use"];
        if (const char* member = memberWithParameter(*at, parts, i)) at = &(*at)[owner = member];
        if (at->is_string()) return parameterOf(at->get<std::string>(), owner, std::span(parts).subspan(i));
        if (!at->is_structured()) return failure("'%1' has no part '%2'", {owner, part});
        if (at->is_object() && !at->contains(part)) return std::string("null");
        const Result<const Json*> next = at->is_array() ? element(*at, owner, part) : Result<const Json*>(&(*at)[part]);
        if (!next) return next.error();
        if (part != "use" && !(at->is_array() && registryUnder(owner) != nullptr)) owner = part;
        at = *next;
    }
    if (owner == "scheduler" && at->contains("use")) at = &(*at)["use"];
    if (at->is_string())
        if (const Result<Json> back = leaf(at->get<std::string>()); back && *back == *at) return at->get<std::string>();
    return at->dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace

Status applySetting(Json& root, const Setting& setting, std::span<const Setting> all) {
    const Result<std::vector<std::string>> parts = splitPath(setting.path);
    if (!parts) return parts.error();
    if (parts->size() == 1 && !scenarioOutline().hasKey("", parts->front()))
        if (const std::string owner = ownerOf(parts->front(), root); !owner.empty())
            return failure("'%1' is a parameter of the %2; its path is %2.%1", {setting.path, owner});
    if (parts->front() != "system") return setAt(root, *parts, setting.value, all);
    if (parts->size() > 1 && !root.contains("system"))
        return failure("the scenario has no system; set system first, such as system=spark");
    return setAt(root, *parts, parts->size() == 1 && setting.value == "none" ? "null" : setting.value, all);
}

Result<std::string> textAtPath(const Json& root, const std::string& path) {
    const Result<std::vector<std::string>> parts = splitPath(path);
    return parts ? textAt(root, *parts) : parts.error();
}

std::string canonicalPath(const std::string& path) {
    Result<std::vector<std::string>> parts = splitPath(path);
    if (!parts) return path;
    if (parts->size() > 1 && scenarioOutline().follow(*parts) == nullptr) parts->back() = releasedName(parts->back());
    return joinTexts(*parts, ".");
}

}  // namespace loom

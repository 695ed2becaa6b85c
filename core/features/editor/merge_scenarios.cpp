#include "core/features/editor/merge_scenarios.h"

#include <cassert>
#include <nlohmann/json.hpp>

#include "core/scenario/scenario_fields.h"

namespace loom {

namespace {

// In these functions, null stands for an absent key.
Json valueOrNull(const Json& object, const std::string& key) { return object.contains(key) ? object[key] : Json(); }

void assignOrErase(Json& object, const std::string& key, Json value) {
    if (value.is_null())
        object.erase(key);
    else
        object[key] = std::move(value);
}

// Lists are merged element by element unless one was removed. Elements that either side appended are kept.
Json mergedValue(Json ours, const Json& base, const Json& theirs) {
    if (ours == base) return theirs;
    const bool areLists = ours.is_array() && theirs.is_array() && (base.is_array() || base.is_null());
    if (!areLists || ours == theirs || ours.size() < base.size() || theirs.size() < base.size()) return ours;
    for (std::size_t i = 0; i < theirs.size(); ++i) {
        if (i >= base.size())
            ours.push_back(theirs[i]);
        else if (ours[i] == base[i])
            ours[i] = theirs[i];
    }
    return ours;
}

Json inObjectForm(const Json& value, const KeyForm& form) {
    if (value.is_object()) return value;
    Json object = Json::object();
    if (!value.is_null() && !value.is_boolean()) object[form.shortMember] = value;
    return object;
}

// An object is merged by its members only at the root, and only if it has a single form: half of a workload is no workload.
Json mergedMembers(const Json& ours, const Json& base, const Json& theirs, bool isRoot) {
    assert(ours.is_object() && base.is_object() && theirs.is_object());
    Json both = theirs, merged = Json::object();
    both.update(ours);
    for (auto member = both.begin(); member != both.end(); ++member) {
        const std::string& key = member.key();
        const Json own = valueOrNull(ours, key), old = valueOrNull(base, key), other = valueOrNull(theirs, key);
        const KeyOutline* declared = isRoot ? scenarioOutline().find("", key) : nullptr;
        const KeyForm& form = scenarioOutline().formOf(key);
        // A key that one side has removed, or has given as a preset, is not divided either.
        const auto isDivisible = [&](const Json& value) {
            return value.is_object() || (!value.is_null() && !form.shortMember.empty() && !form.isReplacedWhole);
        };
        if (declared != nullptr && declared->nesting == 0 && declared->definitions.size() == 1 && own != old && other != old &&
            isDivisible(own) && isDivisible(other))
            merged[key] = mergedMembers(inObjectForm(own, form), inObjectForm(old, form), inObjectForm(other, form), false);
        else
            assignOrErase(merged, key, mergedValue(own, old, other));
    }
    return merged;
}

Json canonicalTreeOf(const ScenarioFile& file) {
    return writeFields([&](Fields& f) { describeScenarioFile(f, const_cast<ScenarioFile&>(file)); });
}

}  // namespace

Result<ScenarioFile> mergeScenarios(const ScenarioFile& ours, const ScenarioFile& base, const ScenarioFile& theirs) {
    const Json own = canonicalTreeOf(ours);
    Json merged = mergedMembers(own, canonicalTreeOf(base), canonicalTreeOf(theirs), true);
    if (merged.contains("workload") && merged.contains("workloads"))
        for (const char* key : {"workload", "workloads", "additions"}) assignOrErase(merged, key, valueOrNull(own, key));
    ScenarioFile file;
    if (const Status read = readFields(merged, "", [&](Fields& f) { describeScenarioFile(f, file); }); !read) return read.error();
    return file;
}

}  // namespace loom

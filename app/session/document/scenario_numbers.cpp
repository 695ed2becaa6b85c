#include "app/session/document/scenario_numbers.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "app/text/marks.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/extension/core_feature.h"
#include "core/io/fields/number_walk.h"
#include "core/scenario/json_paths.h"
#include "core/scenario/key_group.h"
#include "core/scenario/scenario_fields.h"
#include "core/scenario/workload/logged_values.h"
#include "sim/real/kernels/kernel.h"

namespace loom {

namespace {

// A search without a new value does not modify the file.
std::vector<FoundNumber> searchNumbers(const ScenarioFile& file, NumberSearch search) {
    auto& members = const_cast<ScenarioFile&>(file);
    const NumberWalk root(search);
    root.fields([&](Fields& f) { describeScenarioFile(f, members); });
    root.in("real.kernel", Text("Real run")).parameters(members.real.kernel, kernelRegistry());
    // The walk knows only the released names of keys.
    if (std::string released = canonicalPath(search.wanted); search.found.empty() && released != search.wanted) {
        search.wanted = std::move(released);
        return searchNumbers(file, std::move(search));
    }
    return std::move(search.found);
}

ScenarioNumber shownNumber(const FoundNumber& number) {
    QStringList owners = messageTexts(number.owners);
    owners.removeAll(QString());
    const QString title = messageText(number.title);
    const QString name = owners.isEmpty() ? title : labelled(listed(owners), title);
    const std::string owner = number.path.substr(0, number.path.rfind('.'));
    return {number.path,  name,         number.help.empty() ? QString() : registryText(number.help),
            number.range, number.value, owner == "platform" || owner == "system" ? title : name};
}

// Lists show first what people vary most, and else keep the order of the file.
std::size_t placeAmongNumbers(const FoundNumber& number) {
    static const std::vector<std::string_view> keys = [] {
        Listing<std::string_view> all({"platform.links",   "platform",   "workload", "additions", "queues",         "users",
                                       "failures.random.", "failures",   "retry",    "copies",    "checksums",      "shedding",
                                       "giveUp",           "savePoints", "system",   "scheduler", "secondAttempts", "viewDelay",
                                       "information",      "network",    "compute",  "until"});
        Listing<KeyGroup<ScenarioFile>> groups;
        callEach(coreFeatures(), &CoreFeature::addScenarioKeys, groups);
        // The shared groups of keys are not in this list, so some names that the features follow are missing.
        for (const auto& group : groups.ordered([](const auto& each) { return each.name; }, false))
            if (group.slidersAfter != nullptr) all.add(group.slidersAfter, {group.name});
        return all.ordered([](std::string_view key) { return key; });
    }();
    const auto first = ranges::find_if(keys, [&](std::string_view key) { return number.path.starts_with(key); });
    return static_cast<std::size_t>(first - keys.begin());
}

}  // namespace

std::vector<ScenarioNumber> scenarioNumbers(const ScenarioFile& file) {
    std::vector<FoundNumber> found = searchNumbers(file, {});
    stableSort(found, {}, placeAmongNumbers);
    std::vector<ScenarioNumber> numbers(found.size());
    std::ranges::transform(found, numbers.begin(), shownNumber);
    return numbers;
}

std::optional<ScenarioNumber> findNumber(const ScenarioFile& file, const std::string& path) {
    if (path.empty()) return std::nullopt;
    const std::vector<FoundNumber> found = searchNumbers(file, {path});
    return found.empty() ? std::nullopt : std::optional(shownNumber(found.front()));
}

bool setNumber(ScenarioFile& file, const std::string& path, std::optional<double> value) {
    if (const std::optional<Setting> logged = loggedValueToKeep(file, {path, value ? exactNumber(*value) : "null"}))
        searchNumbers(file, {logged->path, true, std::strtod(logged->value.c_str(), nullptr)});
    return !path.empty() && !searchNumbers(file, {path, true, value}).empty();
}

}  // namespace loom

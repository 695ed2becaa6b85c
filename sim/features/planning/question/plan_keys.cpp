#include "sim/features/planning/question/plan_keys.h"

#include <algorithm>
#include <cmath>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/import/assumptions.h"
#include "core/systems/system.h"
#include "sim/features/studies/study/system_comparison.h"

namespace loom {

std::string withGoalAt(std::string_view goals, std::size_t index, const std::string& goal) {
    std::vector<std::string> all = splitAtSemicolons(goals);
    all.resize(std::max(all.size(), index + 1));
    all[index] = goal;
    std::erase(all, std::string());
    return joinTexts(all, "; ");
}

std::vector<std::string> splitAtSemicolons(std::string_view text) {
    std::vector<std::string> parts = splitList(plainTyped(text), ';');
    std::erase(parts, "");
    return parts;
}

Result<Axis> parsePlanAxis(std::string_view text) {
    Result<Axis> axis = parseAxis(text);
    for (const char* word : {"nodes", "cores", "memory", "speed", "bandwidth", "mttf", "mttr"})
        if (axis && axis->path == word) axis->path.insert(0, "cluster.");
    for (const DemandKey& key : kDemandKeys)
        if (axis && axis->path == key.name) axis->path.insert(0, "workload.assume.");
    return axis;
}

std::string axisText(const std::string& path, const std::vector<std::string>& values) {
    return path + "=" + joinTexts(values, ",");
}

PlanPoint changedPoint(PlanPoint point, const PlanPoint& changes) {
    for (const Setting& change : changes) {
        const auto same = ranges::find(point, change.path, &Setting::path);
        if (same == point.end())
            point.push_back(change);
        else
            same->value = change.value;
    }
    return point;
}

double quantityAt(const PlanPoint& point, std::string_view path, Dimension dimension, double otherwise) {
    const auto found = ranges::find(point, path, &Setting::path);
    if (found == point.end()) return otherwise;
    const Result<double> value = parseQuantity(found->value, dimension);
    return value ? *value : otherwise;
}

std::string settingText(double value) { return formatNumber(value, 12); }

double settingNumber(const std::string& text) {
    const Result<double> number = parseQuantity(text, Dimension::number);
    return number ? *number : std::nan("");
}

bool keptDefaultAsCost(const PlanKeys& plan) {
    if (!plan.contains("version") || !plan.contains("minimise") || plan.at("minimise") != kPlanCost) return false;
    const std::string& version = plan.at("version");
    return version == "1.9.0" || version.starts_with("1.9.0 (39a9e016");  // a build from git names its commit
}

bool asksPeople(const ScenarioFile& file) {
    const System* system = file.system ? findSystem(file.system->name) : nullptr;
    return system != nullptr && employsPeople(system->family);
}

}  // namespace loom

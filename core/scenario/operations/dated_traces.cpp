#include "core/scenario/operations/dated_traces.h"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"
#include "core/extension/core_feature.h"
#include "core/import/importer.h"
#include "core/io/fields/json_values.h"

namespace loom {

namespace {

constexpr std::size_t kMaxStepsOfTrace = 200'000;

// Calls visit(key, value) for the curves of a sheet of prices or of power.
template <class Sheet, class Visit>
void forEachCurveOfSheet(Sheet& sheet, Visit visit) {
    const auto look = [&](Sheet& object, const char* key) {
        if (object.is_object() && object.contains(key)) visit(key, object[key]);
    };
    look(sheet, "electricity");
    look(sheet, "carbon");
    if (sheet.is_object() && sheet.contains("nodes") && sheet["nodes"].is_array())
        for (Sheet& row : sheet["nodes"]) look(row, "carbon");
}

Result<Json> readTraceFile(const std::string& path, const std::string& column, bool isPrice) {
    const auto traceOfSheet = findHook(coreFeatures(), &CoreFeature::traceOfSheet);
    if (traceOfSheet == nullptr) return failure("this program reads no tables");
    const Result<std::string> text = readContent(path, {.bytes = 64U << 20});
    const Result<std::map<double, double>> values = text ? traceOfSheet(*text, column, isPrice) : text.error();
    if (!values) return values.error();
    // The object's own insertion would search all keys for each new one.
    Json::object_t steps;
    steps.reserve(values->size());
    for (const auto& [time, value] : *values) steps.emplace_back(formatWallTime({time, true}), value);
    return Json(std::move(steps));
}

std::vector<DayCurve*> tracesOfTariff(Tariff& tariff) {
    std::vector<DayCurve*> curves;
    if (tariff.prices) curves.push_back(&tariff.prices->electricity);
    if (tariff.power) {
        curves.push_back(&tariff.power->carbon);
        for (NodePower& row : tariff.power->nodes) curves.push_back(&row.carbon);
    }
    ranges::erase_if(curves, [](const DayCurve* curve) { return !curve->begins(); });
    return curves;
}

}  // namespace

Result<DayCurve> readDatedCurve(const Json& value, Result<double> (*readLevel)(const Json&)) {
    if (value.size() < 2 || value.size() > kMaxStepsOfTrace)
        return failure("a trace has 2 to %1 values, not %2", {kMaxStepsOfTrace, value.size()});
    std::map<double, double> levels;
    for (const auto& [key, member] : value.items()) {
        const std::string place = "." + key.substr(0, 80);
        const Result<double> level = readLevel(member);
        if (!level) return errorBelow(place, level.error());
        const Result<WallTime> from = parseWallTime(key);
        if (!from || !from->dated) return failureAt(place, "expected a date and a time, such as 2026-03-02 22:00");
        if (!levels.emplace(from->seconds, *level).second) return failureAt(place, "this time is given twice");
    }
    std::vector<DayCurve::Step> steps;
    steps.reserve(levels.size());
    for (const auto& [from, level] : levels) steps.push_back({from, level});
    return DayCurve::ofTrace(std::move(steps));
}

bool namesTraceFile(const Json& value) {
    const std::string name = value.is_string() ? lowerCase(value.get_ref<const std::string&>()) : std::string();
    return name.ends_with(".csv") || name.contains(".csv#");
}

// The path and the column, which may be empty.
static std::pair<std::string, std::string> placeOfTrace(const Json& value, const std::string& folder) {
    const std::string name = value.get<std::string>();
    const std::size_t mark = lowerCase(name).find(".csv#");
    const bool hasColumn = mark != std::string::npos;
    return {(std::filesystem::path(folder) / (hasColumn ? name.substr(0, mark + 4) : name)).string(),
            hasColumn ? name.substr(mark + 5) : ""};
}

std::vector<std::string> traceFilesOf(const Json& sheet, const std::string& folder) {
    std::vector<std::string> paths;
    forEachCurveOfSheet(sheet, [&](std::string_view, const Json& value) {
        if (namesTraceFile(value)) paths.push_back(placeOfTrace(value, folder).first);
    });
    return paths;
}

Status inlineTraceFiles(Json& sheet, const std::string& folder) {
    Status status = Done{};
    forEachCurveOfSheet(sheet, [&](std::string_view key, Json& value) {
        if (!status || !namesTraceFile(value)) return;
        const auto [path, column] = placeOfTrace(value, folder);
        Result<Json> steps = readTraceFile(path, column, key == "electricity");
        if (steps)
            value = std::move(*steps);
        else
            status = steps.error().in(path);
    });
    return status;
}

Messages warningsOfDayLists(const Json& sheet) {
    Messages warnings;
    forEachCurveOfSheet(sheet, [&](const char* key, const Json& value) {
        if (!value.is_array()) return;
        const double step = kSecondsInDay / static_cast<double>(value.size());
        const bool isUsualStep = std::fmod(step, kSecondsInHour) == 0 || step == 1800 || step == 900 || step == 300 || step == 60;
        if (!isUsualStep)
            addOnce(warnings, Message("the %1 values of '%2' divide one day, so each holds for %3; a longer trace needs dates",
                                      {value.size(), key, formatDuration(step)}));
    });
    return warnings;
}

Message traceRepeatsText(double seconds) {
    return Message("a trace of carbon or electricity ends after %1, before the run does, and then repeats",
                   {formatDuration(seconds)});
}

Status alignTraces(Tariff& tariff, std::optional<WallTime> begins) {
    const std::vector<DayCurve*> traces = tracesOfTariff(tariff);
    WallTime start = begins.value_or(WallTime{});
    for (const DayCurve* trace : traces)
        if (const WallTime first = trace->begins().value_or(start); !begins && (!start.dated || first.seconds > start.seconds))
            start = first;
    tariff.clock = start.secondsOfDay();
    for (DayCurve* trace : traces) {
        const WallTime first = trace->begins().value_or(start), end = first.plus(trace->period());
        if (!start.dated || start.seconds < first.seconds || start.seconds >= end.seconds)
            return failureAt(
                "begins", "the run starts at %1, but a trace of carbon or electricity lasts from %2 to %3; set a date within it",
                {formatWallTime(start), formatWallTime(first), formatWallTime(end)});
        trace->countFrom(start.plus(-tariff.clock));
        tariff.tracesEnd = std::min(tariff.tracesEnd.value_or(HUGE_VAL), end.seconds - start.seconds);
    }
    return Done{};
}

}  // namespace loom

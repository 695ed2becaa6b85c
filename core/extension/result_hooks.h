// What a feature adds to the metrics, the report and the formulas of a run.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/function.h"
#include "core/base/result.h"
#include "core/extension/rows.h"

namespace loom {

struct AnswerModel;
struct Features;
class LawTable;
struct MeasureDef;
enum class RecordDetail : std::uint8_t;
struct Run;
class RunMeasures;
struct RunSection;
struct Scenario;
struct ScenarioFile;
struct ShortcomingRule;

// Is shown the metric PART.NAME of a run, which may lack a value for it.
using MetricVisitor = Function<void(const std::string& part, const MeasureDef&, std::optional<double>)>;

struct ResultHooks {
    // Rows of measureTable(), listed by name. A new metric needs no other hook.
    void (*addMetrics)(Listing<MeasureDef>&) = nullptr;
    // Metrics whose names begin with a word of the user, such as "api.burnRate".
    void (*addPartMetrics)(const RunMeasures&, const MetricVisitor&) = nullptr;
    // The metrics that a program, an alert or another part of that name may have. A * in a metric's name stands for any letters.
    std::optional<std::vector<MeasureDef>> (*metricsOfPart)(const Scenario&, const std::string& part) = nullptr;
    // The value of a metric that is a function in the user's file, "FILE.py" or "FILE.py:NAME".
    Result<double> (*readScriptedMetric)(const Run&, const std::string& name) = nullptr;
    // The least detail of records for the metric. An answer takes the place of MeasureDef::detail.
    std::optional<RecordDetail> (*detailToMeasure)(const Scenario&, std::string_view metric) = nullptr;
    // The scenario without the feature's constraints. It is simulated first, so that metrics can tell what they cost.
    std::optional<ScenarioFile> (*baselineOf)(const Scenario&) = nullptr;

    // Rows of runSections(), listed by key.
    void (*addSections)(Listing<RunSection>&) = nullptr;

    // Formulas that say something about the scenario. They follow those of the speed-up.
    void (*addLaws)(const Scenario&, const Features& ignoredByLaws, LawTable&) = nullptr;
    // The time in s from a crash until the scenario's failure detector suspects the node, by formula.
    std::optional<double> (*expectedDetectionTime)(const Scenario&) = nullptr;

    // Faults of a run that plans must report, listed by metric.
    void (*addShortcomings)(Listing<ShortcomingRule>&) = nullptr;
    // How formula, simulation and real run of the scenario are compared; null if it is not the feature's.
    const AnswerModel* (*answerModel)(const Scenario&) = nullptr;
};

}  // namespace loom

// The declaration of a metric, its value in a run, and what a formula predicts for it.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "core/base/message.h"

namespace loom {

enum class RecordDetail : std::uint8_t;
class RunMeasures;
struct Scenario;

// A share runs from 0 to 1; a count is a whole number; money is in currencyOfMeasure(); grams are of CO2e.
enum class MeasureUnit : std::uint8_t {
    count,
    number,
    share,
    seconds,
    coreSeconds,
    nodeSeconds,
    bytes,
    perSecond,
    money,
    joules,
    watts,
    grams,
};
// "s", "core s", "B"; empty for pure numbers.
const char* unitSymbol(MeasureUnit unit);

// Which values of a metric rank first. One that only describes the work has `neither`. Only a user's own metric may be
// `unstated`.
enum class Better : std::uint8_t { unstated, less, more, neither };

// Whether a metric is among the `metrics` of JSON output and of saved runs.
enum class MeasureListing : std::uint8_t {
    always,
    heading,     // JSON has it beside `metrics`
    unlessZero,  // saved runs leave out a 0
    forJobs,     // where tasks state release times
    ifAny,       // where it is not 0
    forBills,    // where isBilled()
    forTries,    // where triesMatter()
    onRequest,
};

// Declares a metric of runs, of a system, of a program or of another part of a scenario. It does not own its texts.
struct MeasureDef {
    const char* name = "";
    Text title = {};  // what people call it; only a system's metric needs one
    MeasureUnit unit = MeasureUnit::number;
    Better better = Better::unstated;
    const char* description = "";                                 // for `clusterloom metrics`
    std::optional<double> (*read)(const RunMeasures&) = nullptr;  // of a row of measureTable(); a run may have no value
    MeasureListing listing = MeasureListing::always;
    Text needs = {};  // what a run without a value lacks
    // The least detail at which simulateMeasured() gives the true value. Null: the records of tasks.
    RecordDetail (*detail)(const Scenario&) = nullptr;
    bool needsBaseline = false;     // it reads Run::baselineMakespan or Run::baselineCost
    bool countsFailedRuns = false;  // its mean over seeds includes the runs that failed
    std::string_view alias = {};    // a short word for expressions
    std::string_view ownUnit = {};  // of a number whose unit MeasureUnit lacks, such as "B/s"

    [[nodiscard]] bool isCalled(std::string_view word) const { return word == name || (!word.empty() && word == alias); }
    // What reports write behind a value. That of a share is "%".
    [[nodiscard]] std::string symbol() const;
};
// The metric called `name`, which must be among these.
MeasureDef declarationOf(std::span<const MeasureDef> metrics, std::string_view name);

// A computed value of the metric that is declared under this name.
struct Figure {
    std::string name;
    double value = 0;  // SI base unit
};
// The value of the metric called `name`, if there is one.
std::optional<double> figureValue(std::span<const Figure> figures, std::string_view name);

// A formula's prediction of the metric with the same name.
struct ExpectedFigure {
    Figure figure;
    Message formula;
    std::string source;
    Message note;  // how the scenario departs from the formula's assumptions; may be empty
};
// The prediction of the metric called `name`, or null.
const ExpectedFigure* findExpected(std::span<const ExpectedFigure> laws, std::string_view name);

}  // namespace loom

#include "app/views/whatif/slider_model.h"

#include <algorithm>
#include <cmath>

#include <QCoreApplication>

#include "app/session/document/question_curve.h"
#include "app/session/document/scenario_numbers.h"
#include "app/state/view_extensions.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/results/prediction/save_outlook.h"
#include "core/scenario/failures/failure_keys_readable.h"
#include "core/scenario/workload/workload_sources.h"

namespace loom {

namespace {

constexpr int kStepsPerDoubling = 8;
constexpr int kFactorSteps = 3 * kStepsPerDoubling;  // steps on each side of the factor 1
constexpr int kFailureSteps = 16;

// The right end of a slider that begins at 0.
double typicalHigh(Dimension dimension, double seconds) {
    if (dimension == Dimension::time) return seconds;
    return dimension == Dimension::number ? 16 : 1e11;
}

std::vector<double> stopsAround(std::optional<double> origin, const NumberRange& range, double seconds) {
    const double from = origin.value_or(0);
    std::vector<double> stops;
    if (range.whole && std::abs(from) <= 64) {
        for (int i = 0; i <= std::max(16, 4 * static_cast<int>(from)); ++i) stops.push_back(i);
    } else if (range.dimension == Dimension::number && range.high <= 1) {
        for (int i = 0; i <= 100; ++i) stops.push_back(i / 100.0);
    } else if (range.low < 0) {
        for (int i = -10; i <= 10; ++i) stops.push_back(from + i * std::max(1.0, twoDigits(std::abs(from) / 5)));
    } else if (from > 0) {
        for (int i = 1; i <= kFactorSteps; ++i)
            for (const double side : {-1.0, 1.0}) stops.push_back(twoDigits(from * std::exp2(side * i / kStepsPerDoubling)));
    } else {
        for (int i = 0; i < 2 * kFactorSteps; ++i)
            stops.push_back(twoDigits(typicalHigh(range.dimension, seconds) * std::exp2(-i / 4.0)));
    }
    for (double& stop : stops) stop = std::clamp(range.whole ? std::round(stop) : stop, range.low, range.high);
    stops.push_back(origin.value_or(kUnsetNumber));
    stableSort(stops);
    stops.erase(std::unique(stops.begin(), stops.end()), stops.end());
    return stops;
}

// Adds a stop at the value, and those around it that lie beyond the slider's ends.
void extendStops(SliderState& state, double value) {
    const double low = state.stops[state.stops.front() == kUnsetNumber && state.stops.size() > 1 ? 1 : 0],
                 high = state.stops.back();
    for (const double stop : stopsAround(value, state.range, 0))
        if (stop == value || stop < low || stop > high) state.stops.push_back(stop);
    stableSort(state.stops);
    state.stops.erase(std::unique(state.stops.begin(), state.stops.end()), state.stops.end());
}

// The slider stops at each value of the question, and ends at the outermost ones.
void spanQuestionValues(SliderState& state, const std::vector<double>& values) {
    for (const double value : values) extendStops(state, value);
    if (values.size() > 1)
        ranges::erase_if(state.stops, [&](double stop) { return stop < values.front() || stop > values.back(); });
}

struct SliderText {
    Q_DECLARE_TR_FUNCTIONS(SliderText)

public:
    static SliderState limited(SliderState state, WhatIfLimits::Why why) {
        using Why = WhatIfLimits::Why;
        if (why == Why::platformFile) state.help = tr("The cluster comes from a file; this cannot be changed here.");
        if (why == Why::noNodesParameter) state.help = tr("This kind of cluster has no single number of nodes.");
        if (why == Why::noBandwidth) state.help = tr("This kind of cluster has no bandwidth to change.");
        if (why != Why::works) state.stops.clear();
        return state;
    }

    static SliderState factor(const QString& name, const QString& help, double value) {
        const NumberRange range{Dimension::number, 1e-6, 1e6};
        return {name, help, range, value, {}, stopsAround(1, range, 0), -kFactorSteps};
    }

    static SliderState overlay(const std::string& key, const Model& model, double seconds) {
        const WhatIfLimits limits = whatIfLimits(*model.file);
        const WhatIf& now = model.whatIf;
        if (key == "bandwidth")
            return limited(factor(tr("Bandwidth ×"), tr("Multiplies the bandwidth of every link"), now.bandwidthFactor),
                           limits.bandwidthWhy);
        if (key == "cost")
            return limited(factor(tr("Task cost ×"), tr("Multiplies the duration of every task"), now.costFactor),
                           limits.costWhy);
        if (key == "nodes") {
            SliderState state{limits.perRack ? tr("Nodes in a rack") : tr("Nodes"), tr("How many nodes compute"), kCountRange,
                              static_cast<double>(now.nodes.value_or(limits.nodes))};
            state.range.high =
                std::holds_alternative<Spec>(model.file->platform) ? std::max(limits.maxNodes, 1024u) : limits.maxNodes;
            state.firstPosition = 1;
            const std::uint32_t step = 1 + limits.maxNodes / 1024;
            for (std::uint32_t nodes = 1; nodes < limits.maxNodes; nodes += step) state.stops.push_back(nodes);
            state.stops.push_back(limits.maxNodes);
            return limited(state, limits.nodesWhy);
        }
        SliderState state{tr("A node fails every"),
                          tr("Mean time to failure (MTTF) of every node; a repair takes a tenth of that"),
                          kPositiveTime,
                          now.meanTimeToFailure > 0 ? now.meanTimeToFailure : kUnsetNumber,
                          tr("never"),
                          {kUnsetNumber}};
        // At position p a node is expected to fail p / 4 times during the run.
        for (int position = 1; position <= kFailureSteps; ++position) state.stops.push_back(twoDigits(seconds * 4 / position));
        return state;
    }
};

bool hasLeftOrigin(const ChosenSlider& slider, const ScenarioFile& file) {
    const std::optional<ScenarioNumber> number = findNumber(file, slider.key);
    return number && number->value != slider.origin;
}

// The checkpoint rule of the latest scenario in the history that states no interval.
SaveRule lastSaveRule(const Document& document) {
    SaveRule rule = SaveRule::fixed;
    for (const DocumentChange& change : document.changes())
        if (const CheckpointSpec& save = change.before.file->savePoints.save; save.every == 0) rule = save.rule;
    return rule;
}

}  // namespace

SliderState sliderState(const ChosenSlider& slider, const Document& document, double seconds) {
    if (ranges::count(kOverlaySliders, slider.key) > 0) return SliderText::overlay(slider.key, document.model(), seconds);
    const std::optional<ScenarioNumber> number = findNumber(*document.effective(), slider.key);
    if (!number) return {toQString(slider.key), SliderText::tr("The scenario no longer has this number.")};
    const SaveRule rule = slider.key == kSaveIntervalSlider ? document.effective()->savePoints.save.rule : SaveRule::fixed;
    const QString unset = rule == SaveRule::fixed ? SliderText::tr("not set") : rule == SaveRule::young ? "Young" : "Daly";
    SliderState state{number->name,
                      number->help.isEmpty() ? toQString(slider.key) : number->help,
                      number->range,
                      number->value.value_or(kUnsetNumber),
                      slider.origin && number->value ? QString() : unset,
                      stopsAround(slider.origin, number->range, seconds)};
    if (const std::optional<ScenarioQuestion>& question = document.effective()->question;
        question && question->slider == slider.key)
        spanQuestionValues(state, questionValues(*document.effective()));
    return state;
}

void markBestInterval(SliderState& state, const SaveOutlook& outlook) {
    if (!(outlook.best > 0) || !std::isfinite(outlook.best) || state.stops.empty()) return;
    state.best = std::clamp(twoDigits(outlook.best), state.range.low, state.range.high);
    state.bestHelp = SliderText::tr("By the formula, with a failure every %1. Young's interval is %2, Daly's %3.")
                         .arg(briefSeconds(outlook.mtbf), briefSeconds(outlook.young), briefSeconds(outlook.daly));
    extendStops(state, *state.best);
}

std::vector<std::string> failureSliderKeys(const ScenarioFile& file) {
    if (file.failures.empty()) return {};
    std::vector<std::string> keys{file.failures.random.empty() ? "failure" : "failures.random.0.mttf"};
    if (!hasNoTasks(file) && !file.system) keys.insert(keys.end(), {"copies.count", kSaveIntervalSlider});
    if (file.savePoints.save.isOn()) keys.emplace_back("savePoints.cost");
    callEach(viewExtensions(), &ViewExtensions::addFailureSliders, file, keys);
    return keys;
}

Model withSliderAt(const Document& document, const std::string& key, double value) {
    Model model = document.model();
    if (key == "nodes") {
        model.whatIf.nodes = static_cast<std::uint32_t>(value);
        if (model.whatIf.nodes == whatIfLimits(*model.file).nodes) model.whatIf.nodes.reset();
    } else if (key == "bandwidth") {
        model.whatIf.bandwidthFactor = value;
    } else if (key == "cost") {
        model.whatIf.costFactor = value;
    } else if (key == "failure") {
        model.whatIf.meanTimeToFailure = std::max(value, 0.0);
    } else {
        const std::optional<ScenarioNumber> below = findNumber(*model.file, key), shown = findNumber(*document.effective(), key);
        if (!shown || shown->value == numberOrUnset(value)) return model;
        // An overlay on this number is first written into the file, so that the slider shows the effective value.
        if (!below || below->value != shown->value || below->name != shown->name) model = {document.effective(), {}};
        auto file = std::make_shared<ScenarioFile>(*model.file);
        setNumber(*file, key, numberOrUnset(value));
        if (!checkFailureKeysReadable(*file)) return document.model();
        model.file = std::move(file);
    }
    return model;
}

bool anySliderMoved(const Document& document) {
    const Model& model = document.model();
    return !model.whatIf.neutral() ||
           ranges::any_of(document.sliders(), [&](const ChosenSlider& slider) { return hasLeftOrigin(slider, *model.file); });
}

Model withSlidersReset(const Document& document) {
    std::shared_ptr<ScenarioFile> file;
    // Sliders are reset in reverse order, because a later one's number may exist only through an earlier one.
    for (const ChosenSlider& slider : std::vector(document.sliders().rbegin(), document.sliders().rend())) {
        if (!hasLeftOrigin(slider, *document.model().file)) continue;
        if (!file) file = std::make_shared<ScenarioFile>(*document.model().file);
        setNumber(*file, slider.key, slider.origin);
        // Without an explicit interval, the scenario used a formula's interval or no checkpoints.
        if (slider.key == kSaveIntervalSlider && !slider.origin) file->savePoints.save.rule = lastSaveRule(document);
    }
    return {file ? file : document.model().file, {}};
}

}  // namespace loom

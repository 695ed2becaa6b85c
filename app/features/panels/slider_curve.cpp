#include "app/features/panels/slider_curve.h"

#include <algorithm>
#include <utility>

#include <QPainter>

#include "app/frame/view_hooks.h"
#include "app/session/studio/studio.h"
#include "app/text/run_messages.h"
#include "app/views/canvas/box_painting.h"
#include "core/results/measures/measures.h"
#include "sim/session/session.h"

namespace loom {

namespace {

constexpr std::size_t kSweptStops = 9, kMostSweptRecords = 100'000;
constexpr double kLongestSweptRun = 1000;  // times the run on show

std::size_t sweptStop(std::size_t index, std::size_t swept, std::size_t stops) { return index * (stops - 1) / (swept - 1); }

bool suitsCurves(const Run& run) {
    const Scenario& scenario = *run.scenario;
    return run.world == WorldKind::simulated && run.trace->size() <= kMostSweptRecords && scenario.graph->taskCount() > 0 &&
           scenario.file.programs.empty() && !scenario.file.question && !hasKeyMeasures(scenario);
}

Result<double> resultAlongSlider(const ScenarioPtr& scenario, const Progress& progress) {
    RunControl control;
    control.progress.isPartOf(progress);
    if (!isOfJobs(*scenario)) return makespanOf(scenario, control);
    const Result<RunPtr> run = simulate(scenario, control, {}, RecordDetail::full, Baseline::skipped);
    if (!run) return run.error();
    if (!(*run)->complete()) return failure((*run)->failure);
    const Result<MeasureValue> wait = RunMeasures(**run).value("mean(wait)");
    return wait ? Result<double>(wait->value) : wait.error();
}

// The curve ends where the slider makes too many tasks. Frequent failures could keep a run going for ever, so it has a limit.
std::vector<SliderCurve::Point> sweepModels(const std::vector<Model>& models, std::size_t stops, const Run& shown,
                                            const Progress& progress) {
    std::vector<SliderCurve::Point> points;
    for (std::size_t i = 0; i < models.size() && !progress.cancelled(); ++i) {
        ScenarioFile file = *Document::effectiveOf(models[i]);
        file.until = std::min(file.until, Time::fromSeconds(kLongestSweptRun * shown.trace->end().seconds()));
        const Result<ScenarioPtr> scenario = resolveScenario(std::move(file), *shown.scenario);
        if (!scenario) continue;
        if ((*scenario)->graph->taskCount() > kMostSweptRecords / 2) break;
        if (const Result<double> seconds = resultAlongSlider(*scenario, progress))
            points.push_back(
                {static_cast<double>(sweptStop(i, models.size(), stops)) / static_cast<double>(stops - 1), *seconds});
    }
    return points;
}

}  // namespace

SliderCurve::SliderCurve(Studio* studio, std::string key)
    : studio_(studio), key_(std::move(key)), job_([this](std::vector<Point> points) {
          points_ = std::move(points);
          update();
      }) {
    setMinimumHeight(2 * fontMetrics().height() + 4);
    ViewHooks::attach(this, {.isBusy = [this] { return job_.busy(); }, .finish = [this] { job_.wait(); }});
}

void SliderCurve::follow(const SliderState& state) {
    stops_ = state.stops;
    // Until the document has its run, the curve stays as it is.
    if (const RunEntry* entry = studio_->runs().byModel(studio_->document().model())) setVisible(suitsCurves(*entry->run));
    if (isVisible()) sweep();
}

void SliderCurve::showEvent(QShowEvent* /*event*/) { sweep(); }

void SliderCurve::hideEvent(QHideEvent* /*event*/) {
    swept_.clear();
    if (job_.busy()) job_.request([](const Progress*) { return std::vector<Point>(); }, true);
}

// A move of the slider itself gives the same models, so its curve stays.
void SliderCurve::sweep() {
    const RunEntry* entry = studio_->runs().byModel(studio_->document().model());
    if (entry == nullptr || !suitsCurves(*entry->run)) return;
    const std::size_t count = stops_.size() < 2 ? 0 : std::min(kSweptStops, stops_.size());
    std::vector<Model> models;
    models.reserve(count);
    for (std::size_t i = 0; i < count; ++i)
        models.push_back(withSliderAt(studio_->document(), key_, stops_[sweptStop(i, count, stops_.size())]));
    const auto isSame = [](const Model& a, const Model& b) {
        return a.whatIf == b.whatIf && (a.file == b.file || *a.file == *b.file);
    };
    if (std::ranges::equal(models, swept_, isSame)) return;
    swept_ = models;
    const RunPtr shown = entry->run;
    setToolTip(isOfJobs(*shown->scenario) ? tr("The mean wait along the slider") : tr("The makespan along the slider"));
    setAccessibleName(toolTip());
    job_.request([models, shown,
                  stops = stops_.size()](const Progress* progress) { return sweepModels(models, stops, *shown, *progress); },
                 true);
}

// The axis begins at zero, so a flat curve means that the slider hardly matters.
void SliderCurve::paintEvent(QPaintEvent* /*event*/) {
    if (points_.size() < 2) return;
    picture::Drawing out(fromQt(QRectF(rect())), shapes_.useFont(detailFontOf(font()), {}));
    const double line = out.lineHeight(), longest = std::ranges::max(points_, {}, &Point::seconds).seconds;
    picture::Rect plot = out.bounds().inset(7, 1);  // as the handle of the slider
    const picture::Rect labels = plot.takeBottom(line);
    picture::Path curve;
    for (const Point& point : points_)
        curve.push_back({plot.x + plot.w * point.place, plot.bottom() - (longest > 0 ? plot.h * point.seconds / longest : 0)});
    out.line({{plot.x, plot.bottom()}, {plot.right(), plot.bottom()}}, {picture::Ink::border});
    out.line(curve, {picture::Ink::accent, 2});
    for (const std::size_t index : {std::size_t{0}, points_.size() - 1, points_.size() / 2}) {
        const std::string text = briefSeconds(points_[index].seconds).toStdString();
        const double width = out.widthOf(text) + 4;
        out.text({std::max(labels.x, std::min(curve[index].x - width / 2, labels.right() - width)), labels.y, width, line}, text,
                 {picture::Ink::muted, 0.5});
    }
    QPainter painter(this);
    shapes_.paint(painter, out);
}

}  // namespace loom

#include "app/features/services/remedies_view.h"

#include <algorithm>
#include <utility>

#include <QPainter>

#include "app/session/studio/studio.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "app/views/canvas/box_painting.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/services/service_laws.h"
#include "core/features/services/workload/service_fields.h"
#include "core/scenario/cluster/cluster_settings.h"
#include "core/scenario/cluster/measured_cluster.h"
#include "sim/session/session.h"

namespace loom {

namespace {

using ServiceRemedy = RemediesView::Remedy;

// A default cluster would follow the load.
Result<ScenarioFile> changedService(const ScenarioFile& file, std::vector<Setting> settings) {
    const ScenarioVariation variation(file);
    Result<ScenarioFile> changed = variation.with(settings);
    if (!changed || ranges::count(settings, kClusterNodes, &Setting::path) > 0 || changed->platform == file.platform)
        return changed;
    const Result<MeasuredCluster>& before = variation.cluster(nullptr);
    if (!before) return before.error();
    settings = {{kClusterNodes, std::to_string(before->measures.nodes)}};
    return ScenarioVariation(*changed).with(settings);
}

std::vector<ServiceRemedy> remediesOfService(const Scenario& scenario) {
    constexpr double kShorter = 0.8;
    const ServicePlan& plan = *servicePlanIn(scenario);
    std::vector<ServiceRemedy> all{{Text("Twice the instances"), {{kClusterNodes, std::to_string(2 * plan.instancesOf(0))}}}};
    const std::size_t limit = bottleneckOf(plan).tier;
    const ServiceTier& tier = plan.job->tiers[limit];
    const ServicePaths paths(scenario.file);
    const std::uint32_t more = tier.workers + (tier.workers + 1) / 2;
    all.push_back({Message("%1 workers in %2", {more, tier.name}), {{paths.ofTier(limit, "workers"), std::to_string(more)}}});
    ServiceRemedy faster{Message("Steps of %1 20 % shorter", {tier.name})};
    for (std::size_t s = 0; s < tier.steps.size() && plan.job->requests.empty(); ++s)
        for (const auto& [key, time] :
             {std::pair("time", tier.steps[s].time), {"p50", tier.steps[s].p50}, {"p99", tier.steps[s].p99}})
            if (time) faster.settings.push_back({paths.ofStep(limit, s, key), formatQuantity(kShorter * *time, Dimension::time)});
    if (!faster.settings.empty()) all.push_back(std::move(faster));
    if (plan.instancesOf(0) > 1 && plan.script.empty() && plan.policy.balancer != BalancerPolicy::oneQueue) {
        const char* other = plan.policy.balancer == BalancerPolicy::leastConnections ? "one-queue" : "least-connections";
        all.push_back({Message("Balancer %1", {other}), {{"system.balancer", other}}});
    }
    if (plan.policy.retries > 0) all.push_back({Text("No retries"), {{"system.retries", "0"}}});
    return all;
}

void takeFiguresOfService(const Run& run, ServiceRemedy& remedy) {
    remedy.latency = figureValue(run.systemFigures, "p99Latency").value_or(0);
    remedy.errorRate = figureValue(run.systemFigures, "errorRate").value_or(0);
}

// Many failed requests count first, as the latency leaves them out.
std::pair<double, double> rankOfRemedy(const ServiceRemedy& remedy) {
    return {std::floor(20 * remedy.errorRate), remedy.latency};
}

std::vector<ServiceRemedy> simulatedRemedies(const Scenario& scenario, RunControl& control) {
    std::vector<ServiceRemedy> all;
    for (ServiceRemedy& remedy : remediesOfService(scenario)) {
        Result<ScenarioFile> file = changedService(scenario.file, remedy.settings);
        const Result<ScenarioPtr> changed = file ? resolveScenario(std::move(*file), scenario) : file.error();
        const Result<RunPtr> run =
            changed ? simulate(*changed, control, {}, RecordDetail::none, Baseline::skipped) : changed.error();
        if (!run || !(*run)->complete()) continue;
        takeFiguresOfService(**run, remedy);
        all.push_back(std::move(remedy));
    }
    stableSort(all, {}, rankOfRemedy);
    return all;
}

Message figuresOfRemedy(const ServiceRemedy& remedy) {
    return Message("%1%select{|, %3 fail}2", {picture::roundedQuantity(remedy.latency, Dimension::time), remedy.errorRate > 0,
                                              picture::roundedPercent(remedy.errorRate)});
}

}  // namespace

void editService(Studio& studio, const Message& what, std::vector<Setting> settings) {
    Result<ScenarioFile> file = changedService(*studio.document().effective(), std::move(settings));
    if (file)
        studio.edit({std::make_shared<const ScenarioFile>(std::move(*file)), {}}, messageText(what), studio.newDrag());
    else
        emit studio.failed(errorText(file.error()));
}

RemediesView::RemediesView(Studio* studio) : studio_(studio) {
    setObjectName(QStringLiteral("remediesView"));
    setAccessibleName(tr("What would help"));
    connect(studio, &Studio::digestChanged, this, &RemediesView::followRun);
    connect(&studio->view(), &ViewState::runChanged, this, &RemediesView::followRun);
}

void RemediesView::followRun() {
    // A run enters the list when it has ended.
    const RunPtr run = studio_->runs().byRun(studio_->view().run()) != nullptr ? studio_->view().run() : nullptr;
    if (run && run == run_.lock()) return;
    job_.cancel();
    remedies_.clear();
    selectTwinRow(-1);
    run_ = isVisible() && run && run->complete() && run->world == WorldKind::simulated && servicePlanIn(*run->scenario) != nullptr
               ? run
               : nullptr;
    if (run_.expired()) return;
    takeFiguresOfService(*run, own_);
    job_.compute([this, scenario = run->scenario](RunControl& control, const BackgroundJob::Post&) -> BackgroundJob::Action {
        return [this, found = simulatedRemedies(*scenario, control)] {
            remedies_ = found;
            contentChanged();
        };
    });
}

QRectF RemediesView::placeOf(int row, const QRect& area) const {
    const double line = fontMetrics().height(), top = area.top() + 1.7 * line;
    const double height = std::min(2.6 * line, (area.bottom() - 4 - top) / std::max(1, twinRowCount()));
    return row < 0 || row >= twinRowCount() ? QRectF()
                                            : QRectF(area.left() + 8, top + row * height, area.width() - 16, height - 3);
}

void RemediesView::paintVector(QPainter& painter, const QRect& target) {
    using picture::Ink;
    paintEmptyCanvas(painter, target, busy() ? tr("Simulating changes…") : QString());
    if (remedies_.empty()) return;
    picture::Drawing out(fromQt(QRectF(target)), shapes_.useFont(detailFontOf(font()), {}));
    const picture::Rect heading = out.bounds().inset(8, 4).takeTop(1.3 * out.lineHeight());
    out.text(heading, tr("What would help").toStdString(), {.bold = true});
    out.text(heading, Message("p99 of the whole run: %1", {figuresOfRemedy(own_)}), {Ink::muted, 1});
    const double longest = std::max({1e-12, own_.latency, std::ranges::max(remedies_, {}, &Remedy::latency).latency});
    for (int row = 0; const Remedy& remedy : remedies_) {
        picture::Rect place = fromQt(placeOf(row++, target));
        const bool helps = rankOfRemedy(remedy) < rankOfRemedy({{}, {}, 0.9 * own_.latency, own_.errorRate});
        out.box(place, {Ink::panel}, {Ink::border}, 4);
        place = place.inset(6, 0);
        const picture::Rect bar = place.takeBottom(std::max(0.0, std::min(9.0, place.h - out.lineHeight())));
        out.box({bar.x, bar.y, bar.w * remedy.latency / longest, bar.h / 2}, {helps ? Ink::done : Ink::border}, {}, 2);
        out.text(place, figuresOfRemedy(remedy), {helps ? Ink::done : Ink::muted, 1, helps});
        out.text(place, remedy.what);
    }
    shapes_.paint(painter, out);
}

void RemediesView::paintCanvas(QPainter& painter) {
    paintVector(painter, rect());
    if (row_ >= 0) paintEmphasis(painter, twinRect(row_), Emphasis::selected);
}

int RemediesView::rowAt(QPointF position) const {
    int row = twinRowCount() - 1;
    while (row >= 0 && !twinRect(row).contains(position)) --row;
    return row;
}

void RemediesView::clicked(const CanvasPointer& pointer) {
    selectTwinRow(rowAt(pointer.position));
    openSelected();
}

bool RemediesView::openSelected() {
    if (row_ < 0) return false;
    const Remedy chosen = remedies_[static_cast<std::size_t>(row_)];
    editService(*studio_, chosen.what, chosen.settings);
    return true;
}

QString RemediesView::tipAt(QPointF position) const { return rowAt(position) < 0 ? QString() : tr("Click to try it."); }

QList<TwinColumn> RemediesView::twinColumns() const { return {{tr("Change")}, {tr("p99 latency"), QStringLiteral("s")}}; }

TwinCell RemediesView::twinCell(int row, int column) const {
    if (row >= twinRowCount()) return {};
    const Remedy& remedy = remedies_[static_cast<std::size_t>(row)];
    return column == 0 ? TwinCell{messageText(remedy.what)} : TwinCell{messageText(figuresOfRemedy(remedy)), remedy.latency};
}

void RemediesView::selectTwinRow(int row) {
    row_ = row;
    contentChanged();
}

}  // namespace loom

#include "app/features/crowd/accuracy_view.h"

#include <cmath>

#include <QPainter>

#include "app/features/crowd/crowd_frontier.h"
#include "app/features/crowd/crowd_text.h"
#include "app/features/studies/cell_table.h"
#include "app/session/studio/studio.h"
#include "app/state/run_figure.h"
#include "app/style/theme.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "app/views/canvas/box_painting.h"
#include "core/base/ranges.h"
#include "core/systems/system.h"

namespace loom {

AccuracyView::AccuracyView(Studio* studio, QWidget* parent)
    : Canvas(parent), studio_(studio), source_(&studio->part<CrowdFrontier>()) {
    setObjectName(QStringLiteral("accuracyView"));
    setAccessibleName(tr("Accuracy against cost"));
    setAccessibleDescription(tr("A point for each value of the slider; Enter chooses it"));
    connect(source_, &CrowdFrontier::frontierChanged, this, [this] { selectTwinRow(-1); });
    connect(&studio->view(), &ViewState::runChanged, this, &AccuracyView::followRun);
    connect(studio, &Studio::digestChanged, this, &AccuracyView::followRun);
}

bool AccuracyView::computing() const { return source_->busy(); }

void AccuracyView::followRun() {
    const RunPtr& run = studio_->view().run();
    const std::optional<ScenarioNumber> number = source_->number();
    if (isVisible() || !number) source_->request();
    figure_ = {};
    contentChanged();
    if (!number) return;
    figure_ = {.parameter = number->name, .currency = run->scenario->system->currency};
    if (studio_->runs().byRun(run) == nullptr) return;  // the run has not ended
    const std::optional<ScenarioNumber> own = source_->numberIn(run->scenario->file);
    const std::optional<double> cost = systemFigureOf(*run, "cost"), accuracy = systemFigureOf(*run, "accuracy");
    if (own && cost && accuracy) figure_.run = {*own->value, *cost, *accuracy};
}

QString AccuracyView::whyEmpty() const {
    if (figure_.parameter.isEmpty()) return tr("The frontier appears here once a crowd's run has begun.");
    if (!source_->problem().isEmpty()) return source_->problem();
    if (source_->frontier() == nullptr) return tr("Computing the frontier…");
    const std::vector<FrontierPoint>& points = source_->frontier()->points;
    if (ranges::any_of(points, [](const FrontierPoint& point) { return std::isfinite(point.accuracy.mean); })) return {};
    if (!points.empty() && !points.front().failure.empty()) return messageText(points.front().failure);
    return tr("These items have no ground truth, so there is no accuracy to draw.");
}

AccuracyChart AccuracyView::chartIn(QSizeF size) const {
    AccuracyFigure figure = figure_;
    figure.frontier = source_->frontier();
    return {figure, font(), QRectF({}, size) - QMarginsF(14, 8, 10, 6)};
}

void AccuracyView::paintCanvas(QPainter& painter) {
    if (const QString why = whyEmpty(); !why.isEmpty()) return paintEmptyCanvas(painter, rect(), why);
    paintFitted(painter, rect(), font(), {}, [&](QSizeF size) { chartIn(size).paint(painter); });
    if (pointed_ < 0 || twinRect(pointed_).isEmpty()) return;
    painter.setRenderHint(QPainter::Antialiasing);
    paintEmphasis(painter, twinRect(pointed_), Emphasis::hovered);
}

void AccuracyView::paintVector(QPainter& painter, const QRect& target) {
    if (!whyEmpty().isEmpty()) return painter.fillRect(target, Theme::instance().colors().panel);
    paintFitted(painter, target, font(), {360, 240}, [&](QSizeF size) { chartIn(size).paint(painter); });
}

QList<TwinColumn> AccuracyView::twinColumns() const {
    return {figure_.parameter.isEmpty() ? TwinColumn{tr("Value")} : source_->column(),
            {tr("Accuracy")},
            {tr("Cost")},
            {tr("Finish time"), QStringLiteral("s")},
            {tr("Items for people")},
            {tr("Accuracy by formula")}};
}

int AccuracyView::twinRowCount() const { return whyEmpty().isEmpty() ? static_cast<int>(source_->frontier()->points.size()) : 0; }

TwinCell AccuracyView::twinCell(int row, int column) const {
    const FrontierPoint& point = source_->frontier()->points[static_cast<std::size_t>(row)];
    if (column == 0) return numberCell(toQString(point.value), valueOfPoint(point));
    if (!point.failure.empty()) return {column == 1 ? messageText(point.failure) : QString()};
    if (column == 2) return numberCell(CrowdText::money(point.cost.mean, figure_.currency), point.cost.mean);
    if (column == 3) return numberCell(briefSeconds(point.makespan.mean), point.makespan.mean);
    const double share = column == 1 ? point.accuracy.mean : column == 4 ? point.asked.mean : point.accuracy.formula;
    return numberCell(CrowdText::share(share), share);
}

QRectF AccuracyView::twinRect(int row) const {
    if (row >= twinRowCount()) return {};
    const std::optional<QPointF> place = chartIn(size()).placeOf(source_->frontier()->points[static_cast<std::size_t>(row)]);
    return place ? QRectF(*place - QPointF(5, 5), QSizeF(10, 10)) : QRectF();
}

int AccuracyView::pointAt(QPointF position) const {
    int nearest = -1;
    double least = 18;  // pixels
    for (int row = 0; row < twinRowCount(); ++row) {
        const QRectF box = twinRect(row);
        const double distance = QLineF(box.center(), position).length();
        if (box.isEmpty() || distance >= least) continue;
        nearest = row;
        least = distance;
    }
    return nearest;
}

QString AccuracyView::describe(int row) const {
    if (row < 0 || row >= twinRowCount()) return {};
    const QList<TwinColumn> columns = twinColumns();
    QStringList lines;
    for (int column = 0; column < columns.size(); ++column)
        if (const TwinCell cell = twinCell(row, column); cell.bare.isValid()) lines << labelled(columns[column].title, cell.text);
    return lines.join(u'\n');
}

void AccuracyView::selectTwinRow(int row) {
    pointed_ = row;
    contentChanged();
}

void AccuracyView::clicked(const CanvasPointer& pointer) {
    selectTwinRow(pointAt(pointer.position));
    openSelected();
}

Qt::CursorShape AccuracyView::pointedAt(QPointF position) {
    return pointAt(position) < 0 ? Qt::ArrowCursor : Qt::PointingHandCursor;
}

bool AccuracyView::openSelected() {
    if (pointed_ < 0 || pointed_ >= twinRowCount()) return false;
    source_->choose(valueOfPoint(source_->frontier()->points[static_cast<std::size_t>(pointed_)]), -1);
    return true;
}

}  // namespace loom

#include "app/features/analysis/advice_view.h"

#include <algorithm>
#include <utility>

#include <QPainter>
#include <QThread>

#include "app/features/analysis/advice_picture.h"
#include "app/session/studio/studio.h"
#include "app/style/theme.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "app/views/canvas/box_painting.h"
#include "core/base/ranges.h"
#include "sim/features/analysis/analysis_report.h"

namespace loom {

AdviceView::AdviceView(Studio* studio) : studio_(studio) {
    setObjectName(QStringLiteral("adviceView"));
    setAccessibleName(tr("What would help"));
    connect(studio, &Studio::digestChanged, this, &AdviceView::followRun);
    connect(&studio->view(), &ViewState::runChanged, this, &AdviceView::followRun);
}

const RunAnalysis* AdviceView::analysis() const { return run_.lock() == studio_->view().run() ? analysis_.get() : nullptr; }

void AdviceView::showEvent(QShowEvent* /*event*/) { followRun(); }

void AdviceView::followRun() {
    constexpr std::size_t kMostTasksAtOnce = 100'000;
    // A run enters the list when it has ended.
    const RunPtr run = studio_->runs().byRun(studio_->view().run()) != nullptr ? studio_->view().run() : nullptr;
    if (run && run == run_.lock()) return;
    job_.cancel();
    run_ = isVisible() ? run : nullptr;
    awaitsClick_ = false;
    if (run_.expired()) return take(nullptr, {});
    if (run->world != WorldKind::simulated || !run->complete())
        return take(nullptr, tr("Only a simulated run that finishes is analyzed."));
    awaitsClick_ = run->scenario->graph->taskCount() > kMostTasksAtOnce;
    awaitsClick_ ? take(nullptr, tr("Click to simulate about twenty variants of this large run.")) : analyze();
}

void AdviceView::analyze() {
    awaitsClick_ = false;
    take(nullptr, tr("Simulating other sizes and changes…"));
    const auto fail = [this](const Error& error) { take(nullptr, errorText(error)); };
    job_.compute(
        [this, fail, run = run_.lock()](RunControl& control, const BackgroundJob::Post&) -> BackgroundJob::Action {
            // One core is left to the window.
            const AnalysisRequest request{.threads = static_cast<unsigned>(std::max(1, QThread::idealThreadCount() - 1)),
                                          .run = run};
            Result<RunAnalysis> found =
                analyzeScenario(run->scenario, request, {.warn = [](const Message&) {}}, control.progress);
            if (!found) return [fail, error = found.error()] { fail(error); };
            return [this, made = std::make_shared<const RunAnalysis>(std::move(*found))] { take(made, {}); };
        },
        fail);
}

void AdviceView::take(std::shared_ptr<const RunAnalysis> analysis, const QString& remark) {
    analysis_ = std::move(analysis);
    remark_ = remark;
    changes_ = analysis_ ? changesToTry(*analysis_) : std::vector<Improvement>();
    places_.clear();
    row_ = -1;
    contentChanged();
    emit analysisChanged();
}

std::vector<picture::Rect> AdviceView::paintIn(QPainter& painter, const QRect& area) {
    paintEmptyCanvas(painter, area, remark_);
    if (!analysis_) return {};
    picture::Drawing drawing(fromQt(QRectF(area)), shapes_.useFont(detailFontOf(font()), {}));
    std::vector<picture::Rect> places = drawAdvice(drawing, *analysis_);
    shapes_.paint(painter, drawing);
    return places;
}

void AdviceView::paintCanvas(QPainter& painter) {
    places_ = paintIn(painter, rect());
    if (const QRectF place = twinRect(row_); !place.isEmpty()) paintEmphasis(painter, place, Emphasis::selected);
}

int AdviceView::rowAt(QPointF position) const {
    const auto found =
        ranges::find_if(places_, [&](const picture::Rect& place) { return !place.empty() && place.contains(fromQt(position)); });
    return found == places_.end() ? -1 : static_cast<int>(found - places_.begin());
}

void AdviceView::clicked(const CanvasPointer& pointer) {
    selectTwinRow(rowAt(pointer.position));
    openSelected();
}

Qt::CursorShape AdviceView::pointedAt(QPointF position) {
    return awaitsClick_ || rowAt(position) >= 0 ? Qt::PointingHandCursor : Qt::ArrowCursor;
}

bool AdviceView::openSelected() {
    if (awaitsClick_) analyze();
    if (row_ < 0 || analysis() == nullptr) return busy();
    const Improvement change = changes_[static_cast<std::size_t>(row_)];
    Result<ScenarioFile> file = ScenarioVariation(*studio_->document().effective()).with(change.settings);
    if (file)
        studio_->edit({std::make_shared<const ScenarioFile>(std::move(*file)), {}}, messageText(change.what), studio_->newDrag());
    else
        emit studio_->failed(errorText(file.error()));
    return true;
}

QString AdviceView::tipAt(QPointF position) const {
    const int row = rowAt(position);
    return row < 0 ? summary() : labelled(twinCell(row, 0).text, twinCell(row, 1).text) + u'\n' + tr("Click to try it.");
}

QString AdviceView::summary() const { return analysis_ ? messageText(enoughWorkersSentence(*analysis_)) : remark_; }

QList<TwinColumn> AdviceView::twinColumns() const { return {{tr("Change")}, {tr("Time"), QStringLiteral("s")}}; }

TwinCell AdviceView::twinCell(int row, int column) const {
    const Improvement& change = changes_[static_cast<std::size_t>(row)];
    return column == 0 ? TwinCell{messageText(change.what)} : TwinCell{toQString(analysis_->timeText(change.time)), change.time};
}

QRectF AdviceView::twinRect(int row) const {
    return row >= 0 && row < std::ssize(places_) ? toQt(places_[static_cast<std::size_t>(row)]) : QRectF();
}

void AdviceView::selectTwinRow(int row) {
    row_ = row;
    contentChanged();
}

}  // namespace loom

#include "app/features/analysis/changes_view.h"

#include <utility>

#include <QPainter>

#include "app/session/studio/studio.h"
#include "app/style/theme.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "app/views/canvas/box_painting.h"
#include "core/base/ranges.h"

namespace loom {

void tryChange(Studio& studio, const Message& what, std::span<const Setting> settings) {
    Result<ScenarioFile> file = ScenarioVariation(*studio.document().effective()).with(settings);
    if (file)
        studio.edit({std::make_shared<const ScenarioFile>(std::move(*file)), {}}, messageText(what), studio.newDrag());
    else
        emit studio.failed(errorText(file.error()));
}

ChangesView::ChangesView(Studio* studio) : studio_(studio) {
    constexpr int kRest = 150;  // ms
    setAccessibleName(tr("What would help"));
    rest_.setSingleShot(true);
    rest_.setInterval(kRest);
    connect(&rest_, &QTimer::timeout, this, [this] { study(run_.lock()); });
    connect(studio, &Studio::digestChanged, this, &ChangesView::followRun);
    connect(&studio->view(), &ViewState::runChanged, this, &ChangesView::followRun);
}

void ChangesView::followRun() {
    // A run enters the list when it has ended.
    const RunPtr run = studio_->runs().byRun(studio_->view().run()) != nullptr ? studio_->view().run() : nullptr;
    if (run && run == run_.lock()) return;
    job_.cancel();
    run_ = isVisible() ? run : nullptr;
    constexpr std::size_t kRecordsAtOnce = 10'000;
    const bool waits = !run_.expired() && run->trace->size() > kRecordsAtOnce;
    waits ? rest_.start() : rest_.stop();
    study(waits ? nullptr : run_.lock());
}

RunPtr ChangesView::studiedRun() const { return run_.lock() == studio_->view().run() ? run_.lock() : nullptr; }

void ChangesView::offer(std::vector<Change> changes, const QString& remark) {
    changes_ = std::move(changes);
    remark_ = remark;
    places_.clear();
    selectTwinRow(-1);
}

std::vector<picture::Rect> ChangesView::paintIn(QPainter& painter, const QRect& area) {
    paintEmptyCanvas(painter, area, remark_);
    if (!remark_.isEmpty()) return {};
    picture::Drawing drawing(fromQt(QRectF(area)), shapes_.useFont(detailFontOf(font()), {}));
    std::vector<picture::Rect> places = draw(drawing);
    shapes_.paint(painter, drawing);
    return places;
}

void ChangesView::paintCanvas(QPainter& painter) {
    places_ = paintIn(painter, rect());
    if (const QRectF place = twinRect(row_); !place.isEmpty()) paintEmphasis(painter, place, Emphasis::selected);
}

int ChangesView::rowAt(QPointF position) const {
    const auto found =
        ranges::find_if(places_, [&](const picture::Rect& place) { return !place.empty() && place.contains(fromQt(position)); });
    return found == places_.end() ? -1 : static_cast<int>(found - places_.begin());
}

void ChangesView::clicked(const CanvasPointer& pointer) {
    selectTwinRow(rowAt(pointer.position));
    openSelected();
}

Qt::CursorShape ChangesView::pointedAt(QPointF position) {
    return rowAt(position) >= 0 ? Qt::PointingHandCursor : Qt::ArrowCursor;
}

bool ChangesView::openSelected() {
    if (row_ < 0 || !studiedRun()) return busy();
    const Change change = changes_[static_cast<std::size_t>(row_)];  // the edit replaces the changes
    tryChange(*studio_, change.what, change.settings);
    return true;
}

QString ChangesView::tipAt(QPointF position) const {
    const int row = rowAt(position);
    return row < 0 ? summary() : labelled(twinCell(row, 0).text, twinCell(row, 1).text) + u'\n' + tr("Click to try it.");
}

TwinCell ChangesView::twinCell(int row, int column) const {
    if (row >= twinRowCount()) return {};
    const Change& change = changes_[static_cast<std::size_t>(row)];
    return column == 0 ? TwinCell{messageText(change.what)} : change.outcome;
}

QRectF ChangesView::twinRect(int row) const {
    return row >= 0 && row < std::ssize(places_) ? toQt(places_[static_cast<std::size_t>(row)]) : QRectF();
}

void ChangesView::selectTwinRow(int row) {
    row_ = row;
    contentChanged();
}

}  // namespace loom

#include "app/features/pictures/picture_view.h"

#include <algorithm>
#include <cmath>

#include <QEvent>
#include <QMenu>
#include <QPainter>
#include <QPainterPath>

#include "app/features/pictures/course/picture_kinds.h"
#include "app/style/theme.h"
#include "app/text/text.h"
#include "app/views/canvas/box_painting.h"
#include "app/views/canvas/fault_menu.h"
#include "app/views/canvas/paint_helpers.h"

namespace loom {

namespace {

constexpr double kPictureTextSize = 0.9;  // relative to the widget's font

}  // namespace

PictureView::PictureView(const picture::PictureKind& kind, ViewState* state, QWidget* parent)
    : RunCanvas(state, parent), kind_(kind) {
    setObjectName(QLatin1String(kind.name) + QStringLiteral("Picture"));
    setAccessibleName(messageText(kind.title));
    setAccessibleDescription(messageText(Message("A picture of the run at the cursor's time")));
    for (const auto signal : {&ViewState::runChanged, &ViewState::runGrew, &ViewState::cursorChanged})
        connect(state, signal, this, [this] {
            drawing_.reset();
            table_.reset();
        });
    connect(state, &ViewState::runChanged, this, [this] { subject_.reset(); });
    connect(state, &ViewState::selectionChanged, this, [this] { row_ = -1; });
}

void PictureView::shareScaleOf(const PictureView& other) {
    if (&other == this || &other.kind_ != &kind_) return;
    neighbours_.emplace_back(&other);
    drawing_.reset();
    for (const auto signal : {&ViewState::runChanged, &ViewState::runGrew, &ViewState::cursorChanged})
        connect(other.state(), signal, this, [this] {
            drawing_.reset();
            update();
        });
}

bool PictureView::event(QEvent* event) {
    if (event->type() == QEvent::Resize || event->type() == QEvent::FontChange) drawing_.reset();
    return RunCanvas::event(event);
}

void PictureView::offerButtons(Function<void(const picture::Edit&)> edit) {
    edit_ = std::move(edit);
    drawing_.reset();
}

void PictureView::takeGoalsOf(std::shared_ptr<const ScenarioFile> file) {
    subject_.reset();
    fileOfGoals_ = std::move(file);
    drawing_.reset();
    update();
}

void PictureView::addEdits(QMenu& menu, const std::vector<picture::Edit>& edits) const {
    for (const picture::Edit& edit : edits) menu.addAction(messageText(edit.what), this, [this, edit] { edit_(edit); });
}

bool PictureView::pressed(const CanvasPointer& pointer) {
    pressed_ = drawing().targetAt(fromQt(pointer.position));
    return false;
}

void PictureView::clicked(const CanvasPointer& pointer) {
    const picture::Target target = std::exchange(pressed_, {});
    if (target.command != picture::Command::none) return requestFault(faultTargetOf(*state(), target.thing), target.command);
    if (target.control >= drawing().controls().size()) return RunCanvas::clicked(pointer);
    const std::vector<picture::Edit> edits = drawing().controls()[target.control];
    if (edits.size() == 1) return edit_(edits.front());
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    addEdits(*menu, edits);
    menu->popup(mapToGlobal(pointer.position.toPoint()));
}

Qt::CursorShape PictureView::pointedAt(QPointF position) {
    const Qt::CursorShape shape = RunCanvas::pointedAt(position);
    const picture::Target target = drawing().targetAt(fromQt(position));
    return target.command != picture::Command::none || target.control != Record::kNone ? Qt::PointingHandCursor : shape;
}

// The keyboard reaches the controls through the menu.
void PictureView::fillMenu(QMenu& menu, QPointF position, bool byMouse) {
    RunCanvas::fillMenu(menu, position, byMouse);
    if (drawing().controls().empty()) return;
    QMenu& changes = *menu.addMenu(messageText(Text("Change", "menu of a picture's controls")));
    for (const std::vector<picture::Edit>& edits : drawing().controls()) addEdits(changes, edits);
}

picture::RunPicture* PictureView::subject() const {
    const RunPtr run = state()->run();
    if (subject_ || !run || !kind_.suits(*run)) return subject_.get();
    subject_ = kind_.make(run);
    if (fileOfGoals_) subject_->takeGoalsOf(*fileOfGoals_);
    return subject_.get();
}

picture::Drawing PictureView::draw(const QRect& area, double textSize, bool hasButtons) const {
    const picture::Typeface typeface = shapes_.useFont(pixelFont(font(), textSize, false), state()->aliases());
    picture::Drawing out(fromQt(area).inset(0.6 * typeface.line, 0.3 * typeface.line), typeface);
    out.hasButtons = hasButtons;
    if (subject() == nullptr || out.bounds().empty()) return out;
    picture::PictureScale scale;
    for (const PictureView* other : neighbours_)
        if (other != nullptr && other->subject() != nullptr)
            widenScale(scale, other->subject()->scaleAt(other->state()->cursor()));
    subject()->setLeastScale(scale);
    subject()->draw(out, state()->cursor());
    return out;
}

const picture::Drawing& PictureView::drawing() const {
    if (drawing_) return *drawing_;
    // On a large screen the text grows, so that a class can read it.
    const double room = std::min(width() / 50.0, height() / 24.0) / fontMetrics().height();
    return drawing_.emplace(draw(rect(), kPictureTextSize * std::clamp(room, 1.0, 1.6), static_cast<bool>(edit_)));
}

void PictureView::paintDrawing(QPainter& painter, const QRect& area, const picture::Drawing& drawing) const {
    if (subject() == nullptr) return paintEmptyCanvas(painter, area, state()->run() ? messageText(kNothingToPicture) : QString());
    painter.fillRect(area, Theme::instance().colors().panel);
    shapes_.paint(painter, drawing);
}

// The selection glows, because a sharp frame has a meaning of its own in many pictures.
void PictureView::paintCanvas(QPainter& painter) {
    paintDrawing(painter, rect(), drawing());
    painter.setRenderHint(QPainter::Antialiasing);
    for (const bool isSelection : {false, true}) {
        painter.setPen(QPen(withOpacity(Theme::instance().colors().selection, isSelection ? 0.45 : 0.2), 4, Qt::SolidLine,
                            Qt::RoundCap, Qt::RoundJoin));
        for (const QPolygonF& outline : outlinesOf(isSelection ? state()->selection() : state()->hovered()))
            painter.drawPolyline(outline);
    }
}

void PictureView::paintVector(QPainter& painter, const QRect& target) {
    // A figure follows the time range, which its command states as --range. On screen, the picture chooses its own span.
    const bool isZoomed = subject() != nullptr && !state()->isFitted();
    if (isZoomed) subject()->zoom(state()->rangeBegin(), state()->rangeEnd());
    paintDrawing(painter, target, draw(target, kPictureTextSize, false));
    if (isZoomed) {
        table_.reset();  // its rows are read from the subject
        subject_.reset();
    }
    drawing_.reset();  // the painter's font is now that of the figure
}

// A node and a process on it stand for each other.
bool PictureView::standsFor(const Selection& shown, const Selection& thing) const {
    const auto runsOn = [this](const Selection& process, const Selection& node) {
        return process.process().valid() && state()->nodeOf(process) == node.node();
    };
    return shown == thing || runsOn(shown, thing) || runsOn(thing, shown);
}

std::vector<QPolygonF> PictureView::outlinesOf(const Selection& thing) const {
    std::vector<QPolygonF> outlines;
    if (thing.empty()) return outlines;
    for (const picture::Shape& shape : drawing().shapes()) {
        if (!standsFor(shape.target.thing, thing)) continue;
        QPainterPath box;
        if (shape.path.empty()) box.addRoundedRect(toQt(shape.rect.inset(-2, -2)), shape.radius + 2, shape.radius + 2);
        QPolygonF& outline = outlines.emplace_back(box.toFillPolygon());
        for (const picture::Point point : shape.path) outline << toQt(point);
    }
    return outlines;
}

const ReportTable& PictureView::table() const {
    if (table_) return *table_;
    const ReportTable& made = table_.emplace(subject() != nullptr ? subject()->table(state()->cursor()) : ReportTable());
    columns_.clear();
    for (std::size_t column = 0; column < made.columns.size(); ++column)
        if (made.columns[column].title) columns_.push_back(column);
    return made;
}

QList<TwinColumn> PictureView::twinColumns() const {
    QList<TwinColumn> columns;
    for (const ReportColumn& column : table().columns)
        if (column.title) columns << TwinColumn{messageText(*column.title), toQString(column.unit)};
    return columns;
}

// The twin's model follows the cursor with a delay, so it may ask for a cell that has gone.
TwinCell PictureView::twinCell(int row, int column) const {
    if (row >= twinRowCount() || column >= std::ssize(columns_)) return {};
    const ReportCell cell = table().row(row)[columns_[column]];
    const std::string text = cell.text(table().columns[columns_[column]], {windowLanguage()});
    if (cell.value().kind() == ReportValue::Kind::text) return {state()->nameOf(text)};
    const bool isNumber = cell.value().kind() != ReportValue::Kind::boolean && std::isfinite(cell.value().number());
    return {toQString(text), isNumber ? QVariant(cell.value().number()) : QVariant()};
}

Selection PictureView::twinThing(int row) const {
    if (row >= twinRowCount()) return {};
    for (const ReportCell& cell : table().row(row)) {
        if (cell.value().kind() != ReportValue::Kind::text) continue;
        if (const Selection thing = selectionNamed(*state()->run()->scenario, cell.value().text({})); !thing.empty())
            return thing;
    }
    return {};
}

QRectF PictureView::twinRect(int row) const {
    QRectF all;
    for (const QPolygonF& outline : outlinesOf(twinThing(row))) all |= outline.boundingRect();
    return all;
}

int PictureView::selectedTwinRow() const {
    constexpr int kMaxSearched = 1000;  // screen readers ask while the run plays
    if (row_ >= 0 && row_ < twinRowCount() && twinThing(row_) == state()->selection()) return row_;
    for (int row = 0; !state()->selection().empty() && row < std::min(twinRowCount(), kMaxSearched); ++row)
        if (standsFor(twinThing(row), state()->selection())) return row;
    return -1;
}

void PictureView::selectTwinRow(int row) {
    RunCanvas::selectTwinRow(row);
    row_ = row;
    contentChanged();
}

}  // namespace loom

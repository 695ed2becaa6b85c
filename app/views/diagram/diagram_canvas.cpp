// What the canvas shows; diagram_input.cpp has mouse and keys.
#include "app/views/diagram/diagram_canvas.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include <QPainter>

#include "app/style/theme.h"

namespace loom {

namespace {

constexpr int kFootHeight = 40;
constexpr double kFitMargin = 24;

}  // namespace

DiagramCanvas::DiagramCanvas(QWidget* parent) : Canvas(parent) {
    setZoomable(true);
    setMinimumSize(240, 120);
}

void DiagramCanvas::setDiagram(std::shared_ptr<const Diagram> diagram, ItemList selection) {
    const QRectF before = diagram_->bounds();
    diagram_ = std::move(diagram);
    selection_ = std::move(selection);
    hotspots_.clear();
    hovered_ = kNoBox;
    dragCancelled();
    markSelection();
    setNotice(diagram_->omitted);
    // What a person has placed stays under the mouse as long as everything can be seen.
    const QRectF bounds = diagram_->bounds(), shown = camera_.toScreen(bounds), room = rect().adjusted(0, 0, 0, -kFootHeight);
    const bool similar =
        !std::exchange(fitsNext_, false) && diagram_->movable && !before.isEmpty() && bounds.width() > 0.7 * before.width();
    if (fitted_ ? !similar || !room.contains(shown) : !room.intersects(shown)) fit();
}

void DiagramCanvas::select(ItemList items) {
    if (items == selection_) return;
    selection_ = std::move(items);
    markSelection();
    emit selectionChanged();
}

void DiagramCanvas::markSelection() {
    std::vector<bool> selected(diagram_->itemCount, false);
    for (const std::uint32_t item : selection_) selected[item] = true;
    marks_.boxes.clear();
    marks_.lines.clear();
    current_ = -1;
    for (int shape = 0; shape < twinRowCount(); ++shape) {
        const ItemList& items = itemsOf(shape);
        const bool marked = std::ranges::any_of(items, [&](std::uint32_t item) { return static_cast<bool>(selected[item]); });
        (boxOf(shape) != kNoBox ? marks_.boxes : marks_.lines).push_back(marked);
        if (marked && std::ranges::find(items, selection_.back()) != items.end()) current_ = shape;
    }
    contentChanged();
}

std::size_t DiagramCanvas::boxOf(int shape) const {
    return shape >= 0 && std::cmp_less(shape, diagram_->boxes.size()) ? static_cast<std::size_t>(shape) : kNoBox;
}

const ItemList& DiagramCanvas::itemsOf(int shape) const {
    const auto index = static_cast<std::size_t>(shape);
    return boxOf(shape) != kNoBox ? diagram_->boxes[index].items : diagram_->lines[index - diagram_->boxes.size()].items;
}

bool DiagramCanvas::isMarked(int shape) const {
    const auto index = static_cast<std::size_t>(shape);
    return boxOf(shape) != kNoBox ? marks_.boxes[index] : marks_.lines[index - marks_.boxes.size()];
}

void DiagramCanvas::scrollToSelection() {
    if (current_ >= 0 && !QRectF(rect()).contains(twinRect(current_).center()))
        pan(QRectF(rect()).center() - twinRect(current_).center());
}

void DiagramCanvas::zoomAt(QPointF position, double factor) {
    camera_.zoomAt(position, factor, std::min(camera_.scale, 0.05), 3 * diagramUnit(font()));
    fitted_ = false;
    update();
}

void DiagramCanvas::pan(QPointF pixels) {
    camera_.pan(pixels);
    fitted_ = false;
    update();
}

void DiagramCanvas::fit() {
    camera_.fit(diagram_->bounds(), size() - QSize(0, kFootHeight - 16), kFitMargin, diagramUnit(font()));
    fitted_ = true;
    update();
}

void DiagramCanvas::fitNextDiagram() {
    fitsNext_ = true;
    fit();
}

void DiagramCanvas::resizeEvent(QResizeEvent*) {
    if (fitted_) fit();
}

void DiagramCanvas::paintCanvas(QPainter& painter) {
    painter.fillRect(rect(), Theme::instance().colors().panel);
    paintGrid(painter);
    DiagramPainter shapes(painter, *diagram_, camera_, font(), &marks_);
    hotspots_ = shapes.paint(rect());
    paintGesture(painter, shapes);
    if (!diagram_->boxes.empty()) paintFoot(painter);
}

void DiagramCanvas::paintGrid(QPainter& painter) const {
    double step = 3 * kDiagramGrid * camera_.scale;
    while (step < 18) step *= 2;
    const QPointF first(std::fmod(camera_.screenX(0), step), std::fmod(camera_.screenY(0), step));
    QPolygonF dots;
    for (int row = 0; first.y() + row * step < height(); ++row)
        for (int column = 0; first.x() + column * step < width(); ++column) dots << first + QPointF(column, row) * step;
    painter.setPen(Theme::instance().colors().border);
    painter.drawPoints(dots);
}

void DiagramCanvas::paintGesture(QPainter& painter, DiagramPainter& shapes) const {
    const ThemeColors& colors = Theme::instance().colors();
    const std::vector<DiagramBox>& boxes = diagram_->boxes;
    painter.setPen(QPen(colors.accent, 2, Qt::DashLine));
    painter.setBrush(Qt::NoBrush);
    if (lineStart_ != kNoBox) painter.drawLine(camera_.toScreen(boxes[lineStart_].rect.center()), lineEnd_);
    if (dragged_ && gesture_ == Gesture::band) painter.drawRect(QRectF(dragged_->origin, dragged_->position).normalized());
    if (dragged_ && gesture_ == Gesture::move) {
        if (marks_.dropTarget != kNoBox) {
            const QRectF& frame = boxes[marks_.dropTarget].rect;
            const QPointF port(frame.center().x(), frame.top() + kFrameHead - kBusRise),
                ghost = boxes[pressedBox_].rect.center() + dragOffset();
            painter.drawPolyline(onScreen(camera_, QList<QPointF>{port, {port.x(), ghost.y()}, ghost}));
        }
        for (std::size_t b = 0; b < boxes.size(); ++b)
            if (marks_.boxes[b] || (boxes[b].frame != kNoBox && marks_.boxes[boxes[b].frame]))
                shapes.paintGhost(boxes[b], dragOffset());
    }
    if (hovered_ == kNoBox || boxes[hovered_].items.size() != 1) return;
    const QRectF box = camera_.toScreen(boxes[hovered_].rect);
    const QPointF right(box.width() / 2, 0), down(0, box.height() / 2);
    painter.setPen(QPen(colors.accent, 1.5));
    painter.setBrush(colors.panel);
    for (const QPointF side : {right, -right, down, -down}) painter.drawEllipse(box.center() + side, 3.5, 3.5);
}

void DiagramCanvas::paintFoot(QPainter& painter) {
    const ThemeColors& colors = Theme::instance().colors();
    const QStringList buttons{QStringLiteral("−"), tr("%1 %").arg(qRound(100 * camera_.scale / diagramUnit(font()))),
                              QStringLiteral("+"), tr("fit")};
    const double high = fontMetrics().height() + 10;
    QRectF bar(14.5, height() - high - 8.5, 0, high);
    const std::size_t first = hotspots_.size();
    for (int i = 0; i < buttons.size(); ++i) {
        hotspots_.push_back({DiagramHotspot::Kind::zoom,
                             {bar.right(), bar.top(), fontMetrics().horizontalAdvance(buttons[i]) + 16.0, high},
                             0,
                             i});
        bar.setRight(hotspots_.back().rect.right());
    }
    painter.setFont(font());
    painter.setPen(colors.border);
    painter.setBrush(colors.panel);
    painter.drawRoundedRect(bar, 4, 4);
    painter.setPen(colors.text);
    for (std::size_t i = first; i < hotspots_.size(); ++i)
        painter.drawText(hotspots_[i].rect, Qt::AlignCenter, buttons[hotspots_[i].command]);
    const bool choosing = lineStart_ != kNoBox && !dragged_;
    QString text = choosing ? tr("Click the other end, or choose it with the arrow keys and Enter.")
                            : (diagram_->sound ? QStringLiteral("✓ ") : QStringLiteral("⚠ ")) + diagram_->verdict;
    if (!diagram_->legend.isEmpty()) text.prepend(diagram_->legend + u'\n');
    const QRectF room(QPointF(bar.right() + 16, 0), QPointF(width() - 14, bar.bottom() - 5));
    const int flags = Qt::AlignRight | Qt::AlignBottom | Qt::TextWordWrap;
    painter.fillRect(painter.boundingRect(room, flags, text).adjusted(-4, -2, 4, 2), colors.panel);
    painter.setPen(choosing ? colors.accent : diagram_->sound ? Theme::instance().style(TaskState::done).fill : colors.warning);
    painter.drawText(room, flags, text);
}

int DiagramCanvas::figureHeight(int width) const {
    const QRectF bounds = diagram_->bounds();
    if (bounds.isEmpty()) return 0;
    return qRound(bounds.height() * std::min<double>(width / bounds.width(), diagramUnit(font()))) + 6 * fontMetrics().height();
}

void DiagramCanvas::paintVector(QPainter& painter, const QRect& target) {
    const ThemeColors& colors = Theme::instance().colors();
    painter.save();
    painter.fillRect(target, colors.panel);
    QRect room = target.adjusted(12, 8, -12, -8), used;
    QFont text = font();
    text.setPixelSize(fontInfo().pixelSize());
    painter.setFont(text);
    painter.setPen(colors.mutedText);
    painter.drawText(room, Qt::AlignBottom | Qt::TextWordWrap,
                     QStringList{diagram_->legend, diagram_->verdict, diagram_->omitted}.join(u'\n').trimmed(), &used);
    room.setBottom(room.bottom() - used.height());
    text.setBold(true);
    painter.setFont(text);
    painter.setPen(colors.text);
    painter.drawText(room, Qt::AlignTop | Qt::TextWordWrap, diagram_->title, &used);
    room.setTop(room.top() + used.height());
    Camera camera;
    camera.fit(diagram_->bounds(), room.size(), kFitMargin / 2, 1.25 * diagramUnit(font()));
    camera.pan(room.topLeft());
    DiagramPainter(painter, *diagram_, camera, font(), nullptr).paint(target);
    painter.restore();
}

QList<TwinColumn> DiagramCanvas::twinColumns() const { return {{tr("Name")}, {tr("Details")}}; }

int DiagramCanvas::twinRowCount() const { return static_cast<int>(diagram_->boxes.size() + diagram_->lines.size()); }

TwinCell DiagramCanvas::twinCell(int row, int column) const {
    const std::vector<DiagramBox>& boxes = diagram_->boxes;
    if (boxOf(row) != kNoBox) {
        const DiagramBox& box = boxes[boxOf(row)];
        QStringList details = box.details;
        if (!box.warning.isEmpty()) details << box.warning;
        return {column == 0 ? box.title : details.join(QStringLiteral(" · "))};
    }
    const DiagramLine& line = diagram_->lines[static_cast<std::size_t>(row) - boxes.size()];
    return {column == 0 ? tr("%1 to %2").arg(boxes[line.from].title, boxes[line.to].title) : line.fullLabel};
}

QRectF DiagramCanvas::twinRect(int row) const {
    if (boxOf(row) != kNoBox) return camera_.toScreen(diagram_->boxes[boxOf(row)].rect);
    const DiagramLine& line = diagram_->lines[static_cast<std::size_t>(row) - diagram_->boxes.size()];
    const QPolygonF path = diagram_->path(line);
    const qsizetype middle = line.look == DiagramLine::Look::bus ? 1 : path.size() / 2;
    return {camera_.toScreen((path[middle - 1] + path[middle]) / 2) - QPointF(6, 6), QSizeF(12, 12)};
}

void DiagramCanvas::selectTwinRow(int row) {
    choose(row, false);
    scrollToSelection();
    if (row >= 0) lineEnd_ = twinRect(row).center();
}

QString DiagramCanvas::describe(int shape) const {
    return shape < 0 ? QString() : twinCell(shape, 0).text + u'\n' + twinCell(shape, 1).text;
}

QString DiagramCanvas::tipAt(QPointF position) const { return describe(shapeAt(position)); }

QString DiagramCanvas::summary() const {
    return QStringList{diagram_->title, diagram_->verdict, describe(current_)}.join(u'\n').trimmed();
}

}  // namespace loom

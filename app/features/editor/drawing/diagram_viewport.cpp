#include "app/features/editor/drawing/diagram_viewport.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <limits>
#include <utility>

#include <QPainter>

#include "app/style/theme.h"
#include "core/base/ranges.h"

namespace loom {

void DiagramViewport::setDiagram(std::shared_ptr<const Diagram> shown, ItemList items) {
    diagram_ = std::move(shown);
    hotspots_.clear();
    select(std::move(items));
}

void DiagramViewport::select(ItemList items) {
    selection_ = std::move(items);
    std::vector<bool> selected(diagram_->itemCount, false);
    for (const std::uint32_t item : selection_) selected[item] = true;
    marks_.boxes.clear();
    marks_.lines.clear();
    current_ = -1;
    for (int shape = 0; shape < twinRowCount(); ++shape) {
        const ItemList& own = itemsOf(shape);
        const bool marked = ranges::any_of(own, [&](std::uint32_t item) { return static_cast<bool>(selected[item]); });
        (boxOf(shape) != kNoBox ? marks_.boxes : marks_.lines).push_back(marked);
        if (marked && ranges::find(own, selection_.back()) != own.end()) current_ = shape;
    }
    assert(marks_.boxes.size() == diagram_->boxes.size() && marks_.lines.size() == diagram_->lines.size());
}

std::size_t DiagramViewport::boxOf(int shape) const {
    return shape >= 0 && std::cmp_less(shape, diagram_->boxes.size()) ? static_cast<std::size_t>(shape) : kNoBox;
}

const ItemList& DiagramViewport::itemsOf(int shape) const {
    const auto index = static_cast<std::size_t>(shape);
    return boxOf(shape) != kNoBox ? diagram_->boxes[index].items : diagram_->lines[index - diagram_->boxes.size()].items;
}

bool DiagramViewport::isMarked(int shape) const {
    const auto index = static_cast<std::size_t>(shape);
    return boxOf(shape) != kNoBox ? marks_.boxes[index] : marks_.lines[index - marks_.boxes.size()];
}

std::size_t DiagramViewport::boxAt(QPointF position) const {
    const double grip = kGrip / 2 * std::min(1.0, camera.scale);
    for (std::size_t b = diagram_->boxes.size(); b-- > 0;)
        if (camera.toScreen(diagram_->boxes[b].rect).adjusted(-grip, -grip, grip, grip).contains(position)) return b;
    return kNoBox;
}

std::size_t DiagramViewport::frameAt(QPointF position) const {
    for (std::size_t b = diagram_->boxes.size(); b-- > 0;)
        if (!diagram_->boxes[b].dropHint.isEmpty() && diagram_->boxes[b].rect.contains(camera.toWorld(position))) return b;
    return kNoBox;
}

int DiagramViewport::shapeAt(QPointF position) const {
    const std::size_t box = boxAt(position), boxes = diagram_->boxes.size();
    if (box != kNoBox && diagram_->boxes[box].look != DiagramBox::Look::frame) return static_cast<int>(box);
    for (const DiagramHotspot& spot : hotspots_)
        if (spot.kind == DiagramHotspot::Kind::lineLabel && spot.rect.contains(position))
            return static_cast<int>(boxes + spot.shape);
    int nearest = box != kNoBox ? static_cast<int>(box) : -1;
    double least = kGrip / camera.scale;
    for (std::size_t l = 0; l < diagram_->lines.size(); ++l) {
        const DiagramLine& line = diagram_->lines[l];
        if (box != kNoBox && diagram_->boxes[line.from].frame == kNoBox && diagram_->boxes[line.to].frame == kNoBox) continue;
        const double distance = distanceToPath(camera.toWorld(position), diagram_->path(line));
        if (distance >= least) continue;
        least = distance;
        nearest = static_cast<int>(boxes + l);
    }
    return nearest;
}

std::optional<DiagramHotspot> DiagramViewport::buttonAt(QPointF position) const {
    for (auto spot = hotspots_.rbegin(); spot != hotspots_.rend(); ++spot) {
        if (spot->kind == DiagramHotspot::Kind::lineLabel || !spot->rect.contains(position)) continue;
        if (spot->kind == DiagramHotspot::Kind::zoom || boxAt(position) == spot->shape) return *spot;
    }
    return std::nullopt;
}

QString DiagramViewport::describe(int shape) const {
    return shape < 0 ? QString() : twinCell(shape, 0).text + u'\n' + twinCell(shape, 1).text;
}

int DiagramViewport::twinRowCount() const { return static_cast<int>(diagram_->boxes.size() + diagram_->lines.size()); }

TwinCell DiagramViewport::twinCell(int row, int column) const {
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

QRectF DiagramViewport::twinRect(int row) const {
    if (boxOf(row) != kNoBox) return camera.toScreen(diagram_->boxes[boxOf(row)].rect);
    const DiagramLine& line = diagram_->lines[static_cast<std::size_t>(row) - diagram_->boxes.size()];
    const QPolygonF path = diagram_->path(line);
    const qsizetype middle = line.look == DiagramLine::Look::bus ? 1 : path.size() / 2;
    return {camera.toScreen((path[middle - 1] + path[middle]) / 2) - QPointF(6, 6), QSizeF(12, 12)};
}

// The nearest box in this direction from the current shape; -1 for none.
int DiagramViewport::nextBox(QPointF direction, bool extend) const {
    const auto anchor = [&](int shape) { return QPointF(twinRect(shape).center().x(), twinRect(shape).top()); };
    int nearest = -1;
    double least = std::numeric_limits<double>::max();
    for (int shape = 0; boxOf(shape) != kNoBox; ++shape) {
        const QPointF way = anchor(shape) - anchor(current_);
        const double ahead = QPointF::dotProduct(way, direction), cost = ahead + 2 * (way.manhattanLength() - ahead);
        if (ahead < 1 || cost >= least || (extend && isMarked(shape))) continue;
        least = cost;
        nearest = shape;
    }
    return nearest;
}

void DiagramViewport::paintGrid(QPainter& painter) const {
    double step = 3 * kDiagramGrid * camera.scale;
    while (step < 18) step *= 2;
    const QPointF first(std::fmod(camera.screenX(0), step), std::fmod(camera.screenY(0), step));
    QPolygonF dots;
    for (int row = 0; first.y() + row * step < widget_.height(); ++row)
        for (int column = 0; first.x() + column * step < widget_.width(); ++column) dots << first + QPointF(column, row) * step;
    painter.setPen(Theme::instance().colors().border);
    painter.drawPoints(dots);
}

void DiagramViewport::paintFoot(QPainter& painter, bool choosing) {
    const ThemeColors& colors = Theme::instance().colors();
    const QStringList buttons{QStringLiteral("−"), tr("%1 %").arg(qRound(100 * camera.scale / diagramUnit(widget_.font()))),
                              QStringLiteral("+"), tr("fit")};
    const double high = widget_.fontMetrics().height() + 10;
    QRectF bar(14.5, widget_.height() - high - 8.5, 0, high);
    const std::size_t first = hotspots_.size();
    for (int i = 0; i < buttons.size(); ++i) {
        hotspots_.push_back({DiagramHotspot::Kind::zoom,
                             {bar.right(), bar.top(), widget_.fontMetrics().horizontalAdvance(buttons[i]) + 16.0, high},
                             0,
                             i});
        bar.setRight(hotspots_.back().rect.right());
    }
    painter.setFont(widget_.font());
    painter.setPen(colors.border);
    painter.setBrush(colors.panel);
    painter.drawRoundedRect(bar, 4, 4);
    painter.setPen(colors.text);
    for (std::size_t i = first; i < hotspots_.size(); ++i)
        painter.drawText(hotspots_[i].rect, Qt::AlignCenter, buttons[hotspots_[i].command]);
    QString text = choosing ? tr("Click the other end, or choose it with the arrow keys and Enter.")
                            : (diagram_->sound ? QStringLiteral("✓ ") : QStringLiteral("⚠ ")) + diagram_->verdict;
    if (!diagram_->legend.isEmpty()) text.prepend(diagram_->legend + u'\n');
    const QRectF room(QPointF(bar.right() + 16, 0), QPointF(widget_.width() - 14, bar.bottom() - 5));
    const int flags = Qt::AlignRight | Qt::AlignBottom | Qt::TextWordWrap;
    painter.fillRect(painter.boundingRect(room, flags, text).adjusted(-4, -2, 4, 2), colors.panel);
    painter.setPen(choosing ? colors.accent : diagram_->sound ? Theme::instance().style(TaskState::done).fill : colors.warning);
    painter.drawText(room, flags, text);
}

void DiagramViewport::paintVector(QPainter& painter, const QRect& target) const {
    const ThemeColors& colors = Theme::instance().colors();
    painter.save();
    painter.fillRect(target, colors.panel);
    QRect room = target.adjusted(12, 8, -12, -8), used;
    QFont text = widget_.font();
    text.setPixelSize(widget_.fontInfo().pixelSize());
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
    Camera whole;
    whole.fit(diagram_->bounds(), room.size(), kFitMargin / 2, 1.25 * diagramUnit(widget_.font()));
    whole.pan(room.topLeft());
    DiagramPainter(painter, *diagram_, whole, widget_.font(), nullptr).paint(target);
    painter.restore();
}

DiagramPainter DiagramViewport::paintShapes(QPainter& painter) {
    DiagramPainter shapes(painter, *diagram_, camera, widget_.font(), &marks_);
    hotspots_ = shapes.paint(widget_.rect());
    return shapes;
}

}  // namespace loom

#include "app/views/dag/diagram_painter.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include <QFontInfo>
#include <QPainter>
#include <QPainterPath>

#include "app/style/theme.h"
#include "app/views/canvas/box_painting.h"
#include "app/views/canvas/paint_helpers.h"
#include "app/views/canvas/state_glyph.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr double kDesignFontPixels = 13;
constexpr double kSmallestText = 0.92;  // a fraction of the window's font size
constexpr std::size_t kMaxLabelledLines = 40;
constexpr std::size_t kMaxThickLines = 120;
constexpr double kCornerRadius = 6;

}  // namespace

double diagramUnit(const QFont& font) { return std::max(1.0, QFontInfo(font).pixelSize() / kDesignFontPixels); }

QPolygonF onScreen(const Camera& camera, QPolygonF points) {
    for (QPointF& point : points) point = camera.toScreen(point);
    return points;
}

DiagramPainter::DiagramPainter(QPainter& painter, const Diagram& diagram, const Camera& camera, const QFont& font,
                               const DiagramMarks* marks, const DiagramStates* states)
    : painter_(painter),
      diagram_(diagram),
      camera_(camera),
      marks_(marks),
      states_(states),
      colors_(Theme::instance().colors()),
      bold_(pixelFont(font, std::max(kSmallestText, camera.scale / diagramUnit(font)), true)),
      small_(pixelFont(font, std::max(kSmallestText, kSmallestText * camera.scale / diagramUnit(font)), false)) {
    painter_.setRenderHint(QPainter::Antialiasing);
}

std::vector<DiagramHotspot> DiagramPainter::paint(const QRectF& visible) {
    visible_ = visible;
    const auto paintBoxes = [&](bool frames) {
        for (std::size_t b = 0; b < diagram_.boxes.size(); ++b) {
            const DiagramBox& box = diagram_.boxes[b];
            if ((box.look == DiagramBox::Look::frame) == frames && camera_.toScreen(box.rect).intersects(visible)) paintBox(b);
        }
    };
    ScreenLines lines, buses;
    for (std::size_t l = 0; l < diagram_.lines.size(); ++l) {
        if (states_ != nullptr && states_->hiddenLines[l]) continue;
        QPolygonF path = onScreen(camera_, diagram_.path(diagram_.lines[l]));
        if (path.boundingRect().adjusted(-1, -1, 1, 1).intersects(visible))
            (diagram_.lines[l].look == DiagramLine::Look::bus ? buses : lines).emplace_back(l, std::move(path));
    }
    for (auto* list : {&lines, &buses})
        std::stable_partition(list->begin(), list->end(), [&](const auto& line) { return !isSelected(line.first); });
    const auto isInFront = [&](std::size_t l) {
        return isStressed(l) || (states_ != nullptr && states_->criticalLines[l]) ||
               diagram_.boxes[diagram_.lines[l].from].frame != kNoBox || diagram_.boxes[diagram_.lines[l].to].frame != kNoBox;
    };
    for (const auto& [line, path] : lines)
        if (!isInFront(line)) paintLine(line, path, lines.size() > kMaxThickLines);
    painter_.setPen(colors_.border);
    painter_.setBrush(colors_.window);
    for (const DiagramBox& backdrop : diagram_.backdrops)
        painter_.drawRoundedRect(camera_.toScreen(backdrop.rect), kCornerRadius, kCornerRadius);
    paintBoxes(true);
    for (const auto& [line, path] : lines)
        if (isInFront(line)) paintLine(line, path, lines.size() > kMaxThickLines);
    for (const auto& [line, path] : buses) paintLine(line, path, false);
    paintBoxes(false);
    for (const DiagramBox& backdrop : diagram_.backdrops) paintTitleOutside(backdrop);
    if (untitled_.size() <= kMaxLabelledLines)
        for (const DiagramBox* box : untitled_) paintTitleOutside(*box);
    for (std::size_t i = 0; i < std::min(lines.size(), kMaxLabelledLines); ++i)
        if (const auto& [line, path] = lines[lines.size() - 1 - i]; lines.size() <= kMaxLabelledLines || isSelected(line))
            paintLabel(line, path, lines);
    return std::move(hotspots_);
}

QRectF DiagramPainter::write(const QRectF& room, const QString& text, const QFont& font, const QColor& color, bool centred) {
    if (text.isEmpty() || room.height() < font.pixelSize()) return {};
    const double width = QFontMetricsF(font).horizontalAdvance(text);
    if (width > room.width()) return {};
    const QRectF place(centred ? room.center().x() - width / 2 : room.left(), room.top(), width, room.height());
    painter_.setFont(font);
    painter_.setPen(color);
    painter_.drawText(place, Qt::AlignCenter | Qt::TextSingleLine | Qt::TextDontClip, text);
    return place;
}

QRectF DiagramPainter::writeTitle(const QRectF& room, const QString& title, const QColor& color, bool centred) {
    QRectF place = write(room, title, bold_, color, centred);
    if (place.isEmpty()) place = write(room, title, small_, color, centred);
    return place.isEmpty()
               ? write(room, fittingName(QFontMetricsF(small_), title.toStdString(), room.width()), small_, color, centred)
               : place;
}

void DiagramPainter::paintBox(std::size_t index) {
    const DiagramBox& box = diagram_.boxes[index];
    if (states_ != nullptr) return paintBoxInState(box, states_->boxes[index]);
    const QRectF rect = camera_.toScreen(box.rect);
    const bool marked = marks_ != nullptr && (marks_->boxes[index] || marks_->dropTarget == index);
    const double radius = kCornerRadius * std::min(1.0, camera_.scale);
    painter_.setPen(marked ? QPen(colors_.accent, 2.5) : QPen(colors_.mutedText, 1));
    painter_.setBrush(box.look == DiagramBox::Look::plain ? colors_.panel : colors_.window);
    if (box.look == DiagramBox::Look::stack)
        painter_.drawRoundedRect(rect.translated(radius * 0.7, radius * 0.7), radius, radius);
    painter_.drawRoundedRect(rect, radius, radius);
    covered_.push_back(rect);
    if (!box.warning.isEmpty()) {
        painter_.setPen(QPen(colors_.warning, 2, Qt::DashLine));
        painter_.setBrush(Qt::NoBrush);
        painter_.drawRoundedRect(rect.adjusted(-5, -5, 5, 5), radius + 3, radius + 3);
    }
    if (box.look == DiagramBox::Look::frame)
        paintFrameTexts(index, rect);
    else
        paintBoxTexts(box, rect, colors_.text, colors_.mutedText);
}

// Where room is short, the name has priority over the glyph.
void DiagramPainter::paintBoxInState(const DiagramBox& box, const DiagramStates::Box& look) {
    const QRectF rect = camera_.toScreen(box.rect);
    QString name = rect.height() < small_.pixelSize()
                       ? QString()
                       : fittingName(QFontMetricsF(small_), box.title.toStdString(), rect.width() - 4);
    // The user's own names are kept whole, beside their boxes if need be.
    const bool isOutside = !box.details.empty() && name != box.title && diagram_.boxes.size() <= kMaxLabelledLines;
    if (isOutside) name.clear();
    if (isOutside) untitled_.push_back(&box);
    paintState(painter_, rect, look.style, look.state, colors_.panel, name.isEmpty());
    covered_.push_back(rect);
    if (name.isEmpty()) return;
    const QColor ink = inkOf(look.style, colors_.panel);
    const double glyph = small_.pixelSize(),
                 spare = rect.width() - QFontMetricsF(box.details.empty() ? small_ : bold_).horizontalAdvance(name);
    QRectF room = rect;
    if (look.state != TaskState::waiting && look.state != TaskState::done && spare > glyph + 6) {
        room.setRight(room.right() - glyph);
        painter_.fillPath(stateGlyph(look.state, {room.right() - 3, rect.top(), glyph, std::min(rect.height(), 2 * glyph)}), ink);
    }
    if (box.details.empty())
        write(room, name, small_, ink, true);
    else
        paintBoxTexts(box, camera_.scale < 0.9 ? room : rect, ink, ink);
}

void DiagramPainter::paintBoxTexts(const DiagramBox& box, const QRectF& rect, const QColor& titleColor,
                                   const QColor& detailColor) {
    if (rect.height() < small_.pixelSize()) return;
    const double step = std::min(rect.height(), bold_.pixelSize() * (camera_.scale < 0.9 ? 1.2 : 1.4));
    const double margin = camera_.scale < 0.9 ? 2 : 10 * camera_.scale;
    const bool centred = box.look != DiagramBox::Look::plain || camera_.scale < 0.9;
    QStringList details;
    for (const QString& detail : box.details)
        if (static_cast<double>(details.size() + 2) * step + 2 <= rect.height() &&
            QFontMetricsF(small_).horizontalAdvance(detail) <= rect.width() - 2 * margin)
            details << detail;
    QRectF row(rect.left() + margin, rect.center().y() - step * static_cast<double>(details.size() + 1) / 2,
               rect.width() - 2 * margin, step);
    if (writeTitle(row, box.title, titleColor, centred).isEmpty()) untitled_.push_back(&box);
    for (const QString& detail : details) {
        row.translate(0, step);
        write(row, detail, small_, detailColor, centred);
    }
}

void DiagramPainter::paintTitleOutside(const DiagramBox& box) {
    const QRectF rect = camera_.toScreen(box.rect);
    QRectF place(0, 0, QFontMetricsF(small_).horizontalAdvance(box.title) + 4, small_.pixelSize() + 3);
    for (const double side : {-1, 1}) {
        place.moveCenter(rect.center() + QPointF(0, side * (rect.height() + place.height() + 2) / 2));
        place.moveLeft(std::max(visible_.left(), std::min(place.left(), visible_.right() - place.width())));
        const auto covers = [&](const QRectF& other) { return other.intersects(place); };
        if (box.title.isEmpty() || !visible_.contains(place) || ranges::any_of(covered_, covers)) continue;
        painter_.fillRect(place, colors_.panel);
        write(place, box.title, small_, colors_.text, true);
        covered_.push_back(place);
        return;
    }
}

void DiagramPainter::paintFrameTexts(std::size_t index, const QRectF& rect) {
    const DiagramBox& box = diagram_.boxes[index];
    const double scale = camera_.scale, side = kFrameSide * scale;
    QRectF head(rect.left() + side, rect.top(), rect.width() - 3 * side,
                std::max(36 * scale, std::min<double>(kFrameHead * scale, bold_.pixelSize() + 2)));
    head.setLeft(head.left() + writeTitle(head, box.title, colors_.text, false).width() + 10);
    write(head, box.details.value(0), small_, colors_.mutedText);
    QRectF foot(rect.left() + side, rect.bottom() - (kFrameFoot - 10) * scale, rect.width() - 2 * side, 25 * scale);
    if (marks_ != nullptr && marks_->dropTarget == index) {
        write(foot, box.dropHint.section(u'\n', 0, 0), bold_, colors_.accent);
        write(foot.translated(0, foot.height()), box.dropHint.section(u'\n', 1), small_, colors_.accent);
        return;
    }
    write(foot, box.details.value(1), small_, colors_.mutedText);
    if (marks_ == nullptr) return;
    foot.translate(0, foot.height());
    for (int command = 0; command < diagram_.frameCommands.size(); ++command) {
        const QRectF link = write(foot, diagram_.frameCommands[command], small_, colors_.accent);
        if (link.isEmpty()) break;
        hotspots_.push_back({DiagramHotspot::Kind::frameCommand, link, index, command});
        foot.setLeft(link.right() + 18);
    }
    const QRectF menu(head.right(), head.top(), 2 * side, head.height());
    painter_.setPen(Qt::NoPen);
    painter_.setBrush(colors_.mutedText);
    for (const double y : {-5, 0, 5}) painter_.drawEllipse(menu.center() + QPointF(0, y * scale), 1.4 * scale, 1.4 * scale);
    hotspots_.push_back({DiagramHotspot::Kind::frameMenu, menu, index});
}

bool DiagramPainter::isStressed(std::size_t index) const {
    const DiagramLine& line = diagram_.lines[index];
    return marks_ != nullptr && (marks_->lines[index] ||
                                 (line.look == DiagramLine::Look::arrow && (marks_->boxes[line.from] || marks_->boxes[line.to])));
}

void DiagramPainter::paintLine(std::size_t index, const QPolygonF& path, bool crowded) {
    const DiagramLine& line = diagram_.lines[index];
    const bool selected = isSelected(index);
    const bool arrow = line.look == DiagramLine::Look::arrow;

    const bool isCritical = states_ != nullptr && states_->criticalLines[index];
    const double width = isCritical ? 2.5
                         : crowded
                             ? 1
                             : std::max(1.0, line.width * (states_ != nullptr ? std::min(1.0, camera_.scale) : camera_.scale));
    QColor color = isStressed(index) ? colors_.accent : isCritical ? colors_.text : colors_.edge;
    if (crowded && !isStressed(index) && !isCritical) color.setAlpha(120);
    if (selected && !crowded) {
        painter_.setPen(QPen(QColor(color.red(), color.green(), color.blue(), 60), width + 8, Qt::SolidLine, Qt::FlatCap));
        painter_.drawPolyline(path);
    }
    painter_.setPen(QPen(color, width, Qt::SolidLine, Qt::FlatCap, Qt::MiterJoin));
    painter_.drawPolyline(path);
    if (!arrow || crowded) return;
    const QLineF last(path.last(), path[path.size() - 2]);
    const QPointF back = (last.p2() - last.p1()) / std::max(1e-6, last.length()) *
                         std::clamp(10 * camera_.scale, 5.0, states_ != nullptr ? 8.0 : 14.0);
    const QPointF aside = QPointF(back.y(), -back.x()) * 0.4;
    painter_.setPen(Qt::NoPen);
    painter_.setBrush(color);
    painter_.drawPolygon(QList<QPointF>{path.last(), path.last() + back + aside, path.last() + back - aside});
}

void DiagramPainter::paintLabel(std::size_t index, const QPolygonF& path, const ScreenLines& lines) {
    const bool selected = isSelected(index);
    const QString& text = selected ? diagram_.lines[index].fullLabel : diagram_.lines[index].label;
    if (text.isEmpty()) return;
    const QFont& font = selected ? bold_ : small_;
    QRectF rect(0, 0, QFontMetricsF(font).horizontalAdvance(text) + (states_ != nullptr ? 4 : 14),
                font.pixelSize() + (states_ != nullptr ? 3 : 9));
    QPainterPath curve;
    curve.addPolygon(path);
    const QPointF lift(0, selected && path.boundingRect().height() < rect.height() ? rect.height() : 0);
    const auto moveToRoom = [&](QPointF aside) {
        for (const double along : {0.5, 0.33, 0.67, 0.22, 0.78, 0.5}) {
            rect.moveCenter(curve.pointAtPercent(along) - lift +
                            QPointF(aside.x() * rect.width(), aside.y() * rect.height()) / 2);
            const auto crosses = [&](const auto& other) {
                return other.first != index && distanceToPath(rect.center(), other.second) < 6;
            };
            if ((selected || ranges::none_of(lines, crosses)) &&
                ranges::none_of(covered_, [&](const QRectF& other) { return other.intersects(rect); }))
                return true;
        }
        return false;
    };
    // A label that has no room on its line may touch it with a side or a corner.
    constexpr QPointF kBeside[]{{0, 1}, {0, -1}, {-1, 1}, {1, -1}, {1, 1}, {-1, -1}};
    if (!moveToRoom({}) && !selected && ranges::none_of(kBeside, moveToRoom)) return;
    painter_.setPen(selected ? colors_.accent : states_ != nullptr ? colors_.panel : colors_.border);
    painter_.setBrush(colors_.panel);
    painter_.drawRoundedRect(rect, 4, 4);
    write(rect, text, font, selected ? colors_.accent : colors_.text, true);
    covered_.push_back(rect);
    hotspots_.push_back({DiagramHotspot::Kind::lineLabel, rect, index});
}

void DiagramPainter::paintDragged(const DiagramBox& box, QPointF offset) {
    const QRectF rect = camera_.toScreen(box.rect.translated(offset));
    const bool frame = box.look == DiagramBox::Look::frame;
    painter_.setPen(QPen(colors_.accent, 1.5, Qt::DashLine));
    painter_.setBrush(frame ? QBrush() : QBrush(colors_.panel));
    painter_.drawRoundedRect(rect, kCornerRadius, kCornerRadius);
    if (!frame) paintBoxTexts(box, rect, colors_.accent, colors_.mutedText);
}

}  // namespace loom

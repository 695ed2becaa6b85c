#include "app/features/pregel/frontier_painter.h"

#include <QFontMetrics>
#include <QLineF>
#include <QPainter>
#include <algorithm>
#include <cmath>
#include <vector>

#include "app/style/theme.h"
#include "app/views/canvas/box_painting.h"
#include "app/views/canvas/paint_helpers.h"

namespace loom {

namespace {

constexpr std::size_t kMaxSmoothMarks = 4000;  // above this, plain squares and aliased lines are ten times as fast
constexpr double kMaxGraphStretch = 1.6;       // how far a layout that is not a map may be stretched

QColor frontierMessageColor() { return Theme::instance().colors().warning; }

// The label gets a patch of background, because edges and vertices may lie under it.
void paintFrontierLabel(QPainter& painter, const QRectF& box, Qt::Alignment horizontal, const QString& text) {
    if (text.isEmpty()) return;
    painter.fillRect(painter.boundingRect(box, static_cast<int>(horizontal | Qt::AlignVCenter), text),
                     withOpacity(Theme::instance().colors().panel, 0.85));
    paintTextIfFits(painter, box, horizontal, text);
}

void addFrontierArrow(QList<QLineF>& lines, const QLineF& edge, double radius) {
    if (radius < 3.5 || edge.length() < 3 * radius) return;
    const QPointF back = (edge.p1() - edge.p2()) / edge.length();
    const QPointF side(-back.y(), back.x());
    const QPointF tip = edge.p2() + back * (radius + 1);
    const double size = std::min(8.0, radius * 1.2);
    lines << QLineF(tip, tip + (back + side * 0.45) * size) << QLineF(tip, tip + (back - side * 0.45) * size);
}

void paintFrontierEdges(QPainter& painter, const FrontierScene& scene, const FrontierFrame& frame,
                        const std::vector<VertexState>& states) {
    const bool directed = scene.plan.job->graph->directed;
    const bool bothWays = !directed || scene.plan.job->bothWays.has_value();
    const bool arrows = scene.picture.edges.size() < 400 || frame.hasRoomForText;
    QList<QLineF> quiet;
    QList<QLineF> busy;
    for (const VertexPair edge : scene.picture.edges) {
        const QLineF line(frame.placeOf(edge.from), frame.placeOf(edge.to));
        const bool forwards = states[edge.from] == VertexState::sending;
        const bool backwards = bothWays && states[edge.to] == VertexState::sending;
        QList<QLineF>& lines = forwards || backwards ? busy : quiet;
        lines << line;
        if (arrows && (forwards || (directed && !backwards))) addFrontierArrow(lines, line, frame.radius);
        if (arrows && backwards) addFrontierArrow(lines, {line.p2(), line.p1()}, frame.radius);
    }
    // The more there are, the fainter each is, so that their density shows.
    const auto opacity = [](qsizetype count) { return std::clamp(12 / std::sqrt(static_cast<double>(count) + 1), 0.14, 1.0); };
    painter.setRenderHint(QPainter::Antialiasing, scene.picture.edges.size() <= 2 * kMaxSmoothMarks);
    painter.setPen(QPen(withOpacity(Theme::instance().colors().edge, opacity(quiet.size())), 1));
    painter.drawLines(quiet);
    painter.setPen(QPen(withOpacity(frontierMessageColor(), opacity(busy.size())), busy.size() < 300 ? 1.8 : 1));
    painter.drawLines(busy);
}

void paintFrontierVertex(QPainter& painter, const FrontierScene& scene, const FrontierFrame& frame, std::size_t shown,
                         bool ringed) {
    const ThemeColors& colors = Theme::instance().colors();
    const QRectF box = frame.boxOf(shown);
    const QColor color = scene.colorOf(shown);
    if (scene.picture.vertices.size() > kMaxSmoothMarks && frame.radius < 4) {
        if (ringed) painter.fillRect(box.adjusted(-1, -1, 1, 1), colors.text);
        return painter.fillRect(box, color);
    }
    painter.setBrush(color);
    painter.setPen(ringed ? QPen(colors.text, std::clamp(frame.radius / 4, 1.0, 2.5))
                          : QPen(frame.radius < 3 ? color : colors.border, 1));
    painter.drawEllipse(box);
    if (!frame.hasRoomForText) return;
    painter.setPen(qGray(color.rgb()) > 135 ? Qt::black : Qt::white);
    const bool named = paintTextIfFits(painter, box, Qt::AlignHCenter, scene.idOf(shown));
    const QString beside =
        named ? scene.valueText(shown) : scene.idOf(shown).left(16) + QLatin1Char(' ') + scene.valueText(shown);
    const QRectF under(box.center().x() - 100, box.bottom() + 1, 200, painter.fontMetrics().height());
    painter.setPen(colors.text);
    paintFrontierLabel(painter, under, Qt::AlignHCenter, beside);
}

void paintFrontierLegend(QPainter& painter, const FrontierScene& scene, const FrontierFrame& frame) {
    const ThemeColors& colors = Theme::instance().colors();
    const double height = painter.fontMetrics().height();
    const double size = height * 0.62;
    QRectF rest(frame.footer.left() + 10, frame.footer.top() + 2, frame.footer.width() - 14, height);
    // Paints a legend entry and returns the box for its swatch, which is empty if the entry does not fit.
    const auto entry = [&](const QString& text, double markWidth) {
        const QRectF mark(rest.left(), rest.center().y() - size / 2, markWidth, size);
        rest.setLeft(rest.left() + (markWidth > 0 ? markWidth + 4 : 0));
        painter.setPen(colors.mutedText);
        const bool fits = paintTextIfFits(painter, rest, Qt::AlignLeft, text);
        rest.setLeft(rest.left() + painter.fontMetrics().horizontalAdvance(text) + 9);
        return fits ? mark : QRectF();
    };
    for (const VertexLegendEntry& each : scene.legend()) {
        const QRectF mark = entry(each.text, each.color.isValid() ? size : 0);
        painter.setPen(colors.border);
        painter.setBrush(each.color);
        if (!mark.isEmpty()) painter.drawEllipse(mark);
    }
    painter.setBrush(Qt::NoBrush);
    if (scene.colouring != VertexColouring::state) {
        const QRectF ring = entry(FrontierScene::stateText(VertexState::active), size);
        painter.setPen(QPen(colors.text, 1.5));
        if (!ring.isEmpty()) painter.drawEllipse(ring);
    }
    const QRectF line = entry(FrontierScene::tr("message"), 1.5 * size);
    painter.setPen(QPen(frontierMessageColor(), 2));
    if (!line.isEmpty()) painter.drawLine(QLineF(line.left(), line.center().y(), line.right(), line.center().y()));
}

void paintFrontierHeader(QPainter& painter, const FrontierScene& scene, const FrontierFrame& frame) {
    const ThemeColors& colors = Theme::instance().colors();
    const QFont detail = painter.font();
    QRect line = frame.header.adjusted(10, 2, -10, 0);
    painter.setFont(headingFontOf(detail));
    painter.setPen(colors.text);
    paintTextIfFits(painter, line, Qt::AlignLeft, scene.title());
    line.adjust(painter.fontMetrics().horizontalAdvance(scene.title()) + 10, 0, 0, 0);
    painter.setFont(detail);
    painter.setPen(colors.mutedText);
    paintTextIfFits(painter, line, Qt::AlignRight, scene.totals());
    const int height = painter.fontMetrics().height();
    paintFrontierLabel(painter, QRect(frame.graph.left() + 10, frame.graph.bottom() - height, frame.graph.width() - 20, height),
                       Qt::AlignRight, scene.notice());
}

}  // namespace

FrontierFrame::FrontierFrame(const GraphPicture& picture, const QRect& area, const QFont& font, const Camera& camera)
    : picture_(picture), camera_(camera) {
    const int line = QFontMetrics(font).height();
    header = QRect(area.left(), area.top(), area.width(), line + 14);
    footer = QRect(area.left(), area.bottom() - line - 6, area.width(), line + 7);
    graph = area.adjusted(0, header.height(), 0, -footer.height());
    const auto count = static_cast<double>(std::max<std::size_t>(1, picture.vertices.size()));
    const double room =
        std::sqrt(std::max(1, std::min(graph.width(), 2 * graph.height())) * std::max(1.0, 1.0 * graph.height()) / count);
    radius = std::clamp(room * camera.scale * 0.2, 1.0, line * 0.75);
    hasRoomForText = room * camera.scale > 3.6 * line;
    const double margin = std::min(room * 0.2, line * 0.75) + 5;
    const QRectF inner = QRectF(graph).adjusted(margin + line, margin, -margin - line, -margin - (room > 3.6 * line ? line : 0));
    double width = 1e-6;
    double height = 1e-6;
    for (const VertexPoint place : picture.places) {
        width = std::max<double>(width, place.x);
        height = std::max<double>(height, place.y);
    }
    const double scale = std::max(1.0, std::min(inner.width() / width, inner.height() / height));
    const double stretched = scale * (picture.isMap ? 1 : kMaxGraphStretch);
    scaleX_ = std::clamp(inner.width() / width, scale, stretched);
    scaleY_ = std::clamp(inner.height() / height, scale, stretched);
    origin_ = inner.center() + QPointF(-width * scaleX_, height * scaleY_) / 2;
}

QPointF FrontierFrame::placeOf(std::size_t shown) const {
    return camera_.toScreen(origin_ + QPointF(picture_.places[shown].x * scaleX_, -picture_.places[shown].y * scaleY_));
}

int FrontierFrame::vertexAt(QPointF position) const {
    if (!QRectF(graph).contains(position)) return -1;
    int nearest = -1;
    double reach = radius + 4;
    for (std::size_t shown = 0; shown < picture_.places.size(); ++shown) {
        const double distance = QLineF(placeOf(shown), position).length();
        if (distance >= reach) continue;
        reach = distance;
        nearest = static_cast<int>(shown);
    }
    return nearest;
}

void paintFrontier(QPainter& painter, const FrontierScene& scene, const FrontierFrame& frame) {
    std::vector<VertexState> states(scene.picture.vertices.size());
    for (std::size_t shown = 0; shown < states.size(); ++shown) states[shown] = scene.stateOf(shown);
    painter.save();
    painter.setClipRect(frame.graph, Qt::IntersectClip);
    paintFrontierEdges(painter, scene, frame, states);
    painter.setRenderHint(QPainter::Antialiasing, states.size() <= kMaxSmoothMarks || frame.radius >= 4);
    // Rings around thousands of dots would hide their colours.
    const bool rings = frame.radius >= 3 || scene.plan.profile.supersteps[scene.superstep].active < scene.plan.job->vertices / 4;
    for (const bool active : {false, true})
        for (std::size_t shown = 0; shown < states.size(); ++shown)
            if ((states[shown] == VertexState::active || states[shown] == VertexState::sending) == active &&
                frame.boxOf(shown).intersects(frame.graph))
                paintFrontierVertex(painter, scene, frame, shown, active && rings);
    painter.restore();
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    paintFrontierHeader(painter, scene, frame);
    paintFrontierLegend(painter, scene, frame);
    painter.restore();
}

}  // namespace loom

#include "app/views/dag/group_painter.h"

#include <algorithm>
#include <cmath>
#include <set>

#include <QPainter>

#include "app/style/theme.h"
#include "app/text/text.h"
#include "app/views/canvas/box_painting.h"
#include "app/views/canvas/state_glyph.h"
#include "app/views/dag/group_text.h"
#include "app/views/dag/recovery_marks.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

void paintGroupBand(QPainter& painter, const GroupLink& link, bool isLabelled) {
    const ThemeColors& colors = Theme::instance().colors();
    painter.setPen(Qt::NoPen);
    painter.setBrush(colors.grid);
    painter.drawPolygon(link.shape);
    if (!isLabelled) return;
    QRectF box = link.shape.boundingRect();
    box.moveCenter((link.shape[0] + link.shape[1] + link.shape[2] + link.shape[3]) / 4);
    painter.setPen(colors.mutedText);
    if (!link.label.isEmpty() && painter.fontMetrics().size(0, link.label).width() <= box.width())
        return painter.drawText(box, Qt::AlignCenter | Qt::TextDontClip, link.label);
    if (!paintTextIfFits(painter, box.adjusted(2, 0, -2, 0), Qt::AlignHCenter,
                         countText(link.between.edges) + QStringLiteral(" ›")))
        paintTextIfFits(painter, box, Qt::AlignHCenter, QStringLiteral("›"));
}

void paintGroupLine(QPainter& painter, const GroupLink& link, bool emphasised) {
    const ThemeColors& colors = Theme::instance().colors();
    const QColor color = emphasised ? colors.selection : colors.edge;
    painter.setPen(QPen(color, emphasised ? 2 : 1));
    painter.drawPolyline(link.shape);
    const QPointF tip = link.shape.last();
    const double back = std::copysign(5.0, link.shape[link.shape.size() - 2].y() - tip.y());
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawPolygon(QPolygonF({tip, tip + QPointF(-3, back), tip + QPointF(3, back)}));
}

// In a band the flows run side by side.
void paintLinkFlows(QPainter& painter, const GroupLink& link, const std::vector<EdgeFlow>& flows) {
    const QPolygonF& shape = link.shape;
    for (std::size_t i = 0; i < flows.size(); ++i) {
        const double down = (static_cast<double>(i) + 0.5) / static_cast<double>(flows.size());
        QPainterPath path;
        path.addPolygon(
            link.band ? QPolygonF({QLineF(shape[0], shape[3]).pointAt(down), QLineF(shape[1], shape[2]).pointAt(down)}) : shape);
        paintEdgeFlow(painter, path, flows[i]);
    }
}

// Every state that occurs gets a visible width, however few tasks have it.
void paintProgressBar(QPainter& painter, const QRectF& bar, const StateCounts& counts) {
    constexpr double kNarrowest = 2;
    const Theme& theme = Theme::instance();
    const auto present = ranges::count_if(counts.byState, [](std::uint32_t count) { return count > 0; });
    const double perTask = (bar.width() - kNarrowest * static_cast<double>(present)) / counts.total;
    painter.fillRect(bar, theme.colors().panel);
    QRectF part(bar.topLeft(), QSizeF(0, bar.height()));
    for (const TaskState state :
         {TaskState::done, TaskState::running, TaskState::failed, TaskState::retry, TaskState::transfer, TaskState::ready}) {
        if (counts.of(state) == 0) continue;
        part = {part.topRight(), QSizeF(kNarrowest + perTask * counts.of(state), bar.height())};
        painter.fillRect(part, theme.style(state).fill);
        if (part.width() > part.height()) painter.fillPath(stateGlyph(state, part), inkOn(theme.style(state).fill));
    }
    painter.setPen(QPen(theme.colors().edge, 1, counts.of(TaskState::notAdded) == counts.total ? Qt::DotLine : Qt::SolidLine));
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(bar.adjusted(-0.5, -0.5, 0.5, 0.5));
}

// A card whose tasks share a group colour is outlined in it.
QPen cardOutline(const GraphFrame& frame, std::span<const TaskId> tasks) {
    const std::uint8_t color = frame.colorOf(tasks.front());
    const bool shared = color != kNoGroup && ranges::all_of(tasks, [&](TaskId task) { return frame.colorOf(task) == color; });
    return shared ? QPen(groupColor(color), 2) : QPen(Theme::instance().colors().border, 1);
}

struct GroupFonts {
    QFont heading, detail;
};

void paintGroupHeading(QPainter& painter, const GroupFonts& fonts, const GroupBox& box, const StateCounts& counts, bool oneLine) {
    const ThemeColors& colors = Theme::instance().colors();
    painter.setFont(fonts.heading);
    painter.setPen(colors.text);
    QRectF line = box.frame - (QMarginsF() + (box.isCard() ? GroupBox::kCardPadding : 0));
    line.setHeight(painter.fontMetrics().height());
    painter.drawText(line, Qt::AlignVCenter | Qt::TextDontClip, box.title);
    if (oneLine)
        line.adjust(painter.fontMetrics().horizontalAdvance(box.title) + 8, 0, 0, 0);
    else
        line.translate(0, line.height());
    painter.setFont(fonts.detail);
    painter.setPen(colors.mutedText);
    QStringList forms = GroupText::progress(counts);
    // If the title lacks the number of tasks, the progress text must account for all of them.
    if (!oneLine) forms.remove(1, forms.size() - 3);
    for (const QString& form : forms)
        if (paintTextIfFits(painter, line, Qt::AlignLeft, form)) return;
}

// Frames the chips of the task's predecessors and successors. A block that has no others gets one frame.
void emphasiseNeighbours(QPainter& painter, const TaskGraph& graph, TaskId task, const Grouping& grouping,
                         const GroupLayout& layout) {
    for (const GroupBox& box : layout.boxes) {
        if (box.isCard()) continue;
        QList<QRectF> frames;
        for (const TaskSpan near : {graph.predecessors(task), graph.successors(task)})
            for (const TaskId other : near)
                if (const std::uint32_t place = grouping.place[other.index()]; box.range.has(place)) frames << box.boxOf(place);
        if (frames.size() == box.labels.size()) frames = {box.body};
        for (const QRectF& each : frames) paintEmphasis(painter, each, Emphasis::related);
    }
}

void emphasiseGroupedTasks(QPainter& painter, const GraphFrame& frame, const DagScene& scene, const Grouping& grouping,
                           const GroupLayout& layout) {
    std::set<int> criticalCards;  // each is framed once
    const auto emphasise = [&](TaskId task, Emphasis emphasis) {
        const int index = task.valid() ? layout.boxWith(grouping.place[task.index()]) : -1;
        if (index < 0) return;
        const GroupBox& box = layout.boxes[static_cast<std::size_t>(index)];
        if (box.isCard() && emphasis == Emphasis::critical && !criticalCards.insert(index).second) return;
        paintEmphasis(painter, box.boxOf(grouping.place[task.index()]), emphasis);
    };
    if (frame.criticalPath)
        for (const TaskId task : scene.criticalPath) emphasise(task, Emphasis::critical);
    if (const TaskId task = frame.hovered.valid() ? frame.hovered : frame.selected; task.valid())
        emphasiseNeighbours(painter, *scene.graph, task, grouping, layout);
    emphasise(frame.hovered, Emphasis::hovered);
    emphasise(frame.selected, Emphasis::selected);
}

void paintRecoveryInGroups(QPainter& painter, const GraphFrame& frame, const Grouping& grouping, const GroupLayout& layout) {
    const auto boxOf = [&](TaskId task, bool ofGroup) {
        const std::uint32_t place = grouping.place[task.index()];
        const int index = layout.boxWith(place);
        if (index < 0) return QRectF();
        const GroupBox& group = layout.boxes[static_cast<std::size_t>(index)];
        return ofGroup ? group.frame : group.boxOf(place);
    };
    paintRecoveryMarks(
        painter, frame, [&](TaskId task) { return boxOf(task, false); }, [&](TaskId task) { return boxOf(task, true); });
}

}  // namespace

void paintGroups(QPainter& painter, const GraphFrame& frame, const DagScene& scene, const Grouping& grouping,
                 const GroupLayout& layout, int currentBox) {
    const ThemeColors& colors = Theme::instance().colors();
    const GroupFonts fonts{headingFontOf(layout.font), detailFontOf(layout.font)};
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(fonts.detail);
    // Lines end at a block, not at one of its chips, so blocks get a background if there are lines.
    if (!ranges::all_of(layout.links, &GroupLink::band))
        for (const GroupBox& box : layout.boxes)
            if (!box.isCard()) painter.fillRect(box.frame + (QMarginsF() + 3), colors.window);
    for (const GroupLink& link : layout.links) {
        std::vector<EdgeFlow> flows;
        for (const EdgeFlow& flow : frame.flows)
            if (layout.boxes[link.between.from].range.has(grouping.place[flow.from.index()]) &&
                layout.boxes[link.between.to].range.has(grouping.place[flow.to.index()]))
                flows.push_back(flow);
        if (link.band)
            paintGroupBand(painter, link, flows.empty() || !link.label.isEmpty());
        else
            paintGroupLine(painter, link,
                           static_cast<int>(link.between.from) == currentBox || static_cast<int>(link.between.to) == currentBox);
        if (link.label.isEmpty()) paintLinkFlows(painter, link, flows);
    }
    for (const GroupBox& box : layout.boxes) {
        const StateCounts counts = countStates(frame.replay, grouping.tasks(box.range));
        if (box.isCard()) {
            painter.setPen(cardOutline(frame, grouping.tasks(box.range)));
            painter.setBrush(colors.window);
            painter.drawRoundedRect(box.frame.adjusted(0.5, 0.5, -0.5, -0.5), 5, 5);
            paintProgressBar(painter, box.body, counts);
        }
        paintGroupHeading(painter, fonts, box, counts, layout.oneLineHeadings && !box.isCard());
        std::uint32_t place = box.range.begin;
        for (const QString& label : box.labels) {
            const TaskId task = grouping.order[place];
            paintTaskChip(painter, box.boxOf(place++), shownState(frame.status(task)), frame.colorOf(task),
                          label.isEmpty() ? box.title.section(u'/', -1) : label);
        }
    }
    emphasiseGroupedTasks(painter, frame, scene, grouping, layout);
    if (currentBox >= 0) paintEmphasis(painter, layout.boxes[static_cast<std::size_t>(currentBox)].frame, Emphasis::selected);
    paintRecoveryInGroups(painter, frame, grouping, layout);
}

}  // namespace loom

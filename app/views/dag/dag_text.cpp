#include "app/views/dag/dag_text.h"

#include <QPainter>

#include "app/style/theme.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/scheduler_text.h"
#include "app/text/system_text.h"
#include "app/text/text.h"
#include "app/views/canvas/box_painting.h"
#include "app/views/canvas/state_glyph.h"

namespace loom {

namespace {

enum class GraphColumn { name, state, node, since, attempts, kind, predecessors };

}  // namespace

QString DagText::nameOf(std::string_view raw) const { return toQString(view_.scene()->aliases.nameOf(raw)); }

QString DagText::headingOf(const KindBox& box) const {
    const QString title = titleOfKindBox(*view_.scene(), box);
    if (box.kinds.size() > 1) return listed({title, tr("%Ln task(s)", nullptr, static_cast<int>(box.tasks))});
    return box.tasks == 1 ? title : countText(box.tasks) + QStringLiteral(" × ") + title;
}

QString DagText::progressOf(const KindBox& box) const {
    const std::array<std::size_t, kTaskStates> counts = countStates(*view_.scene(), box, {view_.scenario(), replay_});
    QStringList parts;
    for (const TaskState state : {TaskState::done, TaskState::running, TaskState::failed, TaskState::retry, TaskState::transfer,
                                  TaskState::ready, TaskState::waiting, TaskState::notAdded})
        if (const std::size_t count = counts[static_cast<std::size_t>(state)]; count > 0)
            //: A number of tasks and their state: "28 done"
            parts << tr("%1 %2").arg(countText(count), stateName(state));
    return listed(parts);
}

QString DagText::describeBox(int index) const {
    constexpr std::size_t kMaxNamed = 6;
    const KindBox& box = view_.box(index);
    QStringList lines{headingOf(box), progressOf(box), tr("%1 of the work").arg(percentText(100 * box.workShare, 0))};
    if (box.pathSeconds > 0) lines << tr("%1 on the critical path").arg(briefSeconds(box.pathSeconds));
    for (std::size_t i = 0; box.kinds.size() > 1 && i < std::min(box.kinds.size(), kMaxNamed); ++i)
        lines << toQString(view_.scene()->labelOf(box.kinds[i]));
    if (box.kinds.size() > kMaxNamed) lines << QStringLiteral("…");
    return lines.join(u'\n');
}

QString DagText::tipAt(QPointF position) const {
    constexpr double kReach = 4;  // pixels
    if (const int index = view_.kinds().boxAt(fromQt(position)); index >= 0) return describeBox(index);
    for (const KindEdge& edge : view_.kinds().edges) {
        if (picture::distanceToPath(edge.path, fromQt(position)) > kReach) continue;
        const auto title = [this](std::size_t box) { return titleOfKindBox(*view_.scene(), view_.kinds().boxes[box]); };
        return (edge.edges > 0 ? tr("%Ln edge(s) from %1 to %2", nullptr, static_cast<int>(edge.edges))
                               : tr("%2 depends on %1 through other kinds."))
            .arg(title(edge.from), title(edge.to));
    }
    return {};
}

QList<TwinColumn> DagText::twinColumns() {
    return {{tr("Task or group")}, {tr("State")}, {tr("Node")},        {tr("Since"), QStringLiteral("s")},
            {tr("Attempts")},      {tr("Kind")},  {tr("Predecessors")}};
}

Selection DagText::twinThing(int row) const {
    if (row < view_.boxCount()) return {};
    const auto index = static_cast<std::size_t>(row - view_.boxCount());
    return view_.board().tasks().empty() ? TaskId(index) : view_.board().tasks()[index];
}

TwinCell DagText::twinCell(int row, int column) const {
    constexpr qsizetype kMaxNamed = 4;
    const auto what = static_cast<GraphColumn>(column);
    QStringList before;
    if (row < view_.boxCount()) {
        if (what == GraphColumn::name) return {headingOf(view_.box(row))};
        if (what == GraphColumn::state) return {progressOf(view_.box(row))};
        if (what != GraphColumn::predecessors) return {};
        for (const KindEdge& edge : view_.kinds().edges)
            if (static_cast<int>(edge.to) == row) before << titleOfKindBox(*view_.scene(), view_.kinds().boxes[edge.from]);
        return {listed(before)};
    }
    const TaskGraph& graph = *view_.scene()->graph;
    const TaskId task = twinThing(row).task();
    const TaskStatus& status = replay_.tasks()[task.index()];
    switch (what) {
        case GraphColumn::name:
            return {nameOf(graph.name(task))};
        case GraphColumn::state:
            return {stateName(ShownStates(view_.scenario(), replay_).of(task))};
        case GraphColumn::node:
            return {status.node.valid() ? nameOf(view_.scenario().platform->node(status.node).name) : QString()};
        case GraphColumn::since:
            return {momentText(status.since), status.since.seconds()};
        case GraphColumn::attempts:
            return {countText(status.attempts), int{status.attempts}};
        case GraphColumn::kind:
            return {taskKindText(view_.scene()->aliases.nameOf(graph.kindName(graph.kind(task))))};
        case GraphColumn::predecessors:
            break;
    }
    const auto count = static_cast<int>(graph.predecessors(task).size());
    if (count > kMaxNamed) return {tr("%Ln task(s)", nullptr, count)};
    for (const TaskId other : graph.predecessors(task)) before << nameOf(graph.name(other));
    return {listed(before)};
}

void DagText::paintTitle(QPainter& painter, const QRectF& line, const QFont& font, const Trace& trace) const {
    const ThemeColors& colors = Theme::instance().colors();
    const QString title = tr("Task graph at %1").arg(momentText(replay_.time()));
    painter.setFont(headingFontOf(font));
    painter.setPen(colors.text);
    paintTextIfFits(painter, line, Qt::AlignLeft, title);
    const QRectF rest = line.adjusted(painter.fontMetrics().horizontalAdvance(title) + 16, 0, 0, 0);
    QStringList facts{schedulersTitle(view_.scenario().file)};
    if (!trace.empty() && trace[trace.size() - 1].kind == RecordKind::runEnd)
        facts << tr("makespan %1").arg(momentText(trace.end()));
    painter.setFont(detailFontOf(font));
    painter.setPen(colors.mutedText);
    paintTextIfFits(painter, rest, Qt::AlignRight, listed(facts));
}

void DagText::paintLegend(QPainter& painter, const GraphFrame& now, QRectF line) const {
    const ThemeColors& colors = Theme::instance().colors();
    painter.setFont(detailFontOf(now.font));
    painter.setPen(colors.mutedText);
    struct Entry {
        QString name, count;
        TaskState state;
        std::uint8_t group;
    };
    std::vector<Entry> entries;
    if (now.colors != nullptr)
        for (const TaskGroups::Entry& entry : now.colors->legend())
            entries.push_back({nameOf(entry.name.toStdString()), {}, TaskState::done, entry.group});
    const std::array<std::size_t, kTaskStates> counts = now.states.counts();
    for (std::size_t i = 0; i < kTaskStates; ++i)
        if (const auto shown = static_cast<TaskState>(i);
            counts[i] > 0 && (now.colors == nullptr || shown == TaskState::notAdded))
            entries.push_back({stateName(shown), u' ' + countText(counts[i]), shown, kNoGroup});
    // Where room is short, the counts go first, and then the longest names are cut.
    constexpr int kSample = 23;
    const QFontMetrics metrics = painter.fontMetrics();
    int longest = static_cast<int>(line.width());
    const auto widthOfAll = [&](int gap) {
        int sum = 0;
        for (const Entry& entry : entries)
            sum += kSample + gap + std::min(longest, metrics.horizontalAdvance(entry.name + entry.count));
        return sum;
    };
    const int gap = widthOfAll(16) <= line.width() ? 16 : 7;
    if (widthOfAll(gap) > line.width())
        for (Entry& entry : entries) entry.count.clear();
    while (widthOfAll(gap) > line.width() && longest > 2 * kSample) longest -= 4;
    for (const Entry& entry : entries) {
        const QString text = metrics.elidedText(entry.name + entry.count, Qt::ElideRight, longest + 1);
        if (!paintTextIfFits(painter, line.adjusted(kSample, 0, 0, 0), Qt::AlignLeft, text)) break;
        paintState(painter, QRectF(line.left(), line.center().y() - 7, 19, 14), groupStyle(colors, entry.state, entry.group),
                   entry.state, colors.panel, entry.group == kNoGroup);
        line.adjust(metrics.horizontalAdvance(text) + kSample + gap, 0, 0, 0);
    }
    if (!now.flows.empty()) paintTextIfFits(painter, line, Qt::AlignLeft, tr("Dots: data passed between tasks"));
}

}  // namespace loom

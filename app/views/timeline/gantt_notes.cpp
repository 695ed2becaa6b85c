#include "app/views/timeline/gantt_notes.h"

#include <algorithm>
#include <cmath>

#include <QPainter>

#include "app/models/record_text.h"
#include "app/session/marks.h"
#include "app/session/text.h"
#include "app/theme.h"
#include "app/views/canvas/pixels.h"
#include "app/views/canvas/state_glyph.h"
#include "core/trace/task_workload.h"

namespace loom {

namespace {

constexpr double kMarkWidth = 8;
constexpr double kRoomForLine = 24;  // marks nearer to each other than this get no line through the bars

// Calls visit(record, how many more it covers, x, room until the next) for the marks in sight.
template <class Visit>
void forVisibleMarks(const std::vector<Record>& marks, const TimeScale& scale, Visit visit) {
    auto mark = std::ranges::lower_bound(marks, scale.begin, {}, &Record::time);
    while (mark != marks.end() && mark->time <= scale.end) {
        const double x = scale.x(mark->time);
        const auto next =
            std::partition_point(mark, marks.end(), [&](const Record& each) { return scale.x(each.time) < x + kMarkWidth; });
        visit(*mark, next - mark - 1, x, std::min(scale.right, next == marks.end() ? scale.right : scale.x(next->time)) - x);
        mark = next;
    }
}

void writeNote(QPainter& painter, const QRectF& box, const QString& text, const QColor& ink) {
    if (box.width() < 16) return;
    painter.setPen(ink);
    painter.drawText(box, Qt::AlignVCenter,
                     painter.fontMetrics().elidedText(text, Qt::ElideRight, static_cast<int>(box.width())));
}

}  // namespace

GanttNotes::GanttNotes(const GanttModel& model, ColorBy by, int room) : model_(&model), by_(by) {
    const std::size_t workloads = std::max<std::size_t>(1, scenario().members.size());
    for (std::uint32_t w = 0; w < workloads; ++w)
        if (!hostOf(scenario().file, w).on.empty()) rows_.push_back({Row::Kind::scheduler, w});
    if (!scenario().graph->additions().empty()) rows_.insert(rows_.begin(), {Row::Kind::additions});
    if (by == ColorBy::workload && workloads > 1) rows_.push_back({Row::Kind::legend});
    rows_.resize(std::min(rows_.size(), static_cast<std::size_t>(std::max(1, room / kRowHeight))));
}

const GanttNotes::Row* GanttNotes::rowAt(double y) const {
    return y >= 0 && y < height() ? &rows_[static_cast<std::size_t>(y / kRowHeight)] : nullptr;
}

const SchedulerHistory& GanttNotes::historyOf(const Row& row) const {
    static const SchedulerHistory none;
    const auto found = model_->timeline().schedulers().find(row.workload);
    return row.kind != Row::Kind::scheduler || found == model_->timeline().schedulers().end() ? none : found->second;
}

QString GanttNotes::spanText(const Row& row, const SchedulerSpan& span) const {
    const QString scheduler = toQString(schedulerOf(scenario().file, row.workload).name);
    const QString text = span.up ? tr("%1 on %2").arg(scheduler, RecordText::node(span.node, *scenario().platform)) : tr("down");
    return scenario().members.empty() || !span.up ? text : labelled(toQString(workloadName(scenario(), row.workload)), text);
}

void GanttNotes::paint(QPainter& painter, const TimeScale& scale, int top, QFont font) const {
    const ThemeColors& colors = Theme::instance().colors();
    painter.save();
    font.setPixelSize(kRowHeight - 5);
    painter.setFont(font);
    if (!rows_.empty()) painter.fillRect(QRectF(0, top, scale.right, height()), colors.window);
    for (const Row& row : rows_) {
        const QString titles[] = {tr("added"), tr("scheduler"), tr("workloads")};
        painter.setPen(colors.mutedText);
        painter.drawText(QRectF(0, top, kTimelineGutter - 10, kRowHeight), Qt::AlignRight | Qt::AlignVCenter,
                         titles[static_cast<int>(row.kind)]);
        if (row.kind == Row::Kind::additions) paintAdditions(painter, scale, top);
        if (row.kind == Row::Kind::scheduler) paintScheduler(painter, scale, top, row);
        if (row.kind == Row::Kind::legend) paintLegend(painter, scale, top);
        top += kRowHeight;
    }
    painter.restore();
}

void GanttNotes::paintAdditions(QPainter& painter, const TimeScale& scale, double top) const {
    const ThemeColors& colors = Theme::instance().colors();
    forVisibleMarks(
        model_->timeline().additions(), scale, [&](const Record& added, std::ptrdiff_t covered, double x, double room) {
            painter.setPen(QPen(colors.mutedText, 1, Qt::DotLine));
            if (room >= kRoomForLine) painter.drawLine(QPointF(x, 0), QPointF(x, top + 3));
            painter.setPen(Qt::NoPen);
            painter.setBrush(by_ == ColorBy::workload ? workloadColor(workloadOf(scenario(), added.task())) : colors.text);
            const double foot = top + kRowHeight - 4;
            painter.drawPolygon(QPolygonF({{x, top + 3}, {x - kMarkWidth / 2, foot}, {x + kMarkWidth / 2, foot}}));
            const QString name = RecordText::subject(added, scenario());
            const QString text =
                covered == 0 ? QStringLiteral("%1 +%2").arg(name, countText(added.a)) : listed({name, QStringLiteral("…")});
            writeNote(painter, QRectF(x + kMarkWidth, top, room - kMarkWidth * 1.5, kRowHeight), text, colors.text);
        });
}

void GanttNotes::paintScheduler(QPainter& painter, const TimeScale& scale, double top, const Row& row) const {
    const ThemeColors& colors = Theme::instance().colors();
    const std::vector<SchedulerSpan>& spans = historyOf(row).spans;
    auto span = std::ranges::upper_bound(spans, scale.begin, {}, &SchedulerSpan::end);
    while (span != spans.end() && span->begin <= scale.end) {
        const double left = std::max(scale.left, scale.x(span->begin));
        const double right = std::min(scale.right, scale.x(std::min(span->end, model_->readEnd())));
        const QRectF box(left, top + 1, std::max(1.0, right - left), kRowHeight - 2);
        const QColor fill = span->up ? QColor(mixRgb(colors.panel.rgb(), colors.accent.rgb(), 50)) : colors.down.fill;
        painter.fillRect(box, fill);
        writeNote(painter, box.adjusted(4, 0, -2, 0), spanText(row, *span), inkOn(fill));
        span = std::ranges::upper_bound(span + 1, spans.end(), scale.time(left + 1), {}, &SchedulerSpan::end);  // one a pixel
    }
    forVisibleMarks(historyOf(row).lostMessages, scale, [&](const Record&, std::ptrdiff_t, double x, double) {
        painter.fillPath(stateGlyph(TaskState::failed, QRectF(x - 4.5, top - 3, 9, 9)), colors.warning);
    });
}

void GanttNotes::paintLegend(QPainter& painter, const TimeScale& scale, double top) const {
    const std::vector<TaskGroups::Entry>& legend = model_->workloads().legend();
    const double most = (scale.right - scale.left) / static_cast<double>(legend.size()) - 14;
    double x = scale.left;
    for (const TaskGroups::Entry& entry : legend) {
        const double width = std::min(most, painter.fontMetrics().horizontalAdvance(entry.name) + 16.0);
        painter.fillRect(QRectF(x, top + 3, 10, 10), groupColor(entry.group));
        writeNote(painter, QRectF(x + 14, top, width, kRowHeight), entry.name, Theme::instance().colors().text);
        x += 14 + width;
    }
}

const Record* GanttNotes::markAt(const TimeScale& scale, QPointF at) const {
    const Row* row = rowAt(at.y());
    if (row == nullptr) return nullptr;
    const Record* found = nullptr;
    forVisibleMarks(row->kind == Row::Kind::additions ? model_->timeline().additions() : historyOf(*row).lostMessages, scale,
                    [&](const Record& mark, std::ptrdiff_t, double x, double) {
                        if (std::abs(x - at.x()) < kMarkWidth) found = &mark;
                    });
    return found;
}

QString GanttNotes::describe(const TimeScale& scale, QPointF at) const {
    if (const Record* mark = markAt(scale, at))
        return QStringList{labelled(timeText(mark->time), RecordText::kind(mark->kind)), RecordText::subject(*mark, scenario()),
                           RecordText::detail(*mark, scenario())}
            .join(QLatin1Char('\n'));
    const Row* row = rowAt(at.y());
    if (row == nullptr || at.x() < scale.left) return {};
    const std::vector<SchedulerSpan>& spans = historyOf(*row).spans;
    const auto span = std::ranges::upper_bound(spans, scale.time(at.x()), {}, &SchedulerSpan::end);
    if (span == spans.end() || span->begin > scale.time(at.x())) return {};
    const QString what = span->up
                             ? spanText(*row, *span)
                             : tr("The scheduler went down with %1.").arg(RecordText::node(span->node, *scenario().platform));
    return what + QLatin1Char('\n') + tr("%1 to %2").arg(timeText(span->begin), timeText(std::min(span->end, model_->readEnd())));
}

}  // namespace loom

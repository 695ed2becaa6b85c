#include "app/features/jobs/job_rows.h"

#include <algorithm>

#include "app/features/jobs/hold_text.h"
#include "app/session/engine/job_ledger.h"
#include "app/style/theme.h"
#include "app/text/job_messages.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "app/views/canvas/pixels.h"
#include "core/base/stable_sort.h"

namespace loom {

JobRows::JobRows(const ScheduleIndex& index, const ScheduleIndex* thin, std::uint8_t firstLook, TimeOutline& outline)
    : index_(&index), thin_(thin), firstRow_(static_cast<std::uint32_t>(outline.rows.size())), firstLook_(firstLook) {
    constexpr double kLegibleJobRow = 3;  // pixels; the shapes of jobs matter more than the names of nodes
    outline.rows.push_back({.name = tr("in queue"), .isNote = true, .isCurve = true});
    outline.rows.push_back({.name = tr("selected"), .isNote = true});
    outline.legibleRow = thin == nullptr ? kLegibleJobRow : 3 * kLegibleJobRow;
}

std::vector<BarLook> JobRows::looks() const {
    const ThemeColors& colors = Theme::instance().colors();
    const auto pale = [&](const QColor& color) { return QColor(mixRgb(colors.panel.rgb(), color.rgb(), 90)); };
    return {{pale(colors.warning), colors.warning},
            {Theme::instance().style(TaskState::done).fill},
            {colors.panel, colors.mutedText},
            {colors.text, {}, BarShape::triangle},
            {colors.down.fill, {}, BarShape::triangle}};
}

void JobRows::select(TaskId job) {
    const TaskGraph& graph = *index_->scenario().graph;
    job_ = job.valid() && job.index() < graph.taskCount() ? job : TaskId::none();
    pieces_.clear();
    if (!job_.valid()) return;
    const QString name = toQString(graph.name(job));
    const Time submit = Time::fromSeconds(graph.release(job));
    std::vector<const Bar*> attempts;
    index_->model().forBarsOf(job, [&](const Bar& bar) {
        if (isAttempt(bar)) attempts.push_back(&bar);
    });
    std::ranges::reverse(attempts);
    const auto add = [&](Look look, Time begin, Time end, const QString& what) {
        const QString length = momentText(end - begin);
        const QString brief = look == Look::estimate ? tr("estimate") : length;
        if (end > begin) pieces_.push_back({look, begin, end, {labelled(name, what.arg(length)), what.arg(length), brief}});
    };
    Time since = submit;
    for (const Bar* bar : attempts) {
        add(Look::waits, since, bar->begin, tr("waits %1"));
        add(Look::runs, bar->begin, bar->end, tr("runs %1"));
        since = std::max(since, bar->end);
    }
    const bool done = !attempts.empty() && attempts.back()->kind != BarKind::lost;
    if (!done) add(Look::waits, since, index_->model().readEnd(), tr("waits %1"));
    if (done)
        add(Look::estimate, since, attempts.back()->begin + Time::fromSeconds(graph.estimate(job)),
            tr("%1 of its estimate left"));
    if (graph.deadline(job) == 0) return;
    const Time due = submit + Time::fromSeconds(graph.deadline(job));
    pieces_.push_back({done && since <= due ? Look::deadline : Look::missed, due, due, {tr("deadline")}});
}

void JobRows::bars(std::uint32_t row, std::vector<TimeBar>& out) const {
    for (std::size_t i = 0; row == firstRow_ + 1 && i < pieces_.size(); ++i)
        out.push_back({{row},
                       pieces_[i].begin,
                       pieces_[i].end,
                       static_cast<std::uint8_t>(firstLook_ + static_cast<int>(pieces_[i].look)),
                       i});
}

QString JobRows::describe(const TimeBar& bar) const {
    const std::optional<WallTime> begins = index_->scenario().begins();
    const QString begin = clockText(bar.begin, begins);
    return namesOf(bar).front() + u'\n' + (bar.end > bar.begin ? tr("%1 to %2").arg(begin, clockText(bar.end, begins)) : begin);
}

std::int64_t JobRows::maxWaiting() const {
    return std::max<std::int64_t>({leastScale, index_->maxWaiting(), thin_ != nullptr ? thin_->maxWaiting() : 0});
}

void JobRows::queue(const TimeScale& range, std::span<GroupLoad> columns) const {
    const TimeScale grid{range.begin, range.end, 0, static_cast<double>(columns.size())};
    const auto most = static_cast<double>(std::max<std::int64_t>(1, maxWaiting()));
    for (std::size_t i = 0; i < columns.size(); ++i) {
        const Time begin = grid.time(static_cast<double>(i));
        const Time end = std::max(grid.time(static_cast<double>(i + 1)), begin + Time::fromNanoseconds(1));
        const auto share = [&](const LaneCurve& waiting) {
            return static_cast<float>(
                std::clamp((waiting.until(end) - waiting.until(begin)) / (end - begin).seconds() / most, 0.0, 1.0));
        };
        columns[i].busy = share(index_->waiting());
        if (thin_ != nullptr) columns[i].thinBusy = share(thin_->waiting());
    }
}

QString JobRows::queueScale() const { return tr("up to %1").arg(countText(static_cast<qulonglong>(maxWaiting()))); }

QString JobRows::describeQueue(Time time) const {
    return tr("%Ln job(s) waiting at %1", nullptr, static_cast<int>(index_->waiting().at(time)))
        .arg(clockText(time, index_->scenario().begins()));
}

std::optional<TimeClaim> JobRows::claim(const TaskReasons& reasons, Time now, const NodeRows::Side& rows) const {
    if (!job_.valid()) return std::nullopt;
    std::optional<std::size_t> shown = holdAt(reasons, now);
    const bool inForce = shown.has_value();
    for (std::size_t i = 0; !inForce && i < reasons.holds.size(); ++i)
        if (namesReservation(reasons.holds[i]) && (!shown || reasons.heldFor(i) > reasons.heldFor(*shown))) shown = i;
    if (!shown || !namesReservation(reasons.holds[*shown])) return std::nullopt;
    const Hold& hold = reasons.holds[*shown];
    TimeClaim claim{{}, hold.at, hold.until, reservationText(hold, job_, index_->scenario())};
    for (const NodeId node : hold.nodes)
        if (node.index() < rows.rowOfNode.size() && rows.rowOfNode[node.index()] != NodeRows::kNoRow)
            claim.rows.push_back(rows.rowOfNode[node.index()]);
    // A reservation that names no nodes may be met on any of them.
    for (std::uint32_t row = 0; hold.nodes.empty() && row < rows.nodeOfRow.size(); ++row) claim.rows.push_back(row);
    stableSort(claim.rows);
    return claim;
}

}  // namespace loom

#include "app/views/dag/group_text.h"

#include <algorithm>

#include <QRegularExpression>

#include "app/text/marks.h"
#include "app/text/system_text.h"
#include "app/text/text.h"
#include "app/views/canvas/paint_helpers.h"
#include "app/views/canvas/state_glyph.h"
#include "core/base/ranges.h"
#include "core/scenario/task_workload.h"

namespace loom {

namespace {

constexpr qsizetype kLongestGroupName = 32, kLongestChipLabel = 24;

// The length of the names' common prefix, which ends neither inside a word nor inside a number.
qsizetype sharedPrefix(const QStringList& names) {
    const QString& first = names.front();
    if (names.size() == 1) return ranges::find_if(first, [](QChar c) { return c.isDigit(); }) - first.begin();
    qsizetype length = first.size();
    for (const QString& name : names)
        length = std::min<qsizetype>(length, std::ranges::mismatch(first, name).in1 - first.begin());
    const auto splits = [&](const QString& name) {
        if (length == name.size()) return true;
        const QChar before = name[length - 1], after = name[length];
        return before.isDigit() || before.isHighSurrogate() || (before.isLetter() && after.isLetter());
    };
    while (length > 0 && ranges::any_of(names, splits)) --length;
    return length;
}

}  // namespace

StateCounts countStates(const Replay& replay, std::span<const TaskId> tasks) {
    StateCounts counts;
    counts.total = static_cast<std::uint32_t>(tasks.size());
    const std::vector<TaskStatus>& statuses = replay.tasks();
    for (const TaskId task : tasks) {
        const TaskStatus& status = statuses[task.index()];
        ++counts.byState[static_cast<std::size_t>(status.state)];
        if (status.attempts > 1 && status.state == TaskState::running) ++counts.again;
    }
    return counts;
}

QString GroupText::pieceName(const Scenario& scenario, TaskId task) {
    const Addition* piece = scenario.graph->additionOf(task);
    return toQString(piece != nullptr ? piece->name : workloadName(scenario, workloadOf(scenario, task)));
}

QString GroupText::kindOf(PlaceRange range) const {
    if (grouping_.by == GroupBy::level || grouping_.groups[grouping_.groupAt(range.begin)] != range) return {};
    const TaskGraph& graph = *scenario_.graph;
    const TaskId task = grouping_.order[range.begin];
    QString kind = taskKindText(aliases_.nameOf(graph.kindName(graph.kind(task)))).simplified();
    // Nextflow names a kind by its whole path of modules.
    if (kind.size() > kLongestChipLabel || kind.count(u'.') > 1) kind = kind.section(u'.', -1).section(u':', -1);
    const QString piece = grouping_.by == GroupBy::stage ? pieceName(scenario_, task).simplified() : QString();
    if (!piece.isEmpty() && piece.size() + kind.size() < kLongestGroupName) return piece + u'/' + kind;
    const bool allAlike = graph.kindCount() == 1 && grouping_.groups.size() > 1;
    return allAlike || kind.size() > kLongestGroupName ? QString() : kind;
}

QString GroupText::name(PlaceRange range) const {
    if (QString kind = kindOf(range); !kind.isEmpty()) return kind;
    const std::uint32_t first = grouping_.groupAt(range.begin), last = grouping_.groupAt(range.end - 1);
    const auto by = static_cast<std::size_t>(grouping_.by);
    if (first != last && scenario_.system && grouping_.by == GroupBy::kind) {
        const QString from = kindOf(grouping_.groups[first]), to = kindOf(grouping_.groups[last]);
        // Two groups with the same stem become "superstep 3–17".
        const QString number = numberInName(to.toStdString());
        const bool areAlike = !number.isEmpty() && from.startsWith(to.chopped(number.size()));
        if (!from.isEmpty() && !to.isEmpty()) return areAlike ? from + u'–' + number : from + QStringLiteral(" – ") + to;
    }
    if (first != last)
        return std::array{tr("Stages %L1–%L2"), tr("Kinds %L1–%L2"), tr("Levels %L1–%L2")}[by].arg(first + 1).arg(last + 1);
    const PlaceRange group = grouping_.groups[first];
    if (group == range) return std::array{tr("Stage %L1"), tr("Kind %L1"), tr("Level %L1")}[by].arg(first + 1);
    return labelled(name(group), QStringLiteral("%L1–%L2").arg(range.begin - group.begin + 1).arg(range.end - group.begin));
}

QString GroupText::heading(PlaceRange range) const {
    const QString kind = kindOf(range);
    if (!kind.isEmpty()) return range.size() == 1 ? kind : countText(range.size()) + QStringLiteral(" × ") + kind;
    return listed({name(range), tr("%Ln task(s)", nullptr, static_cast<int>(range.size()))});
}

QStringList GroupText::labels(PlaceRange range) const {
    static const QRegularExpression leadingZeros(QStringLiteral("^0+(?=\\d+$)"));
    QStringList names;
    for (const TaskId task : grouping_.tasks(range)) names << toQString(aliases_.nameOf(scenario_.graph->name(task)));
    qsizetype prefix = sharedPrefix(names);
    // Indices in brackets stay whole, and so does a name that no heading explains.
    if (const qsizetype bracket = names.front().indexOf(u'('); bracket >= 0) prefix = std::min(prefix, bracket + 1);
    if (kindOf(range).isEmpty() && (names.size() == 1 || prefix == 1)) prefix = 0;
    std::uint32_t place = range.begin;
    for (QString& label : names) {
        label = label.mid(prefix).simplified().remove(leadingZeros);
        if (label.endsWith(u')') && !label.contains(u'(')) label.chop(1);
        if (label.size() > kLongestChipLabel) label = label.section(u'.', -1);
        if (label.size() > kLongestChipLabel) label = QStringLiteral("#%1").arg(grouping_.order[place].value);
        ++place;
    }
    return names;
}

QString GroupText::allToAll(PlaceRange from, PlaceRange to) const {
    const QString source = kindOf(from), target = kindOf(to);
    if (source.isEmpty() || target.isEmpty() || source == target) return tr("each feeds\nall the next");
    return tr("each %1 feeds\nevery %2").arg(source, target);
}

QStringList GroupText::progress(const StateCounts& counts) {
    QStringList parts;
    for (const TaskState state : {TaskState::done, TaskState::running, TaskState::failed, TaskState::retry, TaskState::transfer,
                                  TaskState::ready, TaskState::waiting, TaskState::notAdded}) {
        if (counts.of(state) == 0) continue;
        //: A number of tasks and their state: "28 done"
        parts << tr("%L1 %2").arg(counts.of(state)).arg(stateName(state));
        if (state == TaskState::running && counts.again > 0) parts << tr("%L1 of them again").arg(counts.again);
    }
    QStringList forms{listed(parts)};
    for (qsizetype kept = parts.size() - 1; kept >= 2; --kept) forms << listed(parts.first(kept));
    const std::uint32_t done = counts.of(TaskState::done);
    return forms << tr("%L1 of %L2 done").arg(done).arg(counts.total) << QStringLiteral("%L1/%L2").arg(done).arg(counts.total);
}

}  // namespace loom

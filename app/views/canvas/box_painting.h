// How the graph, the cluster and the ring paint tasks, names and the selection.
#pragma once

#include <cstdint>

#include <QFont>
#include <QRectF>

#include "core/results/trace/replay.h"

class QFontMetricsF;
class QPainter;

namespace loom {

// The fonts for the smallest text of a canvas and for its headings.
QFont detailFontOf(const QFont& font);
QFont headingFontOf(const QFont& font);

// A task that runs for a second time keeps the look of a retry.
inline TaskState lookOfAttempt(const TaskStatus& task) {
    return task.state == TaskState::running && task.attempts > 1 ? TaskState::retry : task.state;
}

// The width in pixels that a chip needs in addition to its text, including the glyph.
inline constexpr double kChipPadding = 19;
// Paints a box in the colours of a state or of a group (task_groups.h). If space is short, the text has priority over the glyph.
void paintTaskChip(QPainter& painter, const QRectF& box, TaskState state, std::uint8_t group, const QString& text);

// The longest of picture::shorterForms() that fits the width; empty if none does.
QString fittingName(const QFontMetricsF& metrics, const std::string& name, double width);

// Paints one line if all of it fits `box`; tells whether it did.
bool paintTextIfFits(QPainter& painter, const QRectF& box, Qt::Alignment horizontal, const QString& text);

enum class Emphasis : std::uint8_t { selected, hovered };
// A frame just outside `box`, large enough to be found however small the box is.
void paintEmphasis(QPainter& painter, const QRectF& box, Emphasis emphasis);

// Fills an empty canvas with a sentence.
void paintEmptyCanvas(QPainter& painter, const QRect& area, const QString& text);

}  // namespace loom

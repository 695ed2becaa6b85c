// Where the arrows, labels and numbers of a message diagram stand, both in the window's time canvas and in the plain picture.
#pragma once

#include <vector>

#include "app/features/programs/course/message_index.h"

namespace loom::picture {

inline constexpr double kMessageWidth = 1.7, kMinorMessageWidth = 1.1;  // of arrows

struct MessageArrow {
    MessagePath message;
    Point tail = {}, tip = {};
};

// The rows of the processes over a time axis. Lengths are in pixels.
struct MessageDiagram {
    const MessageIndex& index;
    Rect plot;
    Time begin, end;  // of the axis
    Time until;       // nothing later is drawn
    double top;       // of the first row, which may be scrolled out of the plot
    double pitch, barHeight, lineHeight;
    bool folds;

    [[nodiscard]] double x(Time time) const;
    [[nodiscard]] Time timeAt(double x) const;
    [[nodiscard]] double y(ProcessId process) const { return top + (process.value + 0.5) * pitch; }
    [[nodiscard]] bool hasRoomBetweenRows() const { return pitch >= 1.5 * lineHeight; }
    // The part of a row between two times that is in sight; may be empty.
    [[nodiscard]] Rect bar(ProcessId process, Time from, Time to, double height) const;

    // It runs between the edges of two rows. A lost message stops just before its receiver, or at the partition that is in its
    // way.
    [[nodiscard]] MessageArrow arrowOf(const MessagePath& message) const;
    // Draws pauses, folded messages, stamps and the labels of arrows over the bars and arrows, as far as there is room.
    void annotate(Drawing& out, const std::vector<MessageArrow>& arrows) const;
};

// Says which variables are written at their events; empty if none is.
Message stampLegend(const MessageIndex& index, const Aliases& aliases);

}  // namespace loom::picture

// Rows beneath those of the nodes, where the scenario has such things: when work was added, where schedulers lived, and which
// colour each workload has.
#pragma once

#include <cstdint>
#include <vector>

#include <QCoreApplication>
#include <QFont>
#include <QString>

#include "app/views/canvas/time_axis.h"
#include "app/views/timeline/gantt_model.h"

class QPainter;

namespace loom {

// GUI thread. Logical pixels; `y` counts from the top of the first row. The model must outlive it.
class GanttNotes {
    Q_DECLARE_TR_FUNCTIONS(GanttNotes)

public:
    static constexpr int kRowHeight = 16;

    // The first rows that fit into `room`: additions, schedulers, legend.
    GanttNotes(const GanttModel& model, ColorBy by, int room);

    [[nodiscard]] int height() const { return static_cast<int>(rows_.size()) * kRowHeight; }
    // Additions also get a line through the `top` pixels above.
    void paint(QPainter& painter, const TimeScale& scale, int top, QFont font) const;
    // The addition or lost message that is marked there; null if none is.
    [[nodiscard]] const Record* markAt(const TimeScale& scale, QPointF at) const;
    [[nodiscard]] QString describe(const TimeScale& scale, QPointF at) const;

private:
    struct Row {
        enum class Kind : std::uint8_t { additions, scheduler, legend } kind;
        std::uint32_t workload = 0;  // of a scheduler
    };

    [[nodiscard]] const Scenario& scenario() const { return *model_->run()->scenario; }
    [[nodiscard]] const Row* rowAt(double y) const;
    [[nodiscard]] const SchedulerHistory& historyOf(const Row& row) const;
    [[nodiscard]] QString spanText(const Row& row, const SchedulerSpan& span) const;
    void paintAdditions(QPainter& painter, const TimeScale& scale, double top) const;
    void paintScheduler(QPainter& painter, const TimeScale& scale, double top, const Row& row) const;
    void paintLegend(QPainter& painter, const TimeScale& scale, double top) const;

    const GanttModel* model_;
    ColorBy by_;
    std::vector<Row> rows_;
};

}  // namespace loom

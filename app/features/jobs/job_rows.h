// Two rows beneath the nodes of a run of jobs: how many wait, and the life of the selected one.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include <QCoreApplication>

#include "app/views/timeline/feature_rows.h"
#include "app/views/timeline/node_rows.h"
#include "app/views/timeline/schedule_index.h"
#include "core/results/trace/explain/task_reasons.h"

namespace loom {

// Keeps pointers to the indexes. The queue of `thin`, which may be null, is drawn as a line. A bar's id indexes the pieces of the
// selected job.
class JobRows : public QueueRows {
    Q_DECLARE_TR_FUNCTIONS(JobRows)

public:
    // Appends its rows to the outline. The looks of its bars are numbered from `firstLook`.
    JobRows(const ScheduleIndex& index, const ScheduleIndex* thin, std::uint8_t firstLook, TimeOutline& outline);

    [[nodiscard]] bool has(std::uint32_t row) const override { return row == firstRow_ || row == firstRow_ + 1; }
    [[nodiscard]] std::vector<BarLook> looks() const override;

    void select(TaskId job) override;
    [[nodiscard]] TaskId selected() const override { return job_; }
    void bars(std::uint32_t row, std::vector<TimeBar>& out) const override;
    [[nodiscard]] Selection thingOf(const TimeBar&) const override { return job_; }
    [[nodiscard]] QStringList namesOf(const TimeBar& bar) const override { return pieces_[bar.id].names; }
    [[nodiscard]] QString describe(const TimeBar& bar) const override;

    void queue(const TimeScale& range, std::span<GroupLoad> columns) const override;
    [[nodiscard]] QString queueScale() const override;
    [[nodiscard]] QString describeQueue(Time time) const override;

    [[nodiscard]] std::optional<TimeClaim> claim(const TaskReasons& reasons, Time now, const NodeRows::Side& rows) const override;

private:
    enum class Look : std::uint8_t { waits, runs, estimate, deadline, missed };
    struct Piece {
        Look look = Look::waits;
        Time begin{}, end{};
        QStringList names{};  // candidate labels, longest first
    };

    [[nodiscard]] std::int64_t maxWaiting() const;

    const ScheduleIndex *index_, *thin_;
    std::uint32_t firstRow_;
    std::uint8_t firstLook_;
    TaskId job_;
    std::vector<Piece> pieces_;
};

}  // namespace loom

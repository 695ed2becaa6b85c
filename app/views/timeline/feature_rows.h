// The parts of a schedule that features put above and beneath its nodes.
#pragma once

#include <array>
#include <optional>
#include <span>
#include <vector>

#include "app/session/engine/job_ledger.h"
#include "app/views/timeline/node_rows.h"
#include "app/views/timeline/schedule_part.h"
#include "core/results/trace/explain/task_reasons.h"

namespace loom {

// A recorded run has no queue in its records.
inline bool showsQueue(const Run& run) { return run.world == WorldKind::simulated && isOfJobs(*run.scenario); }

// How many jobs wait, and the life of the selected one.
class QueueRows : public SchedulePart {
public:
    [[nodiscard]] virtual bool has(std::uint32_t row) const = 0;
    [[nodiscard]] virtual std::vector<BarLook> looks() const = 0;
    // To be called again when more of the run has been read.
    virtual void select(TaskId job) = 0;
    [[nodiscard]] virtual TaskId selected() const = 0;
    virtual void bars(std::uint32_t row, std::vector<TimeBar>& out) const = 0;
    virtual void queue(const TimeScale& range, std::span<GroupLoad> columns) const = 0;
    [[nodiscard]] virtual QString queueScale() const = 0;
    std::int64_t leastScale = 0;  // jobs; the strip reaches at least so high
    [[nodiscard]] virtual QString describeQueue(Time time) const = 0;
    // The reservation that holds the selected job at `now`, else the one that held it longest.
    [[nodiscard]] virtual std::optional<TimeClaim> claim(const TaskReasons& reasons, Time now,
                                                         const NodeRows::Side& rows) const = 0;
};

// The stages of a run under a system. It is made anew when more of the run has been read.
class StageBand : public SchedulePart {
public:
    static constexpr std::uint8_t kLooks = 4;
    [[nodiscard]] virtual std::array<BarLook, kLooks> looks() const = 0;
    [[nodiscard]] virtual bool has(std::uint32_t row) const = 0;
    // Whether more stages run at once than the collapsed band has rows.
    [[nodiscard]] virtual bool folds() const = 0;
    virtual void bars(std::uint32_t row, const TimeScale& range, std::vector<TimeBar>& out) const = 0;
    [[nodiscard]] virtual std::size_t itemCount() const = 0;
    [[nodiscard]] virtual TimeItem item(std::size_t index) const = 0;
};

}  // namespace loom

// The critical path as the first row of a schedule: its tasks, and what each of them waited for.
#pragma once

#include <memory>

#include "app/views/timeline/schedule_looks.h"
#include "core/results/trace/limiting_path.h"

namespace loom {

class PathRow : public SchedulePart, ScheduleLooks {
    Q_DECLARE_TR_FUNCTIONS(PathRow)

public:
    // Adds its row to `outline`, and refers to `index`.
    PathRow(const ScheduleIndex& index, std::shared_ptr<const LimitingPath> path, TimeOutline& outline);

    [[nodiscard]] std::uint32_t row() const { return row_; }
    // A bar's id is its step of the path.
    void bars(const TimeScale& range, std::vector<TimeBar>& out) const;
    void addLegend(const std::vector<BarLook>& looks, std::vector<TimeLegendEntry>& entries) const;
    [[nodiscard]] Selection thingOf(const TimeBar& bar) const override { return path_->chain[bar.id].task; }
    [[nodiscard]] QStringList namesOf(const TimeBar& bar) const override;
    [[nodiscard]] QString describe(const TimeBar& bar) const override;

private:
    // A blocked task waits for its release or for a recovery.
    static constexpr std::size_t kBlocked = 0, kForCore = 1, kForData = 2, kWaits = 3;
    static_assert(kPathWaitLooks + kWaits == kPhaseLooks);
    static QString waitText(std::size_t wait, bool isAfterLoss);
    [[nodiscard]] QString waitTextOf(const TimeBar& bar) const;
    static bool isWait(const TimeBar& bar) { return bar.look >= kPathWaitLooks && bar.look < kPhaseLooks; }

    const ScheduleIndex& index_;
    std::shared_ptr<const LimitingPath> path_;
    std::uint32_t row_;
};

}  // namespace loom

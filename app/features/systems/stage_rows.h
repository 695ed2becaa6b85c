// The band of stages over the timeline of a run under a system.
#pragma once

#include <vector>

#include <QCoreApplication>

#include "app/views/timeline/feature_rows.h"
#include "app/views/timeline/schedule_index.h"

namespace loom {

// Concurrent stages have a row each, and the last row takes the rest. Stages that
// overlap there, or are too short for a name, share one bar.
class StageRows : public StageBand {
    Q_DECLARE_TR_FUNCTIONS(StageRows)

public:
    [[nodiscard]] std::array<BarLook, kLooks> looks() const override;

    // Adds its rows to `outline`. Its looks are numbered from `firstLook` on. The index outlives it.
    StageRows(const ScheduleIndex& index, bool isOpen, std::uint8_t firstLook, TimeOutline& outline);

    [[nodiscard]] bool has(std::uint32_t row) const override { return row >= firstRow_ && row - firstRow_ < rows_.size(); }
    [[nodiscard]] bool folds() const override { return folds_; }
    void bars(std::uint32_t row, const TimeScale& range, std::vector<TimeBar>& out) const override;
    // The longest task, for which the stage waits.
    [[nodiscard]] Selection thingOf(const TimeBar& bar) const override;
    [[nodiscard]] QStringList namesOf(const TimeBar& bar) const override;
    [[nodiscard]] QString describe(const TimeBar& bar) const override;
    [[nodiscard]] std::size_t itemCount() const override { return places_.size(); }
    [[nodiscard]] TimeItem item(std::size_t index) const override;

private:
    enum class Look : std::uint8_t { plain, several, again, failed };
    struct Entry {
        std::uint32_t span = 0;
        Time reach{};  // the latest end of this entry and of all before it in the row
    };
    struct Place {
        std::uint32_t row = 0, entry = 0;
    };

    // A bar's id holds the first of its entries and their number.
    [[nodiscard]] TimeBar barOf(std::uint32_t row, std::size_t first, std::size_t count, Time end) const;
    [[nodiscard]] std::span<const Entry> entriesOf(const TimeBar& bar) const;
    [[nodiscard]] const StageSpan& spanOf(const Entry& entry) const { return index_->stages()->spans()[entry.span]; }
    [[nodiscard]] Time endOf(const StageSpan& span) const { return std::min(span.end, index_->model().readEnd()); }
    [[nodiscard]] QString nameOf(const Entry& entry) const;

    const ScheduleIndex* index_;
    std::uint8_t firstLook_;
    std::uint32_t firstRow_;
    std::vector<std::vector<Entry>> rows_;
    std::vector<Place> places_;  // by span
    bool folds_ = false;
};

}  // namespace loom

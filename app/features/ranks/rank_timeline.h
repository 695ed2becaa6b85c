// The timeline's rows in a run of ranks: reading them, their steps, and what the menu offers.
#pragma once

#include <optional>

#include "app/features/ranks/rank_rows.h"
#include "app/views/canvas/latest_job.h"
#include "app/views/timeline/timeline_rows.h"
#include "core/features/ranks/results/rank_answer_model.h"

namespace loom {

// The options of its figure are `group-by=node` and `messages=off`.
class RankTimeline : public TimelineRows {
    Q_OBJECT

public:
    explicit RankTimeline(ScheduleCanvas& canvas);

    // Null unless the rows are shown, and until they are read.
    [[nodiscard]] const RankIndex* index() const;
    // The last simulated step that has begun at the cursor, with a margin; none where the run has no steps, or only that.
    [[nodiscard]] std::optional<TimeInterval> stepRange() const;
    // Zooms to that step, and puts the cursor into it.
    void showStep();

    [[nodiscard]] bool suits(const Scenario& scenario) const override { return isOfRanks(scenario); }
    [[nodiscard]] const TimeSource& source() const override { return rows_; }
    [[nodiscard]] QString description() const override;
    void followRuns() override { read(true); }
    [[nodiscard]] bool reading() const override { return indexing_.busy(); }
    void finishReading() override { indexing_.wait(); }
    void followClick() override;
    void fillMenu(QMenu& menu) override;
    void aimFault(FaultRequest& target, const TimeBand& band, Time time) const override;
    void addFigureOptions(FigureOptions& options) const override;
    void setFigureOptions(const FigureOptions& options) override;

private:
    void read(bool anew);
    void take(RankIndexPtr read);
    void relateMessages();

    ViewState& state_;
    RankRows rows_;
    bool groupsByNode_ = false, showsCausality_ = false;
    std::size_t indexedRecords_ = 0;  // the run's size at the last request
    Time horizon_;                    // the horizon that this object set on the view state
    LatestJob<RankIndexPtr> indexing_;
};

}  // namespace loom

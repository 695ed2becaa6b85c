// A schedule as a time canvas draws it: a row for each node, a lane for each core, a bar for each attempt of a task.
#pragma once

#include "app/views/timeline/feature_rows.h"
#include "app/views/timeline/note_rows.h"
#include "app/views/timeline/path_row.h"
#include "app/views/timeline/schedule_bars.h"
#include "app/views/timeline/schedule_text.h"
#include "core/results/causes/cause.h"

namespace loom {

// GUI thread. Beneath the nodes stand note rows, for added work, schedulers that live on a node, jobs and troubles. Under a
// system the band of stages stands above them, and otherwise the critical path.
class ScheduleSource : public TimeSource, ScheduleLooks {
    Q_DECLARE_TR_FUNCTIONS(ScheduleSource)

public:
    // `baseline` is drawn thin where it differs from `run`. Either may be null; what was read of an unchanged one is kept.
    // `path` is that of `run`; null gives it no row.
    void setRuns(const RunPtr& run, const RunPtr& baseline, const picture::Aliases& aliases,
                 std::shared_ptr<const LimitingPath> path = {});
    // Reads at most `records` of each; true while some are left.
    bool update(std::size_t records);
    void readAhead(const RunPtr& next, std::size_t records) { runs_.readAhead(next, records); }
    // Shows the history of `job` and the reservation that held it. `reasons` may be null. Returns whether the picture changes.
    bool showJob(TaskId job, const TaskReasons* reasons, Time now);
    // See ScheduleBars::growTo().
    bool growTo(Time now) { return bars_.growTo(now); }
    // Marks the stretch that explains why the run is worse than another.
    void showCause(const GapCause& cause);
    // Shows the dependencies of the selected task, and makes all tasks but those of the critical path pale where they have the
    // colours of their nodes.
    void showGraph() { showsGraph_ = true; }
    // The most jobs that have waited in what has been read; 0 without a strip of the queue.
    [[nodiscard]] std::int64_t longestQueue() const { return jobs_ ? runs_.main()->maxWaiting() : 0; }
    // Makes that strip reach at least so high, until the run changes. Returns whether this is news.
    bool widenQueueScale(std::int64_t jobs);
    // Folds or unfolds the band of stages; false where there is nothing to fold.
    bool toggleStages();
    [[nodiscard]] const StageBand* stages() const { return stages_.get(); }  // null without a system
    [[nodiscard]] bool stagesAreOpen() const { return stagesAreOpen_; }

    [[nodiscard]] const GanttModel* model() const { return runs_.model(); }
    [[nodiscard]] std::uint32_t rowOf(NodeId node) const { return runs_.rowOf(node); }

    [[nodiscard]] const TimeOutline& outline() const override { return outline_; }
    [[nodiscard]] std::vector<BarLook> barLooks() const override {
        return ScheduleLooks::all(stages_.get(), jobs_.get(), runs_.style());
    }
    [[nodiscard]] std::vector<ArrowLook> arrowLooks() const override;
    [[nodiscard]] std::vector<TimeLegendEntry> legend(LegendScope scope) const override;
    [[nodiscard]] std::size_t barCount(std::uint32_t row, const TimeScale& range) const override {
        return bars_.barCount(row, range);
    }
    void bars(std::uint32_t row, const TimeScale& range, Time shortest, std::vector<TimeBar>& out) const override;
    void cover(TimeLane lane, const TimeScale& range, std::span<LaneCell> cells) const override {
        bars_.cover(lane, range, cells);
    }
    [[nodiscard]] std::optional<TimeBar> barAt(TimeLane lane, Time time) const override { return bars_.barAt(lane, time); }
    [[nodiscard]] std::vector<TimeBar> barsOf(const Selection& thing) const override;
    [[nodiscard]] bool isDown(std::uint32_t row, Time time) const override { return bars_.isDown(row, time); }
    void load(std::uint32_t group, const TimeScale& range, std::span<GroupLoad> columns) const override;
    [[nodiscard]] std::vector<TimeLayer> layers(std::uint32_t group, const TimeScale& range, std::size_t columns) const override;
    void curve(std::uint32_t row, const TimeScale& range, std::span<GroupLoad> columns) const override;
    [[nodiscard]] QString describeCurve(std::uint32_t row, Time time) const override;
    bool arrows(const TimeScale& range, std::span<const std::uint32_t> /*rows*/, std::size_t most,
                std::vector<TimeArrow>& out) const override;
    [[nodiscard]] std::vector<TimeMark> marks(const TimeScale& range) const override;
    [[nodiscard]] std::vector<TimeCallout> callouts(const TimeScale& range) const override { return text_.callouts(range); }
    bool repeats(const TimeScale& range, std::size_t most, std::vector<TimeRepeat>& out) const override;
    [[nodiscard]] std::vector<TimeRepeat> repeatsOf(const Selection& thing) const override;
    [[nodiscard]] Selection thingOf(const TimeBar& bar) const override { return partOf(bar).thingOf(bar); }
    [[nodiscard]] QStringList namesOf(const TimeBar& bar) const override { return partOf(bar).namesOf(bar); }
    [[nodiscard]] QString describe(const TimeBar& bar) const override { return partOf(bar).describe(bar); }
    [[nodiscard]] QString describe(const TimeArrow& arrow) const override { return text_.describe(arrow); }
    [[nodiscard]] QStringList totals(TimeInterval interval) const override { return text_.totals(interval); }
    [[nodiscard]] std::size_t itemCount() const override;
    [[nodiscard]] TimeItem item(std::size_t index) const override;
    [[nodiscard]] std::optional<std::size_t> itemOf(const Selection& thing) const override;

private:
    void remakeStagesAndTroubles();
    [[nodiscard]] const SchedulePart& partOf(const TimeBar& bar) const;
    [[nodiscard]] bool isStageRow(std::uint32_t row) const { return stages_ && stages_->has(row); }
    [[nodiscard]] bool isJobRow(std::uint32_t row) const { return jobs_ && jobs_->has(row); }
    void addPhaseLegend(std::vector<TimeLegendEntry>& entries) const;
    void addDependencies(std::vector<TimeArrow>& out) const;
    void addRepeat(const Redo& redo, std::vector<TimeRepeat>& out) const;

    RunPair runs_;
    TimeOutline outline_;
    ScheduleBars bars_{runs_};
    ScheduleText text_{runs_, outline_};
    std::unique_ptr<NoteRows> notes_;  // null without a run, as is `troubles_`
    std::unique_ptr<PathRow> path_;    // may be null
    std::unique_ptr<QueueRows> jobs_;  // null unless the run is of jobs
    std::size_t plainRows_ = 0;        // the number of rows before those of stages and troubles
    std::unique_ptr<StageBand> stages_;
    bool stagesAreOpen_ = false, showsGraph_ = false;
    std::vector<bool> isOnPath_;  // by task; empty unless the graph is shown with a path
    TaskId selected_;
    std::optional<TimeClaim> cause_;
    std::unique_ptr<TroubleRows> troubles_;
};

}  // namespace loom

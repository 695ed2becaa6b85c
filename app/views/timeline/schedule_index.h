// Everything the timeline knows of one run: its bars, what was lost, and sums over time. Follows a growing trace.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include <QStringList>

#include "app/common/picture/failure_history.h"
#include "app/common/picture/short_names.h"
#include "app/views/timeline/attempt_style.h"
#include "app/views/timeline/gantt_model.h"
#include "app/views/timeline/lane_curve.h"
#include "app/views/timeline/lost_work.h"
#include "app/views/timeline/phase_index.h"
#include "app/views/timeline/stage_index.h"
#include "core/scenario/aliases.h"

namespace loom {

class ScheduleIndex {
public:
    struct Counts {
        std::size_t tasksDone = 0;
        double bytesMoved = 0;
    };

    // `groups` gives each node's group.
    ScheduleIndex(RunPtr run, std::vector<std::uint32_t> groups);
    ScheduleIndex(const ScheduleIndex&) = delete;
    ScheduleIndex& operator=(const ScheduleIndex&) = delete;

    // Reads at most `records`; true while some are left.
    bool update(std::size_t records);

    [[nodiscard]] bool isOf(const RunPtr& run, const std::vector<std::uint32_t>& groups) const {
        return model_.run() == run && groups_ == groups;
    }
    [[nodiscard]] const GanttModel& model() const { return model_; }
    [[nodiscard]] const Scenario& scenario() const { return *model_.run()->scenario; }
    [[nodiscard]] const picture::Aliases& aliases() const { return aliases_; }
    void setAliases(const picture::Aliases& aliases) { aliases_ = aliases; }
    [[nodiscard]] QString nameOf(const QString& raw) const { return QString::fromStdString(aliases_.nameOf(raw.toStdString())); }
    // The name of the task for its bars, in ever shorter forms.
    [[nodiscard]] QStringList labelsOf(TaskId task) const;
    [[nodiscard]] const AttemptStyle* style() const { return style_.get(); }  // may be null
    [[nodiscard]] const LostWork& lost() const { return lost_; }
    [[nodiscard]] const FailureHistory& failures() const { return failures_; }
    // Null unless the run is under a system; attempts on devices have phases, too.
    [[nodiscard]] const PhaseIndex* phases() const { return phases_ ? &*phases_ : nullptr; }
    [[nodiscard]] const StageIndex* stages() const { return stages_ ? &*stages_ : nullptr; }
    // Lane-seconds of a group from zero to `time`.
    [[nodiscard]] double busyUntil(std::uint32_t group, Time time) const { return curveUntil(2 * std::size_t{group}, time); }
    [[nodiscard]] double downUntil(std::uint32_t group, Time time) const { return curveUntil(2 * std::size_t{group} + 1, time); }
    // Counts the records up to and including `time`.
    [[nodiscard]] Counts countsUntil(Time time) const;
    // Whether any bar has this use.
    [[nodiscard]] bool has(SlotUse use) const { return (uses_ >> static_cast<unsigned>(use) & 1u) != 0; }
    // False if the node's only core is held for the whole transfer, which the bar of that hold already shows.
    [[nodiscard]] bool needsTransferBar(NodeId node, Time begin, Time end) const;
    [[nodiscard]] bool hasTransferBars() const { return hasTransferBars_; }
    // The attempts that began while another of their task was running, in order of time.
    [[nodiscard]] const std::vector<std::uint32_t>& copies() const { return copies_; }
    // Tasks that are ready and have not begun, over time; counted only in a run of jobs.
    [[nodiscard]] const LaneCurve& waiting() const { return waiting_; }
    [[nodiscard]] std::int64_t maxWaiting() const { return maxWaiting_; }
    // The highest waitGroup() of a bar.
    [[nodiscard]] std::uint8_t lastWaitGroup() const { return lastWaitGroup_; }

private:
    void countWaiting(const Record& record);
    void count(const Record& record, Counts& counts) const;
    void foldRecords(std::size_t begin, std::size_t end);
    void extendCurves(Time from);
    void changeCurves(const Bar& bar, Time at, std::int64_t sign);
    [[nodiscard]] double curveUntil(std::size_t curve, Time time) const {
        return curve < curves_.size() ? curves_[curve].until(time) : 0;
    }

    GanttModel model_;
    picture::Aliases aliases_;
    picture::ShortNames names_{*scenario().graph};
    std::unique_ptr<AttemptStyle> style_;
    LostWork lost_;
    FailureHistory failures_;
    std::vector<std::uint32_t> groups_;
    std::vector<std::uint32_t> groupEnds_;  // by node: the next node of another group
    std::vector<LaneCurve> curves_;         // two curves for each group: busy, then down
    std::vector<std::uint32_t> open_;       // bars that may still grow
    std::vector<std::uint32_t> copies_;
    LaneCurve waiting_;
    std::vector<bool> waits_;  // by task
    std::int64_t nowWaiting_ = 0, maxWaiting_ = 0;
    Time waitingSince_;
    Counts counts_;
    std::vector<Counts> checkpoints_;
    std::uint8_t lastWaitGroup_ = 0;
    unsigned uses_ = 0;
    bool hasTransferBars_ = false;
    std::optional<PhaseIndex> phases_;
    std::optional<StageIndex> stages_;
};

}  // namespace loom

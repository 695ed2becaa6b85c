// A run and its baseline, matched by node and task. The baseline is drawn thin, and only where it differs.
#pragma once

#include <memory>

#include "app/views/timeline/schedule_looks.h"

namespace loom {

class RunPair : ScheduleLooks {
    Q_DECLARE_TR_FUNCTIONS(RunPair)

public:
    // Adds the rows of the nodes to `outline`.
    void setRuns(const RunPtr& run, const RunPtr& baseline, const picture::Aliases& aliases, TimeOutline& outline);
    bool update(std::size_t records);
    // Reads at most `records` of a run that setRuns() is about to get beside the same baseline. Null drops what was read.
    void readAhead(const RunPtr& next, std::size_t records);

    // None for a note row, and where the track's run has no such node.
    [[nodiscard]] NodeId nodeOf(std::uint32_t row, TimeTrack track) const;
    [[nodiscard]] std::uint32_t lanesOf(std::uint32_t row, TimeTrack track) const;
    [[nodiscard]] double lanesOfGroup(std::uint32_t group) const;
    [[nodiscard]] TaskId counterpart(TaskId task, TimeTrack from) const;
    [[nodiscard]] bool showsThin(const Bar& thin, const HeldLanes& part) const;
    [[nodiscard]] TimeBar toTimeBar(const Bar& bar, const HeldLanes& part, TimeTrack track) const;
    [[nodiscard]] TimeBar toTimeBar(const Bar& bar, TimeTrack track) const { return toTimeBar(bar, firstPartOf(bar), track); }
    // The look of work in the main run that is neither lost nor repeated.
    [[nodiscard]] std::uint8_t usefulLook(const Bar& bar, NodeId node) const;
    [[nodiscard]] std::optional<TimeEnds> ends() const;

    [[nodiscard]] const ScheduleIndex* main() const { return main_.get(); }  // null without a run
    [[nodiscard]] const ScheduleIndex* thin() const { return thin_.get(); }  // null without a baseline
    [[nodiscard]] const GanttModel* model() const { return main_ ? &main_->model() : nullptr; }
    [[nodiscard]] const AttemptStyle* style() const { return main_ ? main_->style() : nullptr; }
    [[nodiscard]] const NodeRows& nodes() const { return nodes_; }
    [[nodiscard]] std::uint32_t rowOf(NodeId node) const { return nodes_.main.rowOfNode[node.index()]; }
    [[nodiscard]] const QString& mainName() const { return mainName_; }
    [[nodiscard]] const QString& thinName() const { return thinName_; }
    // The number of equal bars with which both runs begin.
    [[nodiscard]] std::size_t sameBars() const { return sameBars_; }
    [[nodiscard]] const ScheduleIndex& indexOf(TimeTrack track) const { return track == TimeTrack::thin ? *thin_ : *main_; }

private:
    [[nodiscard]] const NodeRows::Side& sideOf(TimeTrack track) const {
        return track == TimeTrack::thin ? nodes_.thin : nodes_.main;
    }
    void nameRuns();
    bool findDivergence(std::size_t bars);
    [[nodiscard]] bool isSame(const Bar& thin, const Bar& main) const;
    [[nodiscard]] const Bar* mainBarBeneath(const Bar& thin, const HeldLanes& part) const;

    std::unique_ptr<ScheduleIndex> main_, thin_;
    std::unique_ptr<ScheduleIndex> nextMain_, nextThin_;
    NodeRows nodes_;
    QString mainName_, thinName_;
    bool differsByFaults_ = false;
    std::size_t sameBars_ = 0;
};

}  // namespace loom

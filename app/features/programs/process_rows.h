// A run's processes as rows of a time canvas: their states are bars, their messages arrows, cuts of the network regions.
#pragma once

#include "app/features/programs/course/message_shapes.h"
#include "app/features/programs/program_records.h"
#include "app/views/timecanvas/causal_arrows.h"
#include "core/features/programs/protocols/gossip/spread.h"

namespace loom {

// Rows are numbered as the processes are; arrows are known by the number of their message. Gossip has one more row, with
// the curve of informed members.
class ProcessRows : public TimeSource {
public:
    explicit ProcessRows(const ProgramRecords* records) : records_(records) {}

    // To be called when the records are replaced or have grown.
    void refresh();
    // Unfolds or folds heartbeats, replies and repeats. Until then, and again for another kind of program, foldsAtFirst()
    // decides.
    void setAllMessages(bool all) { all_ = all; }
    [[nodiscard]] bool folds() const { return !all_; }
    [[nodiscard]] bool foldsAtFirst() const { return foldsAtFirst_; }
    [[nodiscard]] bool allMessages() const { return all_ || !hasRoutine_; }
    [[nodiscard]] bool hasRoutine() const { return hasRoutine_; }
    // Draws the messages by their relation to one event, or by their kind if it is null.
    void setCausality(CausalityPtr causality) { causality_ = std::move(causality); }
    // Flags the moment at which a rule was broken.
    void setViolation(std::optional<TimeMark> mark) { violation_ = std::move(mark); }

    [[nodiscard]] const TimeOutline& outline() const override { return outline_; }
    [[nodiscard]] std::vector<BarLook> barLooks() const override;
    [[nodiscard]] std::vector<ArrowLook> arrowLooks() const override;
    [[nodiscard]] std::vector<TimeLegendEntry> legend(LegendScope scope) const override;
    [[nodiscard]] std::size_t barCount(std::uint32_t row, const TimeScale& range) const override;
    void bars(std::uint32_t row, const TimeScale& range, Time shortest, std::vector<TimeBar>& out) const override;
    void cover(TimeLane lane, const TimeScale& range, std::span<LaneCell> cells) const override;
    [[nodiscard]] std::optional<TimeBar> barAt(TimeLane lane, Time time) const override;
    [[nodiscard]] bool isDown(std::uint32_t row, Time time) const override;
    [[nodiscard]] TimeChart chart(std::uint32_t /*row*/, const TimeScale& range, std::size_t columns) const override;
    [[nodiscard]] QString describeCurve(std::uint32_t /*row*/, Time time) const override;
    bool placeArrows(const TimeLayout& layout, std::size_t most, std::vector<PlacedTimeArrow>& out) const override;
    void annotate(TimeScene& scene) const override;
    [[nodiscard]] std::vector<TimeTraffic> traffic(std::uint32_t first, std::uint32_t rows,
                                                   const std::vector<Time>& edges) const override;
    [[nodiscard]] std::vector<TimeMark> marks(const TimeScale& range) const override;
    [[nodiscard]] Selection thingOf(const TimeBar& bar) const override { return ProcessId(bar.place.row); }
    [[nodiscard]] QStringList namesOf(const TimeBar& bar) const override;
    [[nodiscard]] std::optional<BarRemark> remarkOn(const TimeBar& bar) const override;
    [[nodiscard]] QString describe(const TimeBar& bar) const override;
    [[nodiscard]] QString describe(const TimeArrow& arrow) const override;
    [[nodiscard]] QStringList totals(TimeInterval interval) const override;
    // The states of one process after another, then the messages by number.
    [[nodiscard]] std::size_t itemCount() const override { return firstItems_.back() + records_->paths().numberCount(); }
    [[nodiscard]] TimeItem item(std::size_t index) const override;
    [[nodiscard]] std::optional<std::size_t> itemOf(const Selection& thing) const override;

private:
    [[nodiscard]] std::size_t processCount() const { return firstItems_.size() - 1; }
    // How many changes of state a process has had up to and at `time`.
    [[nodiscard]] std::size_t turnsUntil(std::uint32_t row, Time time) const;
    [[nodiscard]] TimeBar barOf(std::uint32_t row, std::size_t turn) const;
    [[nodiscard]] QString endsOf(const MessagePath& path) const;
    [[nodiscard]] TimeRegion regionOf(const picture::MessageIndex::Cut& cut) const;
    [[nodiscard]] picture::MessageDiagram diagramIn(const TimeLayout& layout) const;

    const ProgramRecords* records_;
    bool all_ = false, foldsAtFirst_ = true;
    bool hasRoutine_ = false;  // the run has messages that can be folded
    bool hasLost_ = false;
    CausalityPtr causality_;
    std::optional<TimeMark> violation_;
    gossip::Spread spread_;
    TimeOutline outline_;
    std::vector<std::size_t> firstItems_{0};  // index of each row's first item, followed by the total
};

// The colour of a bar in this tone; with `line`, a variant that is visible as a thin line.
QColor toneColor(Tone tone, bool line);

}  // namespace loom

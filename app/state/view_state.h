// The one owner of what is being looked at: run, cursor, time range, selection, hover. Every view listens to it
// and paints from it; no view keeps a copy.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include <QObject>

#include "app/common/picture/fault_request.h"
#include "app/common/picture/selection.h"
#include "app/state/catch_up.h"
#include "core/results/trace/replay.h"
#include "core/results/trace/run.h"
#include "core/scenario/aliases.h"

namespace loom {

// A stretch of the time axis.
struct TimeInterval {
    Time begin, end;
    friend bool operator==(const TimeInterval&, const TimeInterval&) = default;
};

struct Bookmark {
    Time at;
    QString name;
    friend bool operator==(const Bookmark&, const Bookmark&) = default;
};

class FailureHistory;
class PlaybackPace;
struct LimitingPath;

// GUI thread only.
class ViewState : public QObject {
    Q_OBJECT

public:
    explicit ViewState(QObject* parent = nullptr);
    ~ViewState() override;

    // The run on show; null before the first. Setting it resets range and selection unless the new run has the same
    // graph, then they stay and the cursor is clamped.
    [[nodiscard]] const RunPtr& run() const { return run_; }
    void setRun(RunPtr run);
    // A run shown faintly behind the current one (the previous answer of a slider); may be null.
    [[nodiscard]] const RunPtr& ghost() const { return ghost_; }
    void setGhost(RunPtr ghost);
    // What happened in reality, shown beneath the run; null where nothing is known of it or nobody wants to see it. A range
    // that showed everything still does.
    [[nodiscard]] const RunPtr& recorded() const { return recorded_; }
    void setRecorded(RunPtr recorded);
    // Tells the views that the trace of the run has grown (called by the frame tick while the engine writes). The range
    // follows unless the user has zoomed in.
    void announceGrowth();
    // Reads a slice of a run that is still being simulated and will be shown next, and lets the views do so. That leaves less
    // for setRun(). Null drops what was read.
    void readAhead(const RunPtr& next);
    // The names of a lesson's story, which outlast the run. Views keep names with the run, so a change emits runChanged().
    [[nodiscard]] const picture::Aliases& aliases() const { return aliases_; }
    void setAliases(picture::Aliases aliases);
    // What views write for this name of a node, process, task or site.
    [[nodiscard]] QString nameOf(std::string_view raw) const { return QString::fromStdString(aliases_.nameOf(raw)); }

    // The moment every view shows, and the state of the run there.
    [[nodiscard]] Time cursor() const { return cursor_; }
    // Goes there at once, except where more of a long run than one slice was never read: then the cursor travels there
    // between events, state and cursor always belonging together.
    void setCursor(Time time);
    // Puts the cursor after exactly `count` records (stepping by event), in the same way.
    void setCursorRecord(std::size_t count);
    [[nodiscard]] bool cursorTravels() const { return journey_.behind(); }
    // The cursor is where it was sent.
    [[nodiscard]] bool arrived() const { return arrived_; }
    // Blocks until the cursor is where it was sent; for pictures and tests.
    void finishTravelling() { journey_.finish(); }
    // Records of unread run folded between two looks at the event queue: some 15 ms.
    static constexpr std::size_t kSlice = std::size_t{1} << 18;
    [[nodiscard]] const Replay* replay() const { return replay_.get(); }  // null without a run
    // What failed and what was made again, at least up to the cursor; read when first asked for. There is a run.
    [[nodiscard]] const FailureHistory& failures() const;
    // Made when first asked for. There is a run.
    [[nodiscard]] const PlaybackPace& pace() const;
    // The critical path, found when first asked for. Null while it is hidden or the run goes on, for tasks without dependencies,
    // and for a run of millions of records.
    [[nodiscard]] std::shared_ptr<const LimitingPath> path() const;
    [[nodiscard]] bool showsPath() const { return showsPath_; }
    void setPathShown(bool shown);
    // Of what is published so far; or the horizon, or the end of the recorded run, where that is later.
    [[nodiscard]] Time end() const;
    // end() as it was last read for the range; the engine's thread may have moved it since.
    [[nodiscard]] Time knownEnd() const { return knownEnd_; }
    // The time axis reaches at least this far, though the run may end before: for runs shown one above another. A range
    // that showed everything still does.
    [[nodiscard]] Time horizon() const { return horizon_; }
    void setHorizon(Time horizon);

    // The visible time range of timeline and charts.
    [[nodiscard]] Time rangeBegin() const { return rangeBegin_; }
    [[nodiscard]] Time rangeEnd() const { return rangeEnd_; }
    void setRange(Time begin, Time end);
    void fitRange();
    // Whether the range holds the whole run, as far as its growth has been announced.
    [[nodiscard]] bool showsAll() const { return rangeBegin_ == Time::zero() && rangeEnd_ >= knownEnd_; }
    // Whether it holds no more than that, as after fitRange(). A view may then extend its axis, for example to a baseline's end.
    [[nodiscard]] bool isFitted() const { return showsAll() && rangeEnd_ == knownEnd_; }

    // The stretch whose totals are shown.
    [[nodiscard]] const std::optional<TimeInterval>& interval() const { return interval_; }
    void setInterval(std::optional<TimeInterval> interval);
    // In order of time. They stay while the document does.
    [[nodiscard]] const std::vector<Bookmark>& bookmarks() const { return bookmarks_; }
    void setBookmarks(std::vector<Bookmark> bookmarks);

    [[nodiscard]] const Selection& selection() const { return selection_; }
    void select(const Selection& selection);
    [[nodiscard]] const Selection& hovered() const { return hovered_; }
    void hover(const Selection& selection);
    // The node itself, that of a process, or that of a task at the cursor; none() for anything else.
    [[nodiscard]] NodeId nodeOf(const Selection& selection) const;

signals:
    void runChanged();
    void ghostChanged();
    void recordedChanged();
    void runGrew();
    // It was shown or hidden, or the run has ended. A new run emits only runChanged().
    void pathChanged();
    void nextRunGrew(const loom::RunPtr& next);
    void cursorChanged();
    void rangeChanged();
    void selectionChanged();
    void hoverChanged();
    void intervalChanged();
    void bookmarksChanged();
    // Emitted by any canvas of this state; the owner of the run forks it.
    void faultRequested(const loom::FaultRequest& request);

private:
    void followEnd();
    void travel(std::size_t records);

    RunPtr run_;
    RunPtr ghost_;
    RunPtr recorded_;
    picture::Aliases aliases_;
    std::unique_ptr<Replay> replay_;
    RunPtr next_;
    std::unique_ptr<Replay> nextReplay_;
    mutable std::shared_ptr<FailureHistory> failures_;  // of run_
    mutable std::shared_ptr<const PlaybackPace> pace_;
    mutable std::shared_ptr<const LimitingPath> path_;
    bool showsPath_ = false;
    bool hasEnded_ = false;  // as far as the growth of run_ has been announced
    Time cursor_;
    // Where the cursor is going: after every record of a time, or after so many records.
    Time wantedTime_;
    std::optional<std::size_t> wantedRecord_;
    bool arrived_ = true;
    Time horizon_;
    std::size_t visited_ = 0;  // records folded once, which a seek finds quickly
    CatchUp journey_;
    Time rangeBegin_;
    Time rangeEnd_;
    Time knownEnd_;
    std::optional<TimeInterval> interval_;
    std::vector<Bookmark> bookmarks_;
    Selection selection_, hovered_;
};

}  // namespace loom

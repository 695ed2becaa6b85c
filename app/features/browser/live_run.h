// A run whose pictures a page plays, and in whose cluster a student selects and breaks things.
#pragma once

#include "app/common/picture/fault_edit.h"
#include "app/features/lessons/course/pages/stop_stills.h"
#include "app/features/pictures/course/stills.h"
#include "core/io/text/json_value.h"

namespace loom::browser {

struct OfferedChanges {
    bool faults = false;
    std::string grown = {};  // the scenario with one more node; may be empty
};

class LiveRun {
public:
    // The stills have a run.
    LiveRun(RunStills stills, Language language, picture::Aliases aliases, OfferedChanges offered);

    // What the page needs to play it. A page has the player's data only for the runs that were recorded.
    [[nodiscard]] ReportValue description(bool withPlayer) const;
    // Draws the pictures at the time `at`, in the given `width`. Before that, it selects the thing at `x` and `y`
    // of the last frame's cluster, or the one that is `step` places further, or the one with a `name`.
    [[nodiscard]] ReportValue frame(const JsonValue& request);
    // The scenario after the last frame's `button` was pressed, or without one after the selected node was cut off.
    [[nodiscard]] Result<ReportValue> press(const JsonValue& request);
    // Of a task, node or process; else empty.
    [[nodiscard]] std::string selectedName() const;

private:
    void select(const JsonValue& request);
    [[nodiscard]] picture::Drawing drawCluster(const picture::Rect& area, bool showsWiring);
    [[nodiscard]] ReportValue collectButtons(const picture::Drawing& drawing);
    [[nodiscard]] NodeId selectedNode() const;
    [[nodiscard]] const Scenario& scenario() const { return *stills_.run->scenario; }

    RunStills stills_;
    picture::Typeface typeface_;
    picture::ReplayedCluster cluster_;
    OfferedChanges offered_;
    picture::Target selected_;
    // These belong to the last frame.
    Time cursor_;
    std::optional<picture::Drawing> drawing_;  // of the cluster
    std::vector<picture::Target> buttons_;
};

// The runs on the screen. Their numbers are never used again, so that a late request cannot reach another run.
class LiveStage {
public:
    void clear() { runs_.clear(); }
    // Returns its description, with its number as `id`.
    ReportValue add(std::unique_ptr<LiveRun> run, bool withPlayer);
    // Null if the run with the request's `id` has left the screen.
    [[nodiscard]] LiveRun* find(const JsonValue& request);

private:
    std::map<std::uint64_t, std::unique_ptr<LiveRun>> runs_;
    std::uint64_t lastId_ = 0;
};

}  // namespace loom::browser

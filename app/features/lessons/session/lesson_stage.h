// The runs of a lesson that are displayed, on one time axis. One of them is the document of a studio that belongs to the lesson.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include <QObject>

#include "app/features/lessons/session/prepared_stop.h"
#include "app/session/studio/studio.h"
#include "app/state/view_link.h"

namespace loom {

// GUI thread.
class LessonStage : public QObject {
    Q_OBJECT

public:
    LessonStage();
    // NOLINTNEXTLINE(bugprone-exception-escape): without views, setViews() only disconnects
    ~LessonStage() override;

    [[nodiscard]] Studio& studio() { return studio_; }
    [[nodiscard]] const std::vector<StagedRun>& runs() const { return runs_; }
    [[nodiscard]] ViewState& stateOf(std::size_t run) { return run == focus_ ? studio_.view() : *states_[run]; }
    // The index of the run that the studio holds.
    [[nodiscard]] std::size_t focus() const { return focus_; }

    // A hidden run is never `editable`.
    void show(std::vector<StagedRun> runs, bool editable, std::optional<Time> at = {});
    void setFocus(std::size_t run);
    // Extends the time axis to the guess, up to three times the longest run.
    void reach(Time guess);
    // The last moment that may be seen.
    [[nodiscard]] Time latest() const { return latest_; }
    // False while nothing is known that would give the axis a scale.
    [[nodiscard]] bool hasScale() const { return latest_ > Time::zero() || reach_ > Time::zero(); }

    // Where the curtain of a run begins; never() without one.
    [[nodiscard]] Time curtainOf(std::size_t run) const;
    // The cursor has been at the latest moment.
    [[nodiscard]] bool watched() const { return uncovered_ >= latest_; }
    // Plays from the start, quickly; with less motion it goes to the end.
    void unveil();
    void finish();

    // Selects a task or node by name in any displayed run.
    void select(const std::string& name);
    [[nodiscard]] std::string selectedName();

signals:
    // Widgets that refer to the view states must be destroyed on this signal.
    void aboutToChange();
    void changed();
    void watchedToEnd();
    // The student's change has become the displayed run.
    void edited();

private:
    void arrange(std::size_t focus, Time cursor);
    void fitAxis();
    void followCursor();
    void followEdit();

    Studio studio_;
    std::vector<StagedRun> runs_;
    std::vector<std::unique_ptr<ViewState>> states_;  // one for each staged run
    ViewLink link_;
    std::size_t focus_ = 0;
    Time latest_, uncovered_, reach_;
    bool arranging_ = false;
};

}  // namespace loom

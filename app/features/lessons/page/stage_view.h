// The pictures of a lesson: a pane for each run, the views that the lesson names, and the controls of playback.
#pragma once

#include <vector>

#include <QWidget>

namespace loom {

class LessonPlayer;
class LessonStage;
class PaneLegend;
class RunPane;
class StageMarks;
struct LessonViewInfo;
struct PanePlan;

// Lives as long as the stage shows the same runs, of which there is at least one.
class StageView : public QWidget {
    Q_OBJECT

public:
    // It takes its font from `parent`.
    StageView(LessonPlayer* player, bool compact, QWidget* parent);
    // Blocks until every canvas has read its run; for pictures and tests.
    void finishRendering();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    [[nodiscard]] bool mayShow(const LessonViewInfo& view, bool compact) const;
    [[nodiscard]] std::vector<const LessonViewInfo*> companions(bool compact) const;
    QWidget* makeCompanion(const LessonViewInfo& view);
    [[nodiscard]] std::vector<PanePlan> planPanes(bool hasViewsAbove) const;
    QLayout* makePanes(bool hasViewsAbove);
    void addNotes();
    QLayout* makeControls();
    void offerFaults();
    void alignPanes();
    void showInspector();

    LessonPlayer* player_;
    LessonStage* stage_;
    std::vector<RunPane*> panes_;
    PaneLegend* legend_;
    QWidget* side_;
    std::vector<QWidget*> companions_;
    StageMarks* marks_;
    bool hasColumns_ = false;  // the panes stand side by side
};

}  // namespace loom

// The pictures of a lesson: its runs one above another, the views that the lesson names, and the controls of playback.
#pragma once

#include <vector>

#include <QWidget>

class QBoxLayout;

namespace loom {

class LessonPlayer;
class LessonStage;
class PaneLegend;
class RunPane;
struct LessonViewInfo;

// Lives as long as the stage shows the same runs, of which there is at least one.
class StageView : public QWidget {
    Q_OBJECT

public:
    // It takes its font from `parent`.
    StageView(LessonPlayer* player, bool compact, QWidget* parent);
    // Blocks until every canvas has read its run; for pictures and tests.
    void finishRendering();

private:
    [[nodiscard]] bool mayShow(const LessonViewInfo& view, bool compact) const;
    [[nodiscard]] std::vector<const LessonViewInfo*> companions(bool compact) const;
    QWidget* makeCompanion(const LessonViewInfo& view);
    void addPanes(QBoxLayout* column, bool selectable);
    void addNotes();
    QLayout* makeControls();
    void alignPanes();
    void showInspector();

    LessonPlayer* player_;
    LessonStage* stage_;
    std::vector<RunPane*> panes_;
    PaneLegend* legend_;
    QWidget* side_;
};

}  // namespace loom

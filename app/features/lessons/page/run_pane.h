// One run of a lesson: its title, its notes, its pictures, and its schedule or what a feature shows instead.
#pragma once

#include <string>
#include <vector>

#include <QWidget>

#include "app/features/lessons/course/format/lesson.h"
#include "core/base/function.h"

class QBoxLayout;
class QLabel;

namespace loom {

class ClusterView;
class LessonPlayer;
class LessonStage;
class Studio;
class TimeCanvas;

struct PanePlan {
    std::vector<std::string> pictures{};  // "cluster", and kinds that suit the run
    int pictureShare = 0;                 // beside a time view of 3; equal in all rows, so that their axes have one length
    bool showsTime = true;
    bool isStacked = false;  // the views stand one above another
    bool isNarrow = false;
    bool selectable = false;  // other views show the run in focus, so the pane offers to become that
};

// Lives as long as the stage shows the same runs.
class RunPane : public QWidget {
    Q_OBJECT

public:
    struct Note {
        QLabel* label = nullptr;
        std::string task{};  // the task that a click on the label selects
    };

    struct Picture {
        QWidget* widget = nullptr;
        TimeCanvas* canvas = nullptr;                         // the widget, or a part of it
        bool marksEnd = true;                                 // a line shows when the job ends
        Function<QString()> remark{};                         // if set, replaces the usual text beside the title
        void (*addControls)(QBoxLayout&, Studio&) = nullptr;  // further buttons that inject faults
        // If set, it makes the live cluster, which also stands beside the widget unless the lesson chooses otherwise.
        Function<ClusterView*()> makeCluster{};
    };

    RunPane(LessonPlayer* player, std::size_t index, PanePlan plan, QWidget* parent = nullptr);

    [[nodiscard]] std::size_t index() const { return index_; }
    [[nodiscard]] TimeCanvas* canvas() const { return picture_.canvas; }
    [[nodiscard]] const Picture& picture() const { return picture_; }
    // Whether canvas() is in sight.
    [[nodiscard]] bool showsTime() const;
    // These three are for LessonHooks::fillPane. The pane takes the widget.
    void setPicture(Picture picture) { picture_ = std::move(picture); }
    [[nodiscard]] TimeCanvas* makeSchedule();
    // The pane is alone, and shows nothing but the widget and its small cluster.
    [[nodiscard]] bool hasRoomForDetails() const;
    void refresh();
    [[nodiscard]] QString title() const;
    // The pane's stretch factor.
    [[nodiscard]] int weight() const;
    // The note appears once the run has been revealed.
    QLabel* addNote(const LessonRemark& note);
    [[nodiscard]] const std::vector<Note>& notes() const { return notes_; }

protected:
    void mousePressEvent(QMouseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    [[nodiscard]] QString remark() const;
    [[nodiscard]] bool hasUsualViews() const;
    QBoxLayout* makeHead();
    QBoxLayout* makeBody();
    QWidget* makeCluster();

    LessonPlayer* player_;
    LessonStage* stage_;
    std::size_t index_;
    PanePlan plan_;
    QBoxLayout* noteRow_;
    QLabel *title_, *remark_;
    Picture picture_;
    QWidget* overlay_;
    std::vector<Note> notes_;
};

}  // namespace loom

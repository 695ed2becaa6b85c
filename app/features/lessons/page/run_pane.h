// One run of a lesson: its title, its notes, and its schedule or a feature's picture.
#pragma once

#include <string>
#include <vector>

#include <QWidget>

#include "app/features/lessons/course/format/lesson.h"
#include "core/base/function.h"

class QBoxLayout;
class QLabel;

namespace loom {

class LessonPlayer;
class LessonStage;
class Studio;
class TimeCanvas;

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
    };

    // `selectable`: other views show the run in focus, so the pane offers to become that.
    RunPane(LessonPlayer* player, std::size_t index, bool selectable, QWidget* parent = nullptr);

    [[nodiscard]] std::size_t index() const { return index_; }
    [[nodiscard]] TimeCanvas* canvas() const { return picture_.canvas; }
    [[nodiscard]] const Picture& picture() const { return picture_; }
    // These two are for LessonHooks::fillPane. The pane takes the widget.
    void setPicture(Picture picture) { picture_ = std::move(picture); }
    [[nodiscard]] TimeCanvas* makeSchedule();
    void refresh();
    [[nodiscard]] QString title() const;
    // The pane's stretch factor.
    [[nodiscard]] int weight() const;
    // The note appears once the run has been revealed.
    void addNote(const LessonRemark& note);
    [[nodiscard]] const std::vector<Note>& notes() const { return notes_; }

protected:
    void mousePressEvent(QMouseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    [[nodiscard]] QString remark() const;

    LessonPlayer* player_;
    LessonStage* stage_;
    std::size_t index_;
    QBoxLayout* noteRow_;
    QLabel *title_, *remark_;
    Picture picture_;
    QWidget* overlay_;
    std::vector<Note> notes_;
};

}  // namespace loom

// Lessons in the window: opening and leaving, the Lesson menu, and the files that a lesson gives.
#pragma once

#include <string>

#include <QObject>
#include <QPointer>

#include "app/window/action_set.h"
#include "app/window/navigator.h"
#include "core/base/function.h"

namespace loom {

class LessonPlayer;
struct LessonPlace;

class LessonCommands : public QObject {
    Q_OBJECT

public:
    LessonCommands(const Navigator& navigator, Remember remember);

    // Opens a lesson without touching the document. Without `place` it resumes where the student was.
    void open(const QString& path, const LessonPlace* place = nullptr);
    void openDialog();
    // The menu replaces the one that was filled before.
    void fillMenu(ActionSet& actions, QMenu* menu);
    // Requires an earlier call of fillMenu().
    void refreshMenu();
    // The lesson's title for the status line; empty outside a lesson.
    [[nodiscard]] QString subject() const;

private:
    [[nodiscard]] QString lessonFolder();  // empty for a shipped lesson
    void restartLesson();
    void copyLessonRun();
    void saveAnswers();
    // Asks for a path, then runs `make` on another thread.
    void writeLessonFile(const QString& suffix, const QString& ending,
                         const Function<Result<std::string>(const Progress&)>& make);

    const Navigator& navigator_;
    Studio& studio_;
    LessonPlayer& player_;
    QList<QAction*> ofOpenLesson_;  // enabled while a lesson is open
    QAction* leave_ = nullptr;
    QPointer<QMenu> keys_;
};

}  // namespace loom

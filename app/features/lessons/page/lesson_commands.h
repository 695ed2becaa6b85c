// Lessons in the window: opening and leaving, the Lesson menu, and the files that a lesson gives.
#pragma once

#include <string>

#include <QObject>
#include <QPointer>

#include "app/window/window_extension.h"
#include "core/base/function.h"

namespace loom {

class FileOpener;
class LessonPlayer;
struct LessonPlace;

class LessonCommands : public WindowExtension {
    Q_OBJECT

public:
    LessonCommands(const Navigator& navigator, FileOpener& opener, Remember remember);

    // Opens a lesson without touching the document. Without `place` it resumes where the student was.
    void open(const QString& path, const LessonPlace* place = nullptr);
    [[nodiscard]] bool inLesson() const;

    void addActions(MenuSection section, WindowMenus& menus, QMenu* menu) override;
    void addMenus(WindowMenus& actions, QMenuBar& bar) override;
    void addSearchCommands(std::vector<SearchCommand>& commands) override;
    void followPage() override;
    void followLanguage(const QString& code) override;
    static bool openFiles(const Navigator& navigator, const QStringList& paths);
    QStringList prepareRestart() override;
    [[nodiscard]] QString subject() const override;
    QString pose(const PictureOrder& order) override;

private:
    void openDialog();
    void showSchedulerGuide();
    [[nodiscard]] QString lessonFolder();  // empty for a shipped lesson
    void restartLesson();
    void copyLessonRun();
    void saveAnswers();
    // Asks for a path, then runs `make` on another thread.
    void writeLessonFile(const QString& suffix, const QString& ending,
                         const Function<Result<std::string>(const Progress&, Messages& notes)>& make);

    FileOpener& opener_;
    LessonPlayer& player_;
    QList<QAction*> ofOpenLesson_;  // enabled while a lesson is open
    QAction* leave_ = nullptr;
    QPointer<QMenu> keys_;
};

}  // namespace loom

// The window: menus, five rooms, status line. It shows the studio and passes on what people do.
#pragma once

#include <functional>
#include <memory>

#include <QLabel>
#include <QMainWindow>

#include "app/frame/room_stack.h"
#include "app/session/studio/recovery.h"
#include "app/session/studio/studio.h"
#include "app/views/export/export_dialog.h"

class QFrame;
class QMenu;
class QPushButton;

namespace loom {

class ScriptPanel;
class StatusLine;
class TopRow;
class WatchPage;
struct LessonPlace;
struct SearchCommand;

// Whether geometry, recent files, theme and language are remembered. Tests and pictures remember nothing.
enum class Remember : bool { no, yes };

class MainWindow : public QMainWindow {
    Q_OBJECT

public:
    explicit MainWindow(Remember remember, QWidget* parent = nullptr);
    ~MainWindow() override;

    [[nodiscard]] Studio& studio() { return studio_; }
    [[nodiscard]] RoomStack& rooms() const { return *rooms_; }
    // The page in sight.
    [[nodiscard]] Page& page() const { return *rooms_->page(rooms_->current()); }
    [[nodiscard]] WatchPage& watch() const;
    // Brings a row of the view table into sight. A room that needs a document opens the first example if there is none.
    void showView(const QString& key);
    // Triggers the window's action of that object name.
    void runCommand(const QString& name);
    // The run is whole and on show, and the page in sight waits for nothing.
    [[nodiscard]] bool ready();
    // Blocks until every canvas has drawn what the state says; for pictures.
    void finishRendering();
    // Replaces what is open, asking before changes are lost; a platform goes into it. Several together: a workload and its
    // platform. What cannot be read leaves everything as it is and is said in a dialog.
    void openPaths(const QStringList& paths);
    // Leaves the document as it is. Without a place it goes on where the student was.
    void openLesson(const QString& path, const LessonPlace* place = nullptr);
    [[nodiscard]] bool inLesson() const;
    // Goes on with what a program that started this one had open.
    void takeOver(const QString& folder);
    void showMessage(const QString& sentence);

public slots:
    bool save();
    bool saveAs();
    void openDialog();
    void openPlatformDialog();
    void showImportReport();
    void offerImportReport();
    void askWhatItIs(const QString& path);
    void pasteWorkflow();
    void setDark(bool dark);
    // "en" or "zh_CN"; at run time.
    void setLanguage(const QString& code);
    void crashSelected();
    void showAdversary();
    void showLesson();
    void showShortcuts();
    void showAbout();

protected:
    void closeEvent(QCloseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;

private:
    // main_window.cpp
    QWidget* makeMessageBar();
    void rebuild();  // everything with words in it, in the present language
    void connectStudio();
    void restoreRemembered();
    void storeRemembered();
    void showTitle();
    void connectPage(Page* added);
    void showRoom(Room room);
    void followPage();
    void followWorkloads();
    [[nodiscard]] ScriptPanel& scriptPanel() const;

    // main_window_save.cpp
    bool saveTo(const QString& path);
    [[nodiscard]] QString proposedPlace();
    [[nodiscard]] bool mayDiscard();

    // main_window_recovery.cpp
    QWidget* makeRecoveryBar();
    void watchUnsaved();
    void showRecovery();
    void recover();
    void lookForUnsaved();
    void startAgain(double scale);

    // main_window_open.cpp
    void connectOpening();
    void fillRecent(QMenu* menu);
    void showOpenFailure(const QString& path, const Error& error);

    // main_window_menus.cpp
    QAction* addTo(QMenu* menu, const QString& name, const QString& text, const QList<QKeySequence>& keys,
                   const std::function<void()>& action, const QString& icon = {});
    QAction* addViewTo(QMenu* menu, const ViewInfo& view);
    void buildMenus();
    void buildFileMenu();
    void buildEditMenu();
    void buildViewMenu();
    void buildAppearanceMenu(QMenu* menu);
    void buildSizeMenu(QMenu* menu);
    void buildHelpMenu();
    void fillExamples(QMenu* menu);

    // main_window_watch.cpp: actions that lead to the Watch room, and whose keys work only there.
    void enterWatch();
    QAction* addWatchAction(QMenu* menu, const QString& name, const QString& text, const QList<QKeySequence>& keys,
                            const std::function<void()>& action, const QString& icon = {});
    void buildPictureMenu(QMenu* menu);
    void buildColorMenu(QMenu* menu);
    void buildRunMenu();
    void buildStepMenu(QMenu* menu);
    void buildCompareMenu(QMenu* menu);

    // main_window_lesson.cpp
    void connectLesson();
    void buildLessonMenu();
    void followLesson();
    void openLessonDialog();
    [[nodiscard]] QString lessonFolder();  // empty for a shipped lesson
    void restartLesson();
    void copyLessonRun();
    void saveAnswers();
    // Asks where; `make` runs on another thread.
    void writeLessonFile(const QString& suffix, const QString& ending, const std::function<Result<std::string>(const Progress&)>& make);

    // main_window_search.cpp
    void showSearch();
    [[nodiscard]] std::vector<SearchCommand> searchCommands();

    // main_window_export.cpp
    void showExport();
    void copyFigure();

    Studio studio_;
    Remember remember_;
    QString language_;  // empty until one is chosen
    ExportChoices exports_;

    RoomStack* rooms_;
    QFrame* messageBar_;
    QLabel* messageText_;

    std::unique_ptr<Recovery> recovery_;  // null when nothing is remembered
    bool handedOver_ = false;             // another process goes on with what is open
    QFrame* recoveryBar_;
    QLabel* recoveryText_;
    QPushButton *recover_, *notNow_, *discard_;

    QObject* words_ = nullptr;  // owns actions and everything else that is made anew for a language
    TopRow* top_ = nullptr;
    StatusLine* status_ = nullptr;
    QList<QAction*> watchActions_, lessonActions_;
    QMenu* lessonKeys_ = nullptr;
    bool oneFileFromStart_ = false;  // is being opened; a cluster is then shown in the Build room
    bool severalWorkloads_ = false;  // of the run on show
};

}  // namespace loom

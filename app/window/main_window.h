// The window: menus, five tabs, status line. It shows the studio, and its parts (window_parts.h) pass on what people do.
#pragma once

#include <memory>

#include <QLabel>
#include <QMainWindow>

#include "app/frame/page_stack.h"
#include "app/session/studio/studio.h"
#include "app/window/window_parts.h"

namespace loom {

enum class ColorBy : std::uint8_t;
class StatusLine;
class TopRow;
class WindowMenus;

class MainWindow : public QMainWindow {
    Q_OBJECT

public:
    explicit MainWindow(Remember remember, QWidget* parent = nullptr);
    ~MainWindow() override;

    [[nodiscard]] Studio& studio() { return studio_; }
    [[nodiscard]] PageStack& pages() const { return *pages_; }
    // The page in sight.
    [[nodiscard]] Page& page() const { return *pages_->page(pages_->current()); }
    // Triggers the window's action of that object name.
    void runCommand(const QString& name);
    // The run is whole and on show, and the page in sight waits for nothing.
    [[nodiscard]] bool ready();
    // Blocks until every canvas has drawn what the state says; for pictures.
    void finishRendering();

    [[nodiscard]] WindowParts& parts() const { return *parts_; }
    [[nodiscard]] WatchPage& watch() const { return parts_->navigator.watch(); }
    [[nodiscard]] bool onStandalonePage() const { return parts_->navigator.onStandalonePage(); }
    void showView(const QString& key) { parts_->navigator.showView(key); }
    void openPaths(const QStringList& paths) { parts_->opener.openPaths(paths); }
    void setLanguage(const QString& code) { parts_->preferences.setLanguage(code); }

protected:
    void closeEvent(QCloseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;

private:
    void rebuild();  // everything with words in it, in the present language
    void connectStudio();
    void connectPage(Page* added);
    void followPage();
    void followColors();
    void showTitle();

    Studio studio_;
    PageStack* pages_ = nullptr;
    std::unique_ptr<WindowParts> parts_;
    // These three are made anew for a language.
    std::unique_ptr<WindowMenus> menus_;
    TopRow* top_ = nullptr;
    StatusLine* status_ = nullptr;
    ColorBy suitedColors_{};  // for the run on show
};

}  // namespace loom

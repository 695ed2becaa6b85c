// The commands that a feature adds to a window.
#pragma once

#include <cstdint>
#include <vector>

#include <QObject>
#include <QStringList>

#include "app/window/navigator.h"

class QMenu;
class QMenuBar;

namespace loom {

class WindowMenus;
struct PictureOrder;
struct SearchCommand;

// The places in the shared menus where features add actions.
enum class MenuSection : std::uint8_t { open, imports, exports, paste, run, help };

// The window owns its extensions. They outlast its dialogs and a change of language.
class WindowExtension : public QObject {
    Q_OBJECT

public:
    explicit WindowExtension(const Navigator& navigator)
        : QObject(navigator.window()), navigator_(navigator), studio_(navigator.studio()) {}

    // These two are called again for each language.
    virtual void addActions(MenuSection /*section*/, WindowMenus& /*menus*/, QMenu* /*menu*/) {}
    virtual void addMenus(WindowMenus& /*menus*/, QMenuBar& /*bar*/) {}
    virtual void addSearchCommands(std::vector<SearchCommand>& /*commands*/) {}
    virtual void followPage() {}
    virtual void followLanguage(const QString& /*code*/) {}
    // These two may ask about unsaved work.
    virtual bool mayReplaceDocument() { return true; }
    virtual bool mayClose() { return true; }
    // Whether the work of a crashed window may be restored.
    virtual bool mayRestore() { return true; }
    // Returns the arguments with which a new process continues.
    virtual QStringList prepareRestart() { return {}; }

    // What the status line names in place of the document; empty unless the extension's standalone page is visible.
    [[nodiscard]] virtual QString subject() const { return {}; }
    // Prepares that page for --screenshot if it is visible. Returns why it cannot, or an empty text.
    virtual QString pose(const PictureOrder& /*order*/) { return {}; }

signals:
    // The window then calls followPage() and subject().
    void changed();

protected:
    // Brings the window's dialog of this class to the front. Returns false if none is open.
    template <class Dialog>
    [[nodiscard]] bool raiseDialog() const {
        auto* open = navigator_.window()->findChild<Dialog*>();
        if (open == nullptr || !open->isVisible()) return false;
        open->raise();
        open->activateWindow();
        return true;
    }

    const Navigator& navigator_;
    Studio& studio_;
};

}  // namespace loom

// Gives the window's parts access to the studio, the pages and the message bar, and switches between views.
#pragma once

#include <QCoreApplication>

#include "app/frame/page_stack.h"
#include "app/session/studio/studio.h"
#include "app/window/message_bar.h"

namespace loom {

class WatchPage;
class WindowExtension;

// Whether geometry, recent files, theme, language, lesson progress and unsaved work persist. Tests and pictures keep nothing.
enum class Remember : bool { no, yes };

// The navigator owns nothing. The constructor's arguments must outlive it.
class Navigator {
    Q_DECLARE_TR_FUNCTIONS(Navigator)

public:
    Navigator(QWidget& window, Studio& studio, PageStack& pages, MessageBar& messages)
        : window_(window), studio_(studio), pages_(pages), messages_(messages) {}

    // The parent of dialogs.
    [[nodiscard]] QWidget* window() const { return &window_; }
    [[nodiscard]] Studio& studio() const { return studio_; }
    [[nodiscard]] PageStack& pages() const { return pages_; }
    [[nodiscard]] MessageBar& messages() const { return messages_; }
    // In the order of features().
    [[nodiscard]] QList<WindowExtension*> extensions() const;
    void say(const QString& sentence) const { messages_.say(sentence); }

    // The current page.
    [[nodiscard]] Page& page() const { return *pages_.page(pages_.current()); }
    [[nodiscard]] MainTab tab() const { return pages_.current().tab; }
    [[nodiscard]] bool onStandalonePage() const { return pages_.current().isStandalone; }
    // Makes the page if necessary, but does not show it.
    [[nodiscard]] WatchPage& watch() const;

    // An empty key changes nothing, and a missing view gets a message.
    // A page that needs a document opens the first example if there is none.
    void showView(const QString& key) const;
    // Shows the tab's page that suits the document, or else the one that was shown last.
    void showTab(MainTab tab) const;
    // Shows the page Watch unless it is visible.
    void enterWatch() const;

private:
    QWidget& window_;
    Studio& studio_;
    PageStack& pages_;
    MessageBar& messages_;
};

}  // namespace loom

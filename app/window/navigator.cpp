#include "app/window/navigator.h"

#include <cassert>

#include "app/pages/watch/watch_page.h"
#include "app/window/window_extension.h"

namespace loom {

QList<WindowExtension*> Navigator::extensions() const {
    return window_.findChildren<WindowExtension*>(Qt::FindDirectChildrenOnly);
}

WatchPage& Navigator::watch() const {
    auto* watchPage = qobject_cast<WatchPage*>(pages_.page(*findView("watch")));
    assert(watchPage != nullptr);
    return *watchPage;
}

void Navigator::showView(const QString& key) const {
    if (key.isEmpty()) return;
    const ViewInfo* view = findView(key);
    if (view == nullptr) return say(tr("This view has not been built yet."));
    pages_.showView(*view);
    if (!pageOf(*view).needsDocument || !studio_.document().empty() || studio_.engine().busy()) return;
    // A new document opens with a scene of its own, which would replace the view that was asked for.
    if (view->kind != ViewKind::page)
        QObject::connect(
            &studio_, &Studio::opened, &pages_, [this, view] { pages_.showView(*view); },
            static_cast<Qt::ConnectionType>(Qt::QueuedConnection | Qt::SingleShotConnection));
    studio_.openFirstExample();
}

void Navigator::showTab(MainTab tab) const {
    for (const ViewInfo& view : viewTable())
        if (view.suitsDocument != nullptr && view.tab == tab && view.suitsDocument(studio_)) return showView(view.key);
    showView(pages_.lastPage(tab).key);
}

void Navigator::enterWatch() const {
    if (&pages().current() != findView("watch")) showView("watch");
}

}  // namespace loom

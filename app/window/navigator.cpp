#include "app/window/navigator.h"

#include <cassert>

#include "app/pages/watch/watch_page.h"
#include "app/features/lessons/session/lesson_player.h"
#include "app/features/editor/script/script_panel.h"

namespace loom {

bool Navigator::inLesson() const { return &pages_.current() == findView("lesson"); }

WatchPage& Navigator::watch() const {
    auto* watchPage = qobject_cast<WatchPage*>(pages_.page(*findView("watch")));
    assert(watchPage != nullptr);
    return *watchPage;
}

ScriptPanel& Navigator::scriptPanel(const QString& key) const {
    auto* panel = qobject_cast<ScriptPanel*>(pages_.page(pageOf(*findView(key)))->view(key));
    assert(panel != nullptr);
    return *panel;
}

void Navigator::showView(const QString& key) const {
    const ViewInfo* view = findView(key);
    if (view == nullptr) return;
    pages_.showView(*view);
    if (pageOf(*view).needsDocument && studio_.document().empty() && !studio_.engine().busy()) studio_.openFirstExample();
}

void Navigator::showTab(MainTab tab) const {
    for (const ViewInfo& view : viewTable())
        if (view.suitsDocument != nullptr && view.tab == tab && view.suitsDocument(studio_)) return showView(view.key);
    const ViewInfo& last = pages_.lastPage(tab);
    showView(&last == findView("lesson") && studio_.part<LessonPlayer>().path().isEmpty() ? "watch" : last.key);
}

void Navigator::enterWatch() const {
    if (tab() != MainTab::watch || inLesson()) showView("watch");
}

}  // namespace loom

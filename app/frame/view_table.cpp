#include "app/frame/view_table.h"

#include <cassert>
#include <string_view>
#include <utility>
#include <vector>

#include <QCoreApplication>

#include "app/common/course/view_needs.h"
#include "app/frame/feature.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

// Parts that their page creates come first, then the views of scenes, then the panel bar. Figures lead each group.
int rankAmongParts(const ViewInfo& part) {
    if (!part.make) return 0;
    return (part.slot == ViewSlot::fold ? 3 : 1) + (part.kind == ViewKind::figure ? 0 : 1);
}

std::vector<ViewInfo> joinViewsOfFeatures() {
    constexpr int kRanksOfParts = 5;
    Listing<ViewInfo> listing;
    for (const Feature& feature : features())
        for (const ViewInfo& view : feature.views) listing.add(view.after, {view});
    const std::vector<ViewInfo> rows = listing.ordered([](const ViewInfo& view) { return view.key; });
    std::vector<ViewInfo> table;
    for (const MainTab tab : kMainTabs) {
        for (const ViewInfo& page : rows) {
            if (page.kind != ViewKind::page || page.tab != tab) continue;
            table.push_back(page);
            for (int rank = 0; rank < kRanksOfParts; ++rank)
                for (const ViewInfo& part : rows)
                    if (part.kind != ViewKind::page && std::string_view(part.page) == page.key && rankAmongParts(part) == rank)
                        table.push_back(part);
        }
    }
    assert(table.size() == rows.size() && "a part names a page that does not exist");
    return table;
}

}  // namespace

QString ViewInfo::title() const {
    return messageContext != nullptr ? messageText(Text(english, messageContext)) : viewText(english);
}

QString ViewInfo::whyAbsent(Studio& studio) const {
    const RunPtr& run = studio.view().run();
    if (const ViewNeed* need = run ? unmetNeedOfView(key, *run->scenario) : nullptr) return messageText(need->whyAbsent);
    return refusal ? refusal(studio) : QString();
}

bool ViewInfo::isOffered(Studio& studio) const {
    if (!whyAbsent(studio).isEmpty()) return false;
    const RunPtr& run = studio.view().run();
    if (!run) return isRelevant == nullptr && needOfView(key) == nullptr;
    return isRelevant == nullptr || isRelevant(studio, *run->scenario);
}

std::span<const ViewInfo> viewTable() {
    static const std::vector<ViewInfo> table = joinViewsOfFeatures();
    return table;
}

const ViewInfo* findView(const QString& key) {
    for (const ViewInfo& view : viewTable())
        if (key == QLatin1String(view.key) || (view.alias != nullptr && key == QLatin1String(view.alias))) return &view;
    return nullptr;
}

const ViewInfo& pageOf(const ViewInfo& view) {
    const ViewInfo* row = &view;
    while (row->kind != ViewKind::page) --row;
    return *row;
}

std::span<const ViewInfo> partsOfPage(const QString& key) {
    const ViewInfo* page = findView(key);
    assert(page != nullptr && page->kind == ViewKind::page);
    const std::span<const ViewInfo> rest = viewTable().subspan(static_cast<std::size_t>(page - viewTable().data()) + 1);
    return {rest.begin(), ranges::find(rest, ViewKind::page, &ViewInfo::kind)};
}

const ViewInfo* firstPageOf(MainTab tab) {
    for (const ViewInfo& view : viewTable())
        if (view.kind == ViewKind::page && view.tab == tab) return &view;
    return nullptr;
}

QString tabTitle(MainTab tab) {
    constexpr std::array kTitles{QT_TRANSLATE_NOOP("Rooms", "Start"), QT_TRANSLATE_NOOP("Rooms", "Build"),
                                 QT_TRANSLATE_NOOP("Rooms", "Watch"), QT_TRANSLATE_NOOP("Rooms", "Compare"),
                                 QT_TRANSLATE_NOOP("Rooms", "Plan")};
    return QCoreApplication::translate("Rooms", kTitles[static_cast<std::size_t>(tab)]);
}

QString viewText(const char* english) { return QCoreApplication::translate("Views", english); }

void Feature::addPage(MainTab tab, ViewInfo page, std::initializer_list<ViewInfo> parts) {
    assert(page.make);
    page.kind = ViewKind::page;
    page.tab = tab;
    page.page = page.key;
    views.push_back(page);
    addParts(page.key, parts);
}

void Feature::addParts(const char* page, std::initializer_list<ViewInfo> parts) {
    for (const ViewInfo& part : parts) views.emplace_back(part).page = page;
}

}  // namespace loom

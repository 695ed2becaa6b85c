#include "app/frame/page_stack.h"

#include <cassert>
#include <utility>

#include <QSplitter>
#include <QVBoxLayout>

#include "app/frame/controls.h"

namespace loom {

namespace {

QList<const ViewInfo*> pagesOf(MainTab tab) {
    QList<const ViewInfo*> pages;
    for (const ViewInfo& view : viewTable())
        if (view.kind == ViewKind::page && view.tab == tab) pages << &view;
    return pages;
}

}  // namespace

PageStack::PageStack(Studio* studio, QWidget* parent) : QWidget(parent), studio_(studio), current_(&viewTable().front()) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
}

QString PageStack::whyNotListed(const ViewInfo& view) const {
    const ViewInfo& holder = pageOf(view);
    if (isMade(view) && pages_.at(&holder)->viewsInSight().contains(view.key)) return {};
    if (holder.isUnlisted && &holder != current_) return tr("It opens from the page “%1”.").arg(tabTitle(holder.tab));
    if (QString why = view.whyAbsent(*studio_); !why.isEmpty()) return why;
    if (!view.isOffered(*studio_)) return tr("It has nothing to show for this scenario.");
    const bool isOpen = &holder == &view || &holder == firstPageOf(MainTab::watch) || isMade(view);
    return isOpen ? QString() : tr("It is on the page “%1”.").arg(holder.title());
}

const ViewInfo& PageStack::lastPage(MainTab tab) const {
    const ViewInfo* last = lastPages_[static_cast<std::size_t>(tab)];
    assert(firstPageOf(tab) != nullptr);
    const bool isOpen = last != nullptr && !last->isUnlisted && (last->isClosed == nullptr || !last->isClosed(*studio_));
    return isOpen ? *last : *firstPageOf(tab);
}

Page* PageStack::page(const ViewInfo& view) {
    const ViewInfo& info = pageOf(view);
    if (const auto found = pages_.find(&info); found != pages_.end()) return found->second;
    auto* made = qobject_cast<Page*>(info.make(*studio_));
    assert(made != nullptr);
    pages_[&info] = made;
    made->setObjectName(QStringLiteral("page/") + info.key);
    made->setAccessibleName(info.title());
    made->hide();
    layout()->addWidget(made);
    made->setCompact(compact_);
    addPageSwitch(made, info);
    keepSizes(made);
    emit pageMade(made);
    return made;
}

QList<Page*> PageStack::madePages() const {
    QList<Page*> made;
    for (const auto& [info, each] : pages_) made << each;
    return made;
}

void PageStack::addPageSwitch(Page* page, const ViewInfo& info) {
    if (info.tab == MainTab::start || info.tab == MainTab::watch) return;  // the course and a lesson are entered by links
    QList<const ViewInfo*> siblings = pagesOf(info.tab);
    siblings.removeIf(
        [first = siblings.front()](const ViewInfo* each) { return (each->hasOwnSwitch || each->isUnlisted) && each != first; });
    if (siblings.size() < 2 || info.hasOwnSwitch || info.isUnlisted) return;
    QStringList titles;
    for (const ViewInfo* sibling : siblings) titles << sibling->title();
    auto* segments = new Segments(titles);
    segments->setObjectName("pageSwitch");
    const int own = static_cast<int>(siblings.indexOf(&info));
    segments->setCurrent(own);
    connect(segments, &Segments::chosen, this, [this, segments, siblings, own](int index) {
        segments->setCurrent(own);  // every page has a switch of its own
        showView(*siblings[index]);
    });
    page->setPageSwitch(segments);
}

void PageStack::keepSizes(Page* page) {
    for (QSplitter* splitter : page->findChildren<QSplitter*>()) {
        if (splitter->objectName().isEmpty()) continue;
        const QString key = page->objectName() + '/' + splitter->objectName();
        if (sizes_.contains(key)) splitter->restoreState(sizes_[key].toByteArray());
        splitter->setProperty("sizedByHand", sizes_.contains(key));
        connect(splitter, &QSplitter::splitterMoved, this, [this, splitter, key] {
            sizes_[key] = splitter->saveState();
            splitter->setProperty("sizedByHand", true);
        });
    }
}

void PageStack::showView(const ViewInfo& view) {
    Page* wanted = page(view);
    for (Page* other : madePages()) {
        if (other == wanted || other->isHidden()) continue;
        other->applyEdits();  // invalid edits stay in the page
        other->hide();
    }
    current_ = &pageOf(view);
    lastPages_[static_cast<std::size_t>(current_->tab)] = current_;
    wanted->show();
    wanted->reveal(view.key);
    emit currentChanged();
}

void PageStack::showEvent(QShowEvent* /*event*/) {
    if (page(*current_)->isHidden()) showView(*current_);
}

void PageStack::setCompact(bool compact) {
    compact_ = compact;
    for (Page* each : madePages()) each->setCompact(compact);
}

bool PageStack::applyEdits() {
    for (const auto& [info, each] : pages_) {
        if (each->applyEdits()) continue;
        showView(*info);
        return false;
    }
    return true;
}

void PageStack::dropHiddenPages() {
    for (Page* each : madePages()) each->applyEdits();
    for (const ViewInfo& view : viewTable())
        if (&view != current_ && pages_.contains(&view)) delete pages_.extract(&view).mapped();
}

void PageStack::remake() {
    if (pages_.empty()) return;
    remakeWith(page(*current_)->viewsInSight());
}

void PageStack::reset() {
    sizes_.clear();
    remakeWith({});
}

void PageStack::remakeWith(const QStringList& inSight) {
    for (Page* each : madePages()) each->applyEdits();
    for (const auto& [info, each] : std::exchange(pages_, {})) {
        each->hide();
        delete each;
    }
    for (const QString& key : inSight) page(*current_)->reveal(key);
    showView(*current_);
}

}  // namespace loom

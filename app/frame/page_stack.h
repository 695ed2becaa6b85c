// The pages of all tabs, one of them visible. Each is made when it is first needed.
#pragma once

#include <array>
#include <map>

#include <QVariantMap>
#include <QWidget>

#include "app/frame/page.h"
#include "app/frame/view_table.h"

namespace loom {

class PageStack : public QWidget {
    Q_OBJECT

public:
    explicit PageStack(Studio* studio, QWidget* parent = nullptr);

    // The current page; Start until another is shown.
    [[nodiscard]] const ViewInfo& current() const { return *current_; }
    // The page of the tab that was visible last, or else its first. The tab must have one.
    [[nodiscard]] const ViewInfo& lastPage(MainTab tab) const;
    // The page that holds the view. It is made if necessary, but not shown.
    [[nodiscard]] Page* page(const ViewInfo& view);
    [[nodiscard]] bool isMade(const ViewInfo& view) const { return pages_.contains(&pageOf(view)); }
    [[nodiscard]] QList<Page*> madePages() const;
    // Why menus and the export leave the view out; empty if they list it. A page stands for its parts until it has been opened.
    [[nodiscard]] QString whyNotListed(const ViewInfo& view) const;
    void showView(const ViewInfo& view);
    void setCompact(bool compact);
    // Calls Page::applyEdits() on all pages, and shows the first page that fails.
    [[nodiscard]] bool applyEdits();

    // The sizes of splitters that the user has moved.
    [[nodiscard]] const QVariantMap& sizes() const { return sizes_; }
    // The sizes apply to pages created after this call.
    void setSizes(const QVariantMap& sizes) { sizes_ = sizes; }
    // Destroys the hidden pages. They are created again on demand.
    void dropHiddenPages();
    // Makes the pages again, in the present language; the same views stay visible.
    void remake();
    // Recreates the pages with their default layout.
    void reset();

signals:
    void pageMade(loom::Page* page);
    void currentChanged();

protected:
    void showEvent(QShowEvent* event) override;

private:
    void remakeWith(const QStringList& inSight);
    void addPageSwitch(Page* page, const ViewInfo& info);
    void keepSizes(Page* page);

    Studio* studio_;
    const ViewInfo* current_;
    std::array<const ViewInfo*, kMainTabs.size()> lastPages_{};
    std::map<const ViewInfo*, Page*> pages_;
    QVariantMap sizes_;
    bool compact_ = false;
};

}  // namespace loom

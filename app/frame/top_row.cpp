#include "app/frame/top_row.h"

#include <QHBoxLayout>
#include <QMenuBar>
#include <QPainter>
#include <QPushButton>
#include <QTabBar>

#include "app/style/theme.h"

namespace loom {

namespace {

class MainTabBar : public QTabBar {
protected:
    [[nodiscard]] QSize tabSizeHint(int index) const override {
        return {QFontMetrics(tabFont(true)).horizontalAdvance(tabText(index)) + 36, fontMetrics().height() + 20};
    }

    void paintEvent(QPaintEvent* /*event*/) override {
        const ThemeColors& colors = Theme::instance().colors();
        QPainter painter(this);
        for (int index = 0; index < count(); ++index) {
            const QRect tab = tabRect(index);
            const bool chosen = index == currentIndex();
            painter.setOpacity(isTabEnabled(index) ? 1 : 0.4);
            if (chosen) {
                painter.fillRect(tab, colors.accent);
                painter.fillRect(hasFocus() ? tab.adjusted(2, 2, -2, -3) : tab.adjusted(0, 0, 0, -3), colors.panel);
            }
            painter.setFont(tabFont(chosen));
            painter.setPen(chosen ? colors.text : colors.mutedText);
            painter.drawText(tab, Qt::AlignCenter, tabText(index));
        }
    }

private:
    [[nodiscard]] QFont tabFont(bool chosen) const {
        QFont result = font();
        result.setBold(chosen);
        return result;
    }
};

}  // namespace

TopRow::TopRow(QWidget* parent) : QWidget(parent), menus_(new QMenuBar(this)), tabs_(new MainTabBar) {
    tabs_->setObjectName("rooms");
    tabs_->setAccessibleName(tr("Pages"));
    tabs_->setUsesScrollButtons(false);
    for (const MainTab tab : kMainTabs) {
        const int index = tabs_->addTab(tabTitle(tab));
        tabs_->setTabEnabled(index, firstPageOf(tab) != nullptr);
        tabs_->setTabToolTip(index, QStringLiteral("Ctrl+%1").arg(index + 1));
    }
    auto* search = new QPushButton(tr("Search or run a command") + QStringLiteral("     Ctrl+K"));
    search->setObjectName("searchButton");
    search->setFocusPolicy(Qt::TabFocus);

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(6, 0, 12, 0);
    row->addWidget(menus_, 1, Qt::AlignVCenter);
    row->addWidget(tabs_);
    row->addWidget(search, 1, Qt::AlignRight);
    connect(tabs_, &QTabBar::tabBarClicked, this, [this](int index) {  // leads back from a page that has no switch
        if (index == tabs_->currentIndex() && kMainTabs[static_cast<std::size_t>(index)] == MainTab::watch)
            emit tabChosen(MainTab::watch);
    });
    connect(tabs_, &QTabBar::currentChanged, this, [this](int index) {
        const bool byKeys = tabs_->hasFocus();
        emit tabChosen(kMainTabs[static_cast<std::size_t>(index)]);
        if (byKeys) tabs_->setFocus();
    });
    connect(search, &QPushButton::clicked, this, &TopRow::searchRequested);
}

void TopRow::setTab(MainTab tab) {
    const QSignalBlocker quiet(tabs_);
    tabs_->setCurrentIndex(static_cast<int>(tab));
}

}  // namespace loom

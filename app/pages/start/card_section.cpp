#include "app/pages/start/card_section.h"

#include <algorithm>
#include <utility>

#include <QBoxLayout>
#include <QFontInfo>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>

#include "app/frame/controls.h"
#include "app/pages/start/card.h"
#include "core/base/function.h"

namespace loom {

CardSection::CardSection(const Labels& labels, const Function<void()>& showAll)
    : unfolds_(!showAll), grid_(new QGridLayout), showAll_(linkButton(labels.showAll)) {
    QLabel* title = headingLabel(labels.title, 1.3);
    title->setWordWrap(false);
    showAll_->setObjectName(unfolds_ ? "showAllCards" : "showAllElsewhere");
    auto* heading = new QHBoxLayout;
    heading->setSpacing(14);
    heading->addWidget(title);
    heading->addWidget(mutedLabel(labels.subtitle), 1);
    heading->addWidget(showAll_);
    grid_->setSpacing(16);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addLayout(heading);
    column->addLayout(grid_, 1);
    connect(showAll_, &QPushButton::clicked, this, [this, showAll, text = labels.showAll] {
        if (showAll) return showAll();
        all_ = !all_;
        showAll_->setText(all_ ? tr("Show fewer") : text);
        arrange();
        if (all_) emit unfolded();
    });
}

void CardSection::setCards(const QList<Card*>& cards) {
    qDeleteAll(std::exchange(cards_, cards));
    QWidget* before = showAll_;
    for (Card* card : cards_) {
        card->setParent(this);
        setTabOrder(std::exchange(before, card), card);
    }
    arrange();
}

void CardSection::resizeEvent(QResizeEvent*) {
    constexpr int kLeastCardEms = 22;
    const int columns = std::max(1, (width() + grid_->spacing()) / (kLeastCardEms * QFontInfo(font()).pixelSize()));
    if (std::exchange(columns_, columns) != columns) arrange();
}

void CardSection::arrange() {
    for (int index = 0; index < cards_.size(); ++index) {
        const bool shown = all_ || index < columns_;
        grid_->removeWidget(cards_[index]);
        if (shown) grid_->addWidget(cards_[index], index / columns_, index % columns_);
        cards_[index]->setVisible(shown);
    }
    for (int column = 0; column < grid_->columnCount(); ++column) grid_->setColumnStretch(column, column < columns_ ? 1 : 0);
    showAll_->setVisible(!unfolds_ || cards_.size() > columns_);
}

}  // namespace loom

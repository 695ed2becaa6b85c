#include "app/pages/watch/tile_board.h"

#include <algorithm>

#include <QBoxLayout>
#include <QLabel>

#include "app/frame/controls.h"

namespace loom {

TileBoard::TileBoard(const SceneInfo& scene) : QSplitter(Qt::Vertical) {
    setObjectName(QStringLiteral("tiles/") + scene.key);  // PageStack keeps the sizes of a splitter under its name
    setChildrenCollapsible(false);
    setContentsMargins(6, 6, 6, 6);
    for (const TileRow& row : scene.tiles) {
        auto* splitter = new QSplitter;
        splitter->setObjectName(objectName() + QString::number(count()));
        splitter->setChildrenCollapsible(false);
        QList<int> widths;
        for (const ViewPlace& place : row.places) {
            QLabel* title = headingLabel(findView(place.key)->title());
            title->setWordWrap(false);
            title->setContentsMargins(12, 6, 12, 0);
            QFrame* card = cardAround(title);
            card->layout()->setSpacing(0);
            card->setMinimumSize(160, 90);
            tiles_.push_back({&place, card, title, splitter, widths.isEmpty()});
            splitter->addWidget(card);
            widths << place.size;
        }
        splitter->setSizes(widths);
        addWidget(splitter);
        shares_ << row.size;
    }
    setSizes(shares_);
    hasGraphOnTop_ = count() == 2 && scene.tiles.front().places.size() == 1 && tiles_.front().place->key == QByteArray("graph");
}

void TileBoard::gather(const Function<QWidget*(const char* key)>& viewOf) {
    for (const Tile& tile : tiles_)
        if (QWidget* view = viewOf(tile.place->key); view->parentWidget() != tile.card)
            static_cast<QBoxLayout*>(tile.card->layout())->addWidget(view, 1);
}

void TileBoard::setNeighbours(bool hasPanel, bool hasSide) {
    hasPanel_ = hasPanel;
    hasSide_ = hasSide;
    fitTiles();
}

void TileBoard::setTopHeight(int height) {
    topHeight_ = height;
    fitTiles();
}

void TileBoard::resizeEvent(QResizeEvent* event) {
    QSplitter::resizeEvent(event);
    fitTiles();
}

void TileBoard::moveTile(const Tile& tile, QSplitter& row) {
    if (tile.card->parentWidget() == &row) return;
    row.insertWidget(0, tile.card);
    QList<int> widths;
    for (const Tile& each : tiles_)
        if (each.card->parentWidget() == &row) widths << each.place->size;
    row.setSizes(widths);
}

void TileBoard::fitTiles() {
    const bool isLow = height() < 450, isNarrow = width() < 820;
    if (hasGraphOnTop_ && !property("sizedByHand").toBool()) {
        constexpr int kSimpleGraph = 140, kWithLegend = 165;  // pixels
        const int top = std::max(kWithLegend, height() / 4);
        setSizes(topHeight_ > 0 && topHeight_ <= kSimpleGraph ? QList{top, std::max(top, height() - top)} : shares_);
    }
    for (int row = 0; row + 1 < count(); ++row) widget(row)->setVisible(!(isLow && hasPanel_));
    for (const Tile& tile : tiles_) {
        if (tile.place->whenFolded == WhenFolded::stays) moveTile(tile, isLow && hasPanel_ ? *tiles_.back().row : *tile.row);
        tile.title->setVisible(!isLow && !tile.place->hasOwnTitle);
        tile.card->setVisible(tile.isFirst || !(isNarrow && hasSide_));
    }
}

}  // namespace loom

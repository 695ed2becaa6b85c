#include "app/pages/watch/tile_board.h"

#include <QBoxLayout>
#include <QLabel>

#include "app/frame/controls.h"

namespace loom {

TileBoard::TileBoard(const SceneInfo& scene) : QSplitter(Qt::Vertical) {
    setObjectName(QStringLiteral("tiles/") + scene.key);  // PageStack keeps the sizes of a splitter under its name
    setChildrenCollapsible(false);
    setContentsMargins(6, 6, 6, 6);
    QList<int> heights;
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
            tiles_.push_back({&place, card, title, widths.isEmpty()});
            splitter->addWidget(card);
            widths << place.size;
        }
        splitter->setSizes(widths);
        addWidget(splitter);
        heights << row.size;
    }
    setSizes(heights);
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

void TileBoard::resizeEvent(QResizeEvent* event) {
    QSplitter::resizeEvent(event);
    fitTiles();
}

void TileBoard::fitTiles() {
    const bool isLow = height() < 450, isNarrow = width() < 820;
    for (int row = 0; row + 1 < count(); ++row) widget(row)->setVisible(!(isLow && hasPanel_));
    for (const Tile& tile : tiles_) {
        tile.title->setVisible(!isLow && !tile.place->hasOwnTitle);
        tile.card->setVisible(tile.isFirst || !(isNarrow && hasSide_));
    }
}

}  // namespace loom

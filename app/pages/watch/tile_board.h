// The rows of a scene whose views stand side by side, each in a card with its title.
#pragma once

#include <vector>

#include <QSplitter>

#include "app/frame/feature.h"
#include "core/base/function.h"

class QLabel;

namespace loom {

class TileBoard : public QSplitter {
    Q_OBJECT

public:
    explicit TileBoard(const SceneInfo& scene);

    // Takes the views from wherever another scene has put them.
    void gather(const Function<QWidget*(const char* key)>& viewOf);
    // A board that a panel leaves too low shows only its last row, which the tiles that stay then join. One that the side
    // column leaves too narrow shows only its first column.
    void setNeighbours(bool hasPanel, bool hasSide);
    // The height in pixels that the task graph asks for. A graph that has the first row alone and needs little leaves the rest.
    void setTopHeight(int height);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Tile {
        const ViewPlace* place;
        QWidget* card;
        QLabel* title;
        QSplitter* row;
        bool isFirst;  // in its row
    };
    void fitTiles();
    void moveTile(const Tile& tile, QSplitter& row);

    std::vector<Tile> tiles_;
    QList<int> shares_;           // of the rows
    bool hasGraphOnTop_ = false;  // the task graph has the first of two rows to itself
    int topHeight_ = 0;
    bool hasPanel_ = false, hasSide_ = false;
};

}  // namespace loom

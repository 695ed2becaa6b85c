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
    // A board that a panel leaves too low shows only its last row, and one that the side column leaves too narrow only its
    // first column.
    void setNeighbours(bool hasPanel, bool hasSide);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Tile {
        const ViewPlace* place;
        QWidget* card;
        QLabel* title;
        bool isFirst;  // in its row
    };
    void fitTiles();

    std::vector<Tile> tiles_;
    bool hasPanel_ = false, hasSide_ = false;
};

}  // namespace loom

#include "app/pages/watch/watch_body.h"

#include <algorithm>
#include <cassert>

#include <QVBoxLayout>

#include "app/frame/controls.h"
#include "app/pages/watch/scenes.h"
#include "app/pages/watch/tile_board.h"
#include "core/base/function.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

using ViewPlaces = std::vector<const ViewPlace*>;

ViewPlaces::const_iterator findViewPlace(const ViewPlaces& places, const char* key) {
    return ranges::find_if(places, [key](const ViewPlace* place) { return qstrcmp(place->key, key) == 0; });
}

// Merges the places of all scenes into one order. A new place goes before its next known neighbour, or else to the end.
ViewPlaces placesOfAllScenes(std::vector<ViewPlace> SceneInfo::*column) {
    ViewPlaces all;
    for (const SceneInfo* scene : watchScenes()) {
        ViewPlaces waiting;
        for (const ViewPlace& place : scene->*column) {
            const auto known = findViewPlace(all, place.key);
            if (known == all.end()) {
                waiting.push_back(&place);
            } else {
                all.insert(known, waiting.begin(), waiting.end());
                waiting.clear();
            }
        }
        all.insert(all.end(), waiting.begin(), waiting.end());
    }
    return all;
}

// PageStack keeps the sizes of a splitter under its name.
QSplitter* namedColumn(const char* name) {
    auto* splitter = new QSplitter(Qt::Vertical);
    splitter->setObjectName(name);
    splitter->setChildrenCollapsible(false);
    return splitter;
}

QWidget* holderOfView(QWidget* view) {
    auto* holder = new QWidget;
    (new QVBoxLayout(holder))->setContentsMargins(0, 0, 0, 0);
    holder->layout()->addWidget(view);
    return holder;
}

}  // namespace

WatchBody::WatchBody(const Function<QWidget*(const ViewPlace&)>& make)
    : main_{namedColumn("views"), placesOfAllScenes(&SceneInfo::main)},
      side_{namedColumn("cards"), placesOfAllScenes(&SceneInfo::side)} {
    for (const Column* column : {&main_, &side_})
        for (const ViewPlace* place : column->places)
            if (!widgets_.contains(place->key)) widgets_[place->key] = make(*place);
    fill(main_, false);
    fill(side_, true);
    QWidget* centre = holderOfView(main_.splitter);
    for (const SceneInfo* scene : watchScenes()) {
        if (scene->tiles.empty()) continue;
        for (const TileRow& row : scene->tiles)
            for (const ViewPlace& place : row.places)
                if (!widgets_.contains(place.key)) widgets_[place.key] = make(place);
        TileBoard* board = boards_[scene] = new TileBoard(*scene);
        board->gather([this](const char* key) { return widgets_.at(key); });
        centre->layout()->addWidget(board);
    }
    side_.splitter->setContentsMargins(2, 6, 6, 6);
    setObjectName("body");
    setChildrenCollapsible(false);
    addWidget(centre);
    addWidget(side_.splitter);
    setSizes({1230, 366});
    setStretchFactor(0, 1);
}

void WatchBody::fill(Column& column, bool asCards) {
    QList<int> shares;
    for (const ViewPlace* place : column.places) {
        QWidget* widget = column.holders[place->key] = holderOfView(widgets_.at(place->key));
        column.splitter->addWidget(asCards ? cardAround(widget) : widget);
        shares << place->size;
    }
    column.splitter->setSizes(shares);
}

void WatchBody::showOnly(const SceneInfo& scene, const QStringList& main, const QStringList& side, bool isPanelOpen) {
    assert(ranges::none_of(main, [&](const QString& key) { return side.contains(key); }));
    showOnly(main_, main);
    showOnly(side_, side);
    side_.splitter->setVisible(!side.isEmpty());
    main_.splitter->setVisible(scene.tiles.empty());
    for (const auto& [owner, board] : boards_) {
        if (owner == &scene) board->gather([this](const char* key) { return widgets_.at(key); });
        board->setNeighbours(isPanelOpen, !side.isEmpty());
        board->setVisible(owner == &scene);
    }
}

void WatchBody::showOnly(const Column& column, const QStringList& keys) {
    for (const auto& [key, holder] : column.holders)
        if (keys.contains(key) && widgets_.at(key)->parentWidget() != holder) holder->layout()->addWidget(widgets_.at(key));
    for (int index = 0; const ViewPlace* place : column.places)
        column.splitter->widget(index++)->setVisible(keys.contains(place->key));
}

QString WatchBody::placeOf(const QWidget* widget) const {
    for (const auto& [key, placed] : widgets_)
        if (placed->isAncestorOf(widget)) return key;
    return {};
}

void WatchBody::setTopHeight(int height) {
    constexpr int kShareOfAllTheRest = 6000;
    for (const auto& [scene, board] : boards_) board->setTopHeight(height);
    QSplitter* splitter = main_.splitter;
    if (splitter->property("sizedByHand").toBool()) return;
    const int rest = std::max(height, this->height() - splitter->handleWidth() - height);
    QList<int> heights{height};
    for (int index = 1; index < splitter->count(); ++index) {
        heights << std::max(1, rest * main_.places[static_cast<std::size_t>(index)]->size / kShareOfAllTheRest);
        splitter->setStretchFactor(index, 1);
    }
    splitter->setSizes(heights);
}

}  // namespace loom

// The splitters of Watch: a place for every view that a scene names, in the main column, on a tile or as a card beside them.
#pragma once

#include <map>
#include <vector>

#include <QSplitter>

#include "app/frame/feature.h"
#include "core/base/function.h"

namespace loom {

class TileBoard;

// WatchPage decides which views are shown.
class WatchBody : public QSplitter {
    Q_OBJECT

public:
    // `make` is called once for each key, and returns a widget without a parent.
    explicit WatchBody(const Function<QWidget*(const ViewPlace&)>& make);

    // Shows these places and the scene's tiles, and hides all others. No key is in both lists.
    void showOnly(const SceneInfo& scene, const QStringList& main, const QStringList& side, bool isPanelOpen);
    // The key of the place that holds the widget; empty if none does.
    [[nodiscard]] QString placeOf(const QWidget* widget) const;
    [[nodiscard]] bool isInMainColumn(const QWidget* widget) const {
        return main_.splitter->parentWidget()->isAncestorOf(widget);
    }
    // Gives the top place that height, unless the user has chosen one.
    void setTopHeight(int height);

private:
    struct Column {
        QSplitter* splitter = nullptr;
        std::vector<const ViewPlace*> places{};  // in the order of the splitter's widgets
        std::map<QString, QWidget*> holders{};   // containers of the views, which move between columns and tiles
    };
    void fill(Column& column, bool asCards);
    void showOnly(const Column& column, const QStringList& keys);

    std::map<QString, QWidget*> widgets_;
    Column main_, side_;
    std::map<const SceneInfo*, TileBoard*> boards_;
};

}  // namespace loom

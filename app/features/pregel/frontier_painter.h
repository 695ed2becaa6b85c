// Paints a graph with its frontier, on the screen and into figures.
#pragma once

#include <QFont>
#include <QPointF>
#include <QRect>
#include <QRectF>

#include "app/features/pregel/frontier_scene.h"
#include "app/views/canvas/camera.h"

class QPainter;

namespace loom {

// The layout of the picture in an area. The camera is relative to the fitted graph. The picture must outlive it.
class FrontierFrame {
public:
    FrontierFrame(const GraphPicture& picture, const QRect& area, const QFont& font, const Camera& camera);

    [[nodiscard]] QPointF placeOf(std::size_t shown) const;
    [[nodiscard]] QRectF boxOf(std::size_t shown) const {
        return {placeOf(shown) - QPointF(radius, radius), QSizeF(2 * radius, 2 * radius)};
    }
    // The nearest vertex within reach of the mouse, or -1.
    [[nodiscard]] int vertexAt(QPointF position) const;

    QRect header, graph, footer;
    double radius = 0;
    bool hasRoomForText = false;

private:
    const GraphPicture& picture_;
    Camera camera_;
    QPointF origin_;
    double scaleX_ = 1, scaleY_ = 1;
};

// Everything but the background, in the painter's font.
void paintFrontier(QPainter& painter, const FrontierScene& scene, const FrontierFrame& frame);

}  // namespace loom

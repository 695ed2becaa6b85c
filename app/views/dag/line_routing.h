// Ways for the lines of a diagram that lead round its boxes.
#pragma once

#include <vector>

#include <QLineF>
#include <QPolygonF>
#include <QRectF>

namespace loom {

// Whether the line leads through the inside of the box.
bool crossesBox(const QLineF& line, const QRectF& box);

// The points between the ends of `line` at which it must turn to cross none of the boxes. Lines of different `number` keep
// different distances where there is room. Boxes that overlap or lie askew may leave no way; the line then crosses some.
QPolygonF detourOf(const QLineF& line, const std::vector<QRectF>& boxes, std::size_t number);

}  // namespace loom

#include "app/features/editor/drawing/column_layout.h"

#include <algorithm>
#include <cmath>

namespace loom {

namespace {

constexpr std::size_t kLongestColumn = 14;
constexpr double kColumnBoxGap = 16;
constexpr double kWidestUnwrapped = 2000;

// The common stem of names, such as "map" for "map_0" to "map_31".
QString commonStem(const Diagram& diagram, const std::vector<std::size_t>& column) {
    QString stem = diagram.boxes[column.front()].title;
    for (const std::size_t b : column)
        while (!stem.isEmpty() && (!stem.back().isLetter() || !diagram.boxes[b].title.startsWith(stem))) stem.chop(1);
    return stem;
}

// Stacks the boxes from (0, 0) and returns their total size.
QSizeF stackColumn(Diagram& diagram, const std::vector<std::size_t>& column) {
    QSizeF size(0, 0);
    for (const std::size_t b : column) size = size.expandedTo(taskBoxSize(diagram.boxes[b]));
    const double gap = kColumnBoxGap * (diagram.boxes.size() <= 16 ? 2 : 1);
    const auto count = static_cast<double>(column.size());
    const double parts = column.size() <= kLongestColumn
                             ? 1
                             : std::ceil(count / std::max(8.0, 1.5 * std::sqrt(static_cast<double>(diagram.boxes.size()))));
    const auto rows = static_cast<std::size_t>(std::ceil(count / parts));
    QRectF covered;
    QPointF at;
    for (std::size_t i = 0; i < column.size(); ++i) {
        if (i > 0 && i % rows == 0) at = {at.x() + size.width() + kColumnBoxGap, 0};
        covered |= diagram.boxes[column[i]].rect = {at, size};
        at.ry() += size.height() + gap;
    }
    return covered.size();
}

}  // namespace

void layOutInColumns(Diagram& diagram, const BoxColumns& columns) {
    const double gap = columns.size() <= 4 ? 144 : columns.size() <= 6 ? 80 : 40;
    std::vector<QSizeF> sizes;
    double length = 0, pitch = 0;
    for (const std::vector<std::size_t>& column : columns) {
        length += sizes.emplace_back(stackColumn(diagram, column)).width() + gap;
        pitch = std::max(pitch, sizes.back().height() + gap);
    }
    const double rows = length <= kWidestUnwrapped ? 1 : std::max(1.0, std::floor(std::sqrt(length / pitch / 1.6)));
    const auto perRow = static_cast<std::size_t>(std::ceil(static_cast<double>(columns.size()) / rows));
    QPointF centre;
    double direction = 1;
    for (std::size_t c = 0; c < columns.size(); ++c) {
        if (c % perRow != 0) {
            centre.rx() += direction * ((sizes[c - 1].width() + sizes[c].width()) / 2 + gap);
        } else if (c > 0) {
            centre.ry() += pitch;
            direction = -direction;
        }
        QRectF place(QPointF(), sizes[c]);
        place.moveCenter(centre);
        for (const std::size_t b : columns[c]) diagram.boxes[b].rect.translate(place.topLeft());
        if (columns[c].size() > kLongestColumn)
            diagram.backdrops.push_back({.rect = place.adjusted(-8, -8, 8, 8), .title = commonStem(diagram, columns[c])});
    }
}

}  // namespace loom

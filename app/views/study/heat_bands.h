// A heat map in a narrow figure: brief cells, numbers for long column names, and the columns in bands below one another.
#pragma once

#include "app/views/study/heat_map.h"

namespace loom {

// `figure` has at least one cell.
int heatBandsHeight(const HeatFigure& figure, const QFont& font, int width);
void paintHeatBands(QPainter& painter, const QRect& target, const HeatFigure& figure, const QFont& font);

}  // namespace loom

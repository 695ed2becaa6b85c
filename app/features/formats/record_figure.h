// Lays a figure out for its width on paper, with caption and command beneath. GUI thread.
#pragma once

#include "app/features/formats/figure_order.h"
#include "app/views/export/figure_page.h"

namespace loom {

class Page;

// Null where the page has no such figure in sight.
VectorPaintable* figureIn(Page& page, const QString& key);
// Records what `page` shows now, with the key and style of `order`. Without an output there is no command.
Result<FigurePage> recordFigure(Page& page, const FigureOrder& order);

}  // namespace loom

// A widget as it is on the screen, controls included. GUI thread.
#pragma once

#include "app/views/export/figure_page.h"

class QWidget;

namespace loom {

inline constexpr double kMostPictureScale = 8;

// `scale`: pixels of a PNG for each logical pixel. Except in a PNG of the screen's own scale, a VectorPaintable stands as its figure.
Result<FigurePage> recordWidget(QWidget* widget, PictureFormat format, double scale);

// Writes `widget` as it looks now to `path`: SVG or PDF when the name ends so, else PNG. Atomic: a failed export leaves an old
// file whole. False sets `error` (may be null) to one sentence.
bool exportWidget(QWidget* widget, const QString& path, QString* error);

}  // namespace loom

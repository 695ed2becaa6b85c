// Pictures of a finished run at one moment, as SVG elements that suit the width of a page.
#pragma once

#include <string>

#include "app/common/picture/run_picture.h"

namespace loom::picture {

// `typeface` comes from svgTypeface(). The result is empty if the kind does not suit the run.
std::string pictureStill(const PictureKind& kind, const RunPtr& run, Time at, const Typeface& typeface);
// The live cluster; `showsWiring` is as in Viewport.
std::string clusterStill(const RunPtr& run, Time at, const Typeface& typeface, bool showsWiring);

}  // namespace loom::picture

// The pictures of the Start page. They stand for no data, so they have no numbers.
#pragma once

#include <initializer_list>
#include <string_view>

#include "app/common/picture/drawing.h"

class QWidget;

namespace loom {

// Each text is a row, in which equal letters side by side make one bar: d is done, r running, w waiting, f failed, and g grey.
// A capital begins another bar of the same colour, a digit is a colour for categories, and a blank is a gap.
void drawBarRows(picture::Drawing& out, picture::Rect room, std::initializer_list<std::string_view> rows);

// A cluster with a crashed node, above its timeline.
void drawLearningDoor(picture::Drawing& out);

// A widget that `draw` fills.
QWidget* drawnIllustration(const Function<void(picture::Drawing&)>& draw);

}  // namespace loom

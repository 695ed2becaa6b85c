// An item of a labelling job as people see it.
#pragma once

#include <cstddef>

#include "core/features/crowd/model/label_job.h"

class QPainter;
class QRectF;

namespace loom {

// Fills the square `box` with the item's picture, in the theme's text colour on its panel colour. An item without a picture is a
// plain card that bears its name, or the number in its name where that does not fit.
void paintItemPicture(QPainter& painter, const QRectF& box, const LabelJob& job, std::size_t item);

}  // namespace loom

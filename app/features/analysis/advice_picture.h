// What would help a run: its time against the number of workers, and the changes that gain most.
#pragma once

#include <vector>

#include "app/common/picture/drawing.h"
#include "sim/features/analysis/run_analysis.h"

namespace loom {

// The best changes, followed by the other sizes of the curve.
std::vector<Improvement> changesToTry(const RunAnalysis& analysis);

// Fills the bounds of the drawing. Returns where each of changesToTry() stands; the place is empty if it had no room.
std::vector<picture::Rect> drawAdvice(picture::Drawing& out, const RunAnalysis& analysis);

}  // namespace loom

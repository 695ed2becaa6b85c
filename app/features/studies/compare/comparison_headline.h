// The headline of the runs that are shown side by side.
#pragma once

#include "app/text/headline.h"

namespace loom {

class Comparison;

Headline comparisonHeadline(const Comparison& comparison);

}  // namespace loom

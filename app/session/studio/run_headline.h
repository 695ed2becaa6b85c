// The headline of the Watch page.
#pragma once

#include "app/text/headline.h"

namespace loom {

class Comparison;
class Studio;

// Describes the displayed run and its baseline. The result changes with ChangeExplainer::found,
// Studio::digestChanged, Studio::answersChanged, ViewState::runChanged and Engine::busyChanged.
Headline runHeadline(Studio& studio);
// Describes the runs that are shown side by side.
Headline comparisonHeadline(const Comparison& comparison);

}  // namespace loom

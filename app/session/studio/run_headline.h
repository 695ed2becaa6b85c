// The headline of the Watch page.
#pragma once

#include "app/text/headline.h"

namespace loom {

class Studio;

// Describes the displayed run and its baseline. The result changes with ChangeExplainer::found,
// Studio::digestChanged, Studio::answersChanged, ViewState::runChanged and Engine::busyChanged.
Headline runHeadline(Studio& studio);

}  // namespace loom

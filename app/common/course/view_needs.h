// What each view needs of a scenario. The window and `lesson check` both ask here, and the latter runs without Qt.
#pragma once

#include <string_view>

#include "core/base/message.h"
#include "core/scenario/scenario.h"

namespace loom {

struct ViewNeed {
    bool (*isMet)(const Scenario&);
    Text what;       // completes the sentence "it needs ..."
    Text whyAbsent;  // what the window says in place of the view
};

// Null for a view that any scenario can fill.
const ViewNeed* needOfView(std::string_view key);
// Like needOfView(), but also null if the scenario meets the need.
const ViewNeed* unmetNeedOfView(std::string_view key, const Scenario& scenario);

}  // namespace loom

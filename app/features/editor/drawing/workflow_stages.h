// A job under a system in the workflow editor: a box for each of its stages.
#pragma once

#include "app/features/editor/drawing/draft.h"

namespace loom {

// Fills the draft, or sets its problem. Returns false if the system runs plain tasks, which the caller then draws.
bool drawJobStages(Draft& draft);

}  // namespace loom

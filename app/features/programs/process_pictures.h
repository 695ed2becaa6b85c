// Pictures of processes for the shared pages Start, Failures and Lesson. See the hooks of Feature.
#pragma once

#include "app/features/lessons/lesson_hooks.h"
#include "app/frame/feature.h"

namespace loom {

std::shared_ptr<const MiniatureDrawing> makeProcessMiniature(const Run& run);
TimeCanvas* makeProcessCanvas(ViewState& state);
bool fillPaneWithProcesses(RunPane& pane, LessonPlayer& player);

}  // namespace loom

// What to write instead, for the usual mistakes in a scheduler's script.
#pragma once

#include <string_view>

#include "core/base/result.h"

namespace loom::script {

// Our own errors that get advice. The strings are raised through Lua, and come back inside its text.
inline constexpr Text kNoEntryPoint("a scheduler script defines plan() or react(); this one defines neither");
inline constexpr Text kTaskLeftOut("plan() left task %1 without a node");
inline constexpr const char* kOnlyInPlan = "schedule is for plan() of a script without react()";
inline constexpr const char* kOnlyInReact = "place and can_place are for react()";
inline constexpr const char* kCannotPlace =
    "the task is placed already, or the node lacks the free resources for it now, or can never run it";
inline constexpr const char* kBeforeParent = "comes before its parent";
inline constexpr const char* kNotOneOf = "is not one of";

// Appends advice to the cause where it and the line of `source` that it names show a known mistake.
Error withAdvice(Error error, std::string_view source);

}  // namespace loom::script

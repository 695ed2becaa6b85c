// Finds surplus and swapped arguments in a scheduler's script. It reads the text, so a call costs nothing more when it runs.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "core/base/message.h"
#include "core/base/spec.h"

namespace loom {

// Functions that a script may call and that take the same arguments.
struct ScriptCalls {
    std::string_view table;      // empty for globals
    std::string_view arguments;  // their names, with ", " between them
    std::string_view names;      // with blanks between them
};
std::span<const ScriptCalls> schedulerScriptCalls();

inline constexpr Text kWarningOfScript("script %1, line %2: %3");

// Such a warning for each call that has surplus arguments, a task and a node the wrong way round, or a load above 1. Calls
// through other names are not seen. There are none for a text that is no Lua, which the run refuses.
Messages warningsOfScriptCalls(const std::string& name, std::string_view source);
// The same for the file that a scheduler names. Empty unless that is Lua and can be read; the run refuses one that cannot.
Messages warningsOfScheduler(const Spec& scheduler, const std::string& baseFolder);

}  // namespace loom

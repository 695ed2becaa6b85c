// Reads the declaration of a program in a scripting language, and collects its metrics.
#pragma once

#include <memory>
#include <string_view>

#include "core/model/process/program.h"

namespace loom {

// Reads the JSON form of a declaration into both arguments.
Status readScriptDeclaration(std::string_view json, Program& program, ProgramScript& script);

// Collects the declared metrics and "messages".
std::unique_ptr<FigureFold> makeScriptFigures(const Population& population, const ProgramInstance& instance);

}  // namespace loom

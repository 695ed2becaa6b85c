// The program that a scenario names, and the scenario around a program that is run alone.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "core/scenario/scenario.h"
#include "core/scenario/workload/named_files.h"

namespace loom {

// The file `name`, or `inlineSource` if the name is empty, as a scenario file would hold it: UTF-8 with a final newline.
Result<std::string> readLuaSource(const std::string& baseFolder, const std::string& name, const std::string& inlineSource);

// Reads a Lua file anew at each call.
Result<std::shared_ptr<const Program>> programOf(const ProgramSpec& spec, const std::string& baseFolder);

// The programs of the scenario's file, with the source that each Lua program had when the scenario was resolved.
std::vector<ProgramSpec> programsWithSources(const Scenario& scenario);

// Appends a service such as "lin-kv" to the programs.
void addService(ScenarioFile& file, const std::string& service);

// Whether the text is a program of the registry that is not also a workload, or a Lua file with parameters.
bool namesProtocol(std::string_view text);

// Adds a platform, and the program's clients or a time limit. The arguments `nodes`, `workload` and `duration` of `spec.run` set
// these, unless the program has such parameters itself. `spec.name` may be empty, and `nodes` 0 for the program's default.
Result<ScenarioFile> protocolScenario(ProgramSpec spec, std::uint32_t nodes = 0);
// The same for a text that namesProtocol().
Result<ScenarioFile> protocolScenario(std::string_view text);

}  // namespace loom

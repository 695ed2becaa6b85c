#include "app/features/studies/compare/compared_systems.h"

#include <algorithm>

#include "app/text/scheduler_text.h"
#include "core/base/ranges.h"
#include "core/features/studies/rival_faults.h"
#include "core/scenario/own_system.h"
#include "core/systems/system.h"

namespace loom {

namespace {

// Adds the system once for each value of `key` except its current one. The first value is the default.
void addSystemVariants(const Spec& system, const char* key, const std::vector<std::string>& values, std::vector<Spec>& choices) {
    const std::string* own = system.find(key);
    for (const std::string& value : values) {
        Spec variant = system;
        if (value != (own != nullptr ? *own : values.front())) variant.set(key, value);
        if (const Spec choice = choiceOfSystem(variant); ranges::find(choices, choice) == choices.end())
            choices.push_back(choice);
    }
}

// Copies settings such as stragglers and interruptions from the file's system to another system that supports them.
Spec withSharedArguments(Spec system, const ScenarioFile& file) {
    const Result<const RegistryEntry*> entry = findEntry(systemEntries(), system.name, Message("system"));
    if (!file.system || file.system->name == system.name || !entry) return system;
    for (const auto& [key, value] : file.system->arguments)
        if (checkParams({system.name, {{key, value}}}, **entry)) system.set(key, value);
    return system;
}

}  // namespace

Spec briefSystemChoice(const Spec& choice, const ScenarioFile& file) {
    Spec brief = systemOfChoice(choice);
    const System* system = findSystem(brief.name);
    if (!file.system || system == nullptr) return choice;
    std::vector<Spec> both{*file.system, brief};
    removeUnequalFaults(both);  // the headline tells of those
    const Spec& own = both.front();
    if (brief.name == own.name && brief.arguments.size() < own.arguments.size()) return choice;  // it differs by what it lacks
    ranges::erase_if(brief.arguments, [&](const auto& argument) {
        return ranges::count(own.arguments, argument) > 0 &&
               (system->variedParameter == nullptr || argument.first != system->variedParameter);
    });
    return brief;
}

std::vector<Spec> comparedSystems(const ScenarioFile& file) {
    constexpr std::size_t kFewSystems = 2, kMaxVariants = 4;
    const char* const own = leadingSystemOf(file);
    std::vector<const System*> systems;
    for (const std::string& name : systemsLike(own != nullptr ? own : ""))
        if (const System* system = findSystem(name); !system->runsOnlyOwnJobs || (own != nullptr && name == own))
            systems.push_back(system);
    std::vector<Spec> choices{choicesInUse(file).front()};
    for (const System* system : systems) {
        Spec spec = file.system && file.system->name == system->entry.name ? *file.system : Spec{system->entry.name, {}};
        if (own != nullptr) spec = withSharedArguments(std::move(spec), file);
        if (system->variants != nullptr) {
            const std::vector<Spec> variants = system->variants(spec);
            for (std::size_t i = 1; i < variants.size(); ++i) choices.push_back(choiceOfSystem(variants[i]));
        } else if (system->variedParameter != nullptr && systems.size() <= kFewSystems) {
            addSystemVariants(spec, system->variedParameter, system->variedValues, choices);
            choices.resize(std::min(choices.size(), kMaxVariants));
        } else if (choiceOfSystem(spec) != choices.front()) {
            choices.push_back(choiceOfSystem(spec));
        }
    }
    if (!file.system) return choices;
    for (Spec& choice : choices) choice = systemOfChoice(choice);
    removeUnequalFaults(choices);
    for (Spec& choice : choices) choice = choiceOfSystem(choice);
    return choices;
}

}  // namespace loom

#include "core/scenario/aliases.h"

#include "core/model/process/program.h"
#include "core/scenario/scenario.h"

namespace loom::picture {

const std::string& shortNameOf(ProcessId process, const Scenario& scenario) {
    const ProcessPlace& place = scenario.population->processes[process.index()];
    if (!place.address.empty()) return place.address;
    if (place.program >= scenario.population->programs.size()) return place.name;  // a trace written by hand has no programs
    const ProgramInstance& own = scenario.population->programOf(process);
    const auto isFixture = [](const ProgramInstance& each) { return each.program != nullptr && each.program->isFixture; };
    for (const ProgramInstance& other : scenario.population->programs)
        if (&other != &own && (isFixture(own) || !isFixture(other))) return place.name;
    return scenario.platform->node(place.node).name;
}

bool Aliases::matches(std::string_view pattern, std::string_view raw) {
    return pattern.ends_with('*') ? raw.starts_with(pattern.substr(0, pattern.size() - 1)) : raw == pattern;
}

std::string Aliases::nameOf(std::string_view raw) const {
    std::string name(raw);
    std::size_t longest = 0;
    for (const auto& [pattern, alias] : names) {
        if (pattern == raw) return alias;
        if (pattern.size() <= longest || !matches(pattern, raw)) continue;
        longest = pattern.size();
        name = alias;
        if (const std::size_t star = name.find('*'); star != std::string::npos) name.replace(star, 1, raw.substr(longest - 1));
    }
    return name;
}

std::string Aliases::nameOf(ProcessId process, const Scenario& scenario) const {
    const std::string& raw = shortNameOf(process, scenario);
    const std::string alias = nameOf(raw);
    return alias != raw ? alias : nameOf(scenario.population->processes[process.index()].name);
}

}  // namespace loom::picture

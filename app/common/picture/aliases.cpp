#include "app/common/picture/aliases.h"

#include "core/model/process/program.h"
#include "core/scenario/scenario.h"

namespace loom::picture {

std::string Aliases::nameOf(std::string_view raw) const {
    std::string name(raw);
    std::size_t longest = 0;
    for (const auto& [pattern, alias] : names) {
        if (pattern == raw) return alias;
        if (!pattern.ends_with('*') || pattern.size() <= longest) continue;
        const std::string_view stem(pattern.data(), pattern.size() - 1);
        if (!raw.starts_with(stem)) continue;
        longest = pattern.size();
        name = alias;
        if (const std::size_t star = name.find('*'); star != std::string::npos) name.replace(star, 1, raw.substr(stem.size()));
    }
    return name;
}

std::string Aliases::nameOf(ProcessId process, const Scenario& scenario) const {
    const ProcessPlace& place = scenario.population->processes[process.index()];
    const bool isItsNode = place.address.empty() && scenario.population->programs.size() == 1;
    for (const std::string& raw : {isItsNode ? scenario.platform->node(place.node).name : place.address, place.name})
        if (std::string name = nameOf(raw); !raw.empty() && name != raw) return name;
    return place.name;
}

}  // namespace loom::picture

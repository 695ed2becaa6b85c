#include "core/features/studies/rival_faults.h"

#include <optional>
#include <string>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/systems/system.h"

namespace loom {

namespace {

bool injectsFault(const Spec& system, const std::string& key) {
    const System* row = findSystem(system.name);
    return row != nullptr &&
           ranges::any_of(row->entry.params, [&](const ParamDef& param) { return param.name == key && param.isFault; });
}

// "killAt=56s, killExecutor=n2"; empty without a system.
std::string faultsOfSystem(const std::optional<Spec>& system) {
    std::vector<std::string> faults;
    if (system)
        for (const auto& [key, value] : system->arguments)
            if (injectsFault(*system, key)) faults.push_back(std::string(key).append("=").append(value));
    stableSort(faults);
    return joinTexts(faults, ", ");
}

}  // namespace

void removeUnequalFaults(std::vector<Spec>& systems) {
    if (ranges::all_of(systems, [&](const Spec& each) { return faultsOfSystem(each) == faultsOfSystem(systems.front()); }))
        return;
    for (Spec& system : systems)
        ranges::erase_if(system.arguments, [&](const auto& each) { return injectsFault(system, each.first); });
}

Message omittedFaultsSentence(const ScenarioFile& scenario, const std::vector<const ScenarioFile*>& rivals) {
    const std::string faults = faultsOfSystem(scenario.system);
    if (faults.empty() || ranges::any_of(rivals, [](const ScenarioFile* each) { return !faultsOfSystem(each->system).empty(); }))
        return {};
    return Message("No rival meets the scenario's %1, so that all meet the same failures.", {faults});
}

Message unequalFailuresSentence(const std::vector<const ScenarioFile*>& rivals) {
    const auto differs = [&](const ScenarioFile* each) {
        return each->failures != rivals.front()->failures ||
               faultsOfSystem(each->system) != faultsOfSystem(rivals.front()->system);
    };
    if (ranges::any_of(rivals, differs)) return Text("The rivals do not meet the same failures.");
    const auto hasOtherCluster = [&](const ScenarioFile* each) { return each->platform != rivals.front()->platform; };
    if (rivals.empty() || rivals.front()->failures.empty() || ranges::none_of(rivals, hasOtherCluster)) return {};
    return Text("The rivals have different clusters, so the failures may strike different numbers of nodes.");
}

}  // namespace loom

#include "app/features/lessons/course/play/named_things.h"

#include <string_view>

#include "app/common/picture/wiring.h"
#include "core/model/platform/location.h"
#include "core/model/process/message_paths.h"
#include "core/model/process/program.h"
#include "core/model/record/record_scan.h"

namespace loom {

NamedThing thingNamed(const Run& run, const std::string& name) {
    const Scenario& scenario = *run.scenario;
    if (name.empty()) return {};
    if (const std::optional<TaskId> task = scenario.graph->find(name)) return {*task};
    if (const NodeId node = scenario.platform->find(name); node.valid()) return {node};
    if (!scenario.population) return {};
    const Population& population = *scenario.population;
    for (std::size_t i = 0; i < population.processes.size(); ++i)
        if (population.processes[i].name == name || population.processes[i].address == name) return {ProcessId(i)};
    NamedThing found;
    for (const Record& sent : RecordScan(*run.trace, {RecordKind::messageSent})) {
        const ProgramLabel* type = messageWord(population, ProcessId(sent.a), ProcessId(sent.b), sent.extra, run.messages.get());
        if (type != nullptr && type->name == name) found.messages.insert(sent.subject);
    }
    return found;
}

bool mayShowName(const Scenario& scenario, const std::string& pattern) {
    // Programs and systems make up values and names while they run, but none that looks like a node or a client.
    const bool isAddress = pattern.size() > 1 && (pattern[0] == 'n' || pattern[0] == 'c') &&
                           pattern.find_first_not_of("0123456789", 1) == std::string::npos;
    if ((scenario.population || scenario.system) && !isAddress) return true;
    bool found = false;
    const std::string stem = pattern.substr(0, pattern.size() - 1);
    const auto offer = [&](std::string_view name) {
        found = found || (pattern.ends_with('*') ? name.starts_with(stem) : name == pattern);
    };
    const TaskGraph& graph = *scenario.graph;
    for (std::size_t i = 0; i < graph.taskCount(); ++i) offer(graph.name(TaskId(i)));
    for (std::size_t i = 0; i < graph.kindCount(); ++i) offer(graph.kindName(KindId(i)));
    for (std::size_t i = 0; i < graph.dataCount(); ++i) offer(graph.dataName(DataId(i)));
    const Platform& platform = *scenario.platform;
    for (std::size_t i = 0; i < platform.linkCount(); ++i) offer(platform.link(LinkId(i)).name);
    for (std::size_t i = 0; i < platform.nodeCount(); ++i) {
        const NodeInfo& node = platform.node(NodeId(i));
        offer(node.name);
        offer(node.group);
        for (const std::string& label : node.labels) offer(placeOfLabel(label));
        for (const AcceleratorInfo& accelerator : node.accelerators) offer(accelerator.kind);
    }
    if (scenario.population)
        for (const ProcessPlace& process : scenario.population->processes) offer(process.address);
    if (found) return true;
    const picture::Wiring wiring(scenario);
    for (const Topology::Vertex& vertex : wiring.topology.vertices) offer(vertex.name);
    for (const picture::Wiring::Group& group : wiring.groups) offer(group.name);
    return found;
}

}  // namespace loom

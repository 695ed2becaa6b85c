#include "sim/features/programs/search/smaller_scenarios.h"

#include <algorithm>
#include <map>

#include "core/base/ranges.h"
#include "core/features/programs/protocols/clients/client_plan.h"
#include "core/features/programs/protocols/clients/clients.h"
#include "core/features/programs/results/program_checks.h"
#include "core/features/programs/scenario/clock_faults.h"
#include "core/scenario/cluster/cluster_settings.h"
#include "core/scenario/failures/failure_lists.h"
#include "core/scenario/managed_nodes.h"

namespace loom {

namespace {

constexpr std::int64_t kShrunkTimeStep = 1'000'000;  // ns
constexpr std::size_t kMaxNarrowedEnds = 16;         // processes that are tried in the place of their program

// Several lists count as one. `begin` and `end` are relative to this list before the call, and to the next one after it.
template <class List>
void eraseSharedRange(List& list, std::size_t& begin, std::size_t& end) {
    const std::size_t first = std::min(begin, list.size()), last = std::min(end, list.size());
    list.erase(list.begin() + static_cast<std::ptrdiff_t>(first), list.begin() + static_cast<std::ptrdiff_t>(last));
    begin -= first;
    end -= last;
}

ScenarioFile withoutFaultRange(const Scenario& scenario, std::size_t begin, std::size_t end) {
    ScenarioFile file = scenario.file;
    forEachFailureList([&](const char*, auto list) { eraseSharedRange(file.failures.*list, begin, end); });
    eraseSharedRange(file.of<ClockFaults>().list, begin, end);
    if (end > begin) file.failures.log.clear();
    return file;
}

ScenarioFile withoutInputRange(const Scenario& scenario, std::size_t begin, std::size_t end) {
    ScenarioFile file = scenario.file;
    for (ProgramSpec& program : file.programs) eraseSharedRange(program.inputs, begin, end);
    return file;
}

ScenarioFile withoutNodeRange(const Scenario& scenario, std::size_t begin, std::size_t end) {
    std::vector<NodeId> nodes;
    for (std::size_t i = begin; i < end; ++i) nodes.emplace_back(i);
    return withoutNodes(scenario, nodes);
}

// Renames the nodes in a text such as "log.n2" or "write 0 3 @n2". False if it names one whose new name is empty.
bool renameNodesIn(std::string& text, const std::map<std::string, std::string>& names) {
    for (std::size_t begin = 0; begin < text.size();) {
        std::size_t length = std::min(text.find_first_of(" .@\"", begin), text.size()) - begin;
        if (const auto found = names.find(text.substr(begin, length)); found != names.end()) {
            if (found->second.empty()) return false;
            text.replace(begin, length, found->second);
            length = found->second.size();
        }
        begin += length + 1;
    }
    return true;
}

// Unlike std::erase_if, this lets `edit` change the entries that it keeps.
template <class List, class Edit>
void keepEdited(List& list, const Edit& edit) {
    for (auto entry = list.begin(); entry != list.end();) entry = edit(*entry) ? entry + 1 : list.erase(entry);
}

// The clients that remain get no more requests at a time than they had, because servers may rely on that number.
void lowerConcurrency(ProgramSpec& spec, const Scenario& scenario, std::size_t index, std::span<const NodeId> removed) {
    const ProgramInstance& program = scenario.population->programs[index];
    if (!isClients(program) || !program.params.has("concurrency")) return;
    const std::size_t concurrency = program.params.count("concurrency"),
                      ofEach = (concurrency + program.count - 1) / program.count;
    std::size_t most = 0;
    for (std::size_t i = 0; i < program.count; ++i)
        if (ranges::count(removed, scenario.population->processes[program.process(i).index()].node) == 0) most += ofEach;
    spec.run.set("concurrency", std::to_string(std::min(concurrency, most)));
}

// The parts of a period that are left when a half or a quarter is cut off one end, in whole milliseconds.
std::vector<std::pair<Time, Time>> shorterPeriods(Time at, Time duration) {
    std::vector<std::pair<Time, Time>> periods;
    for (const std::int64_t parts : {2, 4}) {
        const Time cut = Time::fromNanoseconds(duration.nanoseconds() / parts / kShrunkTimeStep * kShrunkTimeStep);
        if (duration.isNever() || cut == Time::zero()) break;
        periods.emplace_back(at, duration - cut);
        periods.emplace_back(at + cut, duration - cut);
    }
    return periods;
}

}  // namespace

std::size_t faultCountOf(const Scenario& scenario) {
    return failureEntryCount(scenario.file.failures) + scenario.file.of<ClockFaults>().list.size();
}

const RemovableParts kRemovableFaults{faultCountOf, withoutFaultRange};
const RemovableParts kRemovableInputs{[](const Scenario& each) { return each.population->inputs.size(); }, withoutInputRange};
const RemovableParts kRemovableNodes{[](const Scenario& each) -> std::size_t { return each.platform->nodeCount(); },
                                     withoutNodeRange};

ScenarioFile withoutNodes(const Scenario& scenario, std::span<const NodeId> nodes) {
    const Platform& platform = *scenario.platform;
    std::map<std::string, std::string> names;
    std::vector<std::string> inOrder;
    std::size_t kept = 0;
    for (const NodeId node : nodes) names[platform.node(node).name].clear();
    for (std::size_t i = 0; i < platform.nodeCount(); ++i) {
        if (!platform.computes(NodeId(i))) continue;
        inOrder.push_back(platform.node(NodeId(i)).name);
        if (names.emplace(inOrder.back(), inOrder[kept]).second) ++kept;
    }
    const auto rename = [&](std::string& text) { return renameNodesIn(text, names); };
    ScenarioFile file = scenario.file;
    for (ProgramSpec& program : file.programs) {
        const bool isPlaced = !program.on.empty();
        keepEdited(program.on, rename);
        if (isPlaced && program.on.empty()) return scenario.file;
        keepEdited(program.inputs, [&](ProgramInput& input) { return rename(input.to) && rename(input.word); });
    }
    for (std::size_t i = 0; i < file.programs.size(); ++i) lowerConcurrency(file.programs[i], scenario, i, nodes);
    FailurePlan& plan = file.failures;
    keepEdited(plan.crashes, [&](NodeCrash& crash) { return rename(crash.node); });
    keepEdited(plan.pauses, [&](NodePause& pause) { return rename(pause.node); });
    keepEdited(file.of<ClockFaults>().list, [&](ClockFault& fault) { return rename(fault.node); });
    keepEdited(plan.messages, [&](MessageFault& fault) { return rename(fault.from) && rename(fault.to); });
    keepEdited(plan.partitions, [&](Partition& partition) {
        for (std::vector<std::string>& group : partition.groups) keepEdited(group, rename);
        std::erase(partition.groups, std::vector<std::string>());
        return partition.groups.size() > 1;
    });
    const Setting size{kClusterNodes, std::to_string(kept)};
    if (serverCount(scenario) < inOrder.size()) return scenario.file;  // resizing leaves clients as they are
    if (kept == inOrder.size() || !applyClusterSettings(file, {&size, 1})) return scenario.file;
    return file;
}

ScenarioFile withListedOperations(const Run& run, bool withProbes) {
    ScenarioFile file = run.scenario->file;
    for (std::size_t i = 0; i < file.programs.size(); ++i) {
        const ProgramInstance& program = run.scenario->population->programs[i];
        std::vector<ProgramInput> operations = operationsAsInputs(run, program, withProbes);
        if (operations.empty()) continue;
        file.programs[i].inputs = std::move(operations);
        file.programs[i].run.set(program.program->sizes.front(), "0");
        // Servers may rely on a client that waits, and another edit or another server changes when the replies come.
        if (hasMaelstromStyle(program.params)) file.programs[i].run.set("inputsWait", "true");
        // A right server may miss a share that was set for many operations if only a few remain.
        for (const auto& [demand, none] : {std::pair("progress", "none"), {"availability", "0"}, {"faultFreeAvailability", "0"}})
            if (withProbes && program.params.isGiven(demand)) file.programs[i].run.set(demand, none);
    }
    return file;
}

ScenarioFile withRoundedInputs(ScenarioFile file) {
    for (ProgramSpec& program : file.programs)
        for (ProgramInput& input : program.inputs)
            input.at = Time::fromNanoseconds(input.at.nanoseconds() / kShrunkTimeStep * kShrunkTimeStep);
    return file;
}

std::vector<ScenarioFile> withLowerSizes(const Scenario& scenario) {
    std::vector<ScenarioFile> files;
    for (std::size_t i = 0; i < scenario.file.programs.size(); ++i) {
        const ProgramInstance& program = scenario.population->programs[i];
        for (const std::string& name : program.program->sizes) {
            const std::int64_t value = program.params.integer(name);
            if (value == 0) break;  // without random operations the other sizes mean nothing
            for (std::int64_t cut = value / 2; cut > 0; cut /= 2)
                files.emplace_back(scenario.file).programs[i].run.set(name, std::to_string(value - cut));
        }
    }
    return files;
}

std::vector<ScenarioFile> withNarrowerFaults(const Scenario& scenario) {
    std::vector<ScenarioFile> files;
    const FailurePlan& plan = scenario.file.failures;
    const auto copy = [&]() -> FailurePlan& { return files.emplace_back(scenario.file).failures; };
    for (std::size_t i = 0; i < plan.messages.size(); ++i) {
        const MessageFault& fault = plan.messages[i];
        for (const auto end : {&MessageFault::from, &MessageFault::to})
            if (const ProgramInstance* program = scenario.population->find(fault.*end))
                for (std::size_t member = 0; member < std::min<std::size_t>(program->count, kMaxNarrowedEnds); ++member)
                    copy().messages[i].*end = scenario.population->processes[program->process(member).index()].name;
        // A certain fault is easier to follow than a random one, but no program survives it unless it ends.
        if (fault.duration.isNever()) continue;
        for (const auto chance : {&MessageFault::loss, &MessageFault::duplicate})
            if (fault.*chance > 0 && fault.*chance < 1) copy().messages[i].*chance = 1;
        if (fault.jitter > 0 && fault.delay == 0) {
            MessageFault& fixed = copy().messages[i];
            std::swap(fixed.delay, fixed.jitter);
        }
    }
    const auto shorten = [&](auto list, auto duration) {
        for (std::size_t i = 0; i < (plan.*list).size(); ++i)
            for (const auto& [at, length] : shorterPeriods((plan.*list)[i].at, (plan.*list)[i].*duration)) {
                auto& fault = (copy().*list)[i];
                fault.at = at;
                fault.*duration = length;
            }
    };
    shorten(&FailurePlan::messages, &MessageFault::duration);
    shorten(&FailurePlan::partitions, &Partition::duration);
    shorten(&FailurePlan::crashes, &NodeCrash::repair);
    shorten(&FailurePlan::pauses, &NodePause::duration);
    const std::vector<ClockFault>& clocks = scenario.file.of<ClockFaults>().list;
    for (std::size_t i = 0; i < clocks.size(); ++i) {
        const auto clock = [&]() -> ClockFault& { return files.emplace_back(scenario.file).of<ClockFaults>().list[i]; };
        const ClockFault& fault = clocks[i];
        if (fault.rate != 1 && fault.ahead != fault.behind) {
            clock().rate = 1;
            clock() = {.node = fault.node, .at = fault.at, .duration = fault.duration, .rate = fault.rate};
        }
        for (const auto& [at, length] : shorterPeriods(fault.at, fault.duration))
            clock() = {fault.node, at, length, fault.ahead, fault.behind, fault.rate};
    }
    return files;
}

}  // namespace loom

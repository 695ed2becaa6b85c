#include "core/features/programs/scenario/detector.h"

#include <set>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/programs/protocols/registry.h"
#include "core/io/fields/fields.h"
#include "core/scenario/check_scenario.h"
#include "core/scenario/failures/recovery_file.h"
#include "core/scenario/resolve/resolve_steps.h"
#include "core/scenario/workload/workload_sources.h"

namespace loom {

namespace {

void describeFailureDetection(Fields& f, FailureDetection& detection) {
    f.key("use", "the failure detector").required().registry(detectorEntries).slider().spec(detection.use);
    f.key("on", "the node whose failure detector informs the schedulers").names(Referent::place).text(detection.on);
    f.key("actOn", "the state in swim at which a node is treated as failed").choice(detection.hasty, {"dead", "suspect"});
}

// The nodes of standbys, then those of schedulers: a standby must see the scheduler die.
std::vector<NodeId> schedulerHomes(const ScenarioFile& file, const Platform& platform) {
    std::vector<NodeId> standbys, hosts;
    forEachScheduler(file, [&](const Spec&, const SchedulerHost& host, const std::string&) {
        if (!host.standby.on.empty()) standbys.push_back(platform.find(host.standby.on));
        if (!host.on.empty()) hosts.push_back(platform.find(host.on));
    });
    standbys.insert(standbys.end(), hosts.begin(), hosts.end());
    std::erase(standbys, NodeId::none());
    return standbys;
}

Result<ProgramInstance> detectorOf(const FailureDetection& detection) {
    const Result<const RegistryEntry*> entry = findEntry(detectorEntries(), detection.use->name, Message("failure detector"));
    if (!entry) return entry.error();
    if (detection.use->find("to") != nullptr) return failure("takes no 'to'; name the node that watches with \"on\"");
    if (const Result<Params> known = checkParams(*detection.use, **entry); !known) return known.error();
    const Program* program = findProgram((*entry)->name);
    Result<Params> params = checkParams(*detection.use, program->entry);
    if (!params) return params.error();
    return ProgramInstance{kDetectorName, program, std::move(*params), {}};
}

}  // namespace

const std::vector<RegistryEntry>& detectorEntries() {
    static const std::vector<RegistryEntry> entries = [] {
        std::vector<RegistryEntry> all;
        for (const char* name : {"heartbeat", "phi", "swim"}) {
            all.push_back(findProgram(name)->entry);
            ranges::erase_if(all.back().params, [](const ParamDef& param) { return param.name == "to"; });
        }
        return all;
    }();
    return entries;
}

void describeDetection(Fields& f, ScenarioFile& file) {
    FailureDetection& detection = file.detection;
    f.key("detection",
          "the failure detector from which schedulers learn of crashes: heartbeat, phi or swim; absent: they know at once")
        .since(kWithFailures)
        .orWord("none")
        .textFor("use")
        .implies("heartbeat")
        .presentIf(detection.use.has_value())
        .writtenShortIf(detection.on.empty() && !detection.hasty)
        .title(Text("Failure detector"))
        .object("detection", detection, describeFailureDetection);
}

Status settleDetectorText(ScenarioFile& file) {
    if (!file.detection.use) return Done{};
    return settleSpec("detection", *file.detection.use, detectorEntries(), Message("failure detector"));
}

Status addDetector(const ScenarioFile& file, const Platform& platform, Population& population) {
    const FailureDetection& detection = file.detection;
    if (!detection.use) return Done{};
    if (population.find(kDetectorName) != nullptr)
        return failureAt("programs", "'detection' is the name of the scenario's failure detector");
    Result<ProgramInstance> instance = detectorOf(detection);
    if (!instance) return failureAt("detection", instance.error().cause);
    std::vector<NodeId> homes = schedulerHomes(file, platform);
    if (!detection.on.empty()) {
        if (Status known = checkNodeName(detection.on, platform, "detection.on"); !known) return known;
        homes.insert(homes.begin(), platform.find(detection.on));
    }
    if (platform.storage().valid()) homes.push_back(platform.storage());

    instance->first = ProcessId(population.processes.size());
    instance->watcher = 0;
    const std::set<NodeId> named(homes.begin(), homes.end());
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        const NodeId node(n);
        if (!platform.computes(node) && !named.contains(node)) continue;
        if (!homes.empty() && node == homes.front()) instance->watcher = instance->count;
        population.processes.push_back({std::string(kDetectorName) + "." + platform.node(node).name,
                                        static_cast<std::uint32_t>(population.programs.size()), instance->count++, node});
    }
    if (instance->count < 2)
        return failureAt("detection", "needs two nodes or more: one must live to notice the other's silence");
    population.programs.push_back(std::move(*instance));
    const ProgramInstance& added = population.programs.back();
    if (const Status fits = added.program->check(population, added); !fits) return failureAt("detection", fits.error().message());
    return Done{};
}

}  // namespace loom

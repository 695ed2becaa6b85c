#include <algorithm>
#include <utility>

#include "core/base/typed_text.h"
#include "core/base/unused_params.h"
#include "core/features/crowd/model/crowd_platform.h"
#include "core/features/crowd/model/person.h"
#include "core/io/archive/run_schema.h"
#include "core/model/platform/builders/params.h"
#include "core/model/platform/topologies.h"

namespace loom {
namespace {

Messages unusedVisitParams(const Params& params) {
    Messages warnings;
    if (params.numberOr("visits", 0) == 0 && !params.has("arrivals"))
        warnOfUnusedParams(params, {"stay", "staySigma", "swing", "peak"}, "visits", warnings);
    return warnings;
}

// The machine comes first, so that every node keeps its number, and with it its random failures, when people are added.
Result<Platform> crowdPlatformOf(Result<std::vector<NamedPerson>> people, const Params& params, std::string description) {
    if (!people) return people.error();
    if (people->size() >= kMostNodes) return failure("a crowd has fewer than %1 people, not %2", {kMostNodes, people->size()});
    std::vector<NodeInfo> nodes{{.name = nameBeside(*people, "machine"),
                                 .speed = params.number("speed"),
                                 .cores = static_cast<std::uint32_t>(params.integer("cores")),
                                 .memory = params.number("memory")}};
    for (NamedPerson& person : *people)
        nodes.push_back({.name = std::move(person.name), .group = "people", .person = std::move(person.traits)});
    const std::vector<PortInfo> ports(nodes.size(), nodePort(params));
    Result<Platform> platform = starPlatform(std::move(nodes), ports, {}, NodeId::none(), std::move(description));
    if (platform) platform->setWarnings(unusedVisitParams(params));
    return platform;
}

Result<Platform> buildCrowdPlatform(const Params& params, std::uint64_t seed, std::string description) {
    return crowdPlatformOf(drawPeople(params, seed), params, std::move(description));
}

// The count includes the nodes `machine` and `you`.
void resizeCrowd(Spec& crowd, const Params& params, std::size_t nodes) {
    const std::size_t others = params.boolean("you") ? 2 : 1;
    crowd.set("people", std::to_string(std::max(nodes, others + 1) - others));
}

}  // namespace

PlatformBuilder crowdBuilder() {
    return {
        {kCrowdPlatformName, "people who label items, and one machine for models; without an accuracy, a mix of all kinds", "",
         peopleParams() +
             ParamDefs{speedParam("speed", "1Gf", "speed of one core of the machine, flop/s"),
                       integerParam("cores", "1", 1, 1e6, "cores of the machine"),
                       quantityParam("memory", "0", Dimension::memory, 0, 1e18, "memory of the machine, B; 0 = unlimited")} +
             portParams(),
         kWithPeople},
        buildCrowdPlatform,
        resizeCrowd};
}

Result<Platform> platformOfPeople(std::vector<NamedPerson> people) {
    const std::string description =
        std::to_string(people.size()) + (people.size() == 1 ? " person" : " people") + " and a machine";
    return crowdPlatformOf(std::move(people), *checkParams({kCrowdPlatformName, {}}, crowdBuilder().entry), description);
}

Result<Platform> platformOfWorkers(const Spec& crowd, std::uint64_t seed, const std::vector<std::string>& workers) {
    const Result<Params> params = checkParams(crowd, crowdBuilder().entry);
    if (!params) return params.error();
    return crowdPlatformOf(recordedPeople(*params, seed, workers), *params, crowd.text());
}

std::string peopleByKind(const Platform& platform) {
    std::string text;
    for (const RegistryEntry& kind : personRegistry()) {
        std::size_t count = 0;
        for (std::size_t n = 0; n < platform.nodeCount(); ++n)
            if (const std::optional<Spec>& person = platform.node(NodeId(n)).person)
                count += sameWord(person->name, kind.name) ? 1 : 0;
        if (count > 0) text += (text.empty() ? "" : ", ") + std::to_string(count) + " " + kind.name;
    }
    return text;
}

}  // namespace loom

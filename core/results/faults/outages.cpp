#include "core/results/faults/outages.h"

#include <array>
#include <map>
#include <utility>

#include "core/base/join.h"
#include "core/base/units.h"
#include "core/results/faults/fault_walk.h"
#include "core/results/faults/plan_messages.h"
#include "core/scenario/failures/failures_file.h"

namespace loom {

namespace {

Outage::Kind outageKindOf(const Fault& fault, const FaultTarget& target) {
    switch (fault.kind) {
        case Fault::Kind::diskDown:
            return Outage::Kind::disk;
        case Fault::Kind::pause:
            return Outage::Kind::pause;
        case Fault::Kind::slow:
        case Fault::Kind::speed:
            return Outage::Kind::slowdown;
        case Fault::Kind::partition:
        case Fault::Kind::heal:
            return Outage::Kind::partition;
        case Fault::Kind::rot:
            return Outage::Kind::rot;
        default:
            return target.nodes.empty() ? Outage::Kind::cut : Outage::Kind::crash;
    }
}

Outage outageOf(const Fault& fault, const Timetable& table, const Scenario& scenario) {
    FaultTarget target = fault.holds() ? table.target(fault) : FaultTarget{};
    if (fault.node.valid()) target = {scenario.platform->node(fault.node).name, {fault.node}};
    if (fault.link.valid()) target = {scenario.platform->link(fault.link).name, {}, {fault.link}};
    const Outage::Kind kind = outageKindOf(fault, target);
    if (kind == Outage::Kind::partition)
        target.name = joinTexts(scenario.file.failures.partitions[fault.partition].groups, " | ",
                                [](const std::vector<std::string>& side) { return joinTexts(side, " "); });
    if (kind != Outage::Kind::crash && kind != Outage::Kind::cut) target.links.clear();
    return {kind,
            std::move(target.name),
            std::move(target.nodes),
            std::move(target.links),
            fault.at,
            fault.at + fault.length,
            1 / fault.factor,
            kind == Outage::Kind::cut ? Reason::linkFailed : fault.reason,
            fault.scope};
}

std::string outageCount(std::size_t count, const char* noun) {
    return std::to_string(count) + " " + noun + (count == 1 ? "" : "s");
}

}  // namespace

OutageList outagesOf(const Scenario& scenario, Time horizon, std::size_t most) {
    OutageList list;
    FaultWalk walk(settledFailures(scenario), *scenario.platform, scenario.file.seed, horizon);
    std::map<std::pair<Outage::Kind, std::uint32_t>, std::size_t>
        open;  // states that a later fault ends, by node, link or partition
    // Once the list is full, the walk goes on for the ends of what is in it, but not for ever.
    for (std::size_t beyond = 0; !list.cutShort || (!open.empty() && beyond++ < 1'000'000);) {
        const std::optional<Fault> fault = walk.next();
        if (!fault) break;
        if (fault->holds() && fault->isEnd()) continue;
        Outage outage = outageOf(*fault, walk.table(), scenario);
        const std::pair key(outage.kind, fault->node.valid()   ? fault->node.value
                                         : fault->link.valid() ? fault->link.value
                                                               : fault->partition);
        if (const auto before = fault->holds() ? open.end() : open.find(key); before != open.end()) {
            if (!fault->isEnd() && fault->kind != Fault::Kind::speed) continue;  // it is down already
            list.outages[before->second].end = fault->at;
            open.erase(before);
        }
        if (fault->isEnd() || (fault->kind == Fault::Kind::speed && fault->factor == 1)) continue;
        list.cutShort = list.outages.size() == most;
        if (list.cutShort) continue;
        if (!fault->holds()) open.emplace(key, list.outages.size());
        list.outages.push_back(std::move(outage));
    }
    return list;
}

OutageList outagesOf(Scenario scenario, std::vector<NodeCrash> crashes, Time horizon) {
    FailurePlan failures;
    failures.domains = std::move(scenario.file.failures.domains);
    failures.crashes = std::move(crashes);
    scenario.file.failures = std::move(failures);
    return outagesOf(scenario, horizon);
}

const char* outageWord(Outage::Kind kind) {
    constexpr std::array kWords{"crash", "disk", "pause", "slowdown", "cut", "partition", "corruption"};
    return kWords[static_cast<std::size_t>(kind)];
}

std::string outageSentence(const Outage& outage) {
    const std::string length =
        outage.end.isNever() ? " permanently" : " for " + formatStatedDuration((outage.end - outage.begin).seconds());
    const std::string who = std::string(scopeWord(outage.scope)) + " " + outage.name;
    switch (outage.kind) {
        case Outage::Kind::disk:
            return who + " fails with all it holds" +
                   (outage.end.isNever() ? " and is never replaced" : " and is missing" + length);
        case Outage::Kind::pause:
            return who + " stands still" + length;
        case Outage::Kind::slowdown:
            return who + " is " + formatNumber(outage.factor, 4) + " times slower" + length;
        case Outage::Kind::cut:
            return (outage.links.size() == 1 ? "link " + outage.name + " is cut"
                                             : outageCount(outage.links.size(), "link") + " of " + outage.name + " are cut") +
                   length;
        case Outage::Kind::partition:
            return "the network is partitioned" + length + ": " + outage.name;
        case Outage::Kind::rot:
            return "something on " + who + " becomes corrupt";
        case Outage::Kind::crash:
            break;
    }
    if (outage.reason == Reason::restarted)
        return (outage.nodes.size() == 1 ? who + " is" : "nodes " + outage.name + " are") + " restarted and away" + length;
    if (outage.scope == FaultScope::node)
        return who + " fails" + length + (outage.reason == Reason::sharedFate ? ", in a burst" : "");
    return who + " fails" + length + ", with " + outageCount(outage.nodes.size(), "node") +
           (outage.links.empty() ? "" : " and " + outageCount(outage.links.size(), "link"));
}

}  // namespace loom

#include <nlohmann/json.hpp>
#include <utility>

#include "core/scenario/autoscaling_file.h"
#include "core/scenario/object_reader.h"
#include "core/scenario/scenario_parts.h"

namespace loom {

namespace {

Result<NodeCrash> readCrash(const Json& value, const std::string& path) {
    NodeCrash crash;
    ObjectReader reader(value, path, keys::crash);
    reader.require("node");
    reader.require("at");
    reader.text("node", crash.node);
    reader.time("at", crash.at);
    reader.time("repair", crash.repair);
    if (!reader.ok()) return reader.error();
    return crash;
}

Result<RandomFailures> readRandom(const Json& value, const std::string& path) {
    RandomFailures random;
    ObjectReader reader(value, path, keys::randomFailures);
    reader.require("mttf");
    reader.text("nodes", random.nodes);
    reader.quantity("mttf", Dimension::time, random.meanTimeToFailure);
    reader.quantity("mttr", Dimension::time, random.meanTimeToRepair);
    if (reader.ok() && random.meanTimeToFailure == 0) reader.fail("mttf", "must be positive");
    if (!reader.ok()) return reader.error();
    return random;
}

Result<Slowdown> readSlowdown(const Json& value, const std::string& path) {
    Slowdown slowdown;
    ObjectReader reader(value, path, keys::slowdown);
    reader.require("node");
    reader.require("factor");
    reader.text("node", slowdown.node);
    reader.time("at", slowdown.at);
    reader.time("duration", slowdown.duration);
    reader.quantity("factor", Dimension::number, slowdown.factor, 1, 1e9);
    if (!reader.ok()) return reader.error();
    return slowdown;
}

Result<LinkCut> readCut(const Json& value, const std::string& path) {
    LinkCut cut;
    ObjectReader reader(value, path, keys::cut);
    reader.require("link");
    reader.require("at");
    reader.text("link", cut.link);
    reader.time("at", cut.at);
    reader.time("repair", cut.repair);
    if (!reader.ok()) return reader.error();
    return cut;
}

Result<RandomCuts> readRandomCuts(const Json& value, const std::string& path) {
    RandomCuts random;
    ObjectReader reader(value, path, keys::randomCuts);
    reader.require("mttf");
    reader.text("links", random.links);
    reader.quantity("mttf", Dimension::time, random.meanTimeToFailure);
    reader.quantity("mttr", Dimension::time, random.meanTimeToRepair);
    if (reader.ok() && random.meanTimeToFailure == 0) reader.fail("mttf", "must be positive");
    if (!reader.ok()) return reader.error();
    return random;
}

Result<MessageFault> readMessageFault(const Json& value, const std::string& path) {
    MessageFault fault;
    ObjectReader reader(value, path, keys::messageFault);
    reader.text("from", fault.from);
    reader.text("to", fault.to);
    reader.time("at", fault.at);
    reader.time("duration", fault.duration);
    reader.quantity("loss", Dimension::number, fault.loss, 0, 1);
    reader.quantity("duplicate", Dimension::number, fault.duplicate, 0, 1);
    reader.quantity("delay", Dimension::time, fault.delay);
    reader.quantity("jitter", Dimension::time, fault.jitter);
    reader.whole64("most", fault.most);
    if (!reader.ok()) return reader.error();
    return fault;
}

Result<Partition> readPartition(const Json& value, const std::string& path) {
    Partition partition;
    ObjectReader reader(value, path, keys::partition);
    reader.require("groups");
    reader.time("at", partition.at);
    reader.time("duration", partition.duration);
    reader.boolean("oneWay", partition.oneWay);
    reader.array("groups", [&](const Json& group, const std::string& place) -> Status {
        if (!group.is_array()) return failureAt(place, "expected an array of node names, got " + kindOf(group));
        std::vector<std::string>& nodes = partition.groups.emplace_back();
        for (std::size_t i = 0; i < group.size(); ++i) {
            Result<std::string> node = readText(group[i], place + "[" + std::to_string(i) + "]");
            if (!node) return node.error();
            nodes.push_back(std::move(*node));
        }
        return Done{};
    });
    if (reader.ok() && partition.groups.size() < 2) reader.fail("groups", "needs two groups or more");
    if (!reader.ok()) return reader.error();
    return partition;
}

}  // namespace

Result<FailurePlan> readFailures(const Json& value, const std::string& path) {
    FailurePlan plan;
    ObjectReader reader(value, path, keys::failures);
    reader.array("crashes", into(plan.crashes, readCrash));
    reader.array("random", into(plan.random, readRandom));
    reader.array("slowdowns", into(plan.slowdowns, readSlowdown));
    reader.array("cuts", into(plan.cuts, readCut));
    reader.array("randomCuts", into(plan.randomCuts, readRandomCuts));
    reader.array("messages", into(plan.messages, readMessageFault));
    reader.array("partitions", into(plan.partitions, readPartition));
    reader.array("spot", into(plan.spot, readSpotReclaims));
    reader.quantity("stallTimeout", Dimension::time, plan.stallTimeout, 1e-3, 1e9);
    if (!reader.ok()) return reader.error();
    return plan;
}

}  // namespace loom

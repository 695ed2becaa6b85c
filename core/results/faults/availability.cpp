#include "core/results/faults/availability.h"

#include <limits>
#include <utility>

#include "core/base/ranges.h"
#include "core/model/laws/reliability.h"
#include "core/model/platform/computing_nodes.h"
#include "core/results/faults/fault_walk.h"
#include "core/results/faults/node_holds.h"
#include "core/scenario/failures/failures_file.h"

namespace loom {

namespace {

constexpr std::uint64_t kMaxWalkedFaults = 20'000'000;

Availability allAvailable(const Scenario& scenario) {
    Availability all;
    all.nodes = static_cast<std::uint32_t>(computingNodeCount(*scenario.platform));
    all.need = scenario.file.failures.need > 0 ? scenario.file.failures.need : all.nodes / 2 + 1;
    return all;
}

class AvailabilityTally {
public:
    explicit AvailabilityTally(const Scenario& scenario)
        : platform_(*scenario.platform), sum_(allAvailable(scenario)), down_(platform_.nodeCount()) {}

    void set(Time now, NodeId node, bool down) {
        if (node.index() >= down_.size() || !platform_.computes(node) || down_[node.index()] == down) return;
        advance(now);
        down_[node.index()] = down;
        downCount_ = down ? downCount_ + 1 : downCount_ - 1;
        ++(down ? sum_.failures : sum_.repairs);
        if (down && std::exchange(lastStop_, now) != now) ++sum_.stops;
    }

    Availability finish(Time end) {
        advance(end);
        sum_.seconds = end.seconds();
        if (end == Time::zero()) return sum_;
        sum_.upSeconds = sum_.seconds * sum_.nodes - sum_.downSeconds;
        sum_.node = sum_.upSeconds / (sum_.seconds * sum_.nodes);
        sum_.series = 1 - anyDown_.seconds() / sum_.seconds;
        sum_.parallel = 1 - allDown_.seconds() / sum_.seconds;
        sum_.service = 1 - tooFew_.seconds() / sum_.seconds;
        return sum_;
    }

private:
    void advance(Time now) {
        const Time span = now - std::exchange(since_, now);
        sum_.downSeconds += span.seconds() * downCount_;
        if (downCount_ > 0) anyDown_ += span;
        if (downCount_ == sum_.nodes) allDown_ += span;
        if (sum_.nodes - downCount_ < sum_.need) tooFew_ += span;
    }

    const Platform& platform_;
    Availability sum_;
    std::vector<bool> down_;
    std::uint32_t downCount_ = 0;
    Time since_, lastStop_ = Time::never();
    Time anyDown_, allDown_, tooFew_;
};

std::optional<double> secondsForEach(double seconds, std::uint64_t count) {
    return count > 0 ? std::optional(seconds / static_cast<double>(count)) : std::nullopt;
}

}  // namespace

std::optional<double> Availability::meanTimeBetweenFailures() const { return secondsForEach(upSeconds, failures); }
std::optional<double> Availability::meanTimeToRepair() const { return secondsForEach(downSeconds, repairs); }
std::optional<double> Availability::meanTimeBetweenStops() const { return secondsForEach(seconds, stops); }

Availability availabilityOf(const Scenario& scenario, const Trace& trace) {
    AvailabilityTally tally(scenario);
    Time end;
    for (std::size_t i = 0, count = trace.size(); i < count; ++i) {
        const Record& record = trace[i];
        end = record.time;
        if (record.kind == RecordKind::nodeDown || record.kind == RecordKind::nodeUp || record.kind == RecordKind::nodeOrdered)
            tally.set(record.time, record.node(), isNodeFailure(record));
    }
    return tally.finish(end);
}

Result<Availability> plannedAvailability(const Scenario& scenario, std::uint64_t seed, Time horizon) {
    AvailabilityTally tally(scenario);
    FaultWalk walk(settledFailures(scenario), *scenario.platform, seed, horizon);
    NodeHolds holds;
    std::vector<bool> setDown(scenario.platform->nodeCount());
    std::uint64_t count = 0;
    for (std::optional<Fault> fault = walk.next(); fault && fault->at <= horizon; fault = walk.next()) {
        if (++count > kMaxWalkedFaults)
            return failure("the plan has more than 20 million failures and repairs in this time; ask for less");
        if (fault->kind != Fault::Kind::down && fault->kind != Fault::Kind::up) continue;
        walk.table().forEachPart(*fault, [&](const Fault& part) {
            if (!part.node.valid()) return;
            if (part.holds())
                holds.take(part);
            else
                setDown[part.node.index()] = !part.isRepair();
            tally.set(part.at, part.node, setDown[part.node.index()] || holds.isDown(part.node));
        });
    }
    return tally.finish(horizon);
}

std::optional<Availability> expectedAvailability(const Scenario& scenario) {
    const FailurePlan& plan = scenario.file.failures;
    const Platform& platform = *scenario.platform;
    const auto isOfNodes = [](const auto& entry) { return entry.scope != FaultScope::disk; };
    if (ranges::any_of(plan.crashes, isOfNodes) || !plan.restarts.empty() || !plan.log.empty()) return std::nullopt;
    std::vector<double> shares(platform.nodeCount(), 1);
    std::size_t rules = 0, ofNodes = 0;
    bool alike = true;
    for (const RandomFailures& rule : plan.random) {
        if (!isOfNodes(rule)) continue;
        const Result<std::vector<FaultTarget>> targets = faultTargets(rule.scope, rule.nodes, plan, platform);
        if (!targets || rule.meanTimeToRepair == 0 || rule.failsWhileDown || rule.burst.chance > 0) return std::nullopt;
        for (const FaultTarget& target : *targets)
            for (const NodeId node : target.nodes)
                shares[node.index()] *= laws::availability(rule.meanTimeToFailure, rule.meanTimeToRepair);
        alike = ++rules == 1 && isOfEveryNode(rule);
        ofNodes += rule.scope == FaultScope::node ? 1 : 0;
    }
    if (rules == 0 || ofNodes > 1) return std::nullopt;
    Availability expected = allAvailable(scenario);
    expected.node = 0;
    for (std::size_t n = 0; n < shares.size(); ++n)
        expected.node += platform.computes(NodeId(n)) ? shares[n] / expected.nodes : 0;
    const auto nodes = static_cast<int>(expected.nodes);
    const double unknown = std::numeric_limits<double>::quiet_NaN();
    expected.series = alike ? laws::allUp(expected.node, nodes) : unknown;
    expected.parallel = alike ? laws::anyUp(expected.node, nodes) : unknown;
    expected.service = alike ? laws::enoughUp(expected.node, nodes, static_cast<int>(expected.need)) : unknown;
    return expected;
}

}  // namespace loom

#include "core/features/privacy/privacy_measures.h"

#include <algorithm>
#include <iterator>

#include "core/base/units.h"
#include "core/features/privacy/privacy.h"
#include "core/features/privacy/residency.h"
#include "core/features/privacy/residency_rules.h"
#include "core/features/storage/storage.h"

namespace loom {

namespace {

template <auto figure>
std::optional<double> ofPrivacyAudit(const RunMeasures& of) {
    if (of.run().scenario->part<Residency>() == nullptr || of.run().detail != RecordDetail::full) return std::nullopt;
    return static_cast<double>(measuredPrivacy(of)->*figure);
}

std::optional<double> readPrivacyDelay(const RunMeasures& of) {
    const std::optional<double> baseline = of.run().baselineMakespan;
    return baseline && of.run().complete() ? std::optional(of.metrics().makespan - *baseline) : std::nullopt;
}

std::optional<double> readPrivacyCost(const RunMeasures& of) {
    const std::optional<double> baseline = of.run().baselineCost;
    if (!baseline || !of.run().complete() || of.bill() == nullptr) return std::nullopt;
    return of.bill()->cost.value_or(0) - *baseline;
}

std::optional<double> readResidencyBound(const RunMeasures& of) {
    const Scenario& scenario = *of.run().scenario;
    if (scenario.part<Residency>() == nullptr || !scenario.file.of<Privacy>().enforce) return std::nullopt;
    return std::ranges::max(privacyRuleExtents(scenario), {}, &PrivacyRuleExtent::bound).bound;
}

constexpr Text kNeedsPrivacyRecords = Text("privacy rules and the records of tasks and transfers");
constexpr Text kNeedsBaseline =
    Text("privacy rules, a built-in or Lua scheduler, and runs that finish with and without the rules");
constexpr Text kNeedsPricedBaseline = Text("prices, and all that privacyDelay needs");

constexpr MeasureDef kPrivacyMeasures[] = {
    {"residencyViolations", Text(), MeasureUnit::count, Better::less,
     "attempts, transfers, replicas and checkpoints that broke a privacy rule", ofPrivacyAudit<&PrivacyAudit::violations>,
     MeasureListing::always, kNeedsPrivacyRecords, withAllRecords},
    {"restrictedBytes", Text(), MeasureUnit::bytes, Better::neither, "data under a privacy rule that moved between nodes",
     ofPrivacyAudit<&PrivacyAudit::restrictedBytes>, MeasureListing::always, kNeedsPrivacyRecords, withAllRecords},
    {"residencyBound", Text(), MeasureUnit::seconds, Better::neither,
     "lower bound: restricted work spread over the cores that may do it", readResidencyBound, MeasureListing::always,
     Text("privacy rules that are enforced")},
};

constexpr MeasureDef kBaselineMeasures[] = {
    {"baselineMakespan", Text(), MeasureUnit::seconds, Better::less, "makespan of the same scenario without its privacy rules",
     [](const RunMeasures& of) { return of.run().baselineMakespan; }, MeasureListing::always, kNeedsBaseline},
    {"privacyDelay", Text(), MeasureUnit::seconds, Better::less, "makespan - baselineMakespan", readPrivacyDelay,
     MeasureListing::always, kNeedsBaseline},
    {"baselineCost", Text(), MeasureUnit::money, Better::less, "the bill of the same scenario without its privacy rules",
     [](const RunMeasures& of) { return of.run().baselineCost; }, MeasureListing::forBills, kNeedsPricedBaseline, detailForBill},
    {"privacyCost", Text(), MeasureUnit::money, Better::less, "cost - baselineCost", readPrivacyCost, MeasureListing::forBills,
     kNeedsPricedBaseline, detailForBill},
};

}  // namespace

PrivacyAudit auditPrivacy(const Run& run) {
    constexpr std::size_t kMaxTold = 5;
    const Scenario& scenario = *run.scenario;
    const ResidencyRules rules(scenario);
    PrivacyAudit audit;
    const auto count = [&](const Message& violation, Time time) {
        if (!violation.empty() && audit.violations++ < kMaxTold)
            audit.firstViolations.push_back(Message("at %1, %2", {formatQuantity(time.seconds(), Dimension::time), violation}));
    };
    for (const Message& violation : rules.violationsAtStart()) count(violation, Time::zero());
    for (std::size_t i = 0; i < run.trace->size(); ++i) {
        const Record& record = (*run.trace)[i];
        count(rules.violationIn(record), record.time);
        if (record.kind == RecordKind::transferEnd && record.a != record.b &&
            scenario.part<Residency>()->isRestricted(record.data()))
            audit.restrictedBytes += scenario.graph->dataBytes(record.data());
    }
    return audit;
}

std::vector<PrivacyRuleExtent> privacyRuleExtents(const Scenario& scenario) {
    const Residency& residency = *scenario.part<Residency>();
    const TaskGraph& graph = *scenario.graph;
    std::vector<PrivacyRuleExtent> extents(scenario.file.of<Privacy>().rules.size());
    std::vector<double> speeds(extents.size());
    for (const Restriction& each : residency.restrictions) {
        for (std::size_t n = 0; each.rules.size() == 1 && n < each.nodes.size(); ++n) {
            const NodeInfo& node = scenario.platform->node(NodeId(n));
            if (node.cores == 0 || !residency.mayProcess(each, NodeId(n))) continue;
            ++extents[each.rules.front()].nodes;
            speeds[each.rules.front()] += node.speed * node.cores;
        }
    }
    for (const TaskId task : TaskSpan::consecutive(0, graph.taskCount())) {
        const bool followsSpeed =
            graph.runtimes(task).empty() && graph.accelerator(task).empty() && graph.terms(task).kernel == KernelTerms();
        for (const std::uint32_t rule : residency.restrictionOf(task).rules) {
            ++extents[rule].tasks;
            if (followsSpeed && speeds[rule] > 0)
                extents[rule].bound +=
                    graph.work(task) * graph.scaling(task) * graph.exactCores(task) * graph.terms(task).parts / speeds[rule];
        }
    }
    for (const DataId data : DataSpan::consecutive(0, graph.dataCount()))
        for (const std::uint32_t rule : residency.restrictionOf(data).rules) extents[rule].bytes += graph.dataBytes(data);
    for (std::size_t f = 0; f < residency.ofListedFile.size(); ++f)
        for (const std::uint32_t rule : residency.restrictions[residency.ofListedFile[f]].rules)
            extents[rule].bytes += scenario.file.of<Storage>().files[f].bytes * scenario.file.of<Storage>().files[f].count;
    return extents;
}

const PrivacyAudit* measuredPrivacy(const RunMeasures& measures) {
    return measures.cached<PrivacyAudit>([](const Run& run) -> std::optional<PrivacyAudit> {
        if (run.scenario->part<Residency>() == nullptr) return std::nullopt;
        return auditPrivacy(run);
    });
}

void addPrivacyMetrics(Listing<MeasureDef>& metrics) {
    metrics.add("deviceUtilisation", {std::begin(kPrivacyMeasures), std::end(kPrivacyMeasures)});
    for (MeasureDef metric : kBaselineMeasures) {
        metric.needsBaseline = true;
        metrics.add("residencyBound", {metric});
    }
}

}  // namespace loom

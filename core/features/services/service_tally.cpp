#include "core/features/services/service_tally.h"

#include <algorithm>
#include <cmath>
#include <deque>

#include "core/features/services/service_cores.h"
#include "core/features/services/service_laws.h"
#include "core/features/services/service_messages.h"
#include "core/io/report/report.h"
#include "core/systems/latency_histogram.h"
#include "core/systems/system_figures.h"
#include "core/systems/system_text.h"

namespace loom {

namespace {

constexpr std::pair<const char*, double> kPercentiles[]{
    {"p50Latency", 0.5}, {"p95Latency", 0.95}, {"p99Latency", 0.99}, {"maxLatency", 1}};

// A count over time, with its integral in s.
struct Occupancy {
    double count = 0, since = 0, seconds = 0;
    void change(double by, double now) {
        seconds += count * (now - since);
        since = now;
        count += by;
    }
    [[nodiscard]] double until(double end) const { return seconds + count * (end - since); }
};

// Records that do not fit are skipped. The plan must outlive it.
class ServiceTally final : public RecordSink {
public:
    struct Tier {
        Occupancy waiting, working;
        double calls = 0;
    };
    struct Interval {
        double arrived = 0, answered = 0, failed = 0, slowest = 0;
    };

    explicit ServiceTally(const ServicePlan& plan)
        : tiers(plan.job->tiers.size()), cores(plan.platform->nodeCount()), plan_(plan), computing_(serviceCores(plan)) {}

    void read(std::size_t /*index*/, const Record& record) override {
        using enum ServiceRule;
        const auto rule = static_cast<ServiceRule>(record.extra);
        if (record.kind != RecordKind::ruleApplied || rule < arrived) return;
        end = record.time.seconds();
        for (const auto& [node, by] : computing_->fold(record)) cores[node.index()].change(static_cast<double>(by), end);
        if (rule <= failed) return readRequest(rule, record.b);
        const std::uint32_t number = plan_.instances[record.b % plan_.instanceCount()].tier;
        Tier& tier = tiers[number];
        if (rule == held || rule == ServiceRule::queued) tier.waiting.change(1, end);
        if (rule == forwarded || rule == dequeued || rule == lostWaiting) tier.waiting.change(-1, end);
        if (rule == left || rule == lostRunning) tier.working.change(-1, end);
        if (rule != admitted && rule != dequeued) return;
        tier.working.change(1, end);
        ++tier.calls;
        const std::uint64_t codes = plan_.codedRequests();
        if (const std::size_t place = (record.b / plan_.instanceCount() + codes - oldest_ % codes) % codes;
            number == 0 && place < open_.size())
            open_[place].admission = end;
    }

    [[nodiscard]] double arrivals() const { return static_cast<double>(oldest_ + open_.size()); }

    std::vector<Tier> tiers;
    std::vector<Occupancy> cores;  // that compute, by node
    std::vector<Interval> intervals;
    // Of the answered requests. `queued` weights each by its wait for a worker, and `ofSpike` has those sent at the highest rate.
    LatencyHistogram latencies, queued, ofSpike;
    double answeredInSpan = 0;  // while requests were still sent
    double end = 0;             // s, of the latest record of a request

private:
    struct OpenRequest {
        double arrival = 0, admission = 0;  // s; the latter is that of its latest attempt
        bool hasEnded = false;
    };

    void readRequest(ServiceRule rule, std::uint32_t request) {
        constexpr double kMaxIntervals = 100'000;
        const auto index = static_cast<std::size_t>(std::clamp(end / plan_.interval, 0.0, kMaxIntervals));
        if (index >= intervals.size()) intervals.resize(index + 1);
        Interval& interval = intervals[index];
        if (rule == ServiceRule::arrived) {
            open_.push_back({end, end});
            ++interval.arrived;
            return;
        }
        if (request < oldest_ || request - oldest_ >= open_.size() || open_[request - oldest_].hasEnded) return;
        OpenRequest& own = open_[request - oldest_];
        own.hasEnded = true;
        ++(rule == ServiceRule::answered ? interval.answered : interval.failed);
        if (rule == ServiceRule::answered) {
            latencies.add(end - own.arrival);
            if (own.admission > own.arrival) queued.add(end - own.arrival, own.admission - own.arrival);
            if (plan_.job->hasSpike() && plan_.job->rateAt(own.arrival) == plan_.job->peakRate) ofSpike.add(end - own.arrival);
            answeredInSpan += end <= plan_.job->span ? 1 : 0;
            interval.slowest = std::max(interval.slowest, end - own.arrival);
        }
        for (; !open_.empty() && open_.front().hasEnded; ++oldest_) open_.pop_front();
    }

    const ServicePlan& plan_;
    std::unique_ptr<ComputingCores> computing_;
    std::deque<OpenRequest> open_;  // from the request `oldest_` on
    std::uint64_t oldest_ = 0;
};

const ServiceTally& tallyIn(const SystemTotals& totals) { return static_cast<const ServiceTally&>(*totals.own); }
double ratioOf(double part, double whole) { return whole > 0 ? part / whole : 0; }
double latencyAt(const LatencyHistogram& all, double share) { return share < 1 ? all.quantile(share) : all.longest(); }

double busySecondsOf(const ServiceTally& own) {
    double seconds = 0;
    for (const Occupancy& cores : own.cores) seconds += cores.until(own.end);
    return seconds;
}

// The instances of the first tier that were up, on average until the last request.
double meanInstancesOf(const ServicePlan& plan, const SystemTotals& totals) {
    double seconds = 0;
    for (const auto& phases : totals.rankSeconds)
        for (const AttemptPhase phase : {AttemptPhase::waiting, AttemptPhase::computing})
            seconds += phases[static_cast<std::size_t>(phase)];
    constexpr double kAll = 0.995;  // a real run needs a moment to start its instances
    const double count = plan.instancesOf(0), mean = ratioOf(seconds, tallyIn(totals).end);
    return mean > 0 && mean < kAll * count ? mean : count;
}

}  // namespace

std::shared_ptr<RecordSink> serviceTally(const ServicePlan& plan) { return std::make_shared<ServiceTally>(plan); }

std::vector<Figure> serviceFigures(const ServicePlan& plan, const SystemTotals& totals) {
    const ServiceTally& own = tallyIn(totals);
    const double answered = own.latencies.total().weight;
    // A few slow requests at the end must not lower the throughput.
    const double throughput = std::max(ratioOf(answered, own.end), ratioOf(own.answeredInSpan, plan.job->span));
    std::vector<Figure> all{{"instances", static_cast<double>(plan.instancesOf(0))},
                            {"meanInstances", meanInstancesOf(plan, totals)},
                            {"requests", answered},
                            {"failedRequests", own.arrivals() - answered},
                            {"errorRate", ratioOf(own.arrivals() - answered, own.arrivals())},
                            {"throughput", throughput},
                            {"meanLatency", own.latencies.total().mean()}};
    for (const auto& [name, share] : kPercentiles) all.push_back({name, latencyAt(own.latencies, share)});
    if (plan.job->hasSpike()) all.push_back({"spikeP99Latency", own.ofSpike.quantile(0.99)});
    all.push_back({"meanQueueTime", ratioOf(own.queued.total().weight, answered)});
    all.push_back({"busySeconds", busySecondsOf(own)});
    return all;
}

std::vector<ReportTable> serviceTables(const ServicePlan& plan, const SystemTotals& totals) {
    const ServiceTally& own = tallyIn(totals);
    ReportTable ofTiers = namedTable({"tiers", Text("Tiers")}, {"tier", Text("tier")});
    ofTiers.addColumns({quantityColumn({"instances", Text("instances")}), quantityColumn({"workers", Text("workers of each")}),
                        quantityColumn({"limit", Text("passes at most, a second")}), shareColumn({"busy", Text("busy")}),
                        quantityColumn({"meanWait", Text("mean wait of all calls")}, kAsTime),
                        quantityColumn({"meanHeld", Text("holds a worker")}, kAsTime)});
    for (const TierLimit& limit : limitsOfTiers(plan, meanInstancesOf(plan, totals))) {
        const ServiceTally::Tier& tier = own.tiers[limit.tier];
        const double workers = plan.job->tiers[limit.tier].workers, working = tier.working.until(own.end);
        ofTiers.addNamed(
            plan.job->tiers[limit.tier].name,
            {limit.instances, workers, limit.rate, std::min(1.0, ratioOf(working, limit.instances * workers * own.end)),
             ratioOf(tier.waiting.until(own.end), tier.calls + tier.waiting.count), ratioOf(working, tier.calls)});
    }
    if (const double up = meanInstancesOf(plan, totals); up < plan.instancesOf(0))
        ofTiers.caption =
            Message("The formulas assume that all %1 instances are up. This table has the %2 that were up on average.",
                    {plan.instancesOf(0), formatNumber(up, 4)});
    ReportTable overTime = namedTable({"intervals", Text("Requests a second")}, {"from", Text("from")});
    overTime.addColumns({quantityColumn({"arrivals", Text("arrive")}), quantityColumn({"goodput", Text("goodput")}),
                         quantityColumn({"failures", Text("fail")}),
                         quantityColumn({"maxLatency", Text("longest latency")}, kAsTime)});
    for (double index = 0; const ServiceTally::Interval& each : own.intervals)
        overTime.addNamed(
            formatQuantity(index++ * plan.interval, Dimension::time),
            {each.arrived / plan.interval, each.answered / plan.interval, each.failed / plan.interval, each.slowest});
    return {ofTiers, overTime};
}

// A percentile is split like the requests within half a percentile of it.
RequestLatencies serviceLatencies(const SystemTotals& totals, std::string_view metric) {
    constexpr int kQuantiles = 200;
    constexpr double kNear = 0.005;
    const LatencyHistogram& all = tallyIn(totals).latencies;
    const auto* percentile =
        std::ranges::find(kPercentiles, metric, [](const auto& each) { return std::string_view(each.first); });
    const bool isMean = metric == "meanLatency";
    if ((!isMean && percentile == std::end(kPercentiles)) || all.total().weight == 0) return {};
    const double value = isMean ? all.total().mean() : latencyAt(all, percentile->second),
                 low = isMean ? 0 : latencyAt(all, percentile->second - kNear),
                 high = latencyAt(all, isMean ? 1 : percentile->second + kNear);
    const double queued = value * ratioOf(tallyIn(totals).queued.between(low, high).weight, all.between(low, high).seconds);
    RequestLatencies found{Text("latency"), {}, {{Text("queue time"), queued}, {Text("time with a worker"), value - queued}}};
    for (int i = 1; i <= kQuantiles; ++i) found.values.push_back(latencyAt(all, 1.0 * i / kQuantiles));
    return found;
}

void countWorkOfService(const Run& run, Metrics& metrics) {
    const ServicePlan* plan = servicePlanIn(*run.scenario);
    if (plan == nullptr) return;
    metrics.wastedSeconds = metrics.stoppedSeconds = 0;
    if (run.detail == RecordDetail::none) {
        metrics.busySeconds = figureValue(run.systemFigures, "busySeconds").value_or(0);
        return;
    }
    const SystemTotals totals = systemTotals(*plan, *run.trace);
    const ServiceTally& own = tallyIn(totals);
    metrics.utilisationOfUp *= ratioOf(busySecondsOf(own), metrics.busySeconds);
    metrics.busySeconds = busySecondsOf(own);
    for (std::size_t n = 0; n < own.cores.size(); ++n)
        metrics.nodeUtilisation[n] =
            ratioOf(own.cores[n].until(own.end), plan->platform->node(NodeId(n)).cores * metrics.makespan);
}

}  // namespace loom

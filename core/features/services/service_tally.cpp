#include "core/features/services/service_tally.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <deque>

#include "core/base/statistics.h"
#include "core/features/services/service_laws.h"
#include "core/features/services/service_messages.h"
#include "core/io/report/report.h"
#include "core/systems/system_figures.h"
#include "core/systems/system_text.h"

namespace loom {

namespace {

constexpr std::pair<const char*, double> kPercentiles[]{
    {"p50Latency", 0.5}, {"p95Latency", 0.95}, {"p99Latency", 0.99}, {"maxLatency", 1}};

// Latencies in buckets that are at most 0.2 % wide, as in HdrHistogram. A quantile is the greatest value of its bucket.
class RequestHistogram {
public:
    struct Bucket {
        double count = 0, greatest = 0, queued = 0;  // the last is the sum of its requests' waits for their first worker, in s
    };

    void add(double latency, double queued) {
        constexpr unsigned kDroppedBits = 43;  // of the 52 of the mantissa
        constexpr double kShortest = 1e-6;     // s
        const std::uint64_t key = std::bit_cast<std::uint64_t>(std::max(latency, kShortest)) >> kDroppedBits;
        if (buckets_.empty()) first_ = key;
        for (; key < first_; --first_) buckets_.emplace_front();
        if (key - first_ >= buckets_.size()) buckets_.resize(key - first_ + 1);
        for (Bucket* bucket : {&buckets_[key - first_], &all_})
            *bucket = {bucket->count + 1, std::max(bucket->greatest, latency), bucket->queued + queued};
        sum_ += latency;
    }
    [[nodiscard]] Bucket at(double share) const {
        if (buckets_.empty()) return {};
        auto before = static_cast<double>(nearestRankIndex(static_cast<std::size_t>(all_.count), share));
        return *std::find_if(buckets_.begin(), buckets_.end() - 1,
                             [&](const Bucket& each) { return (before -= each.count) < 0; });
    }
    [[nodiscard]] const Bucket& all() const { return all_; }
    [[nodiscard]] double mean() const { return all_.count > 0 ? sum_ / all_.count : 0; }

private:
    std::deque<Bucket> buckets_;
    std::uint64_t first_ = 0;
    Bucket all_;
    double sum_ = 0;
};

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

    explicit ServiceTally(const ServicePlan& plan) : tiers(plan.job->tiers.size()), plan_(plan) {}

    void read(std::size_t /*index*/, const Record& record) override {
        using enum ServiceRule;
        const auto rule = static_cast<ServiceRule>(record.extra);
        if (record.kind != RecordKind::ruleApplied || rule < arrived) return;
        end = record.time.seconds();
        if (rule <= failed) return readRequest(rule, record.b);
        const std::uint32_t number = plan_.instances[record.b % plan_.instanceCount()].tier;
        Tier& tier = tiers[number];
        if (rule == held || rule == queued) tier.waiting.change(1, end);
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
    std::vector<Interval> intervals;
    RequestHistogram latencies;
    double end = 0;  // s, of the latest record of a request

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
            latencies.add(end - own.arrival, own.admission - own.arrival);
            interval.slowest = std::max(interval.slowest, end - own.arrival);
        }
        for (; !open_.empty() && open_.front().hasEnded; ++oldest_) open_.pop_front();
    }

    const ServicePlan& plan_;
    std::deque<OpenRequest> open_;  // from the request `oldest_` on
    std::uint64_t oldest_ = 0;
};

const ServiceTally& tallyIn(const SystemTotals& totals) { return static_cast<const ServiceTally&>(*totals.own); }
double ratioOf(double part, double whole) { return whole > 0 ? part / whole : 0; }

}  // namespace

std::shared_ptr<RecordSink> serviceTally(const ServicePlan& plan) { return std::make_shared<ServiceTally>(plan); }

std::vector<Figure> serviceFigures(const ServicePlan& plan, const SystemTotals& totals) {
    const ServiceTally& own = tallyIn(totals);
    const RequestHistogram::Bucket& answered = own.latencies.all();
    std::vector<Figure> all{{"instances", static_cast<double>(plan.instancesOf(0))},
                            {"requests", answered.count},
                            {"failedRequests", own.arrivals() - answered.count},
                            {"errorRate", ratioOf(own.arrivals() - answered.count, own.arrivals())},
                            {"throughput", ratioOf(answered.count, own.end)},
                            {"meanLatency", own.latencies.mean()}};
    for (const auto& [name, share] : kPercentiles) all.push_back({name, own.latencies.at(share).greatest});
    all.push_back({"meanQueueTime", ratioOf(answered.queued, answered.count)});
    return all;
}

std::vector<ReportTable> serviceTables(const ServicePlan& plan, const SystemTotals& totals) {
    const ServiceTally& own = tallyIn(totals);
    ReportTable ofTiers = namedTable({"tiers", Text("Tiers")}, {"tier", Text("tier")});
    ofTiers.addColumns({quantityColumn({"instances", Text("instances")}), quantityColumn({"workers", Text("workers of each")}),
                        quantityColumn({"limit", Text("passes at most, a second")}), shareColumn({"busy", Text("busy")}),
                        quantityColumn({"meanWait", Text("mean wait")}, kAsTime),
                        quantityColumn({"meanHeld", Text("holds a worker")}, kAsTime)});
    for (const TierLimit& limit : limitsOfTiers(plan)) {
        const ServiceTally::Tier& tier = own.tiers[limit.tier];
        const double count = plan.instancesOf(limit.tier), workers = plan.job->tiers[limit.tier].workers,
                     working = tier.working.until(own.end);
        ofTiers.addNamed(plan.job->tiers[limit.tier].name,
                         {count, workers, limit.rate, ratioOf(working, count * workers * own.end),
                          ratioOf(tier.waiting.until(own.end), tier.calls + tier.waiting.count), ratioOf(working, tier.calls)});
    }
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

RequestLatencies serviceLatencies(const SystemTotals& totals, std::string_view metric) {
    constexpr int kQuantiles = 200;
    const RequestHistogram& histogram = tallyIn(totals).latencies;
    const auto* percentile =
        std::ranges::find(kPercentiles, metric, [](const auto& each) { return std::string_view(each.first); });
    const bool isMean = metric == "meanLatency";
    if ((!isMean && percentile == std::end(kPercentiles)) || histogram.all().count == 0) return {};
    const RequestHistogram::Bucket bucket = isMean ? histogram.all() : histogram.at(percentile->second);
    const double queued = bucket.queued / bucket.count;
    RequestLatencies found{
        Text("latency"),
        {},
        {{Text("queue time"), queued}, {Text("time with a worker"), (isMean ? histogram.mean() : bucket.greatest) - queued}}};
    for (int i = 1; i <= kQuantiles; ++i) found.values.push_back(histogram.at(1.0 * i / kQuantiles).greatest);
    return found;
}

}  // namespace loom

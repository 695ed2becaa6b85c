#include "core/features/services/workload/service_fields.h"
#include "core/base/typed_text.h"
#include "core/io/text/lines.h"

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>
#include <utility>

#include "core/features/services/workload/request_logs.h"
#include "core/features/services/workload/service_job.h"
#include "core/io/fields/fields.h"
#include "core/scenario/scenario.h"

namespace loom {

namespace {

constexpr double kMaxRate = 1e7, kMaxStepSeconds = 1e6, kMaxSpread = 100;

std::optional<Spec> platformOfService(const SystemJob& made, const Spec& /*system*/) {
    const ServiceJob& job = **made.get<ServiceJob>();
    const ServiceTier& first = job.tiers.front();
    return Spec{"star",
                {{"nodes", std::to_string(first.instances.value_or(usualInstancesOf(job)))},
                 {"cores", std::to_string(first.cores.value_or(std::min(first.workers, 1024U)))}}};
}

const char* loggedKeyOfService(std::string_view key) {
    return sameParameter(key, "workers") ? "loggedWorkers" : sameParameter(key, "instances") ? "loggedInstances" : nullptr;
}

constexpr JobDefaults kServiceDefaults{
    .system = "service", .fittingPlatform = platformOfService, .loggedKeyOf = loggedKeyOfService};

void describeServiceStep(Fields& f, ServiceStep& step) {
    f.key("name", "the column of a table of requests that has its times; default: the name of the tier")
        .mayHaveNoEffect("it names a column of the key 'requests'")
        .text(step.name);
    f.key("time", "the mean time that it takes").quantity(step.time, Dimension::time, 0, kMaxStepSeconds);
    f.key("spread", "standard deviation over mean of a lognormal time; 0 is a fixed time; default: exponential")
        .quantity(step.spread, Dimension::number, 0, kMaxSpread);
    f.key("p50", "in place of 'time' and 'spread': the median of a lognormal time")
        .quantity(step.p50, Dimension::time, 0, kMaxStepSeconds);
    f.key("p99", "its 99th percentile").quantity(step.p99, Dimension::time, 0, kMaxStepSeconds);
    f.key("computes", "the time needs a core of 1 Gflop/s, which it shares with others; default: it only waits")
        .mayHaveNoEffect("an instance may have a core for each worker")
        .boolean(step.computes);
    f.key("calls", "in place of a time: later tiers, which it calls at once and waits for").orOne().texts(step.calls);
}

void describeServiceTier(Fields& f, ServiceTier& tier) {
    f.key("name", "name by which earlier tiers call it").required().notEmpty().text(tier.name);
    f.key("instances", "default: 1; those of the first tier are the nodes, and this sizes the default platform")
        .whole(tier.instances, 1, kMaxInstances);
    f.key("workers", "requests that an instance handles at once").byDefault(1).whole(tier.workers, 1, kMaxWorkers);
    f.key("loggedWorkers", "its workers when the log was recorded; 0 counts as 1; default: 'workers' as first stated")
        .mayHaveNoEffect("the requests may come from no log")
        .whole(tier.loggedWorkers, 0, kMaxWorkers);
    f.key("loggedInstances", "its instances when the log was recorded; 0 is unknown; default: 'instances' as first stated")
        .mayHaveNoEffect("the requests may come from no log")
        .whole(tier.loggedInstances, 0, kMaxInstances);
    f.key("cores", "cores of an instance; default: those of its node, or one for each worker")
        .mayHaveNoEffect("only steps that compute need a core")
        .whole(tier.cores, 1, kMaxWorkers);
    f.key("queue", "requests that may wait at an instance; default: any number").whole(tier.queue, 0, kMaxServiceRequests);
    f.key("balancer", "how its callers choose an instance").choice(tier.policy.balancer, balancerWords());
    f.key("timeout", "time after which its callers give up an attempt; 0 is never")
        .seconds(tier.policy.timeout, 0, kMaxStepSeconds);
    f.key("retries", "how often they try again").mayHaveNoEffect("no call may fail").whole(tier.policy.retries, 0, 100);
    f.key("backoff", "their longest pause before the first retry, which doubles with each further one")
        .mayHaveNoEffect("no call may fail")
        .seconds(tier.policy.backoff, 0, kMaxStepSeconds);
    f.key("steps", "what a worker does for a request, in order")
        .required()
        .notEmpty()
        .atMost(100, Text("a tier may have at most %1 steps"))
        .objects("serviceStep", tier.steps, describeServiceStep);
}

void describeService(Fields& f, ServiceJob& job) {
    f.about("a service of tiers, which answers requests");
    f.key("rate", "requests per second, which arrive at random")
        .since(kWithContention)
        .quantity(job.rate, Dimension::number, 0, kMaxRate);
    f.key("changes", "steps and spikes of the rate")
        .since(kWithContention)
        .objects("serviceRate", job.changes, [](Fields& keys, RateChange& change) {
            keys.key("at", "when the rate changes").required().seconds(change.at, 0, kMaxServiceSeconds);
            keys.key("rate", "requests per second from then on").required().quantity(change.rate, Dimension::number, 0, kMaxRate);
        });
    f.key("users", "in place of a rate: users who think, send a request and wait for its end")
        .since(kWithContention)
        .whole(job.users, 0, kMaxWorkers);
    f.key("think", "their mean time to think, which varies exponentially")
        .since(kWithContention)
        .quantity(job.think, Dimension::time, 0, kMaxStepSeconds);
    f.key("backlog", "requests that are there at the start").since(kWithContention).whole(job.backlog, 0, kMaxWorkers);
    f.key("duration", "time for which requests are sent; default: long enough for the queues to settle")
        .since(kWithContention)
        .quantity(job.duration, Dimension::time, 1e-3, kMaxServiceSeconds);
    f.key("requests", "the path of a table of requests, an access log or the results of a load test")
        .since(kWithContention)
        .text(job.requests);
    f.key("tiers", "the tiers; clients call the first")
        .since(kWithContention)
        .required()
        .notEmpty()
        .atMost(100, Text("a service may have at most %1 tiers"))
        .objects("serviceTier", job.tiers, describeServiceTier);
}

struct ServiceDescription final : JobDescription {
    explicit ServiceDescription(ServiceJob written) : stated(std::move(written)) {}

    [[nodiscard]] Json json() const override {
        return writeFields([&](Fields& f) { describeService(f, const_cast<ServiceJob&>(stated)); });
    }
    [[nodiscard]] Result<SystemJob> build(const JobSources& sources) const override {
        ServiceJob job = stated;
        // A tier that stated no workers had one.
        if (job.tiers.front().loggedWorkers == 0U) job.tiers.front().loggedWorkers = 1;
        return makeServiceJob(std::move(job), sources);
    }
    [[nodiscard]] bool drawsFromSeed() const override { return false; }
    [[nodiscard]] JobDefaults defaults() const override { return kServiceDefaults; }

    ServiceJob stated;
};

// "0.9*3;5" gives 0.9 three times, and then 5.
Result<std::vector<double>> parseRelativeTimes(std::string_view text) {
    constexpr std::size_t kMaxTimes = 100'000;
    std::vector<std::string_view> entries;
    splitFields(text, ';', entries);
    std::vector<double> times;
    for (const std::string_view entry : entries) {
        const std::size_t star = entry.find('*');
        const double time = finiteNumber(entry.substr(0, star)).value_or(0),
                     count = star == std::string_view::npos ? 1 : finiteNumber(entry.substr(star + 1)).value_or(0);
        if (!(time > 0 && time <= kMaxStepSeconds && count >= 1 && count == std::floor(count)) ||
            count + static_cast<double>(times.size()) > kMaxTimes)
            return failure("'times' needs up to %1 positive numbers such as 0.9*3;5, but has '%2'",
                           {kMaxTimes, std::string(entry)});
        times.insert(times.end(), static_cast<std::size_t>(count), time);
    }
    return times;
}

// What a measured command adds to the step of a request.
Status readMeasuredStep(const Params& params, ServiceJob& job, ServiceStep& step, Messages& warnings) {
    job.shareAlone = params.number("alone");
    if (job.shareAlone < 1 && !step.computes)
        warnings.push_back(Message("'%1' has no effect without '%2'", {"alone", "computes"}));
    if (params.text("times").empty()) return Done{};
    if (step.spread || step.p50 || !job.requests.empty()) {
        warnings.push_back(Message("'times' has no effect beside 'spread', 'p50' or 'requests'"));
        return Done{};
    }
    Result<std::vector<double>> times = parseRelativeTimes(params.text("times"));
    if (!times) return times.error();
    step.relativeTimes = std::move(*times);
    return Done{};
}

Result<SystemJob> buildService(const std::string& /*name*/, const Params& params, const JobSources& sources) {
    constexpr double kUsualRate = 50, kUsualTime = 0.2, kUsualDuration = 60;
    const auto stated = [&](const char* name) { return params.has(name) ? std::optional(params.number(name)) : std::nullopt; };
    if (params.has("pool") != params.has("query")) return failure("a database needs both 'pool' and 'query'");
    ServiceJob job{.rate = stated("rate"),
                   .duration = stated("duration"),
                   .think = stated("think"),
                   .users = params.count("users"),
                   .backlog = params.count("backlog"),
                   .requests = params.text("requests"),
                   .statesWorkers = params.isGiven("workers")};
    Messages assumed;
    if (!job.rate && job.users == 0 && job.backlog == 0 && job.requests.empty()) {
        job.rate = kUsualRate;
        assumed.push_back(Message("assumed: %1 requests arrive a second; 'rate' changes that", {formatNumber(kUsualRate)}));
    }
    if (params.has("spike")) {
        if (!job.rate && !job.requests.empty())
            return failure(
                "a spike needs the 'rate' before and after it, and a file that has no arrivals of its own, such as a summary");
        if (!job.duration)
            assumed.push_back(
                Message("assumed: the spike lasts %1, which is a quarter of 'duration'", {formatDuration(kUsualDuration / 4)}));
        const double duration = job.duration.emplace(job.duration.value_or(kUsualDuration));
        job.changes = {{duration / 4, params.number("spike")}, {duration / 2, job.rate.value_or(0)}};
    }
    ServiceStep own{.time = stated("time"),
                    .spread = stated("spread"),
                    .p50 = stated("p50"),
                    .p99 = stated("p99"),
                    .computes = params.boolean("computes")};
    if (!own.time && !own.p50 && !own.p99 && job.requests.empty()) {
        own.time = kUsualTime;
        assumed.push_back(Message("assumed: a request takes %1; 'time' changes that", {formatDuration(kUsualTime)}));
    }
    if (const Status read = readMeasuredStep(params, job, own, assumed); !read) return read.error();
    job.tiers = {{.name = "web",
                  .instances = params.optionalCount("instances"),
                  .queue = params.optionalCount("queue"),
                  .workers = params.count("workers"),
                  .steps = {own},
                  .loggedWorkers = params.optionalCount("loggedWorkers"),
                  .loggedInstances = params.optionalCount("loggedInstances")}};
    if (params.has("pool")) {
        job.tiers.front().steps.push_back({.calls = {"database"}});
        job.tiers.push_back({.name = "database",
                             .workers = params.count("pool"),
                             .steps = {{.name = "query", .time = stated("query"), .spread = own.spread}}});
    }
    Result<SystemJob> made = makeServiceJob(std::move(job), sources);
    if (made) made->warnings.append_range(assumed);
    return made;
}

}  // namespace

std::uint32_t usualInstancesOf(const ServiceJob& job) {
    constexpr double kUsualLoad = 0.7, kUsualInstances = 4;
    const ServiceTier& first = job.tiers.front();
    double computing = 0;
    for (const ServiceStep& step : first.steps) computing += step.computes ? step.mean : 0;
    const double needed = std::ceil(std::max(job.peakRate * job.holdingTimes().front() / first.workers,
                                             job.peakRate * computing / first.cores.value_or(first.workers)) /
                                    kUsualLoad);
    return static_cast<std::uint32_t>(std::min<double>(needed > 0 ? needed : kUsualInstances, kMaxInstances / 10.0));
}

void describeServiceJob(Fields& f, JobPointer& job) {
    ServiceJob stated;
    describeService(f, stated);
    if (f.reads()) job = std::make_shared<ServiceDescription>(std::move(stated));
}

ServicePaths::ServicePaths(const ScenarioFile& file) : isGenerator_(std::holds_alternative<Spec>(file.workload)) {}

std::string ServicePaths::rate(std::size_t change) const {
    return isGenerator_ ? "workload.spike" : "workload.changes." + std::to_string(change) + ".rate";
}

std::string ServicePaths::ofTier(std::size_t tier, const std::string& key) const {
    if (!isGenerator_) return "workload.tiers." + std::to_string(tier) + "." + key;
    return tier == 0 ? "workload." + key : "workload.pool";
}

std::string ServicePaths::ofStep(std::size_t tier, std::size_t step, const std::string& key) const {
    if (!isGenerator_) return ofTier(tier, "steps." + std::to_string(step) + "." + key);
    return tier == 0 ? "workload." + key : "workload.query";
}

Generator serviceGenerator() {
    const auto time = [](const char* name, const char* help) {
        return quantityParam(name, "", Dimension::time, 0, kMaxStepSeconds, help);
    };
    return {
        .entry = {"service",
                  "Requests to a web service or to background workers, which may call a database",
                  "Franks et al., IEEE TSE 2009",
                  {numberParam("rate", "", 0, kMaxRate,
                               "requests per second, which arrive at random; empty = 50, unless there is another load"),
                   time("time", "mean time for which a request holds a worker, without its query; empty = 200 ms"),
                   integerParam("workers", "4", 1, kMaxWorkers, "requests that an instance handles at once"),
                   integerParam("instances", "", 1, kMaxInstances, "nodes of the default platform; empty = enough for the load"),
                   numberParam("spread", "", 0, kMaxSpread,
                               "standard deviation over mean of lognormal times; 0 = fixed; empty = exponential"),
                   time("p50", "in place of time and spread: the median of a lognormal time"),
                   time("p99", "the 99th percentile of that time"),
                   booleanParam("computes", false, "that time needs a core of 1 Gflop/s; otherwise it only waits")
                       .mayHaveNoEffect("an instance may have a core for each worker"),
                   textParam("times", "",
                             "in place of spread: equally likely times in any unit, which are scaled to the mean; 0.9*3;5 has "
                             "0.9 three times"),
                   numberParam(
                       "alone", "1", 1e-3, 1,
                       "the share of that time which a request computes if no other does on its instance; not in a real run")
                       .mayHaveNoEffect("an instance may have one worker"),
                   integerParam("queue", "", 0, kMaxServiceRequests, "requests that may wait at an instance; empty = any number"),
                   integerParam("pool", "", 1, kMaxWorkers, "connections to a database, which all instances share"),
                   time("query", "mean time for which a request holds such a connection"),
                   numberParam("spike", "", 0, kMaxRate, "requests per second in the second quarter of the duration"),
                   quantityParam("duration", "", Dimension::time, 1e-3, kMaxServiceSeconds,
                                 "time for which requests are sent; empty = long enough for the queues to settle"),
                   integerParam("users", "0", 0, kMaxWorkers,
                                "in place of a rate: users who think, send a request and wait for its end"),
                   time("think", "mean time for which a user thinks"),
                   integerParam("backlog", "0", 0, kMaxWorkers, "requests that are there at the start"),
                   textParam("requests", "", "the path of a table of requests, an access log or the results of a load test"),
                   integerParam("loggedWorkers", "", 0, kMaxWorkers,
                                "workers of an instance when the log was recorded; 0 = unknown; empty = workers as first stated")
                       .mayHaveNoEffect("the requests may come from no log"),
                   integerParam("loggedInstances", "", 0, kMaxInstances,
                                "instances when the log was recorded; 0 = unknown; empty = instances as first stated")
                       .mayHaveNoEffect("the requests may come from no log")}},
        .buildJob = buildService,
        .fileParameter = "requests",
        .readsFile = isRequestLog,
        .defaults = kServiceDefaults,
        .ignoresSeed = true};
}

}  // namespace loom

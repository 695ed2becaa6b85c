#include "core/features/services/service_plan.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/param_defs.h"
#include "core/base/ranges.h"
#include "core/features/services/service_laws.h"
#include "core/features/services/service_messages.h"
#include "core/features/services/service_rules.h"
#include "core/features/services/service_tally.h"
#include "core/features/services/workload/service_fields.h"
#include "core/io/archive/run_schema.h"
#include "core/io/report/report.h"
#include "core/model/graph/graph_builder.h"
#include "core/scenario/resolve/resolve_system.h"
#include "core/scenario/scenario.h"

namespace loom {

namespace {

RegistryEntry serviceEntry() {
    const auto span = [](const char* name, const char* value, const char* help) {
        return quantityParam(name, value, Dimension::time, 0, 1e6, help);
    };
    return {"service",
            "Instances with workers behind a load balancer, as with nginx and gunicorn",
            "Franks et al., IEEE TSE 2009; Mitzenmacher, IEEE TPDS 2001",
            {choiceParam("balancer", balancerWords(), "how the instance of a request is chosen"),
             textParam("script", "", "a Lua file whose function choose(instances) takes the place of the balancer"),
             span("timeout", "0", "time after which a client gives up an attempt, whose work goes on; 0 = never"),
             integerParam("retries", "0", 0, 100, "how often a client tries again after a timeout, a refusal or an error")
                 .mayHaveNoEffect("no request may fail"),
             span("backoff", "0", "a client's longest pause before its first retry, which doubles with each further one")
                 .mayHaveNoEffect("no request may fail"),
             span("detection", "5s", "time until the balancer notices a crash (assumed)").mayHaveNoEffect("no node may fail"),
             booleanParam("resend", false, "the balancer sends the requests of a crashed instance to another")
                 .mayHaveNoEffect("no node may fail"),
             span("startup", "0", "time from when a node is up until its instance takes requests")
                 .mayHaveNoEffect("no node may start late"),
             quantityParam("interval", "", Dimension::time, 1e-3, kMaxServiceSeconds,
                           "time for each row of the table of goodput; empty = about a twelfth of the load")}};
}

// The least of 1, 2 and 5 times a power of ten that is no less.
double roundTimeAbove(double seconds) {
    double power = 1e-3;
    while (5 * power < seconds) power *= 10;
    return power * (power >= seconds ? 1 : 2 * power >= seconds ? 2 : 5);
}

Status placeInstances(ServicePlan& plan, const Platform& platform) {
    const std::vector<ServiceTier>& tiers = plan.job->tiers;
    GraphBuilder builder;
    plan.firstOfTier = {0};
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        const NodeInfo& node = platform.node(NodeId(n));
        if (!platform.computes(NodeId(n))) continue;
        TaskAttributes task;
        task.kind = tiers.front().name;
        task.name = task.kind + std::to_string(plan.instances.size());
        task.cores = node.cores;
        builder.addTask(task);
        plan.replicas.push_back({NodeId(n)});
        plan.instances.push_back({0, std::min(node.cores, tiers.front().cores.value_or(node.cores)), node.speed / 1e9});
    }
    if (plan.instances.empty()) return failure("service: the cluster has no node for an instance");
    for (std::uint32_t tier = 1; tier < tiers.size(); ++tier) {
        plan.firstOfTier.push_back(plan.instanceCount());
        plan.instances.insert(plan.instances.end(), tiers[tier].instances.value_or(1),
                              {tier, tiers[tier].cores.value_or(tiers[tier].workers)});
    }
    if (plan.instances.size() > kMaxInstances) return failure("service: there are more than %1 instances", {kMaxInstances});
    plan.firstOfTier.push_back(plan.instanceCount());
    Result<TaskGraph> graph = builder.build();
    if (!graph) return graph.error();
    plan.graph = std::make_shared<const TaskGraph>(std::move(*graph));
    return Done{};
}

Status readBalancerScript(ServicePlan& plan, const SystemInput& input) {
    if ((plan.script = input.params.text("script")).empty()) return Done{};
    if (input.params.isGiven("balancer")) return failure("service: give either 'balancer' or 'script'");
    if (!input.setting.read || !namesJobFile(plan.script))
        return failure("service: 'script' must be a file such as balancer.lua");
    Result<std::string> text = input.setting.read(plan.script);
    if (!text) return text.error();
    plan.scriptText = std::move(*text);
    return Done{};
}

// The balancers, and the usual policies for retries where requests can time out or are retried.
std::vector<Spec> serviceVariants(const Spec& own) {
    std::vector<Spec> all;
    const auto add = [&](std::initializer_list<std::pair<const char*, std::string>> changes) {
        Spec variant = own;
        for (const auto& [key, value] : changes)
            if (value.empty())
                ranges::erase_if(variant.arguments, [name = key](const auto& argument) { return argument.first == name; });
            else
                variant.set(key, value);
        if (ranges::count(all, variant) == 0) all.push_back(std::move(variant));
    };
    const bool isUsual = own.find("balancer") == nullptr && own.find("script") == nullptr;
    isUsual ? add({{"balancer", balancerWords().front()}}) : add({});
    for (const std::string& balancer : balancerWords()) add({{"script", ""}, {"balancer", balancer}});
    if (own.find("timeout") == nullptr && own.find("retries") == nullptr) return all;
    if (own.find("retries") != nullptr) add({{"retries", ""}, {"backoff", ""}});
    const std::string retries = own.find("retries") != nullptr && *own.find("retries") != "0" ? *own.find("retries") : "2";
    if (own.find("retries") == nullptr || own.find("backoff") != nullptr) add({{"retries", retries}, {"backoff", ""}});
    if (own.find("backoff") == nullptr) add({{"retries", retries}, {"backoff", "1s"}});
    return all;
}

Result<std::shared_ptr<SystemPlan>> planService(const SystemInput& input) {
    const auto plan = std::make_shared<ServicePlan>();
    const auto job = input.job.get<ServiceJob>();
    if (!job) return job.error();
    const Params& params = input.params;
    plan->job = *job;
    plan->policy = {params.choice<BalancerPolicy>("balancer"), params.number("timeout"), params.count("retries"),
                    params.number("backoff")};
    plan->resends = params.boolean("resend");
    plan->detection = params.number("detection");
    plan->startup = params.number("startup");
    if (const Status read = readBalancerScript(*plan, input); !read) return read.error();
    if (const Status placed = placeInstances(*plan, input.platform); !placed) return placed.error();
    const double seconds = std::max((*job)->span, ((*job)->backlog + (*job)->meanRate * (*job)->span) / bottleneckOf(*plan).rate);
    if (!(seconds <= kMaxJobSeconds)) return failure("service: the requests could take more than thirty years");
    plan->interval =
        std::max(params.numberOr("interval", roundTimeAbove(((*job)->span > 0 ? (*job)->span : seconds) / 12)), seconds / 1e4);
    const ServiceTier& first = (*job)->tiers.front();
    if (first.instances.value_or(plan->instancesOf(0)) != plan->instancesOf(0))
        plan->warnings.push_back(Message("service: the platform decides the number of instances, which is %1 and not %2",
                                         {plan->instancesOf(0), first.instances.value_or(0)}));
    if (const TierLimit limit = limitsOfTiers(*plan).front();
        !first.instances && limit.isOfCores && limit.rate < (*job)->peakRate && plan->instancesOf(0) == usualInstancesOf(**job))
        plan->warnings.push_back(Message(
            "%1 %plural{instance|instances}1 would suit the load if each worker had a core; 'instances' sets their number",
            {plan->instancesOf(0)}));
    if (const NodeInfo& node = input.platform.node(plan->replicas.front().front());
        first.cores && *first.cores < node.cores && ranges::any_of(first.steps, &ServiceStep::computes))
        plan->warnings.push_back(
            Message("service: an instance of '%1' uses only %2 of its node's %3 cores, as the tier's 'cores' says",
                    {first.name, *first.cores, node.cores}));
    if (!params.isGiven("balancer") && plan->script.empty() && plan->instancesOf(0) > 1)
        plan->warnings.push_back(Message("assumed: the balancer is round robin; the system's parameter 'balancer' changes that"));
    if (!(*job)->statesWorkers)
        plan->warnings.push_back(Message("assumed: an instance has %1 workers; 'workers' changes that", {first.workers}));
    plan->ignoresSpeed = ranges::none_of(first.steps, [](const ServiceStep& step) { return step.computes; });
    if (plan->ignoresSpeed && ranges::any_of(plan->instances, [](const ServicePlan::Instance& each) { return each.speed != 1; }))
        plan->warnings.push_back(
            Message("service: the speed of the nodes has no effect, because no step of '%1' computes", {first.name}));
    plan->errorGoal = "system.errorRate <= 1 %";
    plan->shedsWork = plan->policy.timeout > 0 || ranges::any_of((*job)->tiers, [](const ServiceTier& tier) {
                          return tier.queue || tier.policy.timeout > 0;
                      });
    plan->requestsPerReplica = first.workers;
    plan->jobs = {"requests"};
    plan->holdsIdleCores = true;
    plan->hasStages = false;
    plan->keyFigures = {"p99Latency", "meanLatency", "throughput", "errorRate"};
    // An exponential time alone has its 99th percentile at 4.6 times its mean.
    plan->defaultGoal =
        "system.p99Latency < " + formatQuantity(roundTimeAbove(7 * (*job)->holdingTimes().front()), Dimension::time);
    return std::shared_ptr<SystemPlan>(plan);
}

Status checkServiceRun(Scenario& scenario) {
    const FailurePlan& failures = scenario.file.failures;
    if (!failures.taskErrors.empty())
        return failureAt("failures.taskErrors", "cannot be used with the system %1; %2",
                         {scenario.file.system->name, Text("a crash of a node makes the requests of its instance fail")});
    if (breaksNetwork(failures))
        scenario.warnings.emplace_back(Text("cuts and partitions have no effect, because a service has no network"));
    const ServicePlan& plan = *servicePlanIn(scenario);
    if (!(failures.crashes.empty() && failures.random.empty()) && scenario.file.system->find("detection") == nullptr)
        scenario.warnings.push_back(Message(
            "assumed: the balancer sends requests to a crashed instance for %1; the system's parameter 'detection' changes that",
            {formatDuration(plan.detection)}));
    if (plan.ignoresSpeed && scenario.file.billing != Billing())
        scenario.warnings.push_back(
            Message("assumed: the steps of '%1' only wait, so the bill counts all cores as idle; 'computes' changes that",
                    {plan.job->tiers.front().name}));
    return Done{};
}

}  // namespace

std::vector<Figure> ServicePlan::figures(const SystemTotals& totals) const { return serviceFigures(*this, totals); }
std::vector<ReportTable> ServicePlan::tables(const SystemTotals& totals) const { return serviceTables(*this, totals); }
RequestLatencies ServicePlan::latencies(const SystemTotals& totals, std::string_view metric) const {
    return serviceLatencies(totals, metric);
}
std::vector<ExpectedFigure> ServicePlan::laws() const { return serviceLaws(*this); }
std::optional<double> ServicePlan::withoutWaiting(std::string_view metric) const {
    const std::optional<double> alone = metric == "p99Latency" ? expected("p99LatencyAlone") : std::nullopt;
    // Percentiles count only the requests that were answered, so a timeout near the work shortens them.
    for (std::size_t tier = 0; alone && tier < job->tiers.size(); ++tier)
        if (const double timeout = policyOf(tier).timeout; timeout > 0 && timeout < 2 * *alone) return std::nullopt;
    return alone;
}
std::unique_ptr<RuleFold> ServicePlan::rules() const { return serviceRules(*this); }
std::shared_ptr<RecordSink> ServicePlan::tally() const { return serviceTally(*this); }
bool ServicePlan::isInTable(const Figure& figure, std::span<const Figure> all) const {
    return SystemPlan::isInTable(figure, all) && figure.name != "busySeconds" &&
           (figure.name != "meanInstances" || figure.value < instancesOf(0));
}
Message ServicePlan::summary(std::span<const Figure> all, double /*makespan*/) const {
    return joinSentences(serviceSummary(*this, all));
}
Message ServicePlan::overload(std::span<const Figure> all) const { return serviceOverload(*this, all); }

// A tier of one instance is a pool, and grows by workers.
std::vector<SystemResource> ServicePlan::resources(const ScenarioFile& file) const {
    std::vector<SystemResource> all;
    for (const TierLimit& limit : limitsOfTiers(*this)) {
        if (limit.tier == 0) continue;
        const ServiceTier& tier = job->tiers[limit.tier];
        const bool ofInstances = instancesOf(limit.tier) > 1 || limit.isOfCores;
        const std::uint32_t size = ofInstances ? instancesOf(limit.tier) : tier.workers;
        const double needed = std::max(job->peakRate / limit.rate * size, job->users / (ofInstances ? 1.0 * tier.workers : 1));
        all.push_back({ServicePaths(file).ofTier(limit.tier, ofInstances ? "instances" : "workers"), tier.name, ofInstances, size,
                       static_cast<std::uint32_t>(std::clamp(std::ceil(needed), 1.0, kMaxInstances / 10.0))});
    }
    return all;
}

std::string ServicePlan::named(std::uint32_t code) const {
    const std::uint32_t instance = code % instanceCount(), tier = instances[instance].tier;
    return std::to_string(code / instanceCount()) + " (" + job->tiers[tier].name +
           (instancesOf(tier) > 1 ? std::to_string(instance - firstOfTier[tier]) : "") + ")";
}

const ServicePlan* servicePlanIn(const Scenario& scenario) { return dynamic_cast<const ServicePlan*>(scenario.system.get()); }

System serviceSystem() {
    return {.entry = serviceEntry(),
            .words = serviceTexts(),
            .plan = planService,
            .accepts = {&ServiceJob::kForm},
            .family = "service",
            .variedParameter = "balancer",
            .variants = serviceVariants,
            .variesByDefault = true,
            .runsOnlyOwnJobs = true,
            .runsContinuously = true,
            .hasPhases = false,
            .fileParameter = "script",
            .savedFormat = kWithContention,
            .checkScenario = checkServiceRun};
}

}  // namespace loom

#include "sim/features/serving/plan/serving_fit.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <numbers>

#include "core/base/portable.h"
#include "core/features/serving/model/serving_formulas.h"
#include "core/features/serving/system/serving_history.h"
#include "core/features/serving/system/serving_plan.h"
#include "core/systems/system_figures.h"
#include "sim/features/planning/subject/calibrate/least_squares.h"
#include "sim/session/session.h"

namespace loom {

namespace {

// Single requests depend on the step that they happen to meet, so the fit compares the means of consecutive groups.
constexpr std::size_t kFittedGroups = 10, kFewestFittedRequests = 3;
// The first token reacts several times as strongly to an error as the others do.
constexpr ServingLatencies kLatencyWeights{0.25, 1, 1};
// A larger relative error counts in proportion instead of squared, so a stall of the engine does not pull the fit far.
constexpr double kOutlierError = 0.03;
// A constant that the benchmark says little about stays near its default, by a penalty of this weight (ridge regression).
constexpr double kRidgeWeight = 0.05;
// A latency whose error grows by more than the first number gets the second times its weight, and the fit is repeated.
constexpr double kToleratedWorsening = 0.01, kReweighting = 3;
constexpr int kMaxRefits = 3;
// Assumed: the least error of a step at another load, with and without held-out requests.
constexpr double kLeastFittedError = 1.04, kLeastUnjudgedError = 1.1;
// Assumed: a load within the first factor of the benchmark's has the fit's error, and one beyond the second the unfitted range.
// From there to the third, the fitted constants fade.
constexpr double kNearLoad = 2, kFarLoad = 4, kUnrelatedLoad = 8;
// Up to this batch, a benchmark cannot tell a fixed cost from a slow memory.
constexpr double kLightBatch = 8;

ServingFit::Conditions servingConditionsOf(const ServingPlan& plan) {
    double prompts = 0, outputs = 0;
    for (const ServingRequest& request : plan.job->requests) {
        prompts += request.promptTokens;
        outputs += request.outputTokens;
    }
    const auto count = static_cast<double>(plan.job->requests.size());
    const ReplicaSetup& setup = plan.setup;
    return {.gpu = setup.step.roofline ? setup.step.roofline->cluster.gpu.name : "",
            .tensor = setup.tensor,
            .gpus = setup.gpus(),
            .batch = std::fmax(1, estimateServing(setup, *plan.job, plan.replicas.size() - plan.settings.prefillReplicas).batch),
            .promptTokens = prompts / count,
            .requestTokens = (prompts + outputs) / count};
}

double distanceOfLoads(const ServingFit::Conditions& now, const ServingFit::Conditions& then) {
    double distance = 1;
    for (const double ratio :
         {now.batch / then.batch, now.promptTokens / then.promptTokens, now.requestTokens / then.requestTokens})
        distance = std::max({distance, ratio, 1 / ratio});
    return distance;
}

// A summary does not say how lengths varied. Users with equal ones keep in step, which can triple the time to their first token.
bool mayKeepInStep(const ServingJob& job) { return job.engine.hasOnlyMeans && job.concurrency > 1; }

// Moves up to a ninth of each output to the next request, like lengths that are uniform from 0.8 of the longest.
ScenarioPtr withVariedOutputs(const Scenario& scenario) {
    const auto plan = std::make_shared<ServingPlan>(static_cast<const ServingPlan&>(*scenario.system));
    const auto job = std::make_shared<ServingJob>(*plan->job);
    for (std::size_t i = 1; i < job->requests.size(); i += 2) {
        const double share = std::fmod(static_cast<double>(i) * std::numbers::phi, 1) / 9;
        const auto moved = static_cast<std::uint32_t>(share * job->requests[i - 1].outputTokens);
        job->requests[i - 1].outputTokens -= moved;
        job->requests[i].outputTokens += moved;
    }
    plan->job = job;
    const auto varied = std::make_shared<Scenario>(scenario);
    varied->system = plan;
    return varied;
}

// Its value is start * exp(withStep * point[0] + freedom * point[own]); point[0] slows all parts of a step together.
struct FreeConstant {
    const char* name;
    double given, start, withStep, freedom, least = 0, most = 3600;
    double lightFreedom = 8;  // replaces `freedom` for a light load on a roofline
};

std::vector<FreeConstant> freeConstantsOf(const ServingPlan& plan, const ServingLatencies& recorded, bool trustsFirstToken) {
    const StepTime& step = plan.setup.step;
    std::vector<FreeConstant> constants;
    const auto addTime = [&](const char* name, double given, double guess, double withStep, double freedom) {
        constants.push_back({name, given, given > 0 ? given : guess, withStep, freedom});
    };
    const double alone = std::max(1e-6, step.seconds({.decodes = 1, .prefills = 1, .prefillTokens = 1}));
    if (step.roofline) {
        const Gpu& gpu = step.roofline->cluster.gpu;
        const auto addEfficiency = [&](const char* name, double value, double freedom, double lightFreedom) {
            constants.push_back({name, value, value, -1, freedom, 1e-3, 2, lightFreedom});
        };
        // The means of a heavy load say little about the costs that a lone request has.
        const bool hasOnlyMeans = plan.job->engine.hasOnlyMeans;
        const double ofPrefill = trustsFirstToken ? 1 : 0.1;
        addEfficiency("computeEfficiency", gpu.computeEfficiency, ofPrefill, ofPrefill);
        addEfficiency("memoryEfficiency", gpu.memoryEfficiency, hasOnlyMeans ? 0.25 : 1, 0.25);
        addEfficiency("cacheEfficiency", step.roofline->cacheEfficiency, 1, 0.25);
        addTime("stepOverhead", step.linear.base, alone / 100, 1, hasOnlyMeans ? 0.25 : 4);
        const double launches = step.roofline->costs.launches;
        constants.push_back({"launchOverhead", launches, launches, 1, ofPrefill, 0, 3600, ofPrefill});
    } else {
        addTime("stepTime", step.linear.base, alone / 2, 1, 8);
        addTime("prefillTokenTime", step.linear.prefillToken, alone / 100, 1, 8);
        if (plan.hasTokens()) addTime("decodeTokenTime", step.linear.decodeToken, alone / 10, 1, 8);
        if (plan.hasTokens()) addTime("contextTokenTime", step.linear.contextToken, alone / 1e5, 1, 8);
    }
    addTime("requestOverhead", plan.setup.requestOverhead, std::min(0.01, (recorded[0] > 0 ? recorded[0] : recorded[2]) / 10), 0,
            8);
    return constants;
}

class ServingFitter {
public:
    // The plan is the scenario's, and its job has recorded latencies. Both must outlive the fitter.
    ServingFitter(const Scenario& scenario, const ServingPlan& plan, std::size_t fitted, const Progress& progress)
        : scenario_(scenario), plan_(plan), job_(*plan.job), fitted_(fitted), progress_(progress) {
        for (const ServingRequest& request : job_.requests) meanOutput_ += request.outputTokens;
        meanOutput_ /= static_cast<double>(job_.requests.size());
        for (std::size_t i = 0; i < job_.requests.size(); ++i)
            recorded_.push_back(latenciesOf(job_.recorded[i].firstToken, job_.recorded[i].endToEnd, i));
        isLight_ = plan.setup.step.roofline && servingConditionsOf(plan).batch <= kLightBatch;
    }

    [[nodiscard]] Result<ServingFit> fit() {
        const Result<Table> before = simulateUnfitted();
        if (!before) return before.error();
        const ServingLatencies real = meanOf(recorded_, 0, fitted_), unfitted = meanOf(*before, 0, fitted_);
        // Users in step explain a late first token, but not one that comes sooner than it does for users out of step.
        constants_ = freeConstantsOf(plan_, real, !mayKeepInStep(job_) || (variesOutputs_ && real[0] < unfitted[0]));
        // The common factor goes first, since a queue that should not be there hides all finer differences.
        const Residuals residuals = [this](const std::vector<double>& at) { return residualsAt(at); };
        Result<std::vector<double>> point = minimiseSquares(residuals, {0.0});
        if (!point) return point.error();
        const double slowdown = portableExp(point->front());
        // A wrong fixed cost matters less as the batch grows, and a wrong efficiency more. So a light load blames the overheads.
        if (isLight_) {
            for (FreeConstant& each : constants_) {
                each.withStep = 0;
                each.freedom = each.lightFreedom;
            }
        }
        point->resize(1 + constants_.size());
        Result<Table> after = before;
        for (int refits = 0; refits == 0 || (refits <= kMaxRefits && reweighWorsened(unfitted, *after)); ++refits) {
            point = minimiseSquares(residuals, *point);
            after = point ? simulateWith(constantsAt(*point).system) : point.error();
            if (!after) return after.error();
        }

        ServingFit result = constantsAt(*point);
        result.slowdown = slowdown;
        const auto part = [&](std::size_t first, std::size_t end) {
            return ServingFit::Part{end - first, meanOf(recorded_, first, end), meanOf(*before, first, end),
                                    meanOf(*after, first, end)};
        };
        result.fitted = part(0, fitted_);
        result.heldOut = part(fitted_, recorded_.size());
        result.all = part(0, recorded_.size());
        return result;
    }

private:
    using Table = std::vector<ServingLatencies>;  // by request

    // A mean latency belongs to the mean output, whichever request holds it.
    [[nodiscard]] ServingLatencies latenciesOf(double firstToken, double endToEnd, std::size_t request) const {
        const double gaps = (job_.engine.hasOnlyMeans ? meanOutput_ : job_.requests[request].outputTokens) - 1;
        return {firstToken, firstToken > 0 && endToEnd > firstToken && gaps > 0 ? (endToEnd - firstToken) / gaps : 0, endToEnd};
    }

    // Each mean is over the requests for which that latency was recorded.
    [[nodiscard]] ServingLatencies meanOf(const Table& table, std::size_t first, std::size_t end) const {
        ServingLatencies means{};
        for (std::size_t metric = 0; metric < means.size(); ++metric) {
            double count = 0;
            for (std::size_t i = first; i < end; ++i)
                if (recorded_[i][metric] > 0) means[metric] += (table[i][metric] - means[metric]) / ++count;
        }
        return means;
    }

    // Keeps one latency from being fitted at the cost of another. Returns whether a weight has changed.
    bool reweighWorsened(const ServingLatencies& unfitted, const Table& after) {
        const ServingLatencies real = meanOf(recorded_, 0, fitted_), fitted = meanOf(after, 0, fitted_), old = weights_;
        for (std::size_t metric = 0; metric < real.size(); ++metric)
            if (std::abs(fitted[metric] - real[metric]) >
                std::abs(unfitted[metric] - real[metric]) + kToleratedWorsening * real[metric])
                weights_[metric] *= kReweighting;
        return weights_ != old;
    }

    // Coordinates that the point lacks are 0.
    [[nodiscard]] ServingFit constantsAt(std::vector<double> point) const {
        point.resize(1 + constants_.size());
        ServingFit result{.system = *scenario_.file.system};
        for (std::size_t i = 0; i < constants_.size(); ++i) {
            const FreeConstant& each = constants_[i];
            const double value = each.start * portableExp(each.withStep * point[0] + each.freedom * point[i + 1]);
            const std::string text = formatNumber(std::clamp(value, each.least, each.most), 4);
            result.system.set(each.name, text);
            result.constants.push_back({each.name, each.given, *parseQuantity(text, Dimension::number)});
        }
        return result;
    }

    [[nodiscard]] Result<Table> simulateWith(const Spec& system) const {
        ScenarioFile file = scenario_.file;
        file.system = system;
        Result<ScenarioPtr> scenario = resolveScenario(std::move(file), scenario_);
        if (!scenario) return scenario.error();
        if (variesOutputs_) *scenario = withVariedOutputs(**scenario);
        RunControl control;
        control.progress.isPartOf(progress_);
        const Result<RunPtr> run = simulate(*scenario, control);
        if (progress_.cancelled()) return failure("cancelled");
        if (!run) return run.error();
        const SystemTotals totals = systemTotals(*(*scenario)->system, *(*run)->trace);
        Table table;
        for (const RequestLife& life : static_cast<const ServingHistory&>(*totals.own).requests) {
            if (!life.isCompleted())
                return failure(
                    "request %1 of the benchmark is not completed in the simulation; state the GPUs and settings with which it "
                    "ran",
                    {table.size() + 1});
            table.push_back(
                latenciesOf(std::min(life.firstToken, life.end) - life.arrival, life.end - life.arrival, table.size()));
        }
        return table;
    }

    // It also decides whether outputs vary, by which reading leaves less to fit.
    [[nodiscard]] Result<Table> simulateUnfitted() {
        Result<Table> equal = simulateWith(*scenario_.file.system);
        const ServingLatencies real = meanOf(recorded_, 0, fitted_);
        if (!equal || !mayKeepInStep(job_) || real[1] == 0) return equal;
        const auto errorOf = [&](const Table& table) {
            const ServingLatencies ours = meanOf(table, 0, fitted_);
            return kLatencyWeights[0] * std::abs(portableLog(ours[0] / real[0])) + std::abs(portableLog(ours[1] / real[1]));
        };
        variesOutputs_ = true;
        const Result<Table> varied = simulateWith(*scenario_.file.system);
        variesOutputs_ = varied && errorOf(*varied) < errorOf(*equal);
        return variesOutputs_ ? varied : equal;
    }

    [[nodiscard]] Result<std::vector<double>> residualsAt(const std::vector<double>& point) const {
        const Result<Table> simulated = simulateWith(constantsAt(point).system);
        if (!simulated) return simulated.error();
        std::vector<double> residuals;
        const std::size_t groups = job_.engine.hasOnlyMeans ? 1 : std::min(kFittedGroups, fitted_);
        for (std::size_t group = 0; group < groups; ++group) {
            const std::size_t first = group * fitted_ / groups, end = (group + 1) * fitted_ / groups;
            const ServingLatencies real = meanOf(recorded_, first, end), ours = meanOf(*simulated, first, end);
            for (std::size_t metric = 0; metric < real.size(); ++metric) {
                const double error = ours[metric] > 0 ? weights_[metric] * portableLog(ours[metric] / real[metric]) : 0;
                const double excess = error / kOutlierError;
                residuals.push_back(error / std::sqrt(static_cast<double>(groups) * std::sqrt(1 + excess * excess)));
            }
        }
        for (std::size_t i = 1; i < point.size(); ++i) residuals.push_back(kRidgeWeight * point[i]);
        return residuals;
    }

    const Scenario& scenario_;
    const ServingPlan& plan_;
    const ServingJob& job_;
    std::size_t fitted_;
    const Progress& progress_;
    double meanOutput_ = 0;
    bool isLight_ = false, variesOutputs_ = false;
    Table recorded_;
    ServingLatencies weights_ = kLatencyWeights;
    std::vector<FreeConstant> constants_;
};

// The largest weighted error of the latencies, as a factor.
double errorFactorOf(const ServingLatencies& simulated, const ServingLatencies& recorded) {
    double error = 0;
    for (std::size_t metric = 0; metric < simulated.size(); ++metric)
        if (simulated[metric] > 0)
            error = std::max(error, kLatencyWeights[metric] * std::abs(portableLog(simulated[metric] / recorded[metric])));
    return portableExp(error);
}

// Sets the error of a step, and takes back a fit that predicts the held-out requests worse than the given constants do.
void judgeServingFit(ServingFit& fit, const Spec& given) {
    const bool isJudged = fit.heldOut.requests > 0;
    const ServingFit::Part& part = isJudged ? fit.heldOut : fit.fitted;
    fit.isRejected = errorFactorOf(part.after, part.recorded) > errorFactorOf(part.before, part.recorded);
    if (fit.isRejected) {
        fit.system = given;
        fit.slowdown = 1;
        for (ServingFit::Constant& each : fit.constants) each.value = each.before;
        for (ServingFit::Part* each : {&fit.fitted, &fit.heldOut, &fit.all}) each->after = each->before;
    }
    fit.speedError = std::max(isJudged ? kLeastFittedError : kLeastUnjudgedError, errorFactorOf(part.after, part.recorded));
}

}  // namespace

Result<ServingFit> fitServing(const ScenarioFile& benchmark, double share, const Progress& progress) {
    const Result<ScenarioPtr> scenario = resolveScenario(benchmark);
    if (!scenario) return scenario.error();
    const ServingPlan* plan = servingPlanIn(**scenario);
    if (plan == nullptr || plan->job->recorded.empty())
        return failure(
            "a fit needs requests with their measured latencies, such as a result of 'vllm bench serve', at their own rate");
    const ServingJob& job = *plan->job;
    const std::size_t count = job.requests.size();
    const std::size_t fitted =
        job.engine.hasOnlyMeans ? count : static_cast<std::size_t>(std::llround(share * static_cast<double>(count)));
    if (!job.engine.hasOnlyMeans && (fitted < kFewestFittedRequests || fitted >= count))
        return failure("a fit needs at least %1 requests and one more to hold out, but its share is %2 of %3",
                       {kFewestFittedRequests, fitted, count});
    Result<ServingFit> fit = ServingFitter(**scenario, *plan, fitted, progress).fit();
    if (!fit) return fit;
    judgeServingFit(*fit, *(*scenario)->file.system);
    ScenarioFile file = benchmark;
    file.system = fit->system;
    const Result<ScenarioPtr> calibrated = resolveScenario(std::move(file), **scenario);
    if (!calibrated) return calibrated.error();
    fit->conditions = servingConditionsOf(static_cast<const ServingPlan&>(*(*calibrated)->system));
    // A stated step has no defaults to return to. What the roofline's usual error cannot explain is taken to hold everywhere.
    if (!plan->setup.step.roofline) return fit;
    const StepRange usual = stepRangeOf(plan->setup.step);
    const double explained = std::clamp(fit->slowdown, usual.fastest, usual.slowest);
    fit->leastWeight = explained == fit->slowdown ? 0 : 1 - portableLog(explained) / portableLog(fit->slowdown);
    return fit;
}

double weightOfServingFit(const ServingPlan& fleet, const ServingFit& fit) {
    const double distance = distanceOfLoads(servingConditionsOf(fleet), fit.conditions);
    return std::clamp((kUnrelatedLoad - distance) / (kUnrelatedLoad - kFarLoad), fit.leastWeight, 1.0);
}

StepRange servingRangeOf(const ServingPlan& fleet, const ServingFit* fit) {
    StepRange unfitted = stepRangeOf(fleet.setup.step);
    if (fit == nullptr) return unfitted;
    const ServingFit::Conditions &then = fit->conditions, now = servingConditionsOf(fleet);
    const auto widenedBy = [&](double share, const Message& reason) {
        const double slowest = fit->speedError, fastest = 1 / slowest;
        return stepRangeBetween(std::lerp(fastest, std::min(fastest, unfitted.fastest), share),
                                std::lerp(slowest, std::max(slowest, unfitted.slowest), share), reason);
    };
    if (now.gpu == then.gpu && (now.tensor != then.tensor || now.gpus != then.gpus))
        return widenedBy(1, Message("Your benchmark ran on another split, so the plan applies %1 of its calibration to a step.",
                                    {percentOf(fit->leastWeight)}));
    if (fit->weight < 1)
        return widenedBy(1, Message("Your benchmark had a mean batch of %1, prompts of %2 tokens and outputs of %3. That is far "
                                    "from this load, so the plan applies %4 of its calibration. Measure nearer to this load.",
                                    {std::lround(then.batch), std::lround(then.promptTokens),
                                     std::lround(then.requestTokens - then.promptTokens), percentOf(fit->weight)}));
    if (now.gpu != then.gpu)
        return widenedBy(1, Message("Your benchmark ran on another GPU or split, so it does not narrow this range."));
    const double distance = distanceOfLoads(now, then);
    if (distance <= kNearLoad) return widenedBy(0, Message("This is the error that remains after the fit to your benchmark."));
    return widenedBy(
        std::min(1.0, (distance - kNearLoad) / (kFarLoad - kNearLoad)),
        Message("Your benchmark had a mean batch of %1, prompts of %2 tokens and outputs of %3, and this load has %4, %5 and %6. "
                "A benchmark nearer to it would narrow the range.",
                {std::lround(then.batch), std::lround(then.promptTokens), std::lround(then.requestTokens - then.promptTokens),
                 std::lround(now.batch), std::lround(now.promptTokens), std::lround(now.requestTokens - now.promptTokens)}));
}

}  // namespace loom

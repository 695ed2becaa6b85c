#include "sim/features/serving/plan/sizing_question.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/serving/system/serving_plan.h"
#include "core/features/serving/workload/served_model.h"
#include "core/scenario/own_system.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/serving/plan/load_curve.h"
#include "sim/features/serving/plan/serving_fit.h"
#include "sim/features/serving/plan/serving_goal.h"
#include "sim/features/studies/sweep/unused_settings.h"

namespace loom {

namespace {

using ArgumentNames = std::initializer_list<std::string_view>;

bool statesAnyOf(const Spec& spec, ArgumentNames names) {
    return ranges::any_of(names, [&](std::string_view name) { return spec.find(name) != nullptr; });
}

void dropArgumentsOf(Spec& spec, ArgumentNames names) {
    for (const std::string_view name : names)
        ranges::erase_if(spec.arguments, [&](const auto& argument) { return sameParameter(argument.first, name); });
}

// The scenario on more GPUs than a replica needs, with room for any model.
Result<ScenarioPtr> resolvedWithRoom(ScenarioFile file) {
    Spec& platform = std::get<Spec>(file.platform);
    platform.set("servers", "128");
    platform.set("memory", "0");
    Result<ScenarioPtr> scenario = resolveScenario(std::move(file));
    return scenario || !scenario.error().file.empty() ? scenario : failure(scenario.error().message());
}

class SizingQuestionReader {
public:
    SizingQuestionReader(const PlanKeys& keys, const ScenarioFile& file, const Progress& progress, double fitShare)
        : keys_(keys), given_(file), file_(file), progress_(progress), fitShare_(fitShare) {}

    Result<SizingQuestion> read() {
        using Reader = SizingQuestionReader;
        for (const auto part : {&Reader::readFleet, &Reader::readGpus, &Reader::readRequests, &Reader::fitBenchmark,
                                &Reader::readAxes, &Reader::readGoals, &Reader::readOffers})
            if (const Status status = (this->*part)(); !status) return status.error();
        return std::move(question_);
    }

private:
    [[nodiscard]] std::string text(const char* key) const { return keys_.contains(key) ? keys_.at(key) : std::string(); }
    [[nodiscard]] const ServingPlan& serving() const { return *servingPlanIn(*scenario_); }
    [[nodiscard]] Spec& platform() { return std::get<Spec>(file_.platform); }
    [[nodiscard]] Spec& workload() { return std::get<Spec>(file_.workload); }

    Status resolve() {
        const Result<ScenarioPtr> scenario = resolvedWithRoom(file_);
        if (!scenario) return scenario.error();
        scenario_ = *scenario;
        question_.job = serving().job;
        return Done{};
    }

    Status readFleet() {
        if (file_.platform == ScenarioFile{}.platform) file_.platform = Spec{kGpuClusterName, {}};
        if (!file_.system || !std::holds_alternative<Spec>(file_.platform) || !sameWord(platform().name, kGpuClusterName))
            return failure(
                "a model server is planned under the system serving on the platform gpu-cluster, such as gpu-cluster[gpu=l4]");
        dropArgumentsOf(platform(), {"servers", "gpus", "ports"});
        dropArgumentsOf(*file_.system, {"replicas"});
        question_.hasDataSheet = statesAnyOf(platform(), {"speed", "speed8", "memory", "memoryBandwidth"});
        if (file_.autoscaling.rule)
            question_.warnings.push_back(Message("the plan leaves out the autoscaler and finds a fixed number of replicas"));
        file_.autoscaling = {};
        file_.plan.clear();
        return Done{};
    }

    Status readGpus() {
        if (text("gpus").empty()) return Done{};
        const double gpus = settingNumber(text("gpus"));
        if (!(gpus >= 1 && gpus <= kMaxPlannedGpus) || gpus != std::floor(gpus))
            return failureAt("gpus", "give a whole number of GPUs from 1 to %1", {kMaxPlannedGpus});
        if (statesAnyOf(workload(), {"list", "load"}))
            return failureAt("gpus", "the plan varies the load itself, so the workload cannot have 'list' or 'load'");
        question_.gpus = static_cast<std::uint32_t>(gpus);
        return Done{};
    }

    [[nodiscard]] bool hasGoal(bool onEnd) const {
        return ranges::any_of(splitAtSemicolons(text("goals")), [&](const std::string& each) {
            const Result<PlanGoal> goal = parseServingGoal(each, true);
            return goal && goal->measure.isEnd() == onEnd;
        });
    }

    // Requests must last much longer than one of them takes. Unless the user has counted or recorded them at this rate, they
    // must also be enough for a 99th percentile. A job with an end stays as it is, and more requests would dilute failures.
    void lengthenRequests() {
        constexpr double kLeastRequests = 2000, kLeastSeconds = 60, kSecondsPerOutputToken = 0.25;
        const ServingJob& job = *question_.job;
        const double rate = workloadRate(), size = static_cast<double>(job.requests.size());
        double output = 0;
        for (const ServingRequest& request : job.requests) output += request.outputTokens / size;
        const bool isSample = statesAnyOf(workload(), {"count", "duration", "requests", "list"});
        const bool setsRate =
            question_.gpus > 0 || statesAnyOf(workload(), {"rate", "load"}) || !statesAnyOf(workload(), {"requests"});
        question_.sampleSize = isSample ? job.requests.size() : 0;
        question_.leastSeconds = std::max(kLeastSeconds, kSecondsPerOutputToken * output);
        question_.leastRequests = setsRate && !statesAnyOf(workload(), {"count", "duration"}) ? kLeastRequests : 0;
        if (statesAnyOf(workload(), {"minCount"})) question_.leastRequests = std::max(question_.leastRequests, size);
        if (question_.gpus > 0) {
            question_.isSteady = job.concurrency == 0;
            if (statesAnyOf(workload(), {"rate", "concurrency"}))
                question_.statedLoad = job.concurrency > 0 ? job.concurrency : rate;
            return;
        }
        if ((rate > 0) == (job.concurrency > 0) || statesAnyOf(workload(), {"list"})) return;
        if (isSample && (!text("deadline").empty() || hasGoal(true))) {
            question_.isSteady = rate > 0 && statesAnyOf(workload(), {"rate", "load"}) && hasGoal(false);
            return;
        }
        const std::uint32_t count = question_.requestsFor(rate > 0 ? rate : job.concurrency);
        question_.isSteady = rate > 0 && (setsRate || count > size);
        if (count > size && (!isSample || file_.failures.empty()))
            workload().set(isSample ? "minCount" : "count", std::to_string(count));
    }

    Status keepBusiestWindow() {
        if (!isLongTrace(*question_.job) || !statesAnyOf(workload(), {"requests"}) || !file_.failures.empty() || hasGoal(true) ||
            statesAnyOf(workload(), {"count", "duration", "from", "list", "minCount"}) || !text("deadline").empty())
            return Done{};
        // A window is in the times of the file, and a stated rate is the mean of all of it.
        const Spec stated = workload();
        const double rate = offeredRateOf(*question_.job);
        dropArgumentsOf(workload(), {"rate", "load"});
        if (Status read = workload() == stated ? Done{} : resolve(); !read) return read;
        const double load = rate / offeredRateOf(*question_.job);
        const std::optional<TraceWindow> window = busiestWindowOf(*question_.job);
        if (!window || question_.gpus > 0) workload() = stated;
        if (!window) return resolve();
        if (load != 1 && question_.gpus == 0) workload().set("load", settingText(load));
        workload().set("from", settingText(window->from));
        workload().set("duration", settingText(window->length));
        question_.window = window;
        return resolve();
    }

    // Few drawn requests do not show their rate.
    [[nodiscard]] double workloadRate() {
        const std::string* stated = statesAnyOf(workload(), {"load"}) ? nullptr : workload().find("rate");
        return stated != nullptr && settingNumber(*stated) > 0 ? settingNumber(*stated) : offeredRateOf(*question_.job);
    }

    Status readRequests() {
        // A recorded limit on concurrency would throttle the rate that is asked for.
        if (statesAnyOf(workload(), {"rate"}) && statesAnyOf(workload(), {"requests"}) &&
            !statesAnyOf(workload(), {"concurrency"}))
            workload().set("concurrency", "0");
        if (Status read = resolve(); !read) return read;
        // A benchmark or the path of a checkpoint names the model that is to be served; a gateway's alias does not.
        if (const RecordedEngine& engine = question_.job->engine;
            !engine.model.empty() && !namesKnownModel(engine.model) && !statesAnyOf(workload(), {"model"}) && !isMeasured() &&
            (engine.hasOnlyMeans || engine.model.find('/') != std::string::npos))
            return failure("the shape of '%1' is not known, so its GPUs cannot be planned; give its config.json as the model",
                           {engine.model});
        // Users who all start at once would decide the percentiles by that one burst.
        if (question_.job->concurrency > 0 && (question_.gpus > 0 || workloadRate() == 0) && !statesAnyOf(workload(), {"list"}) &&
            !statesAnyOf(*file_.system, {"warmUp"}))
            file_.system->set("warmUp", "2");
        if (Status kept = keepBusiestWindow(); !kept) return kept;
        const Spec sample = workload();
        lengthenRequests();
        if (Status read = workload() == sample ? Done{} : resolve(); !read) return read;
        for (const Message& warning : scenario_->warnings) question_.warnings.push_back(warning);
        return Done{};
    }

    // A measured step or cache holds only for one kind of replica.
    [[nodiscard]] bool isMeasured() const {
        return statesAnyOf(*file_.system,
                           {"stepTime", "prefillTokenTime", "decodeTokenTime", "contextTokenTime", "numGpuBlocks"});
    }

    Status readAxes() {
        constexpr double kWeightsBeyondOneServer = 400e9;  // B
        std::vector<std::string> axes, paths;
        for (const std::string& each : splitAtSemicolons(text("vary"))) {
            Result<Axis> axis = parsePlanAxis(each);
            if (!axis) return failureAt("vary", axis.error().message());
            std::string& path = axis->path;
            if (path == "gpu") path = "platform.gpu";
            if (path == "tensor") path = kSizingTensorPath;
            if (path.find('.') == std::string::npos) path.insert(0, path == "quantization" ? "workload." : "system.");
            if (path.starts_with("system.") ? path == "system.replicas"
                                            : path != "platform.gpu" && path != "workload.quantization")
                return failureAt("vary",
                                 "the plan finds the number of replicas itself, and can vary gpu, tensor, quantization and the "
                                 "system's other parameters");
            if (path == "workload.quantization" && question_.fit != nullptr)
                return failureAt("vary", "a benchmark holds for one quantization only");
            paths.push_back(path);
            axes.push_back(axisText(path, axis->values));
        }
        const auto* model = std::get_if<LanguageModel>(&question_.job->model);
        const bool isOpen = model != nullptr && !isMeasured();
        if (ranges::count(paths, kSizingTensorPath) == 0)
            axes.push_back(axisText(kSizingTensorPath, {!isOpen || statesAnyOf(*file_.system, {"tensorParallelSize"})
                                                            ? std::to_string(serving().setup.tensor)
                                                        : model->weightBytes() > kWeightsBeyondOneServer ? "4,8,16,32"
                                                                                                         : "1,2,4,8"}));
        if (isOpen && model->shape.experts > 1 && ranges::count(paths, kSizingExpertPath) == 0 &&
            !statesAnyOf(*file_.system, {"enableExpertParallel"}))
            axes.push_back(axisText(kSizingExpertPath, {"false", "true"}));
        if (isOpen) {
            const std::string path = model->shape.experts > 1 ? kSizingDataPath : kSizingTensorPath;
            if (ranges::count(paths, path) == 0 && !statesAnyOf(*file_.system, {path.substr(path.find('.') + 1)}))
                question_.widenedPath = path;
        }
        PlanKeys terms{{"vary", joinTexts(axes, ";")}, {"nights", "3"}};
        for (const char* key : {"share", "nights", "deadline"})
            if (keys_.contains(key)) terms[key] = text(key);
        Result<PlanQuestion> plan = planQuestionOf(terms, servingSubjectOf(file_, scenario_), &progress_);
        if (!plan) return plan.error();
        question_.plan = std::move(*plan);
        question_.plan.observed = loadCurveMeasures();
        dropWarningsOfUsedSettings();
        return Done{};
    }

    void dropWarningsOfUsedSettings() {
        const PlanQuestion& plan = question_.plan;
        const Messages kept =
            withoutUsedSettings(scenario_->warnings, plan.cellCount(), [&](std::size_t cell) -> Result<ScenarioPtr> {
                Result<ScenarioFile> file = scenarioOfRun(*plan.subject, plan.varied(cell), 0);
                if (!file) return file.error();
                return std::holds_alternative<Spec>(file->platform) ? resolvedWithRoom(std::move(*file)) : scenario_;
            });
        for (const Message& warning : scenario_->warnings)
            if (ranges::count(kept, warning) == 0) std::erase(question_.warnings, warning);
    }

    Status readGoals() {
        constexpr double kUsualLatencyGoal = 0.1;  // s, for a model without tokens
        std::vector<PlanGoal>& goals = question_.plan.goals;
        if (text("deadline").empty()) goals.clear();
        for (const std::string& each : splitAtSemicolons(text("goals"))) {
            const Result<PlanGoal> goal = parseServingGoal(each, serving().hasTokens());
            if (!goal) return failureAt("goals", "'%1': %2", {each.substr(0, 200), goal.error().cause});
            goals.push_back(*goal);
        }
        for (const PlanGoal& goal : goals)
            if (question_.gpus > 0 && (goal.measure.isEnd() || goal.measure.unit == MeasureUnit::perSecond))
                return failureAt("gpus", "the highest load is found for goals on latency, not for a deadline or a throughput");
        const ServingSettings& own = serving().settings;
        if (goals.empty())
            for (const auto& [name, limit] : {std::pair("system.p99Ttft", own.ttftGoal),
                                              {"system.p99Tpot", own.tpotGoal},
                                              {"system.p99Latency", own.latencyGoal}})
                if (std::isfinite(limit)) goals.push_back({{name, MeasureUnit::seconds}, GoalRelation::below, limit});
        // Answers of one token have no time between tokens.
        if (std::ranges::max(question_.job->requests, {}, &ServingRequest::outputTokens).outputTokens == 1)
            ranges::erase_if(goals, [](const PlanGoal& goal) {
                return goal.measure.name.ends_with("Tpot") || goal.measure.name.ends_with("Itl");
            });
        if (goals.empty()) goals.push_back({{"system.p99Latency", MeasureUnit::seconds}, GoalRelation::below, kUsualLatencyGoal});
        // Latencies are those of the answered requests, so losing the others must not pay.
        const auto countsFailures = [](const PlanGoal& goal) {
            return goal.measure.name == kFailedRequestsMeasure || goal.measure.name == kSloAttainmentMeasure;
        };
        if (!file_.failures.empty() && ranges::none_of(goals, countsFailures))
            goals.push_back({{kFailedRequestsMeasure, MeasureUnit::count}, GoalRelation::atMost, 0});
        return Done{};
    }

    // The fit would take the difference between two models for the speed of the engine.
    [[nodiscard]] Status checkRecordedModel(const ServingJob& recorded) const {
        const auto* model = std::get_if<LanguageModel>(&question_.job->model);
        if (model == nullptr || (mayBeCalled(*model, recorded.engine.model) &&
                                 model->weightBytes() == std::get<LanguageModel>(recorded.model).weightBytes()))
            return Done{};
        return failureAt(
            "benchmark",
            "the benchmark measured '%1', but the plan is for %2 with %3 of weights; give the same model and quantisation",
            {recorded.engine.model, question_.job->name, bytesText(model->weightBytes())});
    }

    // The planned replicas keep the recorded options that hold on any GPU and split.
    Status adoptRecordedEngine(const Scenario& measured) {
        const ServingPlan& plan = *servingPlanIn(measured);
        const Spec& recorded = plan.job->engine.settings;
        for (const Message& warning : measured.job->warnings)
            if (ranges::count(question_.warnings, warning) == 0)
                question_.warnings.push_back(Message("the benchmark: %1", {warning}));
        if (plan.setup.step.roofline && !statesAnyOf(recorded, {"tensorParallelSize"}) &&
            !statesAnyOf(*file_.system, {"tensorParallelSize"}))
            question_.warnings.push_back(
                Message("the benchmark does not state its tensorParallelSize, so %1 is assumed%hint{; --system gives another}",
                        {plan.setup.tensor}));
        for (const char* name : {"maxNumSeqs", "maxNumBatchedTokens", "enableChunkedPrefill", "enablePrefixCaching",
                                 "gpuMemoryUtilization", "kvCacheDtype", "maxCudagraphCaptureSize"})
            if (statesAnyOf(recorded, {name}) && !statesAnyOf(*file_.system, {name}))
                file_.system->set(name, *recorded.find(name));
        return resolve();
    }

    Status fitBenchmark() {
        if (text("benchmark").empty()) return Done{};
        ScenarioFile benchmark = file_;
        benchmark.failures = {};
        Spec& requests = std::get<Spec>(benchmark.workload);
        dropArgumentsOf(requests, {"rate", "count", "duration", "concurrency", "load", "burstiness", "swing", "period", "from",
                                   "prefix", "prefixes", "list", "prompt", "output", "lengths", "spread", "minCount"});
        if (const std::string* log = requests.find("requests"); log != nullptr && *log != text("benchmark"))
            dropArgumentsOf(requests, {"only"});
        requests.set("requests", text("benchmark"));
        const Result<ScenarioPtr> read = resolvedWithRoom(benchmark);
        if (!read) return failureAt("benchmark", read.error().message());
        if (Status same = checkRecordedModel(*servingPlanIn(**read)->job); !same) return same;
        Spec& cluster = std::get<Spec>(benchmark.platform);
        if (const std::string& gpu = servingPlanIn(**read)->job->engine.gpu; !gpu.empty() && !question_.hasDataSheet)
            cluster.set("gpu", gpu);
        // Unless the scenario replays the benchmark, its replicas are not those that were measured.
        const std::string *own = workload().find("requests"), *replicas = given_.system->find("replicas");
        const bool isReplayed = own != nullptr && *own == text("benchmark") && replicas != nullptr;
        benchmark.system->set("replicas", isReplayed ? *replicas : "1");
        if (!isReplayed) dropArgumentsOf(*benchmark.system, {"prefillReplicas"});
        cluster.set("servers",
                    std::to_string(std::max<std::size_t>(4, isReplayed ? std::lround(2 * settingNumber(*replicas)) : 0)));
        const Result<ScenarioPtr> measured = resolveScenario(benchmark, **read);
        Result<ServingFit> fit = measured ? fitServing(benchmark, fitShare_, progress_) : measured.error();
        if (!fit) return failureAt("benchmark", fit.error().message());
        if (cluster.find("gpu") == nullptr && !question_.hasDataSheet && !isMeasured())
            return failureAt("benchmark",
                             "the benchmark does not name its GPU; state it as the platform, such as gpu-cluster[gpu=a100]");
        question_.fit = std::make_shared<const ServingFit>(std::move(*fit));
        question_.fittedGpu = gpuClusterOf(cluster)->gpu.name;
        return adoptRecordedEngine(**measured);
    }

    Status readOffers() {
        std::vector<Axis>& axes = question_.plan.axes;
        std::vector<std::string> gpus;
        const bool isFixed = question_.hasDataSheet || isMeasured();
        if (const auto varied = ranges::find(axes, "platform.gpu", &Axis::path); varied != axes.end()) {
            if (isFixed) return failureAt("vary", "a data sheet or a measured step or cache holds for one GPU only");
            for (const std::string& gpu : varied->values) gpus.push_back(lowerCase(gpu));
            axes.erase(varied);
        } else if (isFixed || platform().find("gpu") != nullptr) {
            gpus = {gpuClusterOf(*scenario_->platform).gpu.name};
            if (splitList(text("gpuPrices")).size() > 1)
                question_.warnings.push_back(
                    Message("the scenario fixes the GPU, so the other prices are not used%hint{; see --vary gpu=a,b}"));
        } else if (question_.fit != nullptr && text("gpuPrices").find('=') == std::string::npos) {
            gpus = {question_.fittedGpu};
        } else if (question_.gpus > 0 && text("gpuPrices").find('=') == std::string::npos) {
            const std::string& recorded = question_.job->engine.gpu;
            gpus = {recorded.empty() ? gpuClusterOf(*scenario_->platform).gpu.name : recorded};
            question_.warnings.push_back(
                Message("the GPUs are taken to be %1%hint{; --vary gpu=NAME names yours}", {gpus.front()}));
        }
        Result<GpuOffers> market = gpuOffersOf(std::move(gpus), keys_, *scenario_);
        if (!market) return market.error();
        question_.market = std::move(*market);
        question_.plan.currency = question_.market.currency;
        return Done{};
    }

    const PlanKeys& keys_;
    const ScenarioFile& given_;
    ScenarioFile file_;
    const Progress& progress_;
    double fitShare_;
    ScenarioPtr scenario_;
    SizingQuestion question_;
};

}  // namespace

bool asksAboutServing(const ScenarioFile& file) {
    const char* own = file.workloads.empty() ? ownSystemOf(file.workload) : nullptr;
    return own != nullptr && own == std::string_view("serving");
}

Result<SizingQuestion> sizingQuestionOf(const PlanKeys& keys, const ScenarioFile& file, const Progress& progress,
                                        double fitShare) {
    if (!asksAboutServing(file)) return failure("the workload is not a model with requests, such as 'llm'");
    return SizingQuestionReader(keys, file, progress, fitShare).read();
}

}  // namespace loom

#include "sim/features/training/plan/training_question.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/features/ranks/gang/gang_settings.h"
#include "core/features/training/model/training_job.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/workload/job_sources.h"
#include "core/systems/system.h"
#include "sim/features/planning/search/search_space.h"
#include "sim/features/training/plan/training_option.h"

namespace loom {

namespace {

constexpr const char* kTrainingSystem = "megatron";
constexpr const char* kGpuOfUsualPrice = "h100";

// The members that stand for a parameter of the system.
constexpr std::pair<const char*, const char*> kAssumedOfStops[]{{"stops", "stops"},     {"save", "checkpointTime"},
                                                                {"restart", "restart"}, {"interval", "checkpointInterval"},
                                                                {"repair", "repair"},   {"spares", "spares"}};

// checkpointEvery=0 asks for no checkpoints at all.
bool savesBySteps(const Spec& system) {
    const std::string* steps = system.find("checkpointEvery");
    if (steps == nullptr) return false;
    const Result<double> count = parseQuantity(*steps, Dimension::number);
    return count && *count > 0;
}

class TrainingQuestionReader {
public:
    TrainingQuestionReader(const PlanKeys& keys, const ScenarioFile& file) : keys_(keys) { question_.file = file; }

    Result<TrainingQuestion> read() {
        using Reader = TrainingQuestionReader;
        for (const auto part : {&Reader::readJob, &Reader::readCluster, &Reader::readSystem, &Reader::readPrice,
                                &Reader::readLimits, &Reader::readGoals, &Reader::settleGpus, &Reader::fitEfficiency})
            if (const Status status = (this->*part)(); !status) return status.error();
        return std::move(question_);
    }

private:
    [[nodiscard]] const std::string* member(const char* key) const {
        const auto found = keys_.find(key);
        return found == keys_.end() ? nullptr : &found->second;
    }

    // Leaves `value` as it is where the member is absent.
    template <class Value>
    Status readPositive(const char* key, Dimension dimension, Value& value) const {
        if (member(key) == nullptr) return Done{};
        const Result<double> read = parseQuantity(*member(key), dimension);
        if (!read) return failureAt(key, read.error().cause);
        if (*read == 0) return failureAt(key, "must be more than 0");
        value = *read;
        return Done{};
    }

    Status readJob() {
        if (!asksAboutTraining(question_.file)) return failure("the workload is not a 'transformer'");
        const Result<SystemJob> job = buildJobOf(question_.file.workload, question_.file.baseFolder, question_.file.seed, {});
        if (!job) return job.error();
        question_.job = **job->get<TrainingJob>();
        question_.warnings = job->warnings;
        const std::string* batch = member("batch");
        if (batch != nullptr && *batch != "exact" && *batch != "rough") return failureAt("batch", "expected 'exact' or 'rough'");
        // A job that is given in tokens does the same work under any batch size.
        question_.job.roughBatch =
            batch != nullptr ? *batch == "rough" : question_.job.roughBatch || (question_.job.tokens && !member("gpus"));
        return Done{};
    }

    Status readCluster() {
        ScenarioFile& file = question_.file;
        const auto isOfGpus = [](const Spec* spec) { return spec != nullptr && sameWord(spec->name, kGpuClusterName); };
        if (file.platform == ScenarioFile{}.platform) file.platform = Spec{kGpuClusterName, {}};
        if (!isOfGpus(std::get_if<Spec>(&file.platform))) {
            const Result<Platform> platform = resolvePlatform(file.platform, file.baseFolder, file.seed);
            if (!platform) return platform.error();
            const Result<Spec> built = parseSpec(platform->description());
            if (!built || !isOfGpus(&*built))
                return failure("training is planned on the platform gpu-cluster, such as gpu-cluster[gpu=a100,port=200Gbps]");
            file.platform = *built;
        }
        const Result<GpuCluster> cluster = gpuClusterOf(std::get<Spec>(file.platform));
        if (!cluster) return cluster.error();
        question_.cluster = *cluster;
        if (!cluster->borrowed.empty()) question_.warnings.push_back(cluster->borrowed);
        return Done{};
    }

    Status readSystem() {
        ScenarioFile& file = question_.file;
        if (!file.system) useSystem(file, {kTrainingSystem, {}});
        if (!sameWord(file.system->name, kTrainingSystem))
            return failure(
                "training is planned under the system megatron; for data parallelism alone write "
                "megatron[tensor=1,pipeline=1], with zero=3 for FSDP");
        const RegistryEntry& entry = **findEntry(systemEntries(), kTrainingSystem, Message("system"));
        if (member("interval") != nullptr || savesBySteps(*file.system))
            ranges::erase_if(file.system->arguments, [](const auto& argument) {
                return sameWord(argument.first, "checkpointEvery") || sameWord(argument.first, "checkpointRule");
            });
        for (const auto& [key, parameter] : kAssumedOfStops) {
            if (member(key) == nullptr) continue;
            const Result<Params> alone = checkParams({kTrainingSystem, {{parameter, *member(key)}}}, entry);
            if (!alone) return failureAt(key, alone.error().cause);
            file.system->set(parameter, *member(key));
        }
        if (file.system->find("stops") == nullptr)
            file.system->set("stops", formatNumber(kLlamaInterruptionsPerThousandServerDays, 3));
        const Result<Params> params = checkParams(*file.system, entry);
        if (!params) return params.error();
        question_.wishes = splitWishesOf(*params);
        if (params->has("gpus")) gpusOfSystem_ = static_cast<std::uint32_t>(params->integer("gpus"));
        return readStops(*params);
    }

    Status readStops(const Params& params) {
        const GangState state{.bytes = checkpointBytesOf(std::get<Transformer>(question_.job.model))};
        const Result<GangSettings> gang = gangSettings(kTrainingSystem, params, {}, state);
        if (!gang) return gang.error();
        if (gang->spares > kMaxSpares) return failureAt("spares", "at most %1 can be planned", {kMaxSpares});
        // A checkpoint that is written behind the work counts only once it is whole, so every interruption loses that time too.
        question_.stops = {.serverMttf = gang->stopRate > 0 ? 1 / gang->stopRate : 0,
                           .save = gang->saveBlocks,
                           .restart = gang->detection + gang->restart + gang->load + gang->saveBehind,
                           .repair = gang->repair,
                           .spares = gang->spares};
        if (gang->saveRule == GangSaveRule::interval) question_.stops.interval = gang->saveInterval;
        if (gang->saveRule == GangSaveRule::none) question_.stops.interval = HUGE_VAL;
        return Done{};
    }

    Status readPrice() {
        if (const std::string* currency = member("currency")) question_.currency = *currency;
        if (member("price") == nullptr) return Done{};
        const Result<MoneyAmount> price = parseMoneyAmount(*member("price"));
        if (!price) return failureAt("price", price.error().cause);
        question_.price = price->amount;
        question_.assumesPrice = false;
        if (!price->currency.empty()) question_.currency = price->currency;
        return Done{};
    }

    Status readLimits() {
        if (Status read = readPositive("deadline", Dimension::time, question_.deadline); !read) return read;
        if (Status read = readPositive("waiting", Dimension::number, question_.waiting); !read) return read;
        if (question_.waiting >= 1) return failureAt("waiting", "expected a share of the time, such as 1 %");
        if (member("budget") == nullptr) return Done{};
        const Result<MoneyAmount> budget = parseMoneySum(*member("budget"));
        if (!budget) return failureAt("budget", budget.error().cause);
        if (!budget->currency.empty() && budget->currency != question_.currency)
            return failureAt("budget", "the price is in %1, not in %2; give a price in %2 too",
                             {question_.currency, budget->currency});
        question_.budget = budget->amount;
        return Done{};
    }

    Status readGoals() {
        if (member("goals") == nullptr) return Done{};
        for (const std::string& text : splitAtSemicolons(*member("goals"))) {
            const Result<PlanGoal> goal = parsePlanGoal(text, PlanSubject{}, question_.file.begins, question_.currency);
            if (!goal) return failureAt("goals", goal.error().cause);
            if (!goal->wantsLess() || (!goal->measure.isEnd() && !goal->measure.isCost()))
                return failureAt("goals", "the goals of training are 'end within 60 d' and 'cost <= 15M USD'");
            std::optional<double>& limit = goal->measure.isEnd() ? question_.deadline : question_.budget;
            limit = std::min(goal->limit, limit.value_or(HUGE_VAL));
        }
        return Done{};
    }

    Status settleGpus() {
        GpuCluster& cluster = question_.cluster;
        double gpus = 0;
        if (Status read = readPositive("gpus", Dimension::number, gpus); !read) return read;
        if (gpus != std::floor(gpus) || gpus > kMaxGpus) return failureAt("gpus", "expected a whole number up to %1", {kMaxGpus});
        if (gpus > 0) {
            question_.gpus = static_cast<std::uint32_t>(gpus);
        } else if (!question_.deadline && !question_.budget) {
            const std::uint32_t spares = question_.stops.spares.value_or(0);
            if (!gpusOfSystem_ && spares >= cluster.servers)
                return failureAt("spares", "leaves no server of the platform to work");
            question_.gpus = gpusOfSystem_.value_or((cluster.servers - spares) * cluster.gpus);
        }
        if (question_.gpus && *question_.gpus < cluster.gpus) {  // a smaller server
            Spec& platform = std::get<Spec>(question_.file.platform);
            cluster.gpus = *question_.gpus;
            cluster.ports = std::min(cluster.ports, cluster.gpus);
            platform.set("gpus", std::to_string(cluster.gpus));
            platform.set("ports", std::to_string(cluster.ports));
        }
        return Done{};
    }

    // "430Tf", "2.8 s" or "2.8 s on 64 GPUs".
    Status fitEfficiency() {
        if (member("measured") == nullptr) return Done{};
        const std::string text = lowerCase(*member("measured"));
        const std::size_t on = text.find(" on ");
        const std::string value = member("measured")->substr(0, on);
        const Result<double> rate = parseQuantity(value, Dimension::speed), seconds = parseQuantity(value, Dimension::time);
        if (!(rate ? *rate > 0 : seconds && *seconds > 0))
            return failureAt("measured", "expected the time of a step, as in '2.8 s on 64 GPUs', or the flop/s of one GPU");
        double gpus = question_.gpus.value_or(0);
        if (on != std::string::npos) {
            const std::string count = text.substr(on + 4, text.ends_with("gpus") ? text.size() - on - 8 : std::string::npos);
            const Result<double> read = parseQuantity(trim(count), Dimension::number);
            gpus = read && *read == std::floor(*read) && *read <= kMaxGpus ? *read : 0;
        }
        if (gpus == 0)
            return failureAt("measured", "needs the number of GPUs on which it was measured, as in '2.8 s on 64 GPUs'");
        const Result<TrainingOption> option = trainingOptionOn(question_, static_cast<std::uint32_t>(gpus), true);
        if (!option) return option.error();
        question_.measured = rate ? *rate : option->step.modelRate * option->step.time / *seconds;
        const Result<double> efficiency = efficiencyForRate(option->setup, *question_.measured);
        if (!efficiency) return failureAt("measured", efficiency.error().cause);
        question_.wishes.method.efficiency = *efficiency;
        question_.file.system->set("efficiency", formatNumber(*efficiency));
        return Done{};
    }

    const PlanKeys& keys_;
    TrainingQuestion question_;
    std::optional<std::uint32_t> gpusOfSystem_;
};

}  // namespace

bool asksAboutTraining(const ScenarioFile& file) {
    const auto* workload = std::get_if<Spec>(&file.workload);
    return file.workloads.empty() && workload != nullptr && sameWord(workload->name, "transformer");
}

Result<TrainingQuestion> trainingQuestionOf(const PlanKeys& keys, const ScenarioFile& file) {
    return TrainingQuestionReader(keys, file).read();
}

Messages trainingWarnings(const TrainingQuestion& question, const ScenarioFile& given) {
    Messages warnings = question.warnings;
    if (!question.job.tokens && std::get<Spec>(given.workload).find("steps") == nullptr)
        warnings.push_back(
            Message("the job names neither tokens nor steps, so %1 steps are planned; write tokens=15T or the like",
                    {question.job.steps.value_or(0)}));
    if (given.system && savesBySteps(*given.system) && !question.stops.interval)
        warnings.push_back(
            Message("checkpointEvery counts steps, whose time differs between clusters; the plan saves at Daly's interval "
                    "instead%hint{ (--checkpoint-every sets another)}"));
    if (!given.failures.empty())
        warnings.push_back(Message(
            "the plan leaves out the scenario's 'failures', which a simulation of the answer adds%hint{; --interruptions sets "
            "how often servers fail}"));
    if (given.autoscaling.rule)
        warnings.push_back(Message("the plan leaves out the autoscaler and finds a fixed number of GPUs"));
    if (given.billing.power != Billing{}.power)
        warnings.push_back(
            Message("the plan leaves out the scenario's 'power': its energy is that of the GPUs alone, at their rated watts"));
    if (given.plan.contains("price")) return warnings;
    const std::string price = formatNumber(question.price) + " " + question.currency + " a GPU-hour";
    if (given.billing.prices != Billing{}.prices) {
        warnings.push_back(
            Message("the plan leaves out the scenario's 'prices' and %select{counts GPU-hours|assumes %1}2%hint{; --price gives "
                    "it a price}",
                    {price, question.countsMoney()}));
    } else if (question.countsMoney() && question.cluster.gpu.name != kGpuOfUsualPrice) {
        warnings.push_back(Message("%1 is assumed for the %2 as for the %3%hint{; give --price before comparing their costs}",
                                   {price, question.cluster.gpu.name, kGpuOfUsualPrice}));
    }
    return warnings;
}

}  // namespace loom

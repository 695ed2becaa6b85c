#include "sim/features/planning/question/plan_request.h"

#include <tuple>
#include <utility>

#include "core/base/join.h"
#include "core/scenario/operations/money_amount.h"
#include "sim/extension/sim_feature.h"

namespace loom {

namespace {

std::string flagAsGiven(const TrainingPlanOption& option, const PlanRequest& request) {
    return request.trainingFlags.contains(option.key) ? request.trainingFlags.at(option.key) : option.name;
}

}  // namespace

PlanKeys keysOfRequest(const PlanRequest& request, const ScenarioFile& file) {
    const bool countsGpus = firstAnswer(simFeatures(), &SimFeature::plansGpuCount, file);
    PlanKeys keys =
        request.goals.empty() || firstAnswer(simFeatures(), &SimFeature::keepsPlanAssumptions, file) ? file.plan : PlanKeys();
    for (const char* key : kKeptAnswerKeys) keys.erase(key);
    if (asksPeople(file)) {
        if (request.training.contains("budget")) keys.erase("accuracy");  // alone it asks for the best accuracy
    } else {
        if (!request.goals.empty() || !request.deadline.empty() || (request.training.contains("budget") && countsGpus) ||
            request.training.contains("gpus"))
            for (const char* key : {"goals", "deadline", "budget", "gpus"}) keys.erase(key);
        if ((keys.empty() || keptDefaultAsCost(file.plan)) && !countsGpus) keys["minimise"] = kDefaultObjective;
    }
    if (!request.vary.empty() || !request.deadline.empty()) keys.erase("today");  // these ask for no purchase
    for (const PlanKeys* given : {&request.training, &request.purchase})
        for (const auto& [key, value] : *given) keys[key] = value;
    for (const auto& [key, value] : {std::pair("goals", joinTexts(request.goals, "; ")),
                                     {"deadline", request.deadline},
                                     {"accuracy", request.accuracy},
                                     {"vary", joinTexts(request.vary, "; ")},
                                     {"share", request.share},
                                     {"minimise", request.minimise},
                                     {"price", request.price},
                                     {"nights", request.runs > 0 ? std::to_string(request.runs) : std::string()}})
        if (!value.empty()) keys[key] = value;
    if (!request.vary.empty()) keys.erase("axis");
    if (request.input.overrides.sets("begins")) keys.erase("starts");
    if (!request.input.overrides.scheduler.empty()) keys.erase("scheduler");
    // The key "plan" holds a price as a number. A price of a GPU stays text for a question about nodes, which refuses it.
    if (const Result<MoneyAmount> price = parseMoneyAmount(request.price); price && (!price->perGpu || countsGpus)) {
        keys["price"] = exactNumber(price->amount);
        if (!price->currency.empty()) keys["currency"] = price->currency;
    }
    return keys;
}

std::vector<Setting> takeRateOfRequest(PlanRequest& request, const ScenarioFile& file) {
    const auto rate = request.serving.find("rate");
    if (rate == request.serving.end()) return {};
    // The nodes that the options give decide how many workers an instance has.
    const Overrides& given = request.input.overrides;
    Overrides ofNodes;
    if (!given.platform.empty()) ofNodes.settings.push_back("platform=" + given.platform);
    for (const std::string& word : given.settings)
        if (word.starts_with("cluster.") || word.starts_with("platform")) ofNodes.settings.push_back(word);
    ScenarioFile sized = file;
    if (file.system || !applySettings(ofNodes, sized, {.warn = [](const Message&) {}})) sized = file;
    for (const SimFeature& feature : simFeatures()) {
        if (feature.settingsOfRate == nullptr) continue;
        std::vector<Setting> settings = feature.settingsOfRate(sized, rate->second);
        if (settings.empty()) continue;
        std::vector<std::string>& words = request.input.overrides.settings;
        // A new workload brings its own system, so a stated one must follow it.
        if (std::string& system = request.input.overrides.system; !file.system && !system.empty())
            settings.push_back({"system", std::exchange(system, {})});
        for (auto place = words.begin(); const Setting& each : settings)
            place = words.insert(place, each.path + "=" + each.value) + 1;
        request.serving.erase(rate);
        return settings;
    }
    return {};
}

Error errorOfQuestion(const Error& error, const PlanRequest& request) {
    for (const auto& [key, option, given] : {std::tuple("goals", "--goal", !request.goals.empty()),
                                             {"deadline", "--deadline", !request.deadline.empty()},
                                             {"accuracy", "--accuracy", !request.accuracy.empty()},
                                             {"vary", "--vary", !request.vary.empty()},
                                             {"share", "--share", !request.share.empty()},
                                             {"minimise", "--minimise", !request.minimise.empty()},
                                             {"price", "--price", !request.price.empty()},
                                             {"gpuPrices", "--price", !request.price.empty()},
                                             {"benchmark", "--benchmark", request.serving.contains("benchmark")},
                                             {"benchmark", "--fit", request.fit}})
        if (given && error.place == key) return Error{option, {}, error.cause};
    for (const TrainingPlanOption& option : kTrainingPlanOptions)
        if (error.place == option.key && request.training.contains(option.key))
            return Error{flagAsGiven(option, request), {}, error.cause};
    if (request.purchase.contains(error.place)) return Error{"--" + error.place, {}, error.cause};
    if (error.place == "prices") return error.in(request.input.name);
    if (error.place.empty()) return error.in(request.input.name);
    return Error{request.input.name, "plan." + error.place, error.cause};
}

Status checkAsksNoTraining(const PlanRequest& request, std::string_view but) {
    for (const TrainingPlanOption& option : kTrainingPlanOptions)
        if (option.key != but && request.training.contains(option.key))
            return Error{flagAsGiven(option, request),
                         {},
                         Message("is for training, such as 'transformer[model=llama3-70b,tokens=15T]'%select{|; for other work, "
                                 "give --goal 'cost < AMOUNT' or 'monthlyCost < AMOUNT'}1",
                                 {option.key == std::string_view("budget")})};
    return Done{};
}

Status checkAsksNoPurchase(const PlanRequest& request) {
    if (request.purchase.empty()) return Done{};
    return Error{"--" + request.purchase.begin()->first,
                 {},
                 Message("is for a steady load without a deadline: a job log, arriving jobs, a service or pods")};
}

}  // namespace loom

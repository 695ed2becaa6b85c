#include "app/features/planning/plan_options.h"

#include <algorithm>

#include <QStringList>

#include "app/text/text.h"
#include "core/base/join.h"
#include "sim/features/planning/search/purchase_question.h"

namespace loom {

namespace {

struct PlanNumberOption {
    const char* name;
    double PlanInputs::*number;
    NumberRange range;
};
constexpr PlanNumberOption kNumberOptions[]{
    {"deadline", &PlanInputs::deadline, kPositiveTime},
    {"share", &PlanInputs::share, kPlanShare},
    {"price", &PlanInputs::price, kPlanPrice},
    {"nodes", &PlanInputs::nodes, kPlanNodes},
    {"cores", &PlanInputs::cores, kPlanCores},
    {"memory", &PlanInputs::memory, kPlanMemory},
    {"link", &PlanInputs::bandwidth, kPlanBandwidth},
    {"mttf", &PlanInputs::mttf, kAnyTime},
    {"mttr", &PlanInputs::mttr, kAnyTime},
    {"nights", &PlanInputs::maxNights, kPlanNights},
};
constexpr std::pair<const char*, PlanAxis PlanInputs::*> kAxisOptions[]{{"axis", &PlanInputs::axis},
                                                                        {"second", &PlanInputs::second}};

QStringList optionsOfTheWorkflow(const PlanBasis& basis) {
    QStringList names{"deadline", "goals", "nights"};
    if (basis.cluster.mttf == 0) names << "mttr";
    if (basis.leastCores > basis.cluster.cores) names << "cores";
    return names;
}

// Reads the first two axes that the command line's --vary gave.
void readListedAxes(const std::string& vary, PlanInputs& inputs, const PlanBasis& basis) {
    const std::vector<std::string> texts = splitAtSemicolons(vary);
    for (std::size_t i = 0; i < std::min(texts.size(), std::size(kAxisOptions)); ++i) {
        const Result<Axis> read = parsePlanAxis(texts[i]);
        if (!read) continue;
        inputs.*kAxisOptions[i].second = listedAxis(*read, inputs, basis);
        if (read->path == kPlanScheduler) inputs.schedulers = read->values;
    }
}

}  // namespace

QMap<QString, QString> everyPlanOption(const PlanInputs& inputs) {
    QStringList schedulers;
    for (const std::string& each : inputs.schedulers) schedulers << toQString(each);
    QMap<QString, QString> options{{"currency", inputs.currency},
                                   {"scheduler", toQString(inputs.scheduler)},
                                   {"schedulers", schedulers.join(',')},
                                   {"goals", toQString(inputs.goals)},
                                   {"minimise", toQString(inputs.minimise)},
                                   {"starts", inputs.starts ? toQString(formatWallTime(*inputs.starts)) : QString()}};
    for (const PlanNumberOption& option : kNumberOptions) options[option.name] = toQString(settingText(inputs.*option.number));
    for (const auto& [name, member] : kAxisOptions) {
        const PlanAxis& axis = inputs.*member;
        options[name] = toQString(axis.path + ":" + settingText(axis.from) + ":" + settingText(axis.to));
    }
    for (const auto& [key, value] : inputs.purchase) options[toQString(key)] = toQString(value);
    if (inputs.deadline == 0) options.remove("deadline");
    if (inputs.price == 0) options.remove("price");
    if (inputs.goals.empty()) options.remove("goals");
    if (!inputs.axis.listed.empty()) {
        options["vary"] = toQString(axisText(inputs.axis.path, inputs.axis.listed));
        if (!inputs.second.listed.empty())
            options["vary"] += "; " + toQString(axisText(inputs.second.path, inputs.second.listed));
    }
    return options;
}

QMap<QString, QString> planOptions(const PlanInputs& inputs, const PlanBasis& basis) {
    const QMap<QString, QString> defaults = everyPlanOption(basis.defaults);
    QMap<QString, QString> options = everyPlanOption(inputs);
    const QStringList moving = optionsOfTheWorkflow(basis);
    for (auto each = defaults.begin(); each != defaults.end(); ++each)
        if (options.value(each.key()) == each.value() && !moving.contains(each.key())) options.remove(each.key());
    return options;
}

void keepPlanNumbers(PlanInputs& inputs, const PlanInputs& before, const PlanBasis& basis,
                     const std::map<std::string, std::string>& stored) {
    const QStringList moving = optionsOfTheWorkflow(basis);
    for (const PlanNumberOption& option : kNumberOptions)
        if (stored.contains(option.name) || moving.contains(option.name)) inputs.*option.number = before.*option.number;
    inputs.goals = before.goals;
}

PlanInputs planInputsOf(const QMap<QString, QString>& options, const PlanBasis& basis) {
    PlanInputs inputs = basis.defaults;
    const auto read = [](const QString& text, const NumberRange& range, double& number) {
        if (const Result<double> value = readField(text, range)) number = *value;
    };
    for (const PlanNumberOption& option : kNumberOptions) read(options.value(option.name), option.range, inputs.*option.number);
    inputs.currency = options.value("currency", inputs.currency);
    if (const auto one = readSchedulerList(options.value("scheduler"))) inputs.scheduler = one->front();
    if (const auto several = readSchedulerList(options.value("schedulers"))) inputs.schedulers = *several;
    for (const auto& [name, member] : kAxisOptions) {
        if (!options.contains(name)) continue;
        const QString text = options.value(name);
        const bool withRange = text.count(':') >= 2;
        PlanAxis& axis = inputs.*member;
        axis = defaultAxis((withRange ? text.section(':', 0, -3) : text).toStdString(), inputs, basis);
        read(text.section(':', -2, -2), axis.range, axis.from);
        read(text.section(':', -1), axis.range, axis.to);
    }
    readListedAxes(options.value("vary").toStdString(), inputs, basis);
    if (const Result<WallTime> starts = parseWallTime(options.value("starts").toStdString())) inputs.starts = *starts;
    if (const Result<DueTime> due = parseDeadline(options.value("deadline").toStdString()); due && inputs.starts)
        if (const Result<double> later = due->after(*inputs.starts); later && *later > 0) inputs.deadline = *later;
    for (const char* key : kKeysOfPurchase)
        if (!options.value(key).isEmpty()) inputs.purchase[key] = options.value(key).toStdString();
    inputs.minimise = options.value("minimise").toStdString();
    if (options.contains("goals") && !options.contains("deadline")) inputs.deadline = 0;
    if (options.contains("goals") || options.contains("deadline")) takeGoals(options.value("goals").toStdString(), inputs, basis);
    return inputs;
}

Result<PlanQuestion> questionOfInputs(const PlanInputs& inputs, const PlanBasisPtr& basis, const std::vector<Axis>& axes) {
    PlanKeys keys;
    for (const auto& [key, value] : everyPlanOption(inputs).toStdMap()) keys[key.toStdString()] = value.toStdString();
    const bool mayBuy = inputs.axis.path == kClusterNodes && inputs.axis.listed.empty() && inputs.second.path.empty() &&
                        mayAskPurchase(keys, *basis);
    PlanKeys ofPurchase = keys;
    if (inputs.maxNights == basis->defaults.maxNights && !basis->file->plan.contains("nights")) ofPurchase.erase("nights");
    keys["vary"] = joinTexts(axes, "; ", [](const Axis& axis) { return axisText(axis.path, axis.values); });
    Result<PlanQuestion> question = planQuestionOf(mayBuy ? ofPurchase : keys, basis);
    if (mayBuy && question && !question->purchase) question = planQuestionOf(keys, basis);
    if (!question) return question;
    question->spellsOutMetrics = true;
    if (inputs.maxNights == basis->defaults.maxNights) question->affordableRuns = question->usualBudget;
    return question;
}

}  // namespace loom

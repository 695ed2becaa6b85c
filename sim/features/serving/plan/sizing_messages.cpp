#include "sim/features/serving/plan/sizing_messages.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/serving/model/serving_job.h"
#include "core/model/platform/gpu_cluster.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/words/sentence.h"
#include "sim/features/serving/plan/serving_fit.h"
#include "sim/features/serving/plan/serving_goal.h"
#include "sim/features/serving/plan/vllm_launch.h"

namespace loom {

namespace {

// The values of all goals if the outcome meets them, and otherwise of the one that it misses most often.
Message goalValuesClause(const PlanQuestion& question, const PlanOutcome& outcome) {
    if (!outcome.enough && !outcome.failure.empty()) return outcome.failure;
    Messages values;
    for (std::size_t i = 0; i < question.goals.size(); ++i)
        if (const PlanGoal& goal = question.goals[i]; outcome.enough || i == outcome.weakestGoal())
            values.push_back(Message(Text("the %1 is %2", "metric"),
                                     {servingMeasurePhrase(goal.measure),
                                      planValueText(worstValueOf(goal, outcome.goals[i]), goal.measure, question)}));
    return joinAsList(values);
}

constexpr Text kFleetFallsBehind("requests arrive faster than they are answered");

void addSizingWarnings(const Sizing& sizing, ReportSection& section) {
    constexpr double kLowUtilisation = 0.5;
    const SizingOption& answer = sizing.answer();
    const double utilisation = sizing.utilisation(), forMean = std::ceil(utilisation * answer.replicas);
    const bool hasTokens = sizing.curve.hasTokens;
    const LoadPoint slower = loadPointOf(sizing.slower);
    const SizingQuestion& question = sizing.question;
    // The highest load is near saturation by its nature, which its range allows for.
    if (question.gpus == 0 && sizing.isNearSaturation())
        section.line(
            Message("%select{The load is|Bursts of requests come}4 so near saturation that the %select{latency|time to first "
                    "token}1 cannot be trusted: if steps take %2 longer, its p99 is %3.",
                    {hasTokens, percentOf(sizing.steps.slowest - 1),
                     formatStatedDuration(hasTokens ? slower.p99Ttft : slower.p99Latency), utilisation < kLowUtilisation}));
    if (utilisation > 1)
        section.line(
            Message("The requests arrive faster than they are answered, so the goals would not hold if this load lasted."));
    if (const double span = question.job->requests.back().arrival; question.isSteady && span < question.leastSeconds / 2)
        section.line(
            Message("The requests arrive for only %1. The replicas keep up with their rate, but latencies may be higher if it "
                    "lasts; the workload's `minCount` simulates more.",
                    {formatStatedDuration(span)}));
    if (question.gpus == 0 && utilisation > 0 && forMean <= kLowUtilisation * answer.replicas)
        section.line(
            Message("The mean load alone would need only %1 %plural{replica|replicas}1; the others keep the latency low, above "
                    "all in bursts.",
                    {std::lround(forMean)}));
}

Message highestLoadSentence(const Sizing& sizing, const Message& fleet, const Message& goals) {
    const SizingQuestion& question = sizing.question;
    const Message found("As %1, your %plural{GPU takes|%2 GPUs take}2 up to %3 with %4",
                        {fleet, question.gpus, sizingLoadPhrase(question, sizing.answer().load), goals});
    if (sizing.interrupted) return Message("%1. This answer is preliminary.", {found});
    return Message("%1; allowing for the simulation's error, the limit lies between %2 and %3.",
                   {found, formatNumber(sizing.lowestLoad, 7), formatNumber(sizing.highestLoad, 7)});
}

void addHighestLoad(const Sizing& sizing, ReportSection& section) {
    const SizingQuestion& question = sizing.question;
    const SizingOption& answer = sizing.answer();
    const LoadPoint point = loadPointOf(answer.outcome);
    const bool countsUsers = question.job->concurrency > 0;
    const double rate = countsUsers ? point.rate : answer.load, users = countsUsers ? answer.load : rate * point.meanLatency;
    section.line(countsUsers
                     ? Message("They get %1 answers a second.", {formatNumber(rate, 3)})
                     : Message("On average, %1 requests are then in progress%hint{; --concurrency asks for the most users}.",
                               {formatNumber(users, users < 1000 ? 3 : 6)}));
    if (countsUsers && users >= answer.replicas * answer.places)
        section.line(Message("More users were not tried, because they would wait for a place in a batch."));
    if (question.statedLoad > 0)
        section.line(
            Message(kStatedLoadAgainstLimit, {sizingLoadPhrase(question, question.statedLoad),
                                              (question.statedLoad > sizing.lowestLoad) + (question.statedLoad > answer.load)}));
    section.data["answer"].merge(ReportValue::object({{"rate", rate}, {"users", users}}));
    section.data["range"].merge(ReportValue::object({{"lowestLoad", sizing.lowestLoad}, {"highestLoad", sizing.highestLoad}}));
}

// Returns the same numbers for programs.
ReportValue addSizingCosts(const Sizing& sizing, ReportSection& section) {
    const SizingQuestion& question = sizing.question;
    const auto requests = static_cast<double>(question.job->requests.size());
    double prompt = 0, output = 0;
    for (const ServingRequest& request : question.job->requests) {
        prompt += request.promptTokens / requests;
        output += request.outputTokens / requests;
    }
    const double rate = question.isSteady ? offeredRateOf(*question.job) : loadPointOf(sizing.answer().outcome).rate;
    const double ofRequests = 1e6 * sizing.answer().hourlyCost() / 3600 / rate,
                 full = ofRequests * std::min(1.0, rate / sizing.curve.capacity);
    ReportValue data = ReportValue::object({{"costPerMillionRequests", ofRequests}});
    if (!sizing.curve.hasTokens) {
        section.details({Message("A million requests cost %1.", {sizingCostText(ofRequests, sizing)})});
        return data;
    }
    section.details(
        {Message("A mean request has %1 prompt tokens and %2 output tokens.", {std::lround(prompt), std::lround(output)}),
         Message("A million output tokens cost %1, or %2 on saturated replicas; a million tokens of both kinds cost %3.",
                 {sizingCostText(ofRequests / output, sizing), sizingCostText(full / output, sizing),
                  sizingCostText(ofRequests / (prompt + output), sizing)})});
    data["costPerMillionTokens"] = ofRequests / (prompt + output);
    data["costPerMillionOutputTokens"] = ofRequests / output;
    data["saturatedCostPerMillionOutputTokens"] = full / output;
    return data;
}

Messages sizingAssumptions(const Sizing& sizing) {
    const SizingQuestion& question = sizing.question;
    const std::string prices = joinTexts(question.market.offers, ", ", [&](const GpuOffer& offer) {
        return (question.hasDataSheet ? "" : offer.gpu + " ") + formatNumber(offer.price);
    });
    Messages sentences{question.market.areAssumed
                           ? Message("These prices in %1 per GPU-hour are assumed: %2%hint{; --price gives yours}.",
                                     {question.market.currency, prices})
                           : Message("The prices in %1 per GPU-hour are: %2.", {question.market.currency, prices})};
    if (!question.market.countsMoney)
        sentences.front() =
            question.market.offers.size() == 1
                ? Message("No price was given%hint{; --price gives one}.")
                : Message(
                      "The kinds of GPU are ranked by these assumed prices in %1 per GPU-hour: %2%hint{; --price gives yours}.",
                      {question.market.currency, prices});
    if (const auto* model = std::get_if<LanguageModel>(&question.job->model))
        sentences.push_back(
            Message("The model is %1, with %2 of weights.", {question.job->name, bytesText(model->weightBytes())}));
    if (!sizing.meetsGoals() && !sizing.interrupted && !question.widenedPath.empty())
        sentences.push_back(
            Message("More %select{tensor|data}1 parallelism, up to %2 %plural{GPU|GPUs}2 for a replica, does not help. Pipeline "
                    "parallelism is not simulated; it or a quantised model may fit where these do not.",
                    {question.widenedPath == kSizingDataPath,
                     question.gpus > 0 ? std::min<int>(question.gpus, kWidestReplica) : kWidestReplica}));
    if (question.window) sentences.push_back(windowSentence(*question.window));
    if (!sizing.hasRange()) return sentences;
    if (question.sampleSize > 0 && question.sampleSize < question.job->requests.size())
        sentences.push_back(Message("To reach the steady state, the sample was extended from %1 to %2 requests.",
                                    {question.sampleSize, question.job->requests.size()}));
    if (sizing.answer().gpusOfReplica > 1)
        sentences.push_back(
            Message("Up to %1 GPUs of a replica share a server, whatever the platform states.", {GpuCluster{}.gpus}));
    sentences.push_back(sizing.steps.basis);
    if (const PlanOutcome& outcome = sizing.answer().outcome; !outcome.fixed)
        sentences.push_back(
            Message("The goals held in %1 of %2 random runs of %3 requests, and had to in %4; the stated latencies are those of "
                    "the worst runs.",
                    {outcome.met, outcome.runs, question.job->requests.size(), percentOf(question.plan.share)}));
    return sentences;
}

}  // namespace

Message sizingCostText(double amount, const Sizing& sizing) {
    const GpuOffers& market = sizing.question.market;
    if (!market.countsMoney) amount /= sizing.answer().offer.price;
    return Message("%1 %2", {amount < 1000 ? formatNumber(amount, 3) : moneyDigits(amount),
                             market.countsMoney ? Message::verbatim(market.currency) : Message("GPU-hours")});
}

Message replicaKindPhrase(const SizingQuestion& question, const SizingOption& option) {
    Message kind = question.hasDataSheet ? Message("%1 × your GPU", {option.gpusOfReplica})
                                         : Message::verbatim(std::to_string(option.gpusOfReplica) + " × " + option.offer.gpu);
    Messages settings;
    for (const auto& [path, value] : option.varied) {
        if (path == kSizingExpertPath && value == "true") settings.emplace_back(Text("expert parallelism"));
        if (path != kSizingExpertPath && path != kSizingTensorPath)
            settings.push_back(Message::verbatim(path.substr(path.find('.') + 1) + "=" + value));
    }
    return settings.empty() ? kind : Message(Text("%1 with %2", "plan"), {kind, joinAsList(settings)});
}

Message sizingGoalsPhrase(const PlanQuestion& question) {
    Messages goals;
    for (const PlanGoal& goal : question.goals)
        goals.push_back(Message("the %1 %select{below|at most|at|at least|above}2 %3",
                                {servingMeasurePhrase(goal.measure), static_cast<int>(goal.relation),
                                 planValueText(goal.limit, goal.measure, question)}));
    return joinAsList(goals);
}

Message sizingVerdictClause(const Sizing& sizing, const SizingOption& option) {
    switch (option.verdict) {
        case SizingVerdict::enough:
            if (sizing.interrupted || sizing.question.gpus > 0) return Message("meets the goals");
            return &option == &sizing.answer() ? Message("meets the goals at the lowest cost")
                                               : Message("meets the goals, but is no cheaper");
        case SizingVerdict::misses:
            return goalValuesClause(sizing.question.plan, option.outcome);
        case SizingVerdict::overloaded:
            return kFleetFallsBehind;
        case SizingVerdict::dearer:
            return Message("even its smallest fleet is no cheaper");
        default:
            return option.obstacle;
    }
}

Message sizingLoadPhrase(const SizingQuestion& question, double load) {
    return question.job->concurrency > 0 ? Message("%1 concurrent %plural{user|users}1", {std::lround(load)})
                                         : Message("%1 requests a second", {formatNumber(load, 7)});
}

Message windowSentence(const TraceWindow& window) {
    return Message(
        "The plan is for the busiest %1 of the trace, from %2 on%hint{; the workload's `from` and `duration` choose another "
        "part}.",
        {roughDuration(window.length), formatDuration(window.from)});
}

Messages remarksOnSizing(const Sizing& sizing) {
    ReportSection said;
    if (sizing.question.gpus > 0) addHighestLoad(sizing, said);
    addSizingWarnings(sizing, said);
    Messages remarks;
    for (const ReportBlock& block : said.blocks) remarks.push_back(block.text);
    return remarks;
}

Message sizingSentence(const Sizing& sizing) {
    const SizingQuestion& question = sizing.question;
    const SizingOption& answer = sizing.answer();
    const Message kind = replicaKindPhrase(question, answer), goals = sizingGoalsPhrase(question.plan);
    const Message fleet("%1 %plural{replica|replicas}1 of %2", {answer.replicas, kind});
    if (!sizing.meetsGoals() && sizing.interrupted)
        return Message("The search was interrupted before it found a fleet that keeps %1.", {goals});
    if (!sizing.meetsGoals())
        return Message("Nothing that was tried keeps %1; with %2, %3.",
                       {goals, answer.replicas > 0 ? fleet : kind, sizingVerdictClause(sizing, answer)});
    if (question.gpus > 0) return highestLoadSentence(sizing, fleet, goals);
    const ServingJob& job = *question.job;
    const Message load = offeredRateOf(job) > 0 && job.concurrency > 0
                             ? Message("With at most %1 requests a second and %2 at a time",
                                       {formatNumber(offeredRateOf(job), 4), job.concurrency})
                         : offeredRateOf(job) > 0 ? Message("At %1 requests a second", {formatNumber(offeredRateOf(job), 4)})
                         : job.concurrency > 0    ? Message("For %1 concurrent %plural{user|users}1", {job.concurrency})
                                                  : Message("For %1 %plural{request|requests}1 at once", {job.requests.size()});
    const Message cost = question.market.countsMoney ? Message("for %1 an hour", {sizingCostText(answer.hourlyCost(), sizing)})
                                                     : Message("with %1 %plural{GPU|GPUs}1 in all", {answer.gpus()});
    if (sizing.interrupted)
        return Message("%1, %2 %plural{keeps|keep}3 %4, %5. This answer is preliminary.",
                       {load, fleet, answer.replicas, goals, cost});
    const Message range = sizing.mostReplicas == 0
                              ? Message("at least %1, but perhaps no number is enough", {sizing.fewestReplicas})
                          : sizing.fewestReplicas == sizing.mostReplicas
                              ? Message("that same number")
                              : Message("%1 to %2 replicas", {sizing.fewestReplicas, sizing.mostReplicas});
    return Message("%1, %2 %plural{keeps|keep}3 %4, %5; allowing for the simulation's error, you need %6.",
                   {load, fleet, answer.replicas, goals, cost, range});
}

ReportTable sizingOptionsTable(const Sizing& sizing) {
    constexpr const char* kVerdictKeys[]{"enough", "misses", "overloaded", "tooSlow", "cannotRun", "dearer"};
    const SizingQuestion& question = sizing.question;
    const bool countsMoney = question.market.countsMoney;
    ReportTable table({{"gpu", Message("GPUs of a replica")},
                       {"replicas", Message("replicas")},
                       countsMoney ? ReportColumn{"gpus"} : ReportColumn{"gpus", Text("GPUs")},
                       countsMoney ? ReportColumn{"costPerHour", Message("%1 an hour", {question.market.currency})}
                                   : ReportColumn{"costPerHour"},
                       question.gpus == 0              ? ReportColumn{}
                       : question.job->concurrency > 0 ? ReportColumn{"users", Message("concurrent users")}
                                                       : ReportColumn{"rate", Message("requests/s"), nullptr, "1/s"},
                       {"verdict"},
                       {"reason", Message("result")}});
    for (const Axis& axis : question.plan.axes) table.columns.push_back({axis.path});
    const bool addsRanks = question.widenedPath == kSizingDataPath;
    if (addsRanks) table.columns.push_back({kSizingDataPath});
    std::vector<std::size_t> goals;  // the first of each metric
    for (std::size_t i = 0; i < question.plan.goals.size(); ++i)
        if (const std::string& name = question.plan.goals[i].measure.name;
            ranges::count(table.columns, name, &ReportColumn::key) == 0) {
            table.columns.push_back({name});
            goals.push_back(i);
        }
    for (const SizingOption& option : sizing.options) {
        const std::uint32_t replicas = option.verdict == SizingVerdict::dearer ? option.leastReplicas : option.replicas;
        const auto ifAny = [&](const ReportValue& value) { return replicas > 0 ? value : ReportValue(); };
        ReportRow row{{option.offer.gpu, replicaKindPhrase(question, option)},
                      ifAny(replicas),
                      ifAny(replicas * option.gpusOfReplica),
                      ifAny(replicas * option.replicaPrice()),
                      ifAny(option.load),
                      kVerdictKeys[static_cast<std::size_t>(option.verdict)],
                      sizingVerdictClause(sizing, option)};
        for (const Setting& setting : option.varied)
            row.emplace_back(setting.path == kSizingTensorPath ? ReportValue(option.tensor) : ReportValue(setting.value));
        if (addsRanks && option.varied.back().path != kSizingDataPath)
            row.emplace_back(std::to_string(option.gpusOfReplica / std::max(1U, option.tensor)));
        for (const std::size_t i : goals)
            row.emplace_back(option.replicas > 0 ? worstValueOf(question.plan.goals[i], option.outcome.goals[i]) : std::nan(""));
        table.add(std::move(row));
    }
    table.markedRow = 0;
    return table;
}

Report sizingReport(const Sizing& sizing) {
    const SizingQuestion& question = sizing.question;
    const ReportTable table = sizingOptionsTable(sizing);
    ReportSection head, options(Message("Configurations"));
    head.line(sizingSentence(sizing));
    head.data = ReportValue::object({{"sentence", sizingSentence(sizing)},
                                     {"met", sizing.meetsGoals()},
                                     {"currency", question.market.currency},
                                     {"assumesPrice", question.market.areAssumed},
                                     {"answer", table.data(0)}});
    if (question.fit != nullptr && !doubtAboutFit(*question.fit).empty()) head.line(doubtAboutFit(*question.fit));
    if (sizing.hasRange()) {
        if (question.gpus > 0) addHighestLoad(sizing, head);
        addSizingWarnings(sizing, head);
        const std::uint32_t replicas = sizing.answer().replicas;
        constexpr Text kWithReplicas("With %1 %plural{replica|replicas}1, %2.");
        head.details({{kWithReplicas, {replicas, goalValuesClause(question.plan, sizing.answer().outcome)}}});
        if (const PlanOutcome& fewer = sizing.oneFewer; fewer.runs > 0)
            head.details({{kWithReplicas,
                           {replicas - 1, fewer.enough ? Message(kFleetFallsBehind) : goalValuesClause(question.plan, fewer)}}});
        head.data["answer"].merge(addSizingCosts(sizing, head));
        head.data["range"].merge(
            ReportValue::object({{"fewestReplicas", sizing.fewestReplicas},
                                 {"mostReplicas", sizing.mostReplicas > 0 ? sizing.mostReplicas : ReportValue()},
                                 {"speedError", sizing.steps.slowest},
                                 {"fastestSteps", sizing.steps.fastest},
                                 {"slowestSteps", sizing.steps.slowest}}));
        head.data["utilisation"] = sizing.utilisation();
        head.data["nearSaturation"] = sizing.isNearSaturation();
    }
    head.details(sizingAssumptions(sizing));
    for (std::size_t i = 1; i < head.blocks.size(); ++i) head.data["notes"].add(head.blocks[i].text);
    options.table(table);
    options.data["cells"] = table.data();
    Report report{head, options};
    if (sizing.hasRange()) report.push_back(loadCurveSection(sizing.curve));
    if (question.fit != nullptr) report.push_back(servingFitSection(*question.fit));
    if (sizing.hasRange()) report.push_back(vllmLaunchSection(*sizing.fleet));
    return report;
}

}  // namespace loom

// The phrases and sentences of a plan for a cluster.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "core/base/function.h"
#include "sim/features/planning/verdict/assumptions.h"

namespace loom {

inline constexpr Text kInPercent("%1 %", "percent");

// What people call a varied value. Null: "PATH=VALUE".
using SettingNames = Function<Message(const Setting&)>;
// "cores" for cluster.cores, and "cores set to 8": the words for a caller that has none of its own.
Message pathTitle(const std::string& path, ScenarioFile file);
SettingNames usualSettingNames(const ScenarioFile& file);  // it refers to the file

// Never rounded up, so that it reaches a share that was asked for only where it is enough: "97 %", "99.5 %".
Message percentPhrase(double share);
// Without the currency, and with as many decimals as the amount needs.
std::string moneyDigits(double amount);
// "13 nodes".
Message nodesPhrase(std::uint32_t nodes);
// The nodes are the workers of a recorded run, and sizePhrase() calls them so.
bool countsWorkers(const PlanSubject& subject);
Text sizeTitle(const PlanSubject& subject);
Message sizePhrase(const PlanSubject& subject, std::uint32_t nodes);
// "night", "nights".
Text runNoun(RunWord word, bool plural);
Text runNoun(const PlanQuestion& question, bool plural);
// With its unit: "7.2 min", "42 EUR", "3 %"; an end as "5:48" where the goal is a time of day.
Message planValueText(double value, const PlanMeasure& measure, const PlanQuestion& question);
Message planCostText(double cost, const PlanQuestion& question);
// "42 EUR a night", "310 USD a month".
Message costWithPeriod(const PlanQuestion& question, const PlanOutcome& cell);
// Without a price and a goal on the cost, false for a few minutes of nodes and for a month of a fixed number. Sentences leave
// such a cost out.
bool hasUsefulCost(const PlanQuestion& question, const PlanOutcome& cell);
// "finish by 6:00", "keep p95(wait) below 10 min"; and all goals as a list of these.
Message goalPhrase(const PlanGoal& goal, const PlanQuestion& question, bool singular = false);
Message goalsPhrase(const PlanQuestion& question);
// "13 nodes with scheduler=fifo", of the configuration that has the values `varied` and so many nodes.
Message cellPhrase(const PlanQuestion& question, PlanPoint varied, std::uint32_t nodes, const SettingNames& names = {});
Message cellPhrase(const PlanResult& result, std::size_t cell, const SettingNames& names = {});
// The same where it need not be the subject of a sentence.
Message cellLabel(const PlanResult& result, std::size_t cell, const SettingNames& names);
// "are late one night in 10": what follows the name of a configuration that is not enough.
Message shortOfGoalsPhrase(const PlanQuestion& question, const PlanOutcome& cell, bool singular);
// What goes wrong in the answer's usual run, although no goal is about it. May be empty.
Message shortcomingsSentence(const PlanResult& result);
// "14 nodes cost 1.8 % less and are no slower." Empty unless that is shown.
Message cheaperSentence(const PlanResult& result, const SettingNames& names);

// The cheapest size need not be the smallest. Empty unless a smaller one is enough.
Message fewerNodesSentence(const PlanResult& result);
// "13 nodes finish by 6:00 in 97 % of nights (95 % interval 95 to 98), 42 EUR a night; 12 are late one night in 10."
Message sizingSentence(const PlanResult& result, const SettingNames& names);
// The same after adviceSentence().
Message planSentence(const PlanResult& result, const SettingNames& names = {});
// The same of any configuration that has run and is called `name`.
Message cellSentence(const PlanQuestion& question, const Message& name, const PlanOutcome& cell);
Message checkSentence(const PlanResult& result, const PlanCheck& check);
// The seeds that the answer's numbers come from: "100001..100400".
std::string seedsOfAnswer(const PlanResult& result);

}  // namespace loom

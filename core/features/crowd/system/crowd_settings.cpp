#include "core/features/crowd/system/crowd_settings.h"

#include <vector>

#include "core/base/param_defs.h"
#include "core/base/ranges.h"
#include "core/workloads/system_job.h"

namespace loom {

namespace {

std::vector<std::string> joinNames() {
    std::vector<std::string> names{"policy"};
    for (const Aggregation method : kAggregations) names.emplace_back(aggregationName(method));
    return names;
}

Status settleRedundancy(const Params& params, CrowdSettings& settings) {
    // Assumed. Guesses move no posterior, so without a cap an item that nobody can tell would go to everybody.
    constexpr std::uint32_t kMaxForPosterior = 15;
    settings.redundancy = params.choice<CrowdRedundancy>("redundancy");
    settings.answers = params.optionalCount("answers").value_or(settings.answers);
    settings.quorum = params.count("quorum");
    settings.lead = params.count("lead");
    settings.confidence = params.number("confidence");
    settings.points = params.number("points");
    settings.modelPoints = params.number("modelPoints");
    settings.trustAfter = params.count("trustAfter");
    settings.most =
        params.optionalCount("most").value_or(settings.redundancy == CrowdRedundancy::posterior ? kMaxForPosterior : kMaxAnswers);
    settings.ties = params.choice<TieRule>("ties");
    if (params.has("prior")) settings.prior = params.number("prior");
    for (const Aggregation method : kAggregations)
        if (params.text("join") == aggregationName(method)) settings.join = method;
    if (settings.redundancy == CrowdRedundancy::fixed && params.has("answers") && settings.answers > settings.most)
        return failure("crowd: `answers` is %1, but `most` allows only %2", {settings.answers, settings.most});
    return Done{};
}

Status settleAsking(const Params& params, CrowdSettings& settings) {
    const std::string& ask = params.text("ask");
    constexpr std::string_view kOrders[] = {"fifo", "uncertain", "skill"};
    if (namesJobFile(ask))
        settings.script = ask;
    else if (const auto* order = ranges::find(kOrders, ask); order != std::end(kOrders))
        settings.order = static_cast<AskingOrder>(order - kOrders);
    else
        return failure("crowd: `ask` is fifo, uncertain, skill or a Lua file such as policy.lua, not '%1'", {ask});
    settings.batch = params.count("batch");
    settings.lease = params.number("lease");
    settings.timeLimit = params.numberOr("timeLimit", 0);
    return Done{};
}

Status settleGoldItems(const Params& params, CrowdSettings& settings) {
    if (params.has("gold")) settings.gold = params.number("gold");
    settings.screening = params.count("screening");
    settings.pass = params.optionalCount("pass").value_or((4 * settings.screening + 4) / 5);
    settings.banBelow = params.number("banBelow");
    settings.banAfter = params.count("banAfter");
    settings.discards = params.boolean("discard");
    if (settings.pass <= settings.screening) return Done{};
    return failure("crowd: nobody can get %1 of %2 gold items right: lower `pass` or raise `screening`",
                   {settings.pass, settings.screening});
}

}  // namespace

RegistryEntry crowdEntry() {
    return {
        "crowd",
        "Items go to people in batches until their answers decide them; models go first",
        "Condorcet 1785; Wald 1945; Dawid and Skene 1979; von Ahn et al., Science 2008; BOINC",
        {choiceParam("redundancy", {"fixed", "first-to", "lead", "posterior", "points", "trust"},
                     "the rule that decides when an item has enough answers"),
         integerParam("answers", "", 1, kMaxAnswers, "fixed: answers to each item; unset: 3, of a recorded set all"),
         integerParam("quorum", "2", 1, kMaxAnswers, "first-to, trust: answers that must agree"),
         integerParam("lead", "2", 1, kMaxAnswers, "lead: answers by which one class must be ahead of the next"),
         numberParam("confidence", "0.95", 0, 1, "posterior: the probability that one class must reach"),
         numberParam("points", "2.5", 0.5, kMaxAnswers, "points: what one class must collect; a person's answer is 1"),
         numberParam("modelPoints", "0.5", 0, 100, "points: what the guess of a model counts"),
         integerParam("trustAfter", "10", 1, 1e6, "trust: confirmed answers in a row from which one answer may be enough"),
         integerParam("most", "", 1, kMaxAnswers, "answers after which asking stops; unset: no limit, with posterior 15"),
         choiceParam("ties", {"first", "another", "expert"},
                     "first: the first of the classes wins; another: one more answer; expert: one decides"),
         choiceParam("join", joinNames(), "how answers are aggregated into final labels; policy: as each item was decided"),
         numberParam("prior", "", 0.01, 0.99, "accuracy expected of a newcomer, weighing as two answers; unset: as the crowd's"),
         numberParam("threshold", "", 0, 1,
                     "confidence from which a guess is accepted as model-labelled; unset: 0.9, with points 1"),
         booleanParam("modelVotes", false, "the guess of a model counts as an answer to an item that goes to people"),
         textParam("ask", "fifo", "which item a person gets next: fifo, uncertain, skill, or a Lua file"),
         integerParam("batch", "5", 1, 10'000, "items per lease"),
         quantityParam("lease", "10min", Dimension::time, 1e-3, 1e8, "time for a batch, after which its items are issued again"),
         quantityParam("timeLimit", "", Dimension::time, 1e-3, 1e8, "time for one answer; unset: only the lease limits it"),
         numberParam("gold", "", 0, 0.9,
                     "share of gold items among a person's answers; unset: 0.1 if some people cheat and nobody is screened"),
         integerParam("screening", "0", 0, 1000, "gold items that a person answers before any other"),
         integerParam("pass", "", 0, 1000, "how many of the screening must be right; unset: 80 %"),
         numberParam("banBelow", "0.6", 0, 1, "a person who gets a smaller share of gold items right is banned"),
         integerParam("banAfter", "5", 1, 1e6, "gold items that a person answers before a ban is possible"),
         booleanParam("discard", true, "a banned person's answers are discarded, and others are asked"),
         numberParam("bonus", "0", 0, 1e6, "bonus for an answer that agrees with the decision"),
         numberParam("fee", "0.2", 0, 10, "the platform's fee, as a share of pay and bonus"),
         numberParam("budget", "", 0, 1e15, "the most that is spent, with the fee; unset: no limit"),
         textParam("currency", "USD", "currency of pay, bonus and budget")}};
}

Result<CrowdSettings> crowdSettings(const Params& params) {
    CrowdSettings settings;
    for (const auto settle : {settleRedundancy, settleAsking, settleGoldItems})
        if (const Status settled = settle(params, settings); !settled) return settled.error();
    const bool byPoints = settings.redundancy == CrowdRedundancy::points;
    settings.threshold = params.numberOr("threshold", byPoints ? 1 : settings.threshold);
    settings.modelVotes = byPoints || params.boolean("modelVotes");
    settings.bonus = params.number("bonus");
    settings.fee = params.number("fee");
    if (params.has("budget")) settings.budget = params.number("budget");
    return settings;
}

}  // namespace loom

#include <algorithm>
#include <cmath>

#include "core/features/crowd/model/aggregation.h"
#include "core/features/crowd/model/crowd_formulas.h"
#include "core/model/laws/reliability.h"
#include "core/model/laws/tails.h"
#include "tests/core/model/laws/law_vectors.h"
#include "tests/support/formulas/textbook.h"

namespace loom::laws::test {

namespace {

Json condorcetVector(const Json& in) {
    Json out;
    for (const Json& p : in["p"]) out[p.dump()] = mapped(in["n"], [&](int n) { return majorityAccuracy(p, n); });
    return out;
}

Json sequentialVector(const Json& in) {
    return {{"P", mapped(in["k"], [&](int k) { return leadBy(in["p"], k).accuracy; })},
            {"EN", mapped(in["k"], [&](int k) { return leadBy(in["p"], k).answers; })}};
}

Json quorumVector(const Json& in) {
    return {{"P", mapped(in["q"], [&](int q) { return firstTo(in["p"], q).accuracy; })},
            {"EN", mapped(in["q"], [&](int q) { return firstTo(in["p"], q).answers; })},
            {"equals_majority_2q_1", mapped(in["q"], [&](int q) { return majorityAccuracy(in["p"], 2 * q - 1); })}};
}

Json goldVector(const Json& in) {
    return {{"pass_good_p09", goldPass(0.9, in["g"], in["t"])},
            {"pass_mediocre_p07", goldPass(0.7, in["g"], in["t"])},
            {"pass_spammer_p05", goldPass(0.5, in["g"], in["t"])}};
}

Json dawidSkeneVector(const Json& in) {
    const auto answers = in["responses"].get<std::vector<std::vector<Label>>>();
    const auto truth = in["truth"].get<std::vector<Label>>();
    LabelSet set{std::vector<std::string>(answers.size()), std::vector<Labeller>(answers.front().size()), {"0", "1"}, {}};
    for (std::uint32_t item = 0; item < answers.size(); ++item)
        for (std::uint32_t worker = 0; worker < answers[item].size(); ++worker)
            set.votes.push_back({item, worker, answers[item][worker]});
    const double smoothing = in["smooth"];
    const DawidSkeneFit first = fitDawidSkene(set, {smoothing, 1}), last = fitDawidSkene(set, {smoothing, in["iters"], 0});
    const Verdicts majority = aggregate(set, Aggregation::majority);
    int majorityErrors = 0, errors = 0;
    double least = 1, most = 0;
    Json afterOne = Json::array(), accuracies = Json::array();
    for (std::size_t i = 0; i < truth.size(); ++i) {
        const double p = last.posteriors.chance(i, 1);
        majorityErrors += majority.labels[i] != truth[i] ? 1 : 0;
        errors += last.posteriors.likeliest(i).label != truth[i] ? 1 : 0;
        if (truth[i] == 1) least = std::min(least, p);
        if (truth[i] == 0) most = std::max(most, p);
        afterOne.push_back(first.posteriors.chance(i, 1));
    }
    for (const Confusion& worker : confusionsOf(set, last.posteriors))
        accuracies.push_back(last.shares[0] * worker.chance(0, 0, 2, smoothing) + last.shares[1] * worker.chance(1, 1, 2, smoothing));
    return {{"majority_errors", majorityErrors},         {"ds_errors", errors},
            {"posterior_class1_after_1_iter", afterOne}, {"posterior_class1_min_true", least},
            {"posterior_class1_max_false", most},        {"prior", last.shares},
            {"worker_accuracy", accuracies}};
}

Json responseTimeVector(const Json& in) {
    const double mu = std::log(in["median"].get<double>()), sigma = in["sigma"];
    const LogNormal times{mu, sigma};
    return {{"mean", times.mean()},
            {"p90", times.quantile(0.9)},
            {"Emax3", orderStatisticLogNormal(in["m"], 3, mu, sigma)},
            {"Emedian3", orderStatisticLogNormal(in["m"], 2, mu, sigma)}};
}

}  // namespace

const std::vector<LawVector>& peopleVectors() {
    static const std::vector<LawVector> table{
        {"CONDORCET", condorcetVector},
        {"SEQUENTIAL", sequentialVector},
        {"QUORUM_FIRST", quorumVector},
        {"WEIGHTED",
         [](const Json& in) -> Json {
             const std::vector<double> p = numbers(in["p"]);
             return {{"weights", mapped(in["p"], [](double each) { return voteWeight(each); })},
                     {"P_weighted", weightedAccuracy(p)},
                     {"P_simple", unweightedAccuracy(p)}};
         }},
        {"GOLD", goldVector},
        {"DAWID_SKENE", dawidSkeneVector},
        {"HUMAN_TIME", responseTimeVector},
        {"HUMAN_COST",
         [](const Json& in) -> Json {
             return {{"cost", costPerItem(in["n"], in["fee"], in["platform"], in["gold_fraction"])}};
         }},
        {"HUMAN_N",
         [](const Json& in) -> Json {
             return {{"n", mapped(in["p"], [&](double p) { return votersFor(p, in["target"]); })}};
         }},
    };
    return table;
}

}  // namespace loom::laws::test

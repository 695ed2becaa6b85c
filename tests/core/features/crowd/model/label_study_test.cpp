// Joining answers, and what a study says of workers and items.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <cmath>

#include "core/base/rng.h"
#include "core/features/crowd/model/crowd_formulas.h"
#include "core/features/crowd/model/label_forecast.h"
#include "core/features/crowd/workload/label_file.h"
#include "tests/support/shared_data.h"

namespace loom::test {
namespace {

// Everybody answers every item, and errs evenly.
LabelSet drawnLabels(std::uint32_t items, std::uint32_t classes, const std::vector<double>& accuracies, std::uint64_t seed = 1) {
    LabelSet set{
        std::vector<std::string>(items), std::vector<Labeller>(accuracies.size()), std::vector<std::string>(classes), {}};
    RandomStream random(seed, Purpose::test, 0);
    for (std::uint32_t item = 0; item < items; ++item) {
        const Label truth = set.truth.emplace_back(static_cast<Label>(random.below(classes)));
        for (std::uint32_t worker = 0; worker < accuracies.size(); ++worker) {
            const auto wrong = static_cast<Label>((truth + 1 + random.below(classes - 1)) % classes);
            set.votes.push_back({item, worker, random.uniform() < accuracies[worker] ? truth : wrong});
        }
    }
    return set;
}

// Dawid and Skene 1979, table 2, which prints two digits.
TEST(LabelStudy, FindsThePublishedSharesOfTheAnaesthetists) {
    LOOM_NEEDS_SHARED("cases/crowd/anaesthetist.csv");
    const LabelSet set = *readLabelSet(sharedFolder() / "cases/crowd/anaesthetist.csv");
    const LabelStudy study = studyLabels(set, {.dawidSkene = {.smoothing = 0}});
    const double shares[] = {0.40, 0.42, 0.11, 0.07}, rightOfFirst[] = {0.89, 0.88, 0.66, 0.44};
    for (Label label = 0; label < 4; ++label) {
        EXPECT_NEAR(study.fit.shares[label], shares[label], 0.005);
        EXPECT_NEAR(study.workers[0].confusion.chance(label, label), rightOfFirst[label], 0.005);
    }
    EXPECT_NEAR(study.fit.logLikelihood, -192.890881, 0.001);
    EXPECT_EQ(study.unlikeMajority(Aggregation::dawidSkene), (std::vector<std::uint32_t>{1, 11, 35}));
}

TEST(LabelStudy, BeatsTheMajorityOnTheBluebirds) {
    LOOM_NEEDS_SHARED("cases/crowd/bluebirds.csv");
    const LabelStudy study = studyLabels(*readLabelSet(sharedFolder() / "cases/crowd/bluebirds.csv"));
    EXPECT_EQ(study.by(Aggregation::majority).right, 82U);
    EXPECT_EQ(study.by(Aggregation::dawidSkene).right, 97U);
}

TEST(LabelStudy, CopesWithThousandsOfAnswersOrOfClasses) {
    const LabelSet deep = drawnLabels(6, 3, std::vector(3000, 0.45));
    EXPECT_EQ(aggregate(deep, Aggregation::dawidSkene).labels, deep.truth);
    EXPECT_TRUE(std::isfinite(fitDawidSkene(deep).logLikelihood));
    const LabelStudy wide = studyLabels(drawnLabels(100, 20'000, {0.9, 0.9, 0.9, 0.5, 0.1}), {.dawidSkene = {.iterations = 3}});
    EXPECT_TRUE(wide.fit.oneCoin);
    EXPECT_GE(wide.by(Aggregation::dawidSkene).right, 97U);
}

// One answer fewer, and the set is fitted to the end.
TEST(LabelStudy, ALargeFitStopsOnceTheLabelsHaveSettled) {
    LabelSet set = drawnLabels(20'000, 2, {0.9, 0.8, 0.7, 0.6, 0.5});
    const DawidSkeneFit early = fitDawidSkene(set);
    set.votes.pop_back();
    const DawidSkeneFit late = fitDawidSkene(set);
    EXPECT_LT(early.iterations, late.iterations);
    int unlike = 0;
    for (std::size_t item = 0; item < set.items.size(); ++item)
        unlike += early.posteriors.likeliest(item).label != late.posteriors.likeliest(item).label;
    EXPECT_LE(unlike, 20);
}

RC_GTEST_PROP(LabelStudy, PosteriorsSumToOneAndTheLikelihoodGrows, (std::uint64_t seed)) {
    const LabelSet set = drawnLabels(8, 2 + seed % 3, {0.9, 0.6, 0.6, 0.2}, seed);
    const DawidSkeneFit early = fitDawidSkene(set, {0, 2}), late = fitDawidSkene(set, {0, 5});
    RC_ASSERT(late.logLikelihood >= early.logLikelihood - 1e-9);
    for (std::size_t item = 0; item < set.items.size(); ++item) {
        double sum = 0;
        for (const ClassChance& each : late.posteriors[item]) sum += each.chance;
        RC_ASSERT(std::abs(sum - 1) < 1e-8);
    }
}

TEST(LabelStudy, FlagsSpammersAndAdversariesWithAndWithoutTheTruth) {
    LabelSet set = drawnLabels(200, 2, {0.9, 0.85, 0.8, 0.8, 0.5, 0.2});
    for (const bool withTruth : {true, false}) {
        if (!withTruth) set.truth.clear();
        const LabelStudy study = studyLabels(set, {.pay = 0.1, .fee = 0.5});
        EXPECT_STREQ(flagName(study.workers[4].flag), "spammer");
        EXPECT_STREQ(flagName(study.workers[5].flag), "adversary");
        EXPECT_DOUBLE_EQ(study.spam.money, 400 * 0.15);
        const Confusion& first = study.workers[0].confusion;
        EXPECT_NEAR(study.workers[0].spammerScore, std::pow(first.chance(0, 0) + first.chance(1, 1) - 1, 2), 1e-12);
    }
}

// 4 of the 6 pairs agree, and each class has 6 of their 12 answers.
TEST(LabelStudy, MeasuresAgreement) {
    const LabelSet set = *parseLabelSet("rater1,rater2\na,a\na,a\nb,b\na,b\nb,a\nb,b\na,\n");
    EXPECT_NEAR(agreementOf(set).observed, 4.0 / 6, 1e-12);
    EXPECT_NEAR(agreementOf(set).fleissKappa, 1.0 / 3, 1e-12);
    EXPECT_NEAR(agreementOf(set).krippendorffAlpha, 1 - (4.0 / 12) / (72.0 / 132), 1e-12);
    EXPECT_NEAR(cohenKappa(set, 0, 1).value(), 1.0 / 3, 1e-12);
}

// The error of 400 items is about 0.02.
TEST(LabelStudy, ForecastsWhatCondorcetSaysOfEqualWorkers) {
    const LabelSet set = drawnLabels(400, 2, {0.7, 0.7, 0.7});
    const LabelStudySettings settings{.dawidSkene = {.iterations = 1}};
    const LabelForecast forecast = forecastAnswers(set, studyLabels(set, settings), settings);
    EXPECT_TRUE(forecast.points[forecast.now].measured);
    for (const ForecastPoint& point : forecast.points)
        EXPECT_NEAR(point.accuracy[0].value, laws::majorityAccuracy(0.7, static_cast<int>(point.answersPerItem)), 0.04);
    EXPECT_DOUBLE_EQ(forecast.points.back().price, 800 * 0.06);
}

TEST(CrowdLaws, TrustAndTimeAgreeWithTheirSums) {
    EXPECT_NEAR(laws::trustedShare(1, 12), (0.9 + 0.9 * 0.9 + 0.1 * 10 / 11) / 12, 1e-12);
    EXPECT_NEAR(laws::trustedShare(0.5, 11), 0.9 / 1024 / 11, 1e-12);
    double sum = 0;
    for (int answer = 1; answer <= 50; ++answer) sum += 30 * std::pow(answer, -0.15);
    EXPECT_NEAR(laws::answeringTime(500, 10, 30, 0.15), sum, sum * 1e-3);
}

}  // namespace
}  // namespace loom::test

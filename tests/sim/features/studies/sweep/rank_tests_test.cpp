// The expected values are those of SciPy 1.10.1: friedmanchisquare, and wilcoxon with method="approx" where there are ties.
#include "sim/features/studies/sweep/rank_tests.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/features/studies/study/metric_curves.h"

namespace loom::test {
namespace {

// With many ties, and with zeros among the differences.
std::vector<std::vector<double>> modularSamples(std::size_t samples, int size, int modulus) {
    std::vector<std::vector<double>> all;
    for (const int step : {2, 3, 5, 10, 13}) {
        std::vector<double>& sample = all.emplace_back();
        for (int i = 1; i <= size; ++i) sample.push_back(i * step % modulus + step % 3);
    }
    all.resize(samples);
    return all;
}

TEST(RankTests, FriedmanEqualsScipy) {
    for (const auto& [samples, statistic, p] : {std::tuple(3, 5.863636363636364, 0.05330004082739757),
                                                {4, 11.437500000000012, 0.009580792400881494},
                                                {5, 10.260089686098652, 0.036267154654012534}}) {
        const FriedmanTest test = friedmanTest(modularSamples(samples, 12, 7));
        EXPECT_NEAR(test.statistic, statistic, 1e-12);
        EXPECT_NEAR(test.p, p, 1e-14);
    }
    EXPECT_EQ(friedmanTest({{1, 2}, {1, 2}, {1, 2}}).p, 1);
}

TEST(RankTests, WilcoxonEqualsScipy) {
    const auto expect = [](std::vector<double> a, std::vector<double> b, double statistic, double p) {
        b.resize(a.size());
        EXPECT_EQ(wilcoxonTest(a, b).statistic, statistic);
        EXPECT_NEAR(wilcoxonTest(a, b).p, p, 1e-14);
    };
    expect(modularSamples(3, 12, 7)[0], modularSamples(3, 12, 7)[2], 30, 0.7871965949178952);
    expect({1, -1, 2, 2, 3, 4, -5, 6, 7, 8}, {}, 8.5, 0.052479499559246585);
    std::vector<double> differences;
    for (int i = 1; i <= 50; ++i) differences.push_back(i % 3 == 0 ? -i : i);
    expect(differences, {}, 408, 0.02616696817119646);  // the largest exact test
    differences.push_back(-51);
    expect(differences, {}, 459, 0.055852182035584695);
}

TEST(RankTests, HolmMultipliesByTheTestsLeftAndKeepsTheOrder) {
    EXPECT_THAT(holmCorrected(std::vector{0.04, 0.01, 0.6, 0.011, 0.7}),
                testing::Pointwise(testing::DoubleEq(), {0.12, 0.05, 1.0, 0.05, 1.0}));
}

TEST(MetricCurves, KeepNamesAsText) {
    const CurvePoint point{.label = "[a]--\n%", .bySeed = {{1}}, .means = {1}, .half95 = {0}};
    const MetricCurves curves{RankMetric(), "", "x", {Spec()}, {R"(\input{a_b}&$#^~<)"}, {point, point}};
    EXPECT_THAT(curvesLatex(curves),
                testing::HasSubstr(R"(\textbackslash{}input\{a\_b\}\&\$\#\textasciicircum{}\textasciitilde{}\textless{})"));
    EXPECT_THAT(curvesLatex(curves), testing::HasSubstr(R"({}[a]-{}- \% &)"));
}

}  // namespace
}  // namespace loom::test

// Inputs and answers marked so are those of promql/promqltest/testdata in prometheus/prometheus.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cmath>
#include <map>
#include <stdexcept>
#include <string>
#include <vector>

#include "core/features/alerts/promql/query.h"
#include "core/features/alerts/results/recorded_series.h"

namespace loom::test {
namespace {

using testing::DoubleNear;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Pair;
using PromqlAnswer = std::map<std::string, double>;

class Promql : public testing::Test {
protected:
    void load(double minutes, const std::vector<std::string>& lines) {
        Result<RecordedSeries> loaded = expandSeries(lines, Time::fromSeconds(minutes * 60));
        if (!loaded) throw std::runtime_error(loaded.error().text());
        recorded_ = std::move(*loaded);
    }
    Result<promql::Vector> attempt(double minutes, const std::string& text) {
        const Result<promql::Expression> expression = promql::parseExpression(text);
        if (!expression) return expression.error();
        return promql::Query(*expression, recorded_.store).at(Time::fromSeconds(minutes * 60));
    }
    PromqlAnswer all(double minutes, const std::string& text) {
        const Result<promql::Vector> result = attempt(minutes, text);
        if (!result) throw std::runtime_error(text + ": " + result.error().text());
        PromqlAnswer answer;
        for (const promql::Element& element : *result)
            answer[promql::labelsText(recorded_.store.labels(element.labels))] = element.value;
        return answer;
    }
    double one(double minutes, const std::string& text) {
        const PromqlAnswer answer = all(minutes, text);
        if (answer.size() != 1) throw std::runtime_error(text + " gives " + std::to_string(answer.size()) + " series");
        return answer.begin()->second;
    }
    std::string error(const std::string& text) {
        const Result<promql::Vector> result = attempt(0, text);
        return result ? "none" : result.error().text();
    }

private:
    RecordedSeries recorded_;
};

TEST_F(Promql, AReplacementIsExpandedAsInGo) {
    load(1, {R"(x{a="n1:9100"} 1)"});
    for (const auto& [replacement, label] :
         {std::pair("${1}", "n1"), {"${1}x$2", "n1x9100"}, {"a$1x", "a"}, {"$$1 $3$", "$1 $"}, {"$& ${1", "$& ${1"}})
        EXPECT_THAT(all(0, std::string(R"(label_replace(x, "a", ")") + replacement + R"x(", "a", "(.*):(.*)"))x"),
                    ElementsAre(Pair(std::string("x{a=\"") + label + "\"}", 1)));
}

TEST_F(Promql, PatternsHaveTheSyntaxOfRe2) {
    load(1, {R"(x{a="节点:9100"} 1)"});
    EXPECT_EQ(one(0, R"(count(x{a=~"..:[[:digit:]]+"}))"), 1);  // a dot is a character, not a byte
    EXPECT_THAT(all(0, R"x(label_replace(x, "a", "$port$2", "a", ".*:(?P<port>.*)(y)?"))x"),
                ElementsAre(Pair(R"(x{a="9100"})", 1)));
    EXPECT_THAT(error(R"(x{a=~"(?!a).*"})"), HasSubstr("cannot look ahead"));
    EXPECT_THAT(error(R"(x{a=~"\\pL{900}"})"), HasSubstr("too large"));
}

TEST_F(Promql, AnAnchoredRangeCountsTheChangeAtItsStart) {
    load(1, {":x:sum 1+1x10"});
    EXPECT_EQ(one(6, "changes(:x:sum[5m])"), 4);
    EXPECT_EQ(one(6, "changes(:x:sum[5m] anchored)"), 5);
    EXPECT_EQ(one(6, "changes(:x:sum[5m:1m])"), 4);
}

TEST_F(Promql, IncreaseExtrapolatesAsFunctionsTestSays) {
    load(5, {"foo 0+10x10", "bar 0+18x5 0+18x5", "dings 10+10x10", "bumms 1+10x10", "reset 0 1 2 3 2 3 4"});
    for (const auto& [name, in50, in100] :
         {std::tuple("foo", 100, 100), {"bar", 160, 162}, {"dings", 100, 105}, {"bumms", 100, 101}}) {
        EXPECT_NEAR(one(50, std::string("increase(") + name + "[50m])"), in50, 1e-9) << name;
        EXPECT_NEAR(one(50, std::string("increase(") + name + "[100m])"), in100, 1e-9) << name;
    }
    EXPECT_NEAR(one(30, "increase(reset[30m])"), 7, 1e-9);
}

TEST_F(Promql, RateAsFunctionsTestSays) {
    load(5, {"middle 0+27x4 0+27x5", "end 0+10x9 0 10", "x 0+10x10", "restarts 0+10x5 0+10x5"});
    EXPECT_NEAR(one(50, "rate(middle[50m])"), 0.08, 1e-12);
    EXPECT_THAT(all(50, "rate(end[5m])"), IsEmpty());
    EXPECT_EQ(one(50, "rate(end[6m])"), 0);
    EXPECT_NEAR(one(50, "rate(x[10m] offset 5m)"), 1.0 / 30, 1e-12);
    EXPECT_NEAR(one(50, "irate(restarts[50m])"), 1.0 / 30, 1e-12);
    EXPECT_EQ(one(30, "irate(restarts[50m])"), 0);
    load(4, {"a 0+240x10", "b 60+240x10", "c 120+240x10", "d 300+240x10"});
    for (const auto& [name, rate] : {std::pair("a", 0.5), {"b", 0.55}, {"c", 0.6}, {"d", 0.6}})
        EXPECT_NEAR(one(10, std::string("rate(") + name + "[20m])"), rate, 1e-12) << name;
}

TEST_F(Promql, LinesAndStepsAsFunctionsTestSays) {
    load(5, {"x 0+10x4 0+10x5", "foo 1 2 3 0 1 0 0 1 2 0", "gauge 200 150 100 50 0", "odd 0 NaN 0"});
    EXPECT_NEAR(one(50, "deriv(x[100m])"), 0.010606060606060607, 1e-15);
    EXPECT_NEAR(one(50, "predict_linear(x[50m], 1h)"), 70, 1e-9);
    EXPECT_NEAR(one(50, "predict_linear(x[55m], 3600)"), 76.81818181818181, 1e-9);
    EXPECT_EQ(one(50, "resets(foo[50m])"), 3);
    EXPECT_EQ(one(50, "changes(foo[50m])"), 7);
    EXPECT_EQ(one(15, "changes(odd[20m])"), 2);
    EXPECT_NEAR(one(20, "delta(gauge[20m])"), -200, 1e-9);
    EXPECT_EQ(one(20, "idelta(gauge[20m])"), -50);
}

TEST_F(Promql, AnAnchoredRangeCountsWhatWasAdded) {
    load(1, {"x 0 0 0 60 60 10 10"});
    EXPECT_EQ(one(5, "increase(x[3m] anchored)"), 70);
    EXPECT_EQ(one(6, "increase(x[3m] anchored)"), 10);
    EXPECT_EQ(one(6, "rate(x[10m] anchored)"), 70.0 / 600);
}

TEST_F(Promql, OverTimeAndSubqueries) {
    load(1, {"x 9 1 2 3 6"});
    const PromqlAnswer expected{{"sum", 12},  {"avg", 3},      {"min", 1},  {"max", 6},
                                {"count", 4}, {"stdvar", 3.5}, {"last", 6}, {"present", 1}};
    for (const auto& [name, value] : expected) EXPECT_EQ(one(4, name + "_over_time(x[4m])"), value) << name;
    EXPECT_EQ(one(4, "quantile_over_time(0.5, x[4m])"), 2.5);
    EXPECT_EQ(one(4, "sum_over_time((x * 2)[4m:2m])"), 16);
    EXPECT_THAT(attempt(1e6, "max_over_time(max_over_time(x[1y:1s])[1y:1s])").error().cause, HasSubstr("too many steps"));
}

TEST_F(Promql, ASeriesEndsWhenItIsStaleOrFiveMinutesOld) {
    load(1, {R"(x{job="a"} 1 stale _ 4)"});
    EXPECT_EQ(one(0.9, "x"), 1);
    EXPECT_THAT(all(2, "x"), IsEmpty());
    EXPECT_EQ(one(7.9, "x"), 4);
    EXPECT_THAT(all(8, R"(absent(x{job="a", b=~"c"}))"), ElementsAre(Pair(R"({job="a"})", 1)));
    EXPECT_THAT(all(8, "absent_over_time(x[6m])"), IsEmpty());
    EXPECT_THAT(all(9, "absent_over_time(x[6m])"), ElementsAre(Pair("{}", 1)));
}

TEST_F(Promql, QuantilesAtTheEdgesOfBuckets) {
    load(5, {R"(h{le="0.1"} 5)", R"(h{le=".2"} 7)", R"(h{le="1e0"} 11)", R"(h{le="+Inf"} 12)", R"(neg{le="-.2"} 1)",
             R"(neg{le="-0.1"} 2)", R"(neg{le="0.3"} 2)", R"(neg{le="+Inf"} 3)", R"(open{le="1"} 3)", R"(none{le="1"} 0)",
             R"(none{le="+Inf"} 0)", R"(bent{le="1"} 4)", R"(bent{le="2"} 2)", R"(bent{le="3"} 8)", R"(bent{le="+Inf"} 8)"});
    for (const auto& [share, positive, negative] :
         {std::tuple("0", 0.0, -0.2), {"0.2", 0.048, -0.2}, {"0.5", 0.15, -0.15}, {"0.8", 0.72, 0.3}, {"1", 1.0, 0.3}}) {
        EXPECT_NEAR(one(0, std::string("histogram_quantile(") + share + ", h)"), positive, 1e-12) << share;
        EXPECT_NEAR(one(0, std::string("histogram_quantile(") + share + ", neg)"), negative, 1e-12) << share;
    }
    EXPECT_EQ(one(0, "histogram_quantile(-0.1, h)"), -INFINITY);
    EXPECT_EQ(one(0, "histogram_quantile(1.01, h)"), INFINITY);
    EXPECT_TRUE(std::isnan(one(0, "histogram_quantile(0.5, open)")));
    EXPECT_TRUE(std::isnan(one(0, "histogram_quantile(0.5, none)")));
    EXPECT_EQ(one(0, "histogram_quantile(0.75, bent)"), 2.5);
    EXPECT_EQ(one(0, "histogram_fraction(-Inf, +Inf, neg)"), 1);
    EXPECT_NEAR(one(0, "histogram_fraction(0, 0.15, h)"), 0.5, 1e-12);
    EXPECT_NEAR(one(0, "histogram_fraction(0, 100, h)"), 11.0 / 12, 1e-12);
    EXPECT_EQ(one(0, "histogram_fraction(1, 0, h)"), 0);
}

TEST_F(Promql, AggregationsAndMatching) {
    load(1, {R"(use{node="a",rack="r"} 1)", R"(use{node="b",rack="r"} 3)", R"(use{node="c",rack="s"} 8)",
             R"(cap{rack="r",zone="z"} 4)"});
    EXPECT_EQ(all(0, "sum by (rack) (use)"), (PromqlAnswer{{R"({rack="r"})", 4}, {R"({rack="s"})", 8}}));
    EXPECT_EQ(all(0, "avg(use) without (node)"), (PromqlAnswer{{R"({rack="r"})", 2}, {R"({rack="s"})", 8}}));
    EXPECT_EQ(all(0, "topk(1, use)"), (PromqlAnswer{{R"(use{node="c",rack="s"})", 8}}));
    EXPECT_EQ(one(0, R"(count(use{node=~"a|b", node!="a"}))"), 1);
    EXPECT_EQ(all(0, "2 < use < 5"), (PromqlAnswer{{R"(use{node="b",rack="r"})", 3}}));
    EXPECT_EQ(one(0, "sum(use > bool 2)"), 2);
    EXPECT_EQ(all(0, "use / on (rack) group_left (zone) cap > 0.5"), (PromqlAnswer{{R"({node="b",rack="r",zone="z"})", 0.75}}));
    EXPECT_EQ(one(0, "sum(cap - ignoring (node, zone) group_right use)"), 4);
    EXPECT_EQ(one(0, "sum(use and on (rack) cap)"), 4);
    EXPECT_EQ(one(0, "use unless on (rack) cap"), 8);
    EXPECT_EQ(one(0, "sum(cap or on (rack) use)"), 12);
    EXPECT_THAT(all(0, R"x(label_replace(cap, "zone", "$1$1", "rack", "(.*)"))x"),
                ElementsAre(Pair(R"(cap{rack="r",zone="rr"})", 4)));
    EXPECT_THAT(error("use / on (rack) cap"), HasSubstr("group_left"));
    EXPECT_THAT(error("cap / on (rack) use"), HasSubstr("column 17: several series"));
}

TEST_F(Promql, PrecedenceAndUnits) {
    const PromqlAnswer expected{{"1 + 2 * 3", 7},      {"2 ^ 3 ^ 2", 512}, {"-2 ^ 2", -4},    {"10 - 3 - 2", 5},
                                {"7 % 4", 3},          {"99.9%", 0.999},   {"90 % * 2", 1.8}, {"1h30m", 5400},
                                {"5 minutes", 300},    {"2 GB", 2e9},      {"500ms", 0.5},    {"1e3 # a remark", 1000},
                                {"1 + 1 == bool 2", 1}};
    for (const auto& [text, value] : expected) EXPECT_THAT(one(0, text), DoubleNear(value, 1e-12)) << text;
}

TEST_F(Promql, ErrorsNamePlaceAndCause) {
    EXPECT_EQ(error("up = 0"), "column 4: '=' compares nothing; write '=='");
    EXPECT_EQ(error("up + up = 0"), "column 9: '=' compares nothing; write '=='");
    EXPECT_EQ(error("rate(x)"), "column 6: rate() takes a range such as x[5m] here, not series");
    EXPECT_EQ(error("rat(x[5m])"), "column 1: unknown function 'rat'; did you mean 'rate'?");
    EXPECT_EQ(error("sum(x"), "column 6: expected ')', but the text ends");
    EXPECT_EQ(error("x{a=b}"), "column 5: expected a text in quotes, not 'b'");
    EXPECT_THAT(error("x[5 apples]"), HasSubstr("column 5: 'apples' is no unit of time"));
    EXPECT_THAT(error("x[5m] > 1"), HasSubstr("cannot take a range"));
    EXPECT_THAT(error(R"(x{a=~"("})"), HasSubstr("column 6: this is not a regular expression"));
    EXPECT_THAT(error(R"(x{a=~"(a{99}){99}"})"), HasSubstr("too large"));
    EXPECT_THAT(error(std::string(100'000, '(')), HasSubstr("nested too deeply"));
    std::string chain = "x";
    for (int i = 0; i < 10'000; ++i) chain += "+x";
    EXPECT_THAT(error(chain), HasSubstr("more than 300 parts"));
}

TEST(SeriesStore, ForgetsWhatIsOlderThanItKeepsButForOneSample) {
    promql::StoredSeries series{.keep = Time::fromSeconds(10)};
    for (int second = 0; second < 1000; ++second) {
        series.append(Time::fromSeconds(second), second % 7);
        ASSERT_LE(series.samples.front().time, Time::fromSeconds(second - 10));
        ASSERT_LT(series.samples.size() + series.resets.size(), 30U);
    }
}

}  // namespace
}  // namespace loom::test

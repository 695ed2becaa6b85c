// Recorded series and rule files, as Prometheus and people write them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cmath>
#include <string>

#include "core/features/alerts/results/alert_analysis.h"
#include "core/features/alerts/results/rule_file.h"
#include "core/features/alerts/results/series_text.h"

namespace loom::test {
namespace {

// "SERIES time=value ..." of each, or the error.
std::string recordingText(const std::string& content) {
    Result<RecordedSeries> recorded = parseRecordedSeries(content);
    if (!recorded) return recorded.error().text();
    Monitoring monitoring;
    monitoring.scrape = recorded->step.seconds();
    const Result<AlertPlan> plan = planAlerts(monitoring, nullptr);
    const Result<std::vector<SampledSeries>> courses = coursesOf(*recorded, *plan, everySeries());
    std::string text;
    for (const SampledSeries& course : *courses) {
        text += (text.empty() ? "" : "; ") + promql::labelsText(course.labels);
        for (const promql::Sample& sample : course.samples)
            text += " " + promql::sampleText(sample.time.seconds()) + "=" + promql::sampleText(sample.value);
    }
    return text;
}

TEST(Recordings, AMissingStepOfARangeQueryIsAGap) {
    const std::string result =
        R"([{"metric": {"__name__": "up", "job": "a"}, "values": [[1435781430.781, "1"], [1435781445.781, "NaN"], [1435781475.781, "+Inf"]]},
                                   {"metric": {}, "values": [[1435781445781, 2], ["1435781430.781", "3"]]}])";
    const std::string expected = R"(up{job="a"} 0=1 15=NaN 45=+Inf; recorded 0=3 15=2)";
    EXPECT_EQ(recordingText(R"({"status": "success", "data": {"resultType": "matrix", "result": )" + result + "}}"), expected);
    EXPECT_EQ(recordingText(R"({"result": )" + result + "}"), expected);
    EXPECT_EQ(recordingText(result), expected);
}

TEST(Recordings, TextFormats) {
    EXPECT_EQ(recordingText("# TYPE x gauge\r\nx{a=\"1\",} 1 1000\r\nx{a=\"1\"} 2 3000\r\n"), R"(x{a="1"} 0=1 2=2)");
    EXPECT_EQ(recordingText("x 1 1000 # {trace=\"a\"} 1\nx 2 3000\n# EOF\n"), "x 0=1 2000=2");
    EXPECT_EQ(recordingText("load 10s\n  x 1e-1-1e-1x1 stale _x2 -3x1\n"), "x 0=0.1 10=0 50=-3 60=-3");
}

TEST(Recordings, ASeriesIsNotStaleBetweenItsOwnScrapes) {
    EXPECT_EQ(recordingText("a 1 0\na 1 1000\na 1 2000\nb 5 0\nb 6 2000\n"), "a 0=1 1=1 2=1; b 0=5 1=5 2=6");
}

TEST(Recordings, ErrorsNamePlaceAndCause) {
    using testing::StartsWith;
    EXPECT_EQ(recordingText(R"({"status": "error", "error": "parse error"})"),
              "Prometheus answered with an error: \"parse error\"");
    EXPECT_EQ(recordingText(R"({"data": {"result": [{"values": [[1, "1"], [2, "many"]]}]}})"),
              "data.result[0].values[1]: the value is not a number");
    EXPECT_EQ(recordingText(R"({"data": {"result": []}})"), "data.result: the query found no series");
    EXPECT_EQ(recordingText("x 1 5000\nx 2 5000\n"), "x has two values at the time 5");
    EXPECT_THAT(recordingText("\nx 1 2 3\n"), StartsWith("2: a line is a series"));
    EXPECT_THAT(recordingText("load 1m\nx 1x99999999999\n"), StartsWith("2: there are more than 10 million samples"));
}

TEST(Recordings, EveryFormatReadsBackWhateverALabelHolds) {
    const std::vector<SampledSeries> courses{
        {{{"__name__", "up"}, {"node", "a\"b\\c\nd} 1 # 节点"}}, {{Time::zero(), 1}, {Time::fromSeconds(0.25), 0.1}}}};
    for (const SeriesFormat format : {SeriesFormat::prometheus, SeriesFormat::openMetrics, SeriesFormat::rangeQuery}) {
        std::string text;
        writeSeries(courses, format, 1.7e9, [&](std::string_view piece) { text += piece; });
        EXPECT_EQ(recordingText(text), R"(up{node="a\"b\\c\nd} 1 # 节点"} 0=1 0.25=0.1)") << text;
    }
}

// The times at which each alert began to fire, as "RULE@SECONDS".
std::string firingsOf(const char* rules, const char* series) {
    Monitoring monitoring;
    EXPECT_TRUE(parseRuleFile(rules, monitoring));
    Result<RecordedSeries> recorded = parseRecordedSeries(series);
    const auto plan = std::make_shared<const AlertPlan>(*planAlerts(monitoring, nullptr));
    std::string text;
    for (const AlertEpisode& episode : analyseAlerts(*recorded, plan).episodes)
        if (!episode.firing.isNever())
            text += plan->rules[episode.rule].spec.name + "@" + std::to_string(std::lround(episode.firing.seconds())) + " ";
    return text;
}

TEST(RuleFiles, RulesOfOneNameKeepIt) {
    EXPECT_THAT(firingsOf(R"(groups: [{rules: [{alert: Full, expr: used > 80, labels: {severity: warning}},
                                               {alert: Full, expr: used > 95, labels: {severity: critical}},
                                               {alert: Escalate, expr: 'ALERTS{alertname="Full", severity="critical"}'}]}])",
                          "load 1m\nused 50 99x10\n"),
                testing::HasSubstr("Escalate@"));
}

TEST(RuleFiles, ASeriesKeepsItsSeverity) {
    EXPECT_EQ(firingsOf("groups: [{rules: [{alert: Noisy, expr: lines > 1}]}]",
                        "load 1m\nlines{severity=\"error\"} 9x5\nlines{severity=\"info\"} 9x5\n"),
              "Noisy@0 Noisy@0 ");
}

TEST(RuleFiles, EachGroupHasItsIntervalAndOffset) {
    EXPECT_EQ(firingsOf(R"(groups: [{rules: [{alert: Often, expr: busy > 5}]},
                                    {interval: 5m, rules: [{alert: Seldom, expr: busy > 5}]},
                                    {query_offset: 5m, rules: [{alert: Late, expr: busy > 5}]}])",
                        "load 1m\nbusy 1 9x2 1x17\n"),
              "Often@60 Late@360 ");
}

TEST(RuleFiles, RecordAndAlertOverARecording) {
    Monitoring monitoring;
    ASSERT_TRUE(parseRuleFile(R"(
groups:
- name: example
  interval: 1m
  rules:
  - record: job:down
    expr: 1 - up
    labels: {team: a}
  - alert: InstanceDown
    expr: |
      job:down > 0
    for: 2m
    keep_firing_for: 2m
    labels: {severity: page}
    annotations: {summary: "{{ $labels.job }} of {{$labels.team}} is at {{ $value | humanize }}"}
)",
                              monitoring));
    Result<RecordedSeries> recorded = parseRecordedSeries("load 1m\nup{job=\"db\"} 1 0 1 0 0 0 1 0 1 1 1 1\n");
    const auto plan = std::make_shared<const AlertPlan>(*planAlerts(monitoring, nullptr));
    const AlertAnalysis analysis = analyseAlerts(*recorded, plan);
    ASSERT_EQ(analysis.episodes.size(), 2U);
    EXPECT_TRUE(analysis.episodes[0].firing.isNever());
    EXPECT_EQ(analysis.episodes[1].firing.seconds(), 300);
    EXPECT_EQ(analysis.episodes[1].end.seconds(), 600);
    EXPECT_EQ(plan->rules[0].spec.severity, "page");
    EXPECT_EQ(alertSummary(*plan, analysis.episodes[1]), "db of a is at 1");
    EXPECT_THAT(parseRuleFile("groups:\n- rules:\n  - alert: A\n    expr: up =\n", monitoring).error().text(),
                testing::HasSubstr("4: column 4"));
}

TEST(Recordings, ATruthThatIsNotRecordedIsNamed) {
    Monitoring monitoring;
    monitoring.scrape = 60;
    monitoring.rules.push_back({"Down", "up == 0"});
    monitoring.rules[0].truth = "outage == 1";
    Result<RecordedSeries> recorded = parseRecordedSeries("load 1m\nup 1 0 0 1\n");
    const auto plan = std::make_shared<const AlertPlan>(*planAlerts(monitoring, nullptr));
    EXPECT_THAT(analyseAlerts(*recorded, plan).notes,
                testing::ElementsAre(testing::HasSubstr("the truth of Down: the recording has no series 'outage'")));
}

}  // namespace
}  // namespace loom::test

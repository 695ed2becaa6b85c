// Runs of scenarios with monitoring. Every trace must satisfy the checker, and tell the same alerts as the analysis afterwards.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <stdexcept>
#include <string>
#include <vector>

#include "core/features/alerts/results/alert_analysis.h"
#include "core/features/alerts/results/alert_records.h"
#include "core/features/alerts/results/series_courses.h"
#include "core/features/alerts/scenario/alert_plan.h"
#include "tests/sim/features/scaling/scaled_run.h"

namespace loom::test {

struct WatchedRun {
    RunPtr run;
    AlertAnalysis analysis;
};

inline WatchedRun analysedRun(const RunPtr& run) {
    WatchedRun watched{run, *analyseAlerts(*run, run->scenario->part<AlertPlan>())};
    const std::vector<AlertSpan> spans = alertSpans(*run);
    EXPECT_EQ(spans.size(), watched.analysis.episodes.size());
    for (std::size_t i = 0; i < std::min(spans.size(), watched.analysis.episodes.size()); ++i) {
        const AlertEpisode& episode = watched.analysis.episodes[i];
        EXPECT_TRUE(spans[i].alert == episode.alert && spans[i].pending == episode.pending && spans[i].firing == episode.firing &&
                    spans[i].end == episode.end)
            << i;
    }
    return watched;
}

inline WatchedRun runWatched(const std::string& members) { return analysedRun(runScaled(members)); }

// Four nodes of 1 flop/s, of which n0 computes for an hour.
inline std::string quietHour(const std::string& monitoring, const std::string& failures = "{}") {
    return scaledCluster(4, "none") + scaledBag(1, R"("work": 3600)") + R"(, "failures": )" + failures + R"(, "monitoring": )" +
           monitoring;
}

// "60 rule1 n1 fires, value 0" for each record of an alert that has the word.
inline std::vector<std::string> alertLines(const WatchedRun& watched, const std::string& word = "") {
    std::vector<std::string> lines;
    const Trace& trace = *watched.run->trace;
    for (std::size_t i = 0; i < trace.size(); ++i) {
        if (trace[i].kind != RecordKind::alertChanged && trace[i].kind != RecordKind::alertActed) continue;
        const std::string text = alertMarkText(*watched.run->scenario, alertMarkOf(trace[i])).english();
        if (text.find(word) != std::string::npos) lines.push_back(promql::sampleText(trace[i].time.seconds()) + " " + text);
    }
    return lines;
}

// The values of the query's series at that time.
inline std::vector<double> valuesAt(const WatchedRun& watched, const std::string& query, double seconds) {
    const AlertPlan& plan = *watched.analysis.plan;
    const Result<promql::Expression> expression = parseRunExpression(query, plan);
    const Result<std::vector<SampledSeries>> courses =
        expression ? coursesOf(*watched.run, plan, *expression, {.at = Time::fromSeconds(seconds)}) : expression.error();
    if (!courses) throw std::runtime_error(courses.error().text());
    std::vector<double> values;
    for (const SampledSeries& course : *courses) values.push_back(course.samples[0].value);
    return values;
}

}  // namespace loom::test

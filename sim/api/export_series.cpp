// The monitor's series of a run as columns.
#include <algorithm>
#include <limits>
#include <set>

#include "core/api/access.h"
#include "core/api/guarded.h"
#include "core/features/alerts/results/alert_analysis.h"
#include "core/features/alerts/results/derived_series.h"
#include "core/features/alerts/results/scraper.h"
#include "core/features/alerts/results/series_courses.h"
#include "core/features/alerts/scenario/alert_plan.h"
#include "core/include/clusterloom/export.h"
#include "sim/api/watched_threads.h"

namespace clusterloom {

namespace {

constexpr std::int64_t kShortestSeriesInterval = 1'000'000;  // ns, as of the key "monitoring"
constexpr std::int64_t kUsualSeriesRows = 500;
constexpr std::size_t kMaxSeriesCells = 50'000'000;

Error tooManySamples() { return {{}, "interval", "there are too many samples; take a longer interval, or fewer series"}; }

std::vector<SeriesQuery> usualQueries() {
    return {{"utilisation", "utilisation"},
            {"queue_length", "sum(queue_length) or vector(0)"},
            {"tasks_running", "sum(tasks_running) or vector(0)"},
            {"nodes_up", "nodes_up"}};
}

// 1, 2 or 5 times a power of ten.
loom::Time roundInterval(loom::Time end) {
    for (std::int64_t power = kShortestSeriesInterval;; power *= 10)
        for (const std::int64_t factor : {1, 2, 5})
            if (end.nanoseconds() / (factor * power) < kUsualSeriesRows) return loom::Time::fromNanoseconds(factor * power);
}

Result<loom::Time> seriesInterval(const loom::Run& run, double seconds) {
    if (seconds == 0)
        return run.scenario->part<loom::AlertPlan>() != nullptr ? run.scenario->part<loom::AlertPlan>()->scrape
                                                                : roundInterval(run.trace->end());
    const loom::Time interval = loom::Time::fromSeconds(seconds);
    if (interval.isNever() || interval.nanoseconds() < kShortestSeriesInterval)
        return Error{{}, "interval", "expected a finite time of at least 0.001 s"};
    return interval;
}

// The names of the labels in which the series differ.
std::set<std::string> differingLabels(const std::vector<loom::SampledSeries>& courses) {
    std::set<std::string> names;
    const auto compare = [&](const loom::promql::Labels& one, const loom::promql::Labels& other) {
        for (const auto& [name, value] : one)
            if (loom::promql::labelValue(other, name) != value) names.insert(name);
    };
    for (const loom::SampledSeries& course : courses) {
        compare(course.labels, courses.front().labels);
        compare(courses.front().labels, course.labels);
    }
    return names;
}

class SeriesColumns {
public:
    SeriesColumns(const loom::Run& run, const loom::AlertPlan& plan, loom::Time interval, std::size_t rows)
        : run_(run), plan_(plan), interval_(interval), table_{rows} {
        std::vector<double>& times = addColumn("time", "s");
        for (std::size_t row = 0; row < rows; ++row)
            times[row] = loom::Time::fromNanoseconds(static_cast<std::int64_t>(row) * interval.nanoseconds()).seconds();
    }

    std::optional<Error> add(const SeriesQuery& query, const loom::Progress& progress) {
        const auto failed = [&](const loom::Error& error) { return Error{{}, query.name, error.text()}; };
        const auto expression = loom::parseRunExpression(query.expression, plan_);
        if (!expression) return failed(expression.error());
        if (auto lacking = checkRecorded(run_, loom::detailForSeries(*expression), "the series '" + query.name + "'"))
            return lacking;
        // Ranges and rules need the scrapes between two rows.
        const bool looksBack =
            run_.scenario->part<loom::AlertPlan>() != nullptr || loom::reachOf(*expression) > loom::Time::zero();
        loom::AlertPlan plan = plan_;
        plan.scrape = looksBack ? std::min(interval_, plan.scrape) : interval_;
        const auto courses = loom::coursesOf(run_, plan, *expression, {.step = interval_, .progress = &progress});
        if (!courses) return failed(courses.error());
        if ((table_.columns.size() + courses->size()) * table_.rows > kMaxSeriesCells) return tooManySamples();
        addCourses(query.name, *courses);
        if (names_.size() < table_.columns.size()) return Error{{}, query.name, "another column has this name"};
        return std::nullopt;
    }

    Table finish() { return std::move(table_); }

private:
    std::vector<double>& addColumn(const std::string& name, const char* unit = "") {
        names_.insert(name);
        table_.columns.push_back({name, unit, std::vector<double>(table_.rows, std::numeric_limits<double>::quiet_NaN())});
        return std::get<std::vector<double>>(table_.columns.back().values);
    }

    void addCourses(const std::string& name, const std::vector<loom::SampledSeries>& courses) {
        if (courses.empty()) addColumn(name);
        const std::set<std::string> differing = differingLabels(courses);
        for (const loom::SampledSeries& course : courses) {
            loom::promql::Labels own = course.labels;
            // The rack follows from the node.
            if (differing.contains("node") && !loom::promql::labelValue(own, "node").empty())
                loom::promql::setLabel(own, "rack", "");
            std::erase_if(own, [&](const loom::promql::Label& label) { return !differing.contains(label.first); });
            const bool hasName = !loom::promql::labelValue(own, loom::promql::kNameLabel).empty();
            std::vector<double>& values =
                addColumn(own.empty() ? name : name + (hasName ? " " : "") + loom::promql::labelsText(own));
            for (const loom::promql::Sample& sample : course.samples)
                values.at(static_cast<std::size_t>(sample.time.nanoseconds() / interval_.nanoseconds())) = sample.value;
        }
    }

    const loom::Run& run_;
    const loom::AlertPlan& plan_;
    loom::Time interval_;
    Table table_;
    std::set<std::string> names_;
};

}  // namespace

Result<Table> series(const Run& run, const SeriesOptions& options) {
    return guarded({}, [&]() -> Result<Table> {
        const loom::Run& inner = *RunAccess::inside(run);
        const Result<loom::Time> interval = seriesInterval(inner, options.interval);
        if (!interval) return interval.error();
        const auto rows = static_cast<std::size_t>(inner.trace->end().nanoseconds() / interval->nanoseconds()) + 1;
        if (rows > loom::SamplingRequest().maxSamples) return tooManySamples();
        const auto plan = loom::alertPlanOf(*inner.scenario);
        if (!plan) return errorOf(plan.error());
        loom::Progress progress;
        watchHere(progress, options.watcher, "reading series");
        SeriesColumns columns(inner, **plan, *interval, rows);
        for (const SeriesQuery& query : options.queries.empty() ? usualQueries() : options.queries)
            if (auto error = columns.add(query, progress)) return progress.cancelled() ? stoppedError() : *error;
        return columns.finish();
    });
}

}  // namespace clusterloom

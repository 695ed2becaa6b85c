#include "sim/features/planning/subject/calibrate/past_guesses.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/statistics.h"

namespace loom {

RunTimeLine runTimeLineOf(std::span<const PastJob> jobs, double overhead) {
    std::vector<std::pair<double, double>> points;
    for (const PastJob& job : jobs)
        if (job.finished && job.simulated.run() > overhead)
            points.emplace_back(job.simulated.run() - overhead, job.recorded.run());
    if (points.size() < 3) return {1, overhead};
    std::ranges::sort(points);
    const auto median = [&](std::size_t from, std::size_t count, auto value) {
        std::vector<double> values;
        for (const auto& [x, y] : std::span(points).subspan(from, count)) values.push_back(value(x, y));
        return lowerQuantile(std::move(values), 0.5);
    };
    const auto computing = [](double x, double) { return x; };
    const auto recorded = [](double, double y) { return y; };
    const std::size_t third = points.size() / 3, upper = points.size() - third;
    const double across = median(upper, third, computing) - median(0, third, computing);
    const double stretch = across > 0 ? (median(upper, third, recorded) - median(0, third, recorded)) / across : 0;
    const double rest = median(0, points.size(), [&](double x, double y) { return y - stretch * x; });
    if (stretch > 0 && rest >= 0) return {stretch, rest};
    const double ratio = median(0, points.size(), [](double x, double y) { return y / x; });
    return {ratio > 0 ? ratio : 1, 0};
}

DelayGuesses delayGuessesOf(std::span<const PastJob> jobs) {
    std::vector<double> waits, ends, afterEnds, betweenStarts;
    std::vector<PastTimes> byStart;
    for (const PastJob& job : jobs) {
        waits.push_back(job.recorded.wait());
        ends.push_back(job.recorded.finish);
        byStart.push_back(job.recorded);
    }
    std::ranges::sort(ends);
    stableSort(byStart, {}, &PastTimes::start);
    // What starts after the last of these jobs was ready may have waited for one that is not among them.
    const double horizon = jobs.empty() ? 0 : jobs.back().recorded.ready;
    for (std::size_t i = 0; i < byStart.size(); ++i) {
        const PastTimes& job = byStart[i];
        if (job.start > horizon && afterEnds.size() >= 5) break;
        const auto next = ranges::upper_bound(ends, job.start + 1e-6);
        if (next != ends.begin() && *(next - 1) > job.ready) afterEnds.push_back(std::max(0.0, job.start - *(next - 1)));
        if (i > 0 && job.ready <= byStart[i - 1].start) betweenStarts.push_back(job.start - byStart[i - 1].start);
    }
    return {lowerQuantile(waits, 0), lowerQuantile(waits, 0.25), lowerQuantile(std::move(afterEnds), 0.5),
            lowerQuantile(std::move(betweenStarts), 0.1)};
}

}  // namespace loom

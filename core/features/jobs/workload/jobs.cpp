// The jobs of a batch system: arrivals, widths, run times, users, queues, estimates and deadlines.
#include <algorithm>
#include <cmath>
#include <limits>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "core/base/rng.h"
#include "core/base/time.h"
#include "core/base/unused_params.h"
#include "core/features/jobs/workload/job_draws.h"
#include "core/features/jobs/workload/job_generators.h"
#include "core/features/jobs/workload/week_pattern.h"
#include "core/workloads/generator.h"

namespace loom {
namespace {

// Append only: the numbers key the streams.
enum class DrawnProperty : std::uint8_t { gap, burst, width, time, user, queue, estimate };

RandomStream streamOfJob(std::uint64_t seed, std::size_t job, DrawnProperty property) {
    return {seed, Purpose::workload, 16 * job + static_cast<std::uint64_t>(property)};
}

struct JobPace {
    double gap = 0;    // mean inter-arrival time, s
    double scale = 0;  // the mean run time before truncation
};

// load = time * width / (gap * capacity): two of rate, time and load decide the third.
Result<JobPace> paceOfJobs(const Params& params, const JobWidths& widths, const JobRunTimes& times) {
    if (params.has("gap") && params.has("per-hour")) return failure("gap and per-hour say the same; give one of them");
    const bool timeAndLoad = params.has("time") && params.has("load");
    std::optional<double> gap;
    if (params.has("gap"))
        gap = params.number("gap");
    else if (params.has("per-hour"))
        gap = 3600 / params.number("per-hour");
    else if (params.has("tasks") && params.has("span") && !timeAndLoad)
        gap = params.number("span") / params.number("tasks");
    if (gap && timeAndLoad) return failure("two of the rate (gap or per-hour), time and load decide the third; give only two");

    const double timeOverGap = (params.has("load") ? params.number("load") : 0.8) * params.number("capacity") / widths.mean();
    if (gap && params.has("load")) {
        const Result<double> scale = times.scaleFor(*gap * timeOverGap);
        if (!scale) return scale.error();
        return JobPace{*gap, *scale};
    }
    const double scale = params.has("time") ? params.number("time") : 3600;
    return JobPace{gap ? *gap : times.mean(scale) / timeOverGap, scale};
}

// A renewal process in the even time of WeekPattern. A job joins the burst of the one before it with the probability that gives
// bursts their mean size; the pauses between bursts are so much longer that the mean rate stays.
class JobArrivals {
public:
    static Result<JobArrivals> of(const Params& params, double gap, WallTime begins) {
        const Result<double> peak = parseTimeOfDay(params.text("peak"));
        if (!peak) return failure("peak: %1", {peak.error().cause});
        JobArrivals arrivals(WeekPattern(params.number("daily"), *peak, params.number("weekend"), begins));
        const double burst = params.number("burst");
        arrivals.joins_ = 1 - 1 / burst;
        arrivals.inBurst_ = params.has("burst-gap") ? params.number("burst-gap") : gap / 100;
        arrivals.pause_ = gap * burst - (burst - 1) * arrivals.inBurst_;
        if (burst > 1 && arrivals.inBurst_ > gap)
            return failure("burst-gap exceeds the mean time between two jobs, %1", {formatQuantity(gap, Dimension::time)});
        return arrivals;
    }

    // The arrival time of the next job.
    Time next(std::uint64_t seed, std::size_t job) {
        const bool joins = job > 0 && streamOfJob(seed, job, DrawnProperty::burst).uniform() < joins_;
        if (!joins) firstOfBurst_ = job;
        even_ += (joins ? inBurst_ : pause_) * gaps_.draw(streamOfJob(seed, job, DrawnProperty::gap));
        return Time::fromSeconds(pattern_.timeOf(even_));
    }
    [[nodiscard]] std::size_t firstOfBurst() const { return firstOfBurst_; }

private:
    explicit JobArrivals(WeekPattern pattern) : pattern_(std::move(pattern)) {}

    WeekPattern pattern_;
    UnitDistribution gaps_{"exponential", 0};
    double joins_ = 0, inBurst_ = 0, pause_ = 0, even_ = 0;
    std::size_t firstOfBurst_ = 0;
};

Result<TaskGraph> buildDrawnJobs(const Params& params, std::uint64_t seed, WallTime begins) {
    const Result<JobWidths> widths = JobWidths::of(params);
    if (!widths) return widths.error();
    const Result<JobRunTimes> times = JobRunTimes::of(params);
    if (!times) return times.error();
    const Result<JobQueues> queues = JobQueues::of(params.text("queues"));
    if (!queues) return queues.error();
    const Result<JobPace> pace = paceOfJobs(params, *widths, *times);
    if (!pace) return pace.error();
    Result<JobArrivals> arrivals = JobArrivals::of(params, pace->gap, begins);
    if (!arrivals) return arrivals.error();
    const JobUsers users(static_cast<std::size_t>(params.integer("users")), params.number("user-skew"));
    const JobEstimates estimates(params.text("estimates"), params.number("factor"), times->longest());

    // If count and span together give the rate, the count is exact and the span approximate.
    const bool rateStated = params.has("gap") || params.has("per-hour") || (params.has("time") && params.has("load"));
    const bool spanEnds = params.has("span") && (rateStated || !params.has("tasks"));
    const double span = spanEnds ? params.number("span") : std::numeric_limits<double>::infinity();
    const double count = params.has("tasks") ? params.number("tasks") : spanEnds ? kMostTasks + 1 : 1000;
    const double expected = params.has("tasks") || !spanEnds ? std::min(count, span / pace->gap) : span / pace->gap;
    if (const Status fits = withinLimits(std::floor(expected), 0); !fits) return fits.error();
    const double speed = params.number("speed"), deadline = params.number("deadline"), slack = params.number("deadline-factor");
    const auto inLog = [whole = params.boolean("whole-seconds")](double seconds) { return whole ? std::ceil(seconds) : seconds; };

    GraphBuilder builder;
    builder.reserve(expected >= 1 ? static_cast<std::size_t>(expected) : 1, 0);
    TaskAttributes task;
    for (std::size_t i = 0; i < static_cast<std::size_t>(count); ++i) {
        const Time release = arrivals->next(seed, i);
        if (release.seconds() > span) break;
        if (release.isNever()) return failure("job %1 would arrive after more than 292 years", {i + 1});
        const double time = inLog(times->draw(streamOfJob(seed, i, DrawnProperty::time), pace->scale));
        task.name = "job" + std::to_string(i + 1);
        task.release = inLog(release.seconds());
        task.work = time * speed;
        task.cores = widths->draw(streamOfJob(seed, i, DrawnProperty::width));
        task.job.estimate = inLog(estimates.draw(streamOfJob(seed, i, DrawnProperty::estimate), time));
        task.job.deadline = deadline + slack * time;
        task.job.user = users.draw(streamOfJob(seed, arrivals->firstOfBurst(), DrawnProperty::user));
        task.job.queue = queues->draw(streamOfJob(seed, i, DrawnProperty::queue), std::max(time, task.job.estimate));
        task.kind = task.job.queue.empty() ? "job" : task.job.queue;
        builder.addTask(task);
    }
    if (builder.taskCount() == 0) return failure("no job arrives within the span");
    if (const Status fits = withinLimits(static_cast<double>(builder.taskCount()), 0); !fits) return fits.error();
    return builder.build();
}

std::optional<ArrivalProcess> arrivalsOfDrawnJobs(const Params& params) {
    const Result<JobWidths> widths = JobWidths::of(params);
    const Result<JobRunTimes> times = JobRunTimes::of(params);
    if (!widths || !times) return std::nullopt;
    const Result<JobPace> pace = paceOfJobs(params, *widths, *times);
    if (!pace) return std::nullopt;
    const double daily = params.number("daily"), weekend = params.number("weekend");
    return ArrivalProcess{pace->gap,
                          times->mean(pace->scale) * params.number("speed"),
                          widths->mean(),
                          params.has("span") ? params.number("span") : 0,
                          [times = *times, scale = pace->scale, speed = params.number("speed")](double share) {
                              return times.quantile(share, scale) * speed;
                          },
                          2 * params.number("burst") - 1,
                          (weekend != 1 ? 7
                           : daily > 0  ? 1
                                        : 0) *
                              kSecondsInDay,
                          (1 + daily) * std::max(1.0, weekend) * 7 / (5 + 2 * weekend)};
}

Messages unusedParamsOfDrawnJobs(const Params& params) {
    Messages warnings;
    if (params.number("burst") == 1) warnOfUnusedParams(params, {"burst-gap"}, "burst", warnings);
    if (params.number("daily") == 0) warnOfUnusedParams(params, {"peak"}, "daily", warnings);
    const std::string &estimates = params.text("estimates"), &widths = params.text("widths");
    for (const auto& [name, choice, isUsed] :
         {std::tuple{"factor", "estimates", estimates.starts_with("too-long") || estimates == "scaled"},
          {"spread", "times", UnitDistribution::takesSpread(params.text("times"))},
          {"width-spread", "widths", widths == "lognormal" || widths == "weibull" || widths == "pareto"}})
        if (!isUsed && params.isGiven(name))
            warnings.push_back(
                Message("`%1` has no effect with %2=%3", {name, choice, params.text(choice)}).tagged(MessageTag::unusedSetting));
    return warnings;
}

std::vector<ParamDef> paramsOfDrawnJobs() {
    return {integerParam("tasks", "", 1, kMostTasks, "number of jobs; 1000 without a span"),
            timeParam("span", "", "time during which jobs arrive, s; with a number of jobs it gives the rate"),
            numberParam("load", "", 0.001, 1000, "share of the capacity that the jobs ask for; 0.8 without a rate"),
            integerParam("capacity", "16", 1, 1e7, "cores that the load refers to"),
            numberParam("per-hour", "", 1e-6, 1e12, "jobs an hour, on average"),
            timeParam("gap", "", "mean time between two jobs, s"),
            numberParam("daily", "0", 0, 1, "share by which the rate rises at the peak of a day and falls twelve hours later"),
            textParam("peak", "14:00", "time of day at which most jobs arrive"),
            numberParam("weekend", "1", 0, 100, "rate on Saturday and Sunday over that on other days"),
            numberParam("burst", "1", 1, 1e6, "mean number of jobs that a user submits in one go"),
            timeParam("burst-gap", "", "mean time between the jobs of a burst, s; a hundredth of the mean gap without it"),
            timeParam("time", "", "mean run time of a job, s; 1 h unless rate and load decide it"),
            choiceParam("times", "lognormal", UnitDistribution::words(), "distribution of run times"),
            numberParam("spread", "2", 0, 100,
                        "standard deviation over mean of lognormal, Weibull, Pareto and log-uniform run times"),
            numberParam("shape", "", 0.1, 100, "shape of Weibull or Pareto run times; replaces the spread"),
            timeParam("longest", "", "longer run times and estimates are cut to this, s"),
            quantityParam("speed", "1 Gf", Dimension::speed, 1, 1e18, "speed of a core that the run times refer to, flop/s"),
            choiceParam("widths", JobWidths::words(),
                        "distribution of the cores of a job; auto is fixed with a width, else powers of two"),
            numberParam("width", "", 1, 1e6, "mean cores of a job, where widths do not go from the least to the most"),
            numberParam("width-spread", "1", 0, 100, "standard deviation over mean of lognormal, Weibull and Pareto widths"),
            integerParam("min-width", "1", 1, 1e6, "fewest cores of a job"),
            integerParam("max-width", "", 1, 1e6,
                         "most cores of a job; without it a quarter of the capacity, or all of it with a width"),
            numberParam("serial", "0", 0, 1, "share of jobs that take one core whatever the distribution says"),
            integerParam("users", "10", 0, 1e6, "number of users"),
            numberParam("user-skew", "1", 0, 10, "user k submits in proportion to 1 / k^skew"),
            textParam("queues", "", "queues by the time asked for, as short:1h;long, or by chance, as batch:90%;debug:10%"),
            choiceParam("estimates", JobEstimates::words(),
                        "time that users ask for; too-long is 1 to factor times the run time, scaled always factor times"),
            numberParam("factor", "5", 1, 1000, "by how much estimates are too long"),
            timeParam("deadline", "0", "time after its submission by which a job should have finished, s; 0 is none"),
            numberParam("deadline-factor", "0", 0, 1e6, "run times of the job that are added to its deadline"),
            booleanParam("whole-seconds", false,
                         "round submissions, run times and estimates up to whole seconds, as logs have them")};
}

}  // namespace

Generator jobsGenerator() {
    return {
        .entry = {"jobs", "Jobs of a batch system, with widths, users, estimates and a daily pattern", "", paramsOfDrawnJobs()},
        .buildJobs = buildDrawnJobs,
        .warnings = unusedParamsOfDrawnJobs,
        .arrivals = arrivalsOfDrawnJobs};
}

}  // namespace loom

// Independent jobs that arrive one after another: the input of a queue.
#include <string>
#include <vector>

#include "core/base/rng.h"
#include "core/base/time.h"
#include "core/features/jobs/workload/job_generators.h"
#include "core/features/jobs/workload/unit_distribution.h"
#include "core/workloads/generator.h"

namespace loom {
namespace {

double meanGapOfArrivals(const Params& params) {
    const double offered = params.number("load") * static_cast<double>(params.integer("servers")) * params.number("speed");
    return params.has("gap") ? params.number("gap") : params.number("work") / offered;
}

std::optional<ArrivalProcess> processOfArrivals(const Params& params) {
    const double work = params.number("work"), spread = params.number("spread");
    const std::string& gaps = params.text("gaps");
    return ArrivalProcess{
        meanGapOfArrivals(params),
        work,
        params.number("cores"),
        0,
        [work, sizes = UnitDistribution(params.text("sizes"), spread)](double share) { return work * sizes.quantile(share); },
        gaps == "exponential" ? 1
        : gaps == "fixed"     ? 0
        : gaps == "uniform"   ? 1.0 / 3
                              : spread * spread};
}

// Gap and size of every job have a stream each, so no parameter changes another's draws.
Result<TaskGraph> buildArrivals(const Params& params, std::uint64_t seed) {
    const auto tasks = static_cast<std::size_t>(params.integer("tasks"));
    const double work = params.number("work"), gap = meanGapOfArrivals(params);
    const UnitDistribution gaps(params.text("gaps"), params.number("spread")),
        sizes(params.text("sizes"), params.number("spread"));

    GraphBuilder builder;
    builder.reserve(tasks, 0);
    TaskAttributes job;
    job.kind = "job";
    job.cores = static_cast<std::uint32_t>(params.integer("cores"));
    double elapsed = 0;  // measured in mean inter-arrival times
    for (std::size_t i = 0; i < tasks; ++i) {
        const Time release = Time::fromSeconds(elapsed * gap);
        if (release.isNever()) return failure("job %1 would arrive after more than 292 years", {i});
        job.name = "job_" + std::to_string(i);
        job.release = release.seconds();
        job.work = work * sizes.draw({seed, Purpose::workload, 2 * i});
        builder.addTask(job);
        elapsed += gaps.draw({seed, Purpose::workload, 2 * i + 1});
    }
    return builder.build();
}

}  // namespace

Messages unusedArrivalSpread(const Params& params) {
    if (!params.isGiven("spread") || UnitDistribution::takesSpread(params.text("gaps")) ||
        UnitDistribution::takesSpread(params.text("sizes")))
        return {};
    return {Message("`spread` has no effect unless `gaps` or `sizes` is lognormal, weibull, pareto or log-uniform")
                .tagged(MessageTag::unusedSetting)};
}

Generator arrivalsGenerator() {
    return {.entry = {"arrivals",
                      "Independent jobs that arrive at random: the input of a queue",
                      "",
                      {integerParam("tasks", "1000", 1, kMostTasks, "number of tasks"),
                       numberParam("load", "0.8", 0.001, 1000,
                                   "share of the time that the servers would be busy; above 1 the queue keeps growing"),
                       integerParam("servers", "1", 1, 1e6, "servers that the load refers to"),
                       workParam("work", "1 Gflop", "mean work of a job, flop"),
                       {"speed",
                        ParamType::quantity,
                        "1 Gf",
                        "speed of a server that the load refers to, flop/s",
                        1,
                        1e18,
                        {},
                        Dimension::speed},
                       timeParam("gap", "", "mean time between two arrivals, s; replaces the load"),
                       choiceParam("gaps", UnitDistribution::words(), "distribution of the time between two arrivals"),
                       choiceParam("sizes", UnitDistribution::words(), "distribution of the work of a job"),
                       numberParam("spread", "2", 0, 100,
                                   "standard deviation over mean of a lognormal, Weibull, Pareto or log-uniform distribution"),
                       integerParam("cores", "1", 1, 1e6, "cores that a job takes")}},
            .build = buildArrivals,
            .warnings = unusedArrivalSpread,
            .arrivals = processOfArrivals};
}

}  // namespace loom

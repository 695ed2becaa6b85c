// Requests of edge devices. Each begins and ends with a task without work that is pinned to its device; the tasks between them
// may run anywhere.
#include <string>

#include "core/base/time.h"
#include "core/features/jobs/workload/job_generators.h"
#include "core/features/jobs/workload/unit_distribution.h"
#include "core/io/archive/run_schema.h"
#include "core/model/cost/device_cost.h"
#include "core/workloads/generator.h"

namespace loom {
namespace {

// The parameters that all requests share.
struct RequestShape {
    double input, output, keep, filterWork, deadline;
    std::string accelerator;

    // Returns the task that does the work.
    TaskId add(GraphBuilder& builder, const std::string& device, const std::string& suffix, double release, double work) const {
        TaskId last;
        const auto append = [&](const char* kind, double flop, double bytes, bool isPinned, bool isAccelerated = false) {
            TaskAttributes task;
            task.name = kind + suffix;
            task.kind = kind;
            task.work = flop;
            task.release = release;
            if (isPinned) task.terms.on = {device};
            if (isAccelerated) task.terms.kernel.devices = {std::string(kCoresKind), accelerator};
            if (isPinned && last.valid()) task.job.deadline = deadline;
            const TaskId added = builder.addTask(task);
            if (last.valid()) builder.addInput(added, builder.addData("", bytes, last));  // an empty one still pays the latency
            return last = added;
        };
        append("capture", 0, 0, true);
        if (hasFilter()) append("filter", filterWork, input, false);
        const TaskId process = append("process", work, input * keep, false, !accelerator.empty());
        append("result", 0, output, true);
        return process;
    }
    [[nodiscard]] bool hasFilter() const { return keep != 1 || filterWork > 0; }
};

Result<TaskGraph> buildRequests(const Params& params, std::uint64_t seed) {
    const auto devices = static_cast<std::uint64_t>(params.integer("devices"));
    const auto count = static_cast<std::uint64_t>(params.integer("count"));
    const RequestShape shape{params.number("input"),       params.number("output"),   params.number("keep"),
                             params.number("filter-work"), params.number("deadline"), params.text("accelerator")};
    const double tasks = static_cast<double>(devices * count) * (shape.hasFilter() ? 4 : 3);
    if (const Status fits = withinLimits(tasks, tasks); !fits) return fits.error();
    const UnitDistribution gaps(params.text("gaps"), params.number("spread")),
        sizes(params.text("sizes"), params.number("spread"));
    const double gap = params.number("gap"), work = params.number("work"), state = params.number("state");

    GraphBuilder builder;
    for (std::uint64_t d = 0; d < devices; ++d) {
        const std::string device = params.text("prefix") + std::to_string(d);
        double elapsed = static_cast<double>(d) / static_cast<double>(devices);  // in gaps; the devices do not begin in step
        TaskId previous;
        for (std::uint64_t i = 0; i < count; ++i) {
            const Time release = Time::fromSeconds(elapsed * gap);
            if (release.isNever()) return failure("job %1 would arrive after more than 292 years", {i});
            const std::uint64_t entity = (d << 32) + 2 * i;
            const TaskId process = shape.add(builder, device, "_" + std::to_string(d) + "_" + std::to_string(i),
                                             release.seconds(), work * sizes.draw({seed, Purpose::workload, entity}));
            if (state > 0 && previous.valid()) builder.addInput(process, builder.addData("", state, previous));
            previous = process;
            elapsed += gaps.draw({seed, Purpose::workload, entity + 1});
        }
    }
    return builder.build();
}

std::optional<Spec> platformOfRequests(const Params& params) {
    constexpr std::int64_t kDefaultSites = 2, kDevicesPerSite = 4;  // of the builder
    if (params.text("prefix") != "device") return std::nullopt;
    Spec platform{"edge-fog-cloud", {}};
    const std::int64_t sites = (params.integer("devices") + kDevicesPerSite - 1) / kDevicesPerSite;
    if (sites > kDefaultSites) platform.set("fogs", std::to_string(sites));
    return platform;
}

}  // namespace

Generator requestsGenerator() {
    return {.entry = {"requests",
                      "Requests that begin on edge devices and whose results return to them, as on the platform edge-fog-cloud",
                      "",
                      {integerParam("devices", "8", 1, 1e6, "devices that send requests"),
                       integerParam("count", "20", 1, kMostTasks, "requests of each device"),
                       timeParam("gap", "5 s", "mean time between two requests of a device, s"),
                       workParam("work", "5 Gflop", "mean work of a request, flop"),
                       bytesParam("input", "2 MB", "data that a request takes from its device, bytes"),
                       bytesParam("output", "10 kB", "size of the result, bytes"),
                       timeParam("deadline", "0", "time within which the result should be back, s; 0: none"),
                       workParam("filter-work", "0", "work of a first task that reduces the input, flop"),
                       numberParam("keep", "1", 0, 1, "share of the input that the filter passes on"),
                       bytesParam("state", "0",
                                  "data that a request needs from the one before, and that migrates with the work, bytes"),
                       choiceParam("gaps", "fixed", UnitDistribution::words(), "distribution of the time between two arrivals"),
                       choiceParam("sizes", "fixed", UnitDistribution::words(), "distribution of the work of a job"),
                       numberParam("spread", "2", 0, 100,
                                   "standard deviation over mean of a lognormal, Weibull, Pareto or log-uniform distribution"),
                       textParam("prefix", "device", "the devices' names without their numbers, which count from 0"),
                       textParam("accelerator", "", "a kind of accelerator, such as gpu, that can do the work in place of a core")
                           .since(kWithSlotSharing)},
                      kWithSites},
            .build = buildRequests,
            .usualPlatform = platformOfRequests,
            .warnings = unusedArrivalSpread};
}

}  // namespace loom

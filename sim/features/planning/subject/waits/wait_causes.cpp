#include "sim/features/planning/subject/waits/wait_causes.h"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <numeric>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/statistics.h"
#include "core/model/graph/job_cores.h"
#include "sim/features/planning/subject/calibrate/batch_model.h"
#include "sim/features/planning/subject/calibrate/log_limits.h"

namespace loom {
namespace {

constexpr std::size_t kShownGroupsOfAspect = 5, kLeastJobsThatMatter = 10;
constexpr double kLeastShareThatMatters = 0.05, kClearlyLonger = 1.5, kShortestWaitThatMatters = 60;

struct WaitTally {
    std::vector<double> waits;
    SecondsByCause seconds{};
    double coreSeconds = 0, gpuSeconds = 0, besideIdleNodes = 0;

    void add(const PastJob& job, const SweptWaits& swept, std::size_t place, const TaskGraph& graph) {
        waits.push_back(job.recorded.wait());
        std::ranges::transform(seconds, swept.ofJob[place], seconds.begin(), std::plus());
        besideIdleNodes += swept.besideIdleNodes[place];
        coreSeconds += static_cast<double>(job.cores) * job.recorded.run();
        gpuSeconds += exactJobGpus(graph, job.task) * job.recorded.run();
    }

    [[nodiscard]] GroupWaits summary(JobGroup group, const WaitTally& all) const {
        const double share = std::max({static_cast<double>(waits.size()) / static_cast<double>(all.waits.size()),
                                       coreSeconds / std::max(1.0, all.coreSeconds), gpuSeconds / std::max(1.0, all.gpuSeconds)});
        return {std::move(group),
                waits.size(),
                nthSmallest(waits, nearestRankIndex(waits.size(), 0.95)),
                seconds,
                waits.size() >= kLeastJobsThatMatter && share >= kLeastShareThatMatters,
                besideIdleNodes};
    }
};

}  // namespace

double GroupWaits::total() const { return std::accumulate(seconds.begin(), seconds.end(), 0.0); }

double GroupWaits::share(WaitCause cause) const { return total() > 0 ? seconds[static_cast<std::size_t>(cause)] / total() : 0; }

std::vector<const GroupWaits*> WaitSplit::shown() const {
    std::vector<const GroupWaits*> some;
    std::array<std::size_t, kJobAspects.size()> counts{};
    const GroupWaits* longest = worst();
    for (const GroupWaits& each : groups)
        if (++counts[static_cast<std::size_t>(each.group.aspect)] <= kShownGroupsOfAspect ||
            each.group.aspect == JobAspect::size || &each == longest)
            some.push_back(&each);
    return some;
}

// Sizes do not count, because the widest jobs wait longest on any cluster.
const GroupWaits* WaitSplit::worst() const {
    const GroupWaits* found = nullptr;
    for (const GroupWaits& each : groups)
        if (each.matters && each.group.aspect != JobAspect::size &&
            each.p95 > (found != nullptr ? found->p95 : std::max(kClearlyLonger * all.p95, kShortestWaitThatMatters)))
            found = &each;
    return found;
}

std::size_t pendingJobsOf(const Scenario& scenario, ImportCache& imports) {
    const auto& reference = std::get<FileReference>(scenario.file.workload);
    const Result<ImportedWorkload> log =
        imports.read((std::filesystem::path(scenario.file.baseFolder) / reference.path).string(), reference.assume);
    if (!log) return 0;
    const auto found = ranges::find(log->facts, "pendingJobs", &std::pair<std::string, double>::first);
    return found == log->facts.end() ? 0 : static_cast<std::size_t>(found->second);
}

WaitSplitPtr waitSplitOf(const ScenarioPtr& given, ImportCache& imports) {
    if (!std::holds_alternative<FileReference>(given->file.workload)) return nullptr;
    ScenarioFile file = given->file;
    // The causes of recorded waits do not depend on the scheduler that is tried.
    if (!isBatchPolicy(file.scheduler)) file.scheduler = Spec{"easy-count", {}};
    std::get<FileReference>(file.workload).assume.demand = {};
    file.taskChanges = {};
    const Result<ScenarioPtr> past = file == given->file ? given : resolveScenario(std::move(file), nullptr, imports);
    if (!past || !isLogOfWaits(**past)) return nullptr;
    Scenario scenario = **past;
    const Message exceeded = exceededLimitOf(scenario);
    if (!exceeded.empty()) scenario.file.batch = BatchRules{{}, {}, scenario.file.batch.usable};
    const TaskGraph& graph = *scenario.graph;
    const std::vector<PastJob> jobs = recordedJobs(scenario);
    if (ranges::none_of(jobs, [](const PastJob& job) { return job.recorded.wait() > 0; })) return nullptr;
    const SweptWaits swept = causesOfWaits(scenario, jobs);
    WaitTally all;
    for (std::size_t i = 0; i < jobs.size(); ++i) all.add(jobs[i], swept, i, graph);
    const std::size_t pending = pendingJobsOf(scenario, imports);
    WaitSplit split{all.summary({}, all),
                    {},
                    swept.limits,
                    scenario.recorded->cancelledJobs - pending,
                    exceeded,
                    pending,
                    {swept.outages, std::vector<double>(graph.taskCount())}};
    for (std::size_t i = 0; i < jobs.size(); ++i)
        split.lasting.unexplainedOfTask[jobs[i].task.index()] = swept.ofJob[i][static_cast<std::size_t>(WaitCause::unexplained)];
    for (const JobAspect aspect : kJobAspects) {
        const JobDivision division(graph, aspect);
        std::vector<WaitTally> tallies(division.names.size());
        for (std::size_t i = 0; i < jobs.size(); ++i)
            if (const std::uint32_t group = division.ofTask[jobs[i].task.index()]; group > 0)
                tallies[group].add(jobs[i], swept, i, graph);
        for (std::size_t group = 1; group < tallies.size(); ++group)
            if (const WaitTally& tally = tallies[group]; !tally.waits.empty() && tally.waits.size() < jobs.size())
                split.groups.push_back(tally.summary({aspect, division.names[group]}, all));
    }
    stableSort(split.groups, {}, [](const GroupWaits& each) {
        return std::pair(each.group.aspect, each.group.aspect == JobAspect::size ? 0 : -each.total());
    });
    return std::make_shared<const WaitSplit>(std::move(split));
}

}  // namespace loom

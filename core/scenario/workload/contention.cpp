#include "core/scenario/workload/contention.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "core/base/portable.h"
#include "core/io/fields/fields.h"
#include "core/model/graph/job_cores.h"
#include "core/model/graph/peak_demand.h"
#include "core/scenario/workload/greedy_schedule.h"

namespace loom {

namespace {

constexpr double kMaxShare = 1.5;  // above 1, more cores make the whole run slower
constexpr std::uint32_t kMaxCores = 100'000'000;

struct KindLoad {
    double tasks = 0, work = 0;  // the work is times the cores
};

// A test file counts as one task, because only some of its runs may have spread its tests.
std::map<std::string_view, KindLoad> loadsOfKinds(const Scenario& run) {
    const TaskGraph& graph = *run.graph;
    std::map<std::string_view, KindLoad> loads;
    for (std::size_t i = 0; i < graph.taskCount(); ++i) {
        KindLoad& load = loads[graph.kindName(graph.kind(TaskId(i)))];
        load.tasks = run.report.replay && run.report.replay->hasTests ? 1 : load.tasks + 1;
        load.work += graph.work(TaskId(i)) * exactJobCores(graph, TaskId(i));
    }
    return loads;
}

// Only shorter tasks justify scaling the fitted times down. A run that was faster by its order would lend that gain to every
// what-if, which could then beat the bounds.
double leastScaleOf(const TaskContention& contention, const Scenario& simulated, const Scenario& run) {
    const TaskGraph& graph = *simulated.graph;
    const std::vector<double> slowdowns = slowdownsOfKinds(contention, graph, run.platform->totalCores());
    const std::map<std::string_view, KindLoad> loads = loadsOfKinds(simulated), others = loadsOfKinds(run);
    double recorded = 0, fitted = 0;
    for (std::size_t kind = 0; kind < graph.kindCount(); ++kind)
        if (const auto own = loads.find(graph.kindName(KindId(kind))), other = others.find(graph.kindName(KindId(kind)));
            own != loads.end() && other != others.end()) {
            recorded += own->second.tasks * other->second.work / other->second.tasks;
            fitted += own->second.work * slowdowns[kind];
        }
    return recorded < fitted ? std::round(1e4 * recorded / fitted) / 1e4 : 1;
}

}  // namespace

double relativeLoad(const TaskContention& contention, double cores) {
    const double most = contention.most > 0 ? contention.most : HUGE_VAL;
    return std::min(cores, most) / std::min<double>(contention.cores, most);
}

void describeContention(Fields& f, TaskContention& contention) {
    f.key("contention", "how much tasks slow each other on a larger cluster; 'clusterloom analyze RUN RUN --keep-as' writes it")
        .since(kWithContention)
        .writtenIf(contention != TaskContention())
        .object("contention", contention, [](Fields& inner, TaskContention& own) {
            inner.key("cores", "the cores of the cluster on which the workload's times hold")
                .required()
                .whole(own.cores, 1, kMaxCores);
            inner.key("most", "the cores that the tasks can keep busy, beyond which they get no slower; 0 is any number")
                .whole(own.most, 0, kMaxCores);
            inner
                .key(
                    "perNode",
                    "only the tasks of one node slow each other, so 'cores' and 'most' count those that the largest runs at once")
                .boolean(own.isPerNode);
            inner.key("steps", "the kinds of task that get slower")
                .objects("slowedStep", own.steps, [](Fields& keys, TaskContention::Step& step) {
                    keys.key("kind", "the kind of the tasks").required().text(step.kind);
                    keys.key("share", "the share of their time that grows in proportion to the cores")
                        .required()
                        .quantity(step.share, Dimension::number, 0, kMaxShare);
                });
            inner.key("runs", "the runs from which this was learnt")
                .mayHaveNoEffect("they scale the task times only where they differ from their simulations")
                .objects("recordedRun", own.runs, [](Fields& keys, TaskContention::Record& run) {
                    keys.key("cores", "the cores of its cluster").required().whole(run.cores, 1, kMaxCores);
                    keys.key("time", "its makespan").required().seconds(run.time, 0, 1e9);
                    keys.key("simulated", "the makespan that was simulated for its cluster").seconds(run.simulated, 0, 1e9);
                    keys.key("leastScale", "the least factor by which task times are scaled to match it; default 0")
                        .quantity(run.leastScale, Dimension::number, 0, 1);
                });
        });
}

std::vector<double> slowdownsOfKinds(const TaskContention& contention, const TaskGraph& graph, double cores) {
    std::vector<double> factors(graph.kindCount(), 1);
    if (contention.steps.empty()) return factors;
    // No run has shown that tasks get still faster below the smallest one.
    const double load =
        relativeLoad(contention, std::max<double>(cores, contention.runs.empty() ? 0 : contention.runs.front().cores));
    std::map<std::string_view, double> shares;
    for (const auto& [kind, share] : contention.steps) shares[kind] = share;
    for (std::size_t kind = 0; kind < factors.size(); ++kind)
        if (const auto share = shares.find(graph.kindName(KindId(kind))); share != shares.end())
            factors[kind] = std::max(1 + share->second * (load - 1), std::min(1.0, load / 2));
    return factors;
}

// All cores count up to twice the largest run, which is as far as the model was fitted to real runs. A larger cluster is idle for
// more of the time, and idle cores slow no task, so from there on the count grows only as the busy cores do.
double contendingCores(const TaskContention& contention, const TaskGraph& graph, double cores) {
    const double fitted = contention.runs.empty() ? cores : 2.0 * contention.runs.back().cores;
    if (cores <= fitted || contention.steps.empty()) return cores;
    const auto busyOf = [&](double size) {
        const std::vector<double> slowdowns = slowdownsOfKinds(contention, graph, size);
        return meanBusyCores(graph, size,
                             [&](TaskId task) { return referenceSeconds(graph, task) * slowdowns[graph.kind(task).index()]; });
    };
    return std::clamp(fitted * busyOf(cores) / busyOf(fitted), fitted, cores);
}

bool isMisfit(double recorded, double simulated) {
    return recorded > 0 && simulated > 0 && std::abs(simulated / recorded - 1) > 0.1;
}

// Between the runs, each counts with 1 / the square of its logarithmic distance.
double correctionOfTimes(const TaskContention& contention, double fixed, double cores) {
    if (contention.runs.empty()) return 1;
    cores = std::clamp<double>(cores, contention.runs.front().cores, contention.runs.back().cores);
    double sum = 0, weights = 0;
    struct Size {
        double scale = 0, leastScale = 0, runs = 0;
    };
    std::map<std::uint32_t, Size> sizes;
    for (const auto& [size, time, simulated, leastScale] : contention.runs) {
        sizes[size].scale += std::min(time, simulated) > fixed ? (time - fixed) / (simulated - fixed) : 1;
        sizes[size].leastScale += leastScale;
        ++sizes[size].runs;
    }
    for (const auto& [size, sums] : sizes) {
        const double distance = portableLog(cores / size), weight = 1 / std::max(1e-12, distance * distance);
        sum += weight * std::max(sums.scale, sums.leastScale);
        weights += weight * sums.runs;
    }
    return sum / weights;
}

// Least squares through the first run. Noise makes some slopes negative; these count as 0, and the others shrink to keep the sum.
TaskContention learnContention(std::span<const ScenarioPtr> runs) {
    const TaskGraph& graph = *runs.front()->graph;
    const double most = peakDemand(
        graph, [&](TaskId task) { return graph.work(task) / 1e9; }, [&](TaskId task) { return exactJobCores(graph, task); });
    TaskContention contention{
        runs.front()->platform->totalCores(), static_cast<std::uint32_t>(std::ceil(std::max(1.0, most))), {}, {}};
    const std::map<std::string_view, KindLoad> loads = loadsOfKinds(*runs.front());
    std::map<std::string_view, std::pair<double, double>> sums;  // by kind: of products and of squares
    for (const ScenarioPtr& run : runs) {
        const double change = relativeLoad(contention, run->platform->totalCores()) - 1;
        for (const auto& [kind, other] : loadsOfKinds(*run))
            if (const auto own = loads.find(kind); own != loads.end() && own->second.work > 0 && change != 0) {
                sums[kind].first += change * (other.work / other.tasks / (own->second.work / own->second.tasks) - 1);
                sums[kind].second += change * change;
            }
    }
    if (sums.empty()) return {};
    double fitted = 0, kept = 0;
    for (const auto& [kind, sum] : sums) {
        fitted += loads.at(kind).work * sum.first / sum.second;
        kept += loads.at(kind).work * std::clamp(sum.first / sum.second, 0.0, kMaxShare);
    }
    for (const auto& [kind, sum] : sums) {
        const double share =
            std::clamp(sum.first / sum.second, 0.0, kMaxShare) * (kept > 0 ? std::clamp(fitted / kept, 0.0, 1.0) : 0);
        if (share >= 0.001) contention.steps.push_back({std::string(kind), std::round(share * 1000) / 1000});
    }
    std::vector<TaskContention::Record> records;
    for (const ScenarioPtr& run : runs)
        records.push_back(
            {run->platform->totalCores(), run->recordedMakespan.value_or(0), 0, leastScaleOf(contention, *runs.front(), *run)});
    contention.runs = std::move(records);
    return contention;
}

double shareOfUnmatchedTasks(const Scenario& one, const Scenario& other) {
    std::map<std::string_view, KindLoad> loads = loadsOfKinds(one);
    double all = 0, unmatched = 0;
    for (const auto& [kind, load] : loads) all += load.tasks;
    for (const auto& [kind, load] : loadsOfKinds(other)) {
        all += load.tasks;
        loads[kind].tasks -= load.tasks;
    }
    for (const auto& [kind, load] : loads) unmatched += std::abs(load.tasks);
    return unmatched / all;
}

}  // namespace loom

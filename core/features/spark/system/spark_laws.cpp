// Formulas of a Spark application on equal executors, without failures, waits for locality, spills or evictions.
#include <algorithm>
#include <cmath>
#include <limits>

#include "core/features/dataflow/model/shuffle_law.h"
#include "core/features/spark/system/spark_plan.h"

namespace loom {

namespace {

constexpr double kSparkUnlimited = std::numeric_limits<double>::infinity();

// Rates are of one executor.
struct SparkCluster {
    double executors = 0, slots = 0;
    double speed = 0;                                                                // flop/s, the mean of a slot
    double read = kSparkUnlimited, write = kSparkUnlimited, link = kSparkUnlimited;  // B/s
    bool unequal = false;
};

SparkCluster sparkClusterOf(const SparkPlan& plan) {
    const Platform& platform = *plan.platform;
    SparkCluster cluster;
    NodeId first;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        const NodeInfo& node = platform.node(NodeId(n));
        if (plan.slotsOf(node) == 0) continue;
        if (!first.valid()) first = NodeId(n);
        if (cluster.executors == 1) cluster.link = platform.pathCost(first, NodeId(n)).bandwidth;
        cluster.unequal = cluster.unequal || node.speed != platform.node(first).speed || node.cores != platform.node(first).cores;
        ++cluster.executors;
        cluster.slots += plan.slotsOf(node);
        cluster.speed += plan.slotsOf(node) * node.speed;
    }
    cluster.speed /= cluster.slots;
    if (!(cluster.link > 0)) cluster.link = kSparkUnlimited;
    if (const std::vector<DiskInfo>& disks = platform.node(first).disks; !disks.empty()) {
        cluster.read = disks.front().readBandwidth;
        cluster.write = disks.front().writeBandwidth;
    }
    return cluster;
}

struct SparkStageCost {
    double waves = 0;
    double meanTask = 0;      // s of a slot, with its share of reading and writing
    double shuffle = 0;       // s
    double networkBytes = 0;  // of the shuffle and of replicas
    double seconds = 0;
};

double sparkListed(const std::vector<double>& list, std::uint32_t index) { return list.empty() ? 0 : list[index]; }

// Adds the time that the stage's output takes, with all its executors writing at once.
double sparkOutputSeconds(const SparkPlan& plan, const SparkCluster& cluster, std::uint32_t s, SparkStageCost& cost) {
    const double bytes = plan.stages[s].before.back();
    const double writers = std::min<double>(cluster.executors, plan.stages[s].tasks);
    const StageOutput output = plan.flow->stages[s].output;
    if (output == StageOutput::shuffle) return bytes / writers / cluster.write;
    if (output == StageOutput::collect) return bytes * (1 - 1 / cluster.executors) / cluster.link;
    if (output == StageOutput::discard) return 0;
    const double replicas = std::min<double>(plan.replicasOf(s), cluster.executors);
    cost.networkBytes += bytes * (replicas - 1);
    const double holders = std::min(cluster.executors, writers * replicas);
    return std::max(bytes * replicas / holders / cluster.write, bytes * (replicas - 1) / holders / cluster.link);
}

SparkStageCost sparkStageCost(const SparkPlan& plan, const SparkCluster& cluster, std::uint32_t s) {
    const SparkPlanStage& stage = plan.stages[s];
    const RecordedStage* log = plan.recorded(s);
    double busy = 0, longest = 0, input = 0, fetched = 0;
    std::vector<double> weights;
    for (std::uint32_t t = 0; t < stage.tasks; ++t) {
        const SparkNeeds needs = plan.usualNeeds(s, t);
        const double beside = log == nullptr
                                  ? plan.settings.taskOverhead.seconds()
                                  : sparkListed(log->start, t) + sparkListed(log->fetch, t) + sparkListed(log->write, t);
        busy += beside + needs.lineage.work / cluster.speed;
        longest = std::max(longest, beside + needs.lineage.work / cluster.speed);
        for (const std::uint32_t dataset : needs.lineage.splits) input += plan.flow->datasets[dataset].sizes[t];
        weights.push_back(0);
        for (const SparkFetch& fetch : needs.fetches) weights.back() += fetch.bytes;
        fetched += weights.back();
    }
    SparkStageCost cost{std::ceil(stage.tasks / cluster.slots)};
    if (fetched > 0) {
        std::vector<double> maps;
        double written = 0;
        for (const StageInput& shuffle : plan.usualNeeds(s, 0).lineage.shuffles) {
            const SparkPlanStage& parent = plan.stages[shuffle.stage];
            maps.insert(maps.end(), parent.outputs.begin(), parent.outputs.end());
            written += parent.before.back();
        }
        for (double& bytes : maps) bytes *= fetched / written;
        const ShuffleBound bound = shuffleBound(*plan.platform, evenShuffleLoad(*plan.platform, maps, weights));
        cost.shuffle = bound.seconds;
        cost.networkBytes = bound.networkBytes;
    }
    const double moving = input / std::min<double>(cluster.executors, stage.tasks) / cluster.read + cost.shuffle +
                          sparkOutputSeconds(plan, cluster, s, cost);
    cost.meanTask = busy / stage.tasks + moving / cost.waves;
    cost.seconds = std::max(cost.waves * busy / stage.tasks, longest) + (log == nullptr ? moving : log->delay);
    return cost;
}

// The longest way through stages and jobs, and no less than the time of all slots.
double sparkMakespan(const SparkPlan& plan, const SparkCluster& cluster, const std::vector<SparkStageCost>& costs) {
    const Dataflow& flow = *plan.flow;
    std::vector<double> stageEnds(costs.size()), jobEnds;
    double last = 0, area = 0;
    std::uint32_t s = 0;
    for (std::uint32_t job = 0; job < flow.actions.size(); ++job) {
        double submitted = 0;
        for (const std::uint32_t earlier : flow.actions[job].after) submitted = std::max(submitted, jobEnds[earlier]);
        submitted = std::max(submitted + flow.actions[job].pause, flow.actions[job].submit);
        double own = 0;
        for (; s < costs.size() && flow.stages[s].action == job; ++s) {
            double begin = submitted;
            for (const std::uint32_t parent : flow.stages[s].parents) begin = std::max(begin, stageEnds[parent]);
            // Stages that could run side by side take turns where one of them fills the slots.
            const double share = costs[s].seconds * plan.stages[s].tasks / (costs[s].waves * cluster.slots);
            own += share;
            stageEnds[s] = std::max(begin + costs[s].seconds, submitted + own);
        }
        area += own;
        jobEnds.push_back(std::max(submitted, stageEnds[flow.lastStages[job]]));
        last = std::max(last, jobEnds.back());
    }
    return std::max(last, area);
}

void addSparkLossLaws(const SparkPlan& plan, const SparkCluster& cluster, const std::vector<SparkStageCost>& costs,
                      std::vector<ExpectedFigure>& laws) {
    double tasks = 0, waves = 0, seconds = 0;
    const double slotsLeft = cluster.slots * (cluster.executors - 1) / cluster.executors;
    const auto lastJob = static_cast<std::uint32_t>(plan.jobs.size() - 1);
    for (const std::uint32_t s : plan.flow->stagesOf(lastJob)) {
        if (!plan.shuffles(s) || s == plan.flow->lastStages[lastJob] || cluster.executors < 2) continue;
        const double lost = plan.stages[s].tasks / cluster.executors;
        tasks += lost;
        waves += std::ceil(lost / slotsLeft);
        seconds += std::ceil(lost / slotsLeft) * costs[s].meanTask;
    }
    if (tasks == 0) return;
    const char* source = "DAGScheduler.scala: only missing partitions are submitted again";
    laws.push_back({{"lossTasks", tasks}, Message("sum over the map stages of tasks / executors"), source, Message()});
    laws.push_back(
        {{"lossWaves", waves}, Message("sum over the map stages of ceil(tasks / executors / slots left)"), source, Message()});
    laws.push_back({{"lossTime", seconds}, Message("those waves x the mean task of their stage"), source, Message()});
}

}  // namespace

std::vector<ExpectedFigure> sparkLaws(const SparkPlan& plan) {
    const SparkCluster cluster = sparkClusterOf(plan);
    std::vector<SparkStageCost> costs;
    double waves = 0, shuffle = 0, networkBytes = 0;
    for (std::uint32_t s = 0; s < plan.stages.size(); ++s) {
        costs.push_back(sparkStageCost(plan, cluster, s));
        waves += costs.back().waves;
        shuffle += costs.back().shuffle;
        networkBytes += costs.back().networkBytes;
    }
    std::vector<ExpectedFigure> all = {
        {{"makespan", sparkMakespan(plan, cluster, costs)},
         Message("along the stages: max(waves x mean task, longest task) + input + shuffle + output"),
         "a stage begins when its parents have ended",
         cluster.unequal ? Message("the nodes differ; the formula takes their mean") : Message()},
        {{"waves", waves}, Message("sum over the stages of ceil(tasks / slots)"), "slots = cores / spark.task.cpus", Message()}};
    if (shuffle > 0)
        all.push_back({{"shuffleTime", shuffle},
                       Message("sum over the shuffles of bytes / bandwidth of the busiest link or disk"),
                       "a lower bound",
                       waves > static_cast<double>(plan.stages.size())
                           ? Message("the formula has all reducers fetch at once, not in waves")
                           : Message()});
    if (networkBytes > 0 && std::isfinite(cluster.link))
        all.push_back({{"networkTime", networkBytes / cluster.executors / cluster.link},
                       Message("(shuffled bytes that leave their node + replicas) / (executors x bandwidth)"),
                       "a lower bound",
                       Message()});
    addSparkLossLaws(plan, cluster, costs, all);
    return all;
}

}  // namespace loom

#include "sim/features/pregel/pregel_states.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/base/portable.h"
#include "core/base/ranges.h"
#include "core/features/pregel/system/pregel_laws.h"
#include "core/features/pregel/system/pregel_messages.h"
#include "core/model/laws/checkpoint.h"
#include "core/scenario/failures/crash_rates.h"
#include "core/scenario/failures/failures_file.h"

namespace loom {

namespace {

// The mean time between crashes of any node that has a worker while nothing has failed; 0: none is planned at random.
double pregelJobMtbf(const Scenario& scenario, const PregelPlan& plan) {
    if (plan.settings.mtbf > 0) return plan.settings.mtbf;
    const FailurePlan failures = settledFailures(scenario);
    const Result<CrashRates> rates = CrashRates::make(failures, *scenario.platform);
    std::vector<NodeId> nodes = firstPregelPlacement(plan.settings, *scenario.platform).nodeOf;
    std::sort(nodes.begin(), nodes.end());
    nodes.erase(std::unique(nodes.begin(), nodes.end()), nodes.end());
    const double rate = rates ? rates->of(nodes).rate : 0;
    return rate > 0 ? portable(1 / rate) : 0;
}

}  // namespace

PregelStates::PregelStates(SystemRuntime& runtime, const PregelPlan& plan, const PregelWorkers& pool)
    : runtime_(runtime), plan_(plan), pool_(pool), files_(runtime) {
    for (std::uint32_t split = 0; plan.settings.loads && split < plan.workers(); ++split)
        splits_.push_back(files_.addInput({plan.job->graphBytes() / plan.workers(), plan.settings.replicas, DataId(split)}));
}

bool PregelStates::canRestore(const PartitionChoice& partitions) const {
    std::set<JobFileId> needed;
    for (std::size_t partition = 0; partition < kept_.fileOf.size(); ++partition)
        if (partitions[partition]) needed.insert(kept_.fileOf[partition]);
    return ranges::none_of(needed, [&](JobFileId file) { return files_.holders(file).empty(); });
}

void PregelStates::forgetCheckpoint() {
    runtime_.because(PregelRule::checkpointLost, {}, {}, {static_cast<double>(kept_.superstep)});
    kept_ = {};
}

// Workers take splits in equal numbers, and first those that lie on their node (giraph.useInputSplitLocality).
std::vector<PregelFileUse> PregelStates::inputReads() const {
    const std::vector<std::uint32_t>& workers = pool_.placed();
    std::vector<std::vector<std::uint32_t>> turns(runtime_.platform().nodeCount());  // by node: who takes its next splits
    for (std::size_t turn = splits_.size(); turn-- > 0;) {
        const std::uint32_t worker = workers[turn % workers.size()];
        turns[pool_.placement().nodeOf[worker].index()].push_back(worker);
    }
    std::vector<PregelFileUse> reads;
    const auto take = [&](JobFileId split, std::vector<std::uint32_t>& takers) {
        reads.push_back({takers.back(), split, plan_.job->graphBytes() / plan_.workers()});
        takers.pop_back();
    };
    std::vector<JobFileId> remote;
    for (const JobFileId split : splits_) {
        const std::vector<NodeId> holders = files_.holders(split);
        const auto freest = std::max_element(holders.begin(), holders.end(), [&](NodeId a, NodeId b) {
            return turns[a.index()].size() < turns[b.index()].size();
        });
        if (freest != holders.end() && !turns[freest->index()].empty())
            take(split, turns[freest->index()]);
        else
            remote.push_back(split);
    }
    std::size_t node = 0;
    for (const JobFileId split : remote) {
        while (turns[node].empty()) ++node;
        take(split, turns[node]);
    }
    return reads;
}

// A split holds vertices of every partition, so all of the input is read however few are wanted.
PregelLoading PregelStates::restoring(const PartitionChoice& partitions) const {
    const PregelPlacement& placement = pool_.placement();
    const std::vector<double> bytes = pregelStateBytes(plan_, kept_.superstep);
    PregelLoading loading;
    std::map<std::pair<std::uint32_t, JobFileId>, double> parts;
    std::map<NodeId, double> wanted;
    for (std::uint32_t partition = 0; partition < bytes.size(); ++partition) {
        if (!partitions[partition]) continue;
        const std::uint32_t worker = placement.workerOf[partition];
        loading.bytes += bytes[partition];
        if (kept_.superstep > 0) parts[{worker, kept_.fileOf[partition]}] += bytes[partition];
        wanted[placement.nodeOf[worker]] += bytes[partition];
    }
    for (const auto& [key, size] : parts) loading.reads.push_back({key.first, key.second, size});
    if (kept_.superstep > 0) return loading;
    loading.reads = inputReads();
    loading.purpose = FlowPurpose::input;
    std::map<NodeId, double> read;  // share of the input
    for (const PregelFileUse& use : loading.reads) read[placement.nodeOf[use.worker]] += 1.0 / plan_.workers();
    for (const auto& [from, share] : read)
        for (const auto& [to, size] : wanted)
            if (from != to && size > 0) loading.traffic.push_back({from, to, share * size});
    return loading;
}

PregelLoading PregelStates::moving(const std::vector<PartitionMove>& moves, std::uint32_t superstep) const {
    const std::vector<double> bytes = pregelStateBytes(plan_, superstep);
    PregelLoading loading;
    for (const PartitionMove& move : moves) {
        loading.bytes += bytes[move.partition];
        if (move.from != move.to) loading.traffic.push_back({move.from, move.to, bytes[move.partition]});
    }
    return loading;
}

bool PregelStates::isDue(std::uint32_t superstep) {
    const PregelSettings& settings = plan_.settings;
    const double number = superstep;
    if (settings.checkpointRule == PregelCheckpointRule::supersteps) {
        if (settings.checkpointEvery == 0 || superstep % settings.checkpointEvery != 0) return false;
        runtime_.because(PregelRule::savesByCount, {}, {}, {number, static_cast<double>(settings.checkpointEvery)});
        return true;
    }
    if (!mtbf_) {
        mtbf_ = pregelJobMtbf(runtime_.scenario(), plan_);
        if (*mtbf_ == 0) runtime_.because(PregelRule::noInterval, {}, {});
    }
    if (*mtbf_ == 0) return false;
    if (!cost_) cost_ = pregelSaveSeconds(plan_, superstep, pool_.placement());
    const double interval =
        (settings.checkpointRule == PregelCheckpointRule::young ? laws::youngInterval : laws::dalyInterval)(*cost_, *mtbf_);
    const double passed = (runtime_.now() - since_).seconds();
    if (passed < interval) return false;
    runtime_.because(PregelRule::savesByInterval, {}, {}, {number, passed, interval, *cost_, *mtbf_});
    return true;
}

std::vector<PregelFileUse> PregelStates::beginSaving(std::uint32_t superstep) {
    if (superstep >= plan_.supersteps() || !isDue(superstep)) return {};
    const std::vector<std::uint32_t>& workerOf = pool_.placement().workerOf;
    const std::vector<double> bytes = pregelStateBytes(plan_, superstep);
    std::vector<double> held(plan_.workers());
    for (std::size_t partition = 0; partition < bytes.size(); ++partition) held[workerOf[partition]] += bytes[partition];
    std::vector<PregelFileUse> writes;
    std::vector<JobFileId> fileOfWorker(plan_.workers());
    for (const std::uint32_t worker : pool_.placed()) {
        fileOfWorker[worker] = files_.addOutput({.bytes = held[worker], .replicas = plan_.settings.replicas, .checkpoint = true});
        writes.push_back({worker, fileOfWorker[worker], held[worker]});
    }
    written_ = {superstep};
    for (const std::uint32_t worker : workerOf) written_.fileOf.push_back(fileOfWorker[worker]);
    return writes;
}

void PregelStates::keepSaved(double seconds) {
    kept_ = std::exchange(written_, {});
    cost_ = seconds;
    restartClock();
}

}  // namespace loom

#include "core/features/pregel/model/vertex_profile.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/features/pregel/model/synthetic_supersteps.h"

namespace loom {

namespace {

constexpr std::size_t kMaxProfileEntries = 40'000'000;  // under 2 GB

Error tooManySupersteps(std::uint32_t most) {
    return failure(
        "the program takes more than %1 supersteps, which is the most for so many workers and partitions; take fewer, or another "
        "graph",
        {most});
}

// Counters whose cost depends only on those in use, so that a narrow frontier does not pay for all partitions.
class SparseCounts {
public:
    explicit SparseCounts(std::size_t size) : counts_(size) {}
    void add(std::uint32_t index, std::uint64_t count) {
        if (counts_[index] == 0 && count > 0) touched_.push_back(index);
        counts_[index] += count;
    }
    // Visits the counters in ascending order and resets them.
    template <class Take>
    void drain(Take take) {
        std::sort(touched_.begin(), touched_.end());
        for (const std::uint32_t index : touched_) take(index, static_cast<double>(std::exchange(counts_[index], 0)));
        touched_.clear();
    }

private:
    std::vector<std::uint64_t> counts_;
    std::vector<std::uint32_t> touched_;
};

// Counts what the senders of a superstep send. A wide frontier is counted for several workers at once, each in a lane of its own,
// because the edges are then read in the order of memory. A narrow one is counted worker by worker, and pays for no more.
class MessageCounter {
public:
    MessageCounter(const Adjacency& routes, const VertexProfile& profile)
        : routes_(routes),
          scheme_(profile.scheme),
          homes_(profile.partitionOf),
          lanes_(std::clamp(kLaneCells / scheme_.partitions, 1U,
                            std::min(scheme_.workers, scheme_.combines ? kHomeBits : kLaneCells))),
          sendersOf_(scheme_.workers),
          marks_(homes_.begin(), scheme_.combines ? homes_.end() : homes_.begin()),
          rows_(std::size_t{lanes_} * scheme_.partitions),
          busy_(scheme_.workers),
          toWorker_(scheme_.workers),
          made_(scheme_.partitions),
          sent_(scheme_.partitions),
          addressed_(scheme_.partitions) {}

    // Fills in only the message counts. The loads are unsorted, and a partition may have several.
    SuperstepProfile count(std::span<const std::uint32_t> senders) {
        std::uint64_t messages = 0;
        for (const std::uint32_t sender : senders) messages += routes_.degree(sender);
        const bool wide = messages > scheme_.workers * (scheme_.partitions + marks_.size() / 8 / lanes_);
        if (wide && lanes_ == scheme_.workers) {
            countWide(0, senders);
        } else {
            for (const std::uint32_t sender : senders) {
                const std::uint32_t worker = homes_[sender] % scheme_.workers;
                const std::uint32_t first = wide ? worker - worker % lanes_ : worker;
                sendersOf_[first].push_back(sender);
                busy_.add(first, 1);
            }
            busy_.drain([&](std::uint32_t first, double) {
                wide ? countWide(first, sendersOf_[first]) : countNarrow(first, sendersOf_[first]);
                sendersOf_[first].clear();
            });
        }
        return takeCounts();
    }

private:
    static constexpr std::uint32_t kLaneCells = 1 << 18;  // cells of all lanes: 1 MB, so that they stay in the cache
    static constexpr std::ptrdiff_t kLookAhead = 32;      // edges; in a wide frontier they mostly belong to the next senders
    static constexpr std::uint32_t kHomeBits = 16, kHomeMask = (1 << kHomeBits) - 1;

    void countWide(std::uint32_t first, std::span<const std::uint32_t> senders) {
        for (const std::uint32_t sender : senders) countSender(sender, homes_[sender] % scheme_.workers - first);
        for (std::uint32_t& mark : marks_) mark &= kHomeMask;
        for (std::uint32_t lane = 0; lane < lanes_ && first + lane < scheme_.workers; ++lane) {
            for (std::uint32_t partition = 0; partition < scheme_.partitions; ++partition) collect(lane, partition);
            closeWorker(first + lane);
        }
    }

    void countNarrow(std::uint32_t worker, std::span<const std::uint32_t> senders) {
        for (const std::uint32_t sender : senders) countSender(sender, 0);
        for (const std::uint32_t sender : senders)
            for (const std::uint32_t target : routes_.of(sender)) {
                collect(0, homes_[target]);
                if (scheme_.combines) marks_[target] &= kHomeMask;
            }
        closeWorker(worker);
    }

    void countSender(std::uint32_t sender, std::size_t lane) {
        const std::span<const std::uint32_t> targets = routes_.of(sender);
        const std::uint16_t* homes = homes_.data();
        std::uint32_t* row = rows_.data() + lane * scheme_.partitions;
        std::uint32_t* marks = marks_.data();
        std::uint64_t sent = scheme_.combines ? 0 : targets.size();
        if (scheme_.combines) {
            const std::uint32_t bit = 1U << (kHomeBits + lane);
            const std::uint32_t* last = routes_.targets.data() + routes_.targets.size();
            for (const std::uint32_t& target : targets) {
                if (last - &target > kLookAhead) __builtin_prefetch(marks + (&target)[kLookAhead], 1);
                const std::uint32_t mark = marks[target];
                const std::uint32_t fresh = (mark & bit) == 0 ? 1 : 0;
                marks[target] = mark | bit;
                row[mark & kHomeMask] += fresh;
                sent += fresh;
            }
        } else {
            for (const std::uint32_t target : targets) ++row[homes[target]];
        }
        made_.add(homes[sender], targets.size());
        sent_.add(homes[sender], sent);
    }

    void collect(std::size_t lane, std::uint32_t partition) {
        const std::uint32_t count = std::exchange(rows_[lane * scheme_.partitions + partition], 0);
        addressed_.add(partition, count);
        toWorker_.add(partition % scheme_.workers, count);
    }

    void closeWorker(std::uint32_t worker) {
        toWorker_.drain([&](std::uint32_t to, double count) { traffic_.push_back({worker, to, count}); });
    }

    SuperstepProfile takeCounts() {
        SuperstepProfile step;
        for (const WorkerMessages& cell : traffic_) {
            step.sent += cell.messages;
            step.remote += cell.from != cell.to ? cell.messages : 0;
        }
        step.traffic = std::make_shared<const std::vector<WorkerMessages>>(std::exchange(traffic_, {}));
        made_.drain([&](std::uint32_t partition, double count) {
            step.loads.push_back({.partition = partition, .made = count});
            step.made += count;
        });
        sent_.drain(
            [&](std::uint32_t partition, double count) { step.loads.push_back({.partition = partition, .sent = count}); });
        addressed_.drain(
            [&](std::uint32_t partition, double count) { step.loads.push_back({.partition = partition, .addressed = count}); });
        return step;
    }

    const Adjacency& routes_;
    const PartitionScheme& scheme_;
    const std::vector<std::uint16_t>& homes_;
    std::uint32_t lanes_;
    std::vector<std::vector<std::uint32_t>> sendersOf_;  // by the worker of the first lane
    // By vertex, with a combiner: its partition, and above that a bit for each lane whose worker has a message for it.
    std::vector<std::uint32_t> marks_;
    std::vector<std::uint32_t> rows_;  // by lane: the worker's messages by partition
    std::vector<WorkerMessages> traffic_;
    SparseCounts busy_, toWorker_, made_, sent_, addressed_;
};

void mergePartitionLoads(std::vector<PartitionLoad>& loads) {
    std::sort(loads.begin(), loads.end(),
              [](const PartitionLoad& a, const PartitionLoad& b) { return a.partition < b.partition; });
    std::vector<PartitionLoad> merged;
    for (const PartitionLoad& load : loads) {
        if (merged.empty() || merged.back().partition != load.partition) merged.push_back({load.partition});
        PartitionLoad& sum = merged.back();
        sum.active += load.active;
        sum.read += load.read;
        sum.made += load.made;
        sum.sent += load.sent;
        sum.addressed += load.addressed;
    }
    loads = std::move(merged);
}

class VertexProfiler {
public:
    VertexProfiler(const VertexJob& job, VertexProfile& profile, std::uint32_t maxSupersteps)
        : profile_(profile), counter_(job.routes(), profile), active_(profile.scheme.partitions), most_(maxSupersteps) {}

    Status see(const VertexStep& seen) {
        if (seen.number >= most_) return tooManySupersteps(most_);
        const std::size_t vertices = profile_.partitionOf.size();
        const bool allSend = seen.senders.size() == vertices;
        if (allSend && !ofAll_.traffic) ofAll_ = counter_.count(seen.senders);
        SuperstepProfile step = allSend ? ofAll_ : counter_.count(seen.senders);
        step.active = static_cast<double>(seen.active.size());
        step.aggregates = seen.aggregates;
        for (std::uint32_t partition = 0; seen.active.size() == vertices && partition < profile_.sizes.size(); ++partition)
            active_.add(partition, static_cast<std::uint64_t>(profile_.sizes[partition].vertices));
        if (seen.active.size() < vertices)
            for (const std::uint32_t vertex : seen.active) active_.add(profile_.partitionOf[vertex], 1);
        active_.drain(
            [&](std::uint32_t partition, double count) { step.loads.push_back({.partition = partition, .active = count}); });
        if (!profile_.supersteps.empty())
            for (const PartitionLoad& before : profile_.supersteps.back().loads)
                if (before.addressed > 0) step.loads.push_back({.partition = before.partition, .read = before.addressed});
        mergePartitionLoads(step.loads);
        entries_ += step.loads.size() + (allSend ? 0 : step.traffic->size());
        if (entries_ > kMaxProfileEntries)
            return failure("so many supersteps on so many partitions do not fit into memory; take fewer");
        profile_.supersteps.push_back(std::move(step));
        return Done{};
    }

private:
    VertexProfile& profile_;
    MessageCounter counter_;
    SparseCounts active_;
    SuperstepProfile ofAll_;  // the profile of a superstep in which every vertex sends
    std::uint32_t most_;
    std::size_t entries_ = 0;
};

void measurePartitions(const VertexJob& job, VertexProfile& profile) {
    const VertexGraph& graph = *job.graph;
    profile.sizes.resize(profile.scheme.partitions);
    std::vector<std::uint16_t> workerOf(graph.size());
    for (std::uint32_t vertex = 0; vertex < graph.size(); ++vertex) {
        const std::uint16_t partition = profile.partitionOf[vertex];
        ++profile.sizes[partition].vertices;
        profile.sizes[partition].arcs += job.routes().degree(vertex);
        workerOf[vertex] = static_cast<std::uint16_t>(partition % profile.scheme.workers);
    }
    std::uint64_t cut = 0;
    for (std::uint32_t vertex = 0; vertex < graph.size(); ++vertex) {
        const std::uint16_t own = workerOf[vertex];
        for (const std::uint32_t target : graph.out.of(vertex)) cut += workerOf[target] != own ? 1U : 0U;
    }
    profile.cutEdges = static_cast<double>(cut) / (graph.directed ? 1 : 2);
}

}  // namespace

Result<VertexProfile> profileVertexJob(const VertexJob& job, const PartitionScheme& scheme, std::uint32_t maxSupersteps) {
    VertexProfile profile;
    profile.scheme = scheme;
    profile.scheme.combines = scheme.combines && job.hasCombiner();
    if (job.graph == nullptr) {
        if (job.frontiers.size() > maxSupersteps) return tooManySupersteps(maxSupersteps);
        if (job.frontiers.size() * scheme.partitions > kMaxProfileEntries)
            return tooManySupersteps(static_cast<std::uint32_t>(kMaxProfileEntries / scheme.partitions));
        spreadFrontiers(job, profile);
        return profile;
    }
    if (job.tolerance == 0 && job.iterations >= maxSupersteps) return tooManySupersteps(maxSupersteps);
    profile.partitionOf = partitionVertices(job, scheme.rule, scheme.partitions);
    measurePartitions(job, profile);
    VertexProfiler profiler(job, profile, maxSupersteps);
    Result<std::vector<double>> values = runVertexProgram(job, [&](const VertexStep& step) { return profiler.see(step); });
    if (!values) return values.error();
    profile.values = std::move(*values);
    return profile;
}

}  // namespace loom

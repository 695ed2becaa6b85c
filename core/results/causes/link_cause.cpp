// How much later a run ends than another because its tasks wait for data, and which link or outage they wait for.
#include <algorithm>
#include <map>
#include <tuple>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/model/platform/slow_links.h"
#include "core/results/causes/schedule_facts.h"
#include "core/results/faults/outages.h"

namespace loom::causes {

namespace {

// The slowest link on the way of the input that takes longest; none() if no input moves.
LinkId bottleneckOf(const ScheduleFacts& worse, const ChainStep& step) {
    const Platform& platform = worse.platform;
    LinkId slowest;
    double longest = 0;
    for (const DataId data : worse.graph.inputs(step.task)) {
        const TaskId producer = worse.graph.producer(data);
        const NodeId from = producer.valid() ? worse.tasks[producer.index()].node : platform.storage();
        std::vector<LinkId> route;
        if (!from.valid() || from == step.node || !platform.route(from, step.node, route)) continue;
        for (const LinkId link : route)
            if (const double seconds = platform.link(link).latency + worse.graph.dataBytes(data) / platform.link(link).bandwidth;
                seconds > longest)
                std::tie(slowest, longest) = std::pair(link, seconds);
    }
    return slowest;
}

// The s by which transfers may delay the end. Without any, the busiest node would still have its work to do.
double costOfTransfers(const ScheduleFacts& run) {
    double busiest = 0;
    for (std::size_t n = 0; n < run.nodes.size(); ++n)
        if (run.platform.computes(NodeId(n))) busiest = std::max(busiest, run.busyTimeOf(NodeId(n)));
    return std::min(run.split[PathPart::moving].seconds(), run.run.totals.lastCommit.seconds() - busiest);
}

// Its kind is none unless the step's inputs have mostly waited for the end of a cut or a partition.
// An outage that holds the better run up about as long is no cause.
GapCause causeInCut(const ScheduleFacts& worse, const ScheduleFacts& better, const ChainStep& step) {
    const Time begin = step.moved - step.moving;
    for (const Outage& outage : outagesOf(*worse.run.scenario, step.moved).outages) {
        const bool isCut = outage.kind == Outage::Kind::cut;
        if ((!isCut && outage.kind != Outage::Kind::partition) || outage.end > step.moved || outage.end <= begin) continue;
        const Stretch held{std::max(begin, outage.begin), outage.end};
        const bool isShared = better.run.scenario->file.failures == worse.run.scenario->file.failures &&
                              ranges::any_of(better.chain, [&](const ChainStep& other) {
                                  return other.moved >= held.end &&
                                         2 * overlapOf({held}, {other.moved - other.moving, other.moved}) > held.seconds();
                              });
        if (!isShared && 2 * held.seconds() >= step.moving.seconds())
            return {GapCause::Kind::slowLink,
                    Message("%1 waits %2 for data, because %select{the network is partitioned|%4 is cut}3 for %5",
                            {worse.nameOf(step.task), formatDuration(step.moving.seconds()), isCut, outage.name,
                             formatDuration((outage.end - outage.begin).seconds())}),
                    step.node,
                    begin,
                    step.moved,
                    step.task};
    }
    return {};
}

}  // namespace

Suspect suspectInLinks(const ScheduleFacts& worse, const ScheduleFacts& better) {
    const double excess = costOfTransfers(worse) - costOfTransfers(better);
    if (!(excess > 0)) return {};
    const Platform& platform = worse.platform;
    // A wait that also delays the end of the better run, or for which a node idles there too, is no difference.
    std::map<TaskId, Time> shared;
    for (const ChainStep& step : better.chain) {
        // The transfers before a retry count as recovery on the chain.
        const ScheduledTask& own = better.tasks[step.task.index()];
        const bool isLast = step.end == own.finish;
        if (!isLast && step.moving == Time::zero()) continue;  // its last attempt may have waited off the chain
        shared[step.task] +=
            isLast && step.cause == ChainCause::retry ? std::min(step.gap, own.fetchEnd - own.fetchBegin) : step.moving;
    }
    const auto longerBy = [&](const ChainStep& step) {
        const auto onChain = shared.find(worse.counterpart(step.task));
        const ScheduledTask* other = worse.runIn(better, step.task);
        Time there = onChain != shared.end() ? onChain->second : Time::zero();
        if (onChain == shared.end() && other != nullptr && other->start == other->fetchEnd)
            there = Time::fromSeconds(overlapOf(better.nodes[other->node.index()].idle, {other->fetchBegin, other->fetchEnd}));
        return step.moving - std::min(step.moving, there);
    };
    const ChainStep& longest = *std::ranges::max_element(worse.chain, {}, longerBy);
    const LinkId link = bottleneckOf(worse, longest);
    if (!link.valid() || longerBy(longest) == Time::zero()) return {};
    const bool isSlow = platform.link(link).bandwidth <= slowBandwidthOf(platform);
    std::size_t count = 0;
    Time moving, longer;
    for (const ChainStep& step : worse.chain) {
        longer = longer + longerBy(step);
        if (longerBy(step).seconds() > 1e-3 * step.moving.seconds() && (!isSlow || bottleneckOf(worse, step) == link))
            std::tie(count, moving) = std::pair(count + 1, moving + step.moving);
    }
    const double seconds = count > 0 ? std::min(excess, longer.seconds()) : 0;
    if (GapCause cut = causeInCut(worse, better, longest); cut.kind != GapCause::Kind::none) return {seconds, std::move(cut)};
    return {seconds,
            {GapCause::Kind::slowLink,
             Message("%1 %plural{waits %3|wait %3 in all}2 for data over %select{%5 links|the slow link %6}4",
                     {worse.tasksPhrase(longest.task, count), count, formatDuration(moving.seconds()), isSlow,
                      formatQuantity(platform.link(link).bandwidth, Dimension::bandwidth), platform.link(link).name}),
             longest.node, longest.moved - longest.moving, longest.moved, longest.task}};
}

// The transfer may be no longer than in the better run, but begin later: it comes from a later parent, or is not sent ahead.
GapCause causeInLateData(const ScheduleFacts& worse, const ScheduleFacts& better) {
    double longest = (worse.run.totals.lastCommit - better.run.totals.lastCommit).seconds() / 3;
    GapCause cause;
    for (const ChainStep& step : worse.path) {
        const ScheduledTask &own = worse.tasks[step.task.index()], *other = worse.runIn(better, step.task);
        if (other == nullptr || own.fetchEnd != own.start || own.start <= other->start || worse.repeated.contains(step.task))
            continue;
        const double delay = std::min((own.start - other->start).seconds(),
                                      (own.fetchEnd - own.fetchBegin).seconds() - (other->start - other->ready).seconds());
        if (delay <= longest) continue;
        longest = delay;
        cause = {
            GapCause::Kind::slowLink,
            Message("%1 runs on %2, where its data arrive at %3", {worse.nameOf(step.task), worse.platform.node(own.node).name,
                                                                   insteadOf(own.start.seconds(), other->fetchEnd.seconds())}),
            own.node,
            own.fetchBegin,
            own.start,
            step.task};
    }
    return cause;
}

}  // namespace loom::causes

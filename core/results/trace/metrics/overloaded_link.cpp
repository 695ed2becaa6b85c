#include "core/results/trace/metrics/overloaded_link.h"

#include <algorithm>
#include <vector>

#include "core/results/trace/metrics/link_use.h"
#include "core/scenario/cluster/network_factors.h"

namespace loom {

namespace {

// The share of the run by which a link must fall behind.
constexpr double kClearBacklog = 0.1;

double peakBandwidthOf(const LinkInfo& link) {
    double peak = link.bandwidth;
    for (const Profile::Point& point : link.bandwidthProfile.points) peak = std::max(peak, point.value);
    return peak;
}

}  // namespace

LinkLoad mostLoadedLink(const Run& run) {
    LinkLoad most;
    if (run.detail != RecordDetail::full) return most;
    const std::vector<LinkUse> uses = linkUse(run);
    for (std::size_t l = 0; l < uses.size(); ++l) {
        const LinkInfo& link = run.scenario->platform->link(LinkId(l));
        const double seconds = uses[l].bytes / peakBandwidthOf(link);
        if (link.sharing != Sharing::fatpipe && seconds > most.seconds) most = {link.name, uses[l].bytes, seconds};
    }
    return most;
}

double longestLinkLoad(const Run& run) {
    double seconds = 0;
    for (std::size_t l = 0; l < run.scenario->platform->linkCount() && run.totals.bytesMoved > 0; ++l)
        seconds = std::max(seconds, run.totals.bytesMoved / run.scenario->platform->link(LinkId(l)).bandwidth);
    return seconds;
}

Message overloadedLink(const Run& run) {
    const Spec& network = run.scenario->file.network;
    if (network.name != "unshared" || run.detail != RecordDetail::full || run.world != WorldKind::simulated) return {};
    const Platform& platform = *run.scenario->platform;
    const double payloadPerByte = networkFactors(network).bandwidthFactor;
    const std::vector<LinkUse> uses = linkUse(run);
    double longestBacklog = kClearBacklog * run.trace->end().seconds();
    Message clause;
    for (std::size_t l = 0; l < uses.size(); ++l) {
        const LinkInfo& link = platform.link(LinkId(l));
        const LinkUse& use = uses[l];
        if (use.peak < 2 || use.busySeconds == 0 || link.sharing == Sharing::fatpipe) continue;
        const double needed = use.bytes / payloadPerByte / peakBandwidthOf(link);
        if (needed - use.busySeconds <= longestBacklog) continue;
        longestBacklog = needed - use.busySeconds;
        clause = Message("the link '%1' is overloaded, as it carried %2 times what its bandwidth allows",
                         {link.name, formatNumber(needed / use.busySeconds, 3)});
    }
    return clause;
}

Message sharingWarning(const Run& run) {
    const Message clause = run.scenario->file.unshared.isStated ? Message() : overloadedLink(run);
    return clause.empty() ? clause : Message("%1; under the network model max-min, transfers share it", {clause});
}

}  // namespace loom

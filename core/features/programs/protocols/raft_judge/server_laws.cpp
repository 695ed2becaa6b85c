// Predicts the metrics of Raft's servers on their platform by formula.
#include <algorithm>

#include "core/features/programs/protocols/raft/settings.h"
#include "core/features/programs/protocols/raft_judge/raft_judge.h"
#include "core/model/laws/protocols.h"

namespace loom::raft {

namespace {

constexpr Text kNoLoss("the formula is for a network that loses nothing");

double roundTrip(const Platform& platform, NodeId from, NodeId to) {
    return platform.pathCost(from, to).latency + platform.pathCost(to, from).latency;
}

// Any server may lead, so these are means over all choices of leader.
struct Means {
    double roundTrip = 0, commit = 0;  // s
    bool differ = false;
};
Means meansOver(const std::vector<NodeId>& nodes, double sync, const Platform& platform) {
    Means means;
    const auto count = static_cast<double>(nodes.size());
    double least = 0, most = 0;
    for (std::size_t lead = 0; lead < nodes.size(); ++lead) {
        std::vector<double> ways;
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            if (i == lead) continue;
            ways.push_back(roundTrip(platform, nodes[lead], nodes[i]));
            means.roundTrip += ways.back() / (count * (count - 1));
        }
        const double commit = laws::raftCommit(ways, sync);
        means.commit += commit / count;
        least = lead == 0 ? commit : std::min(least, commit);
        most = std::max(most, commit);
    }
    means.differ = most > 1.001 * least;
    return means;
}

}  // namespace

std::vector<ExpectedFigure> serverLaws(const Population& population, const ProgramInstance& servers, const Platform& platform) {
    const Settings settings = settingsFrom(servers.params);
    const std::size_t count = settings.voters == 0 ? servers.count : std::min(settings.voters, servers.count);
    std::vector<NodeId> nodes;
    int dead = 0;
    for (std::size_t i = 0; i < count; ++i) {
        const ProcessPlace& place = population.processes[servers.process(i).index()];
        nodes.push_back(place.node);
        dead += place.neverRuns ? 1 : 0;
    }
    const double sync = settings.sync.seconds();
    const Means means = meansOver(nodes, sync, platform);
    const bool lossy = population.messageLoss != 0.0;
    std::vector<ExpectedFigure> all{{{"median commit latency", means.commit},
                                     Message("the (n/2)-th shortest round trip to a follower + sync"),
                                     "Ongaro 2014, section 10.2",
                                     lossy          ? kNoLoss
                                     : means.differ ? Text("depends on who leads; the mean over all servers")
                                                    : Text()}};
    const double range = (settings.electionTimeoutMax - settings.electionTimeout).seconds();
    if (count < 3 || range <= 0) return all;

    // After the leader's crash, or among the servers that ever run. A candidate's own vote is on disk before it asks for others,
    // so that these hear of it later by a write; with a pre-vote they hear at once, and two more message delays and both writes
    // follow.
    const int live = static_cast<int>(count) - std::max(1, dead), members = static_cast<int>(count);
    const double way = means.roundTrip / 2 / range, write = sync / range;
    const double heard = settings.preVote ? way : way + write, more = settings.preVote ? 2 * (way + write) : 0;
    if (heard >= 1 || 2 * live <= members) return all;
    const double heartbeat = settings.heartbeat.seconds() / range;  // half of one is its mean age when the leader crashes
    Message note = lossy ? kNoLoss : Message();
    if (!lossy && settings.electionTimeoutMax != settings.electionTimeout + settings.electionTimeout)
        note = Message("the formula is for timeouts from T to 2T");
    if (settings.periodicTimer)
        note = Message("the formula is for timers that every heartbeat restarts; those of hashicorp/raft take longer");
    all.push_back({{"election time", range * (laws::raftElectionTime(heard, live, members, more) + 0.25 - heartbeat / 2)},
                   Message("T ((1 + 1/(s+1) + l) / (1 - P) + l + W) - heartbeat / 2"),
                   "Ongaro 2014, chapter 9",
                   note});
    all.push_back({{"split votes", laws::raftSplitVote(heard, live, members)},
                   Message("sum C(s,k) l^k (1-l)^(s-k)"),
                   "Ongaro 2014, chapter 9",
                   settings.preVote ? Message("the formula is for elections without a pre-vote, which prevents most") : note});
    return all;
}

}  // namespace loom::raft

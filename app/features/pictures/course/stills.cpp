#include "app/features/pictures/course/stills.h"

#include "sim/world/flow/network_snapshot.h"

namespace loom::picture {

namespace {

// Empty where the transfers alone do not tell the loads: in a real run, and where a partition may hold one up.
Function<LinkLoad(LinkId)> loadsInStill(const Run& run, const Replay& replay) {
    const Scenario& scenario = *run.scenario;
    if (run.world == WorldKind::real || !scenario.file.failures.partitions.empty()) return {};
    const Result<NetworkSnapshot> found =
        networkSnapshot(scenario.file.network, *scenario.platform, replay.transfers(), replay.time(), replay.links());
    if (!found) return {};
    return [network = *found](LinkId link) {
        const double bandwidth = network.bandwidth[link.index()];
        return LinkLoad{bandwidth > 0 ? network.load[link.index()] / bandwidth : 0, network.users[link.index()]};
    };
}

}  // namespace

Drawing pictureStill(RunPicture& subject, Time at, const Typeface& typeface, const Rect& area) {
    Drawing out(area, typeface);
    subject.draw(out, at);
    out.setBounds(area);
    return out;
}

Drawing clusterStill(const RunPtr& run, Time at, const Typeface& typeface, bool showsWiring) {
    ReplayedCluster cluster(run);
    return cluster.picture().draw(cluster.seek(at), {.area = kStillArea, .showsWiring = showsWiring, .isFigure = true}, typeface);
}

ReplayedCluster::ReplayedCluster(const RunPtr& run) : picture_(run), replay_(*run), failures_(run), pace_(*run->trace) {
    if (picture_.wiring().sites) sites_.emplace(*run);
}

ClusterMoment ReplayedCluster::seek(Time at) {
    replay_.seekTime(at);
    failures_.readUntil(replay_.position());
    return {replay_, failures_, pace_, loadsInStill(*picture_.run(), replay_), sites_ ? &*sites_ : nullptr};
}

}  // namespace loom::picture

#include "core/model/platform/check_profile.h"

#include <cmath>

#include "core/base/ranges.h"

namespace loom {

namespace {

// Every change is an event and a record: a run of some seconds must not drown in them.
constexpr int kMaxProfileChanges = 1000;  // a second

Status checkProfile(const Profile& profile, const Message& which) {
    if (profile.empty()) return Done{};
    if (profile.points.size() > kMostProfilePoints)
        return failure("%1 has more than %2 points", {which, kMostProfilePoints});
    double before = 0;
    for (const Profile::Point& point : profile.points) {
        if (!std::isfinite(point.time) || point.time < before)
            return failure("the times of %1 must be finite and not go back", {which});
        if (!std::isfinite(point.value) || point.value < 0)
            return failure("the values of %1 must be finite and not negative", {which});
        before = point.time;
    }
    if (!std::isfinite(profile.loopAfter)) return failure("the repetition of %1 must be finite", {which});
    if (profile.loopAfter < 0) return Done{};
    const double period = before + profile.loopAfter;
    if (period <= 0) return failure("%1 repeats without time passing", {which});
    if (static_cast<double>(profile.points.size()) > kMaxProfileChanges * period)
        return failure("%1 changes more than %2 times a second for ever", {which, kMaxProfileChanges});
    return Done{};
}

bool isZero(const Profile::Point& point) { return point.value == 0; }

}  // namespace

Status checkProfiles(const NodeInfo& node, const Message& who) {
    const Profile& speed = node.speedProfile;
    if (speed.empty() && node.stateProfile.empty()) return Done{};
    if (Status s = checkProfile(speed, Message("the speed profile of %1", {who})); !s) return s;
    if (Status s = checkProfile(node.stateProfile, Message("the state profile of %1", {who})); !s) return s;
    if (speed.empty()) return Done{};
    const bool staysZero = speed.loopAfter >= 0 ? ranges::all_of(speed.points, isZero) : isZero(speed.points.back());
    if (staysZero) return failure("the speed profile of %1 ends at 0; a node that is permanently off needs a state profile", {who});
    return Done{};
}

Status checkProfiles(const LinkInfo& link) {
    if (link.bandwidthProfile.empty() && link.latencyProfile.empty() && link.stateProfile.empty()) return Done{};
    const Message who("link '%1'", {link.name});
    const Profile& bandwidth = link.bandwidthProfile;
    if (Status s = checkProfile(bandwidth, Message("the bandwidth profile of %1", {who})); !s) return s;
    if (Status s = checkProfile(link.latencyProfile, Message("the latency profile of %1", {who})); !s) return s;
    if (Status s = checkProfile(link.stateProfile, Message("the state profile of %1", {who})); !s) return s;
    if (ranges::any_of(bandwidth.points, isZero))
        return failure("the bandwidth profile of %1 holds 0; a link that is off needs a state profile", {who});
    return Done{};
}

}  // namespace loom

#include "sim/features/serving/driver/request_router.h"

#include <algorithm>

namespace loom {

ReplicaServer* RequestRouter::choose(const ReplicaRequest& request, Time now) {
    candidates_.clear();
    for (std::size_t i = 0; i < servers_.size(); ++i)
        if (servers_[i].takesRequests() && servers_[i].ongoingRequests() < settings_.maxOngoingRequests) candidates_.push_back(i);
    if (candidates_.empty()) return nullptr;
    if (settings_.router == RoutingPolicy::random) return &servers_[balancer_.atRandom(candidates_)];
    if (settings_.router == RoutingPolicy::roundRobin) return &servers_[balancer_.inTurn(candidates_)];
    if (settings_.router == RoutingPolicy::prefix && !request.prefilled) keepLongestPrefix(request);
    return &servers_[leastLoaded(now)];
}

// Without the limit on imbalance, a prefix that all prompts share would draw all requests to one replica.
void RequestRouter::keepLongestPrefix(const ReplicaRequest& request) {
    std::size_t fewest = SIZE_MAX, kept = 0;
    for (const std::size_t i : candidates_) fewest = std::min(fewest, servers_[i].ongoingRequests());
    std::uint32_t longest = 0;
    for (const std::size_t i : candidates_) {
        if (servers_[i].ongoingRequests() > fewest + settings_.maxImbalance) continue;
        const std::uint32_t cached = servers_[i].scheduler().cachedTokens(request);
        if (cached > longest) kept = 0;
        longest = std::max(longest, cached);
        if (cached == longest) candidates_[kept++] = i;
    }
    candidates_.resize(kept);
}

std::size_t RequestRouter::leastLoaded(Time now) {
    if (now >= nextPoll_) {
        nextPoll_ = now + Time::fromSeconds(settings_.routerDelay);
        for (std::size_t i = 0; i < servers_.size(); ++i)
            loads_[i] = settings_.router == RoutingPolicy::shortestQueue ? servers_[i].ongoingRequests()
                                                                         : servers_[i].outstandingTokens();
    }
    return std::ranges::min(candidates_, {}, [this](std::size_t i) { return loads_[i]; });
}

}  // namespace loom

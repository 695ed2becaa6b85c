#include "app/features/serving/request_lanes.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/features/serving/system/serving_plan.h"

namespace loom {

namespace {

constexpr double kAssumedStallLimit = 0.05;        // s, without a goal for the time per output token
constexpr std::size_t kRequestsWithOwnLanes = 24;  // more requests than this reuse lanes

}  // namespace

RequestLanes::RequestLanes(RunPtr of)
    : run(std::move(of)),
      plan(*servingPlanIn(*run->scenario)),
      history(plan),
      stallLimit(std::isfinite(plan.settings.tpotGoal) ? plan.settings.tpotGoal : kAssumedStallLimit),
      servers(history.steps.size() + 1) {
    for (std::size_t i = 0, count = run->trace->size(); i < count; ++i) history.read(i, (*run->trace)[i]);
    const auto router = static_cast<std::uint32_t>(history.steps.size());
    for (const RequestSpan& span : std::exchange(history.spans, {})) {
        double end = std::min(span.end, run->trace->end().seconds());
        // Steps are recorded when they are over, so the last ones of an unfinished run are missing. That is no stall.
        if (std::isinf(span.end) && span.phase == RequestPhase::decode && !history.steps[span.replica].empty())
            end = std::min(end, history.steps[span.replica].back().end);
        const Span kept{
            Time::fromSeconds(span.begin), Time::fromSeconds(end), span.request, std::min(span.replica, router), 0, span.phase};
        if (kept.begin < kept.end) spans.push_back(kept);
    }
    packSpans();
    findStalls();
}

// A request that comes to a server takes the first free lane.
void RequestLanes::packSpans() {
    std::vector<Time> leaves(spans.size());                                        // by span, when its request leaves that server
    std::vector<std::uint32_t> neighbour(history.requests.size(), Record::kNone);  // by request, its span that was seen last
    const auto neighbourOnServer = [&](std::size_t i) {
        const std::uint32_t other = std::exchange(neighbour[spans[i].request], static_cast<std::uint32_t>(i));
        return other != Record::kNone && spans[other].server == spans[i].server ? other : Record::kNone;
    };
    for (std::size_t i = spans.size(); i-- > 0;) {
        const std::uint32_t next = neighbourOnServer(i);
        leaves[i] = next == Record::kNone ? spans[i].end : leaves[next];
    }
    std::ranges::fill(neighbour, Record::kNone);
    std::multimap<Time, const Span*> taken;
    std::vector<std::set<std::uint32_t>> vacant(servers.size());
    for (std::uint32_t i = 0; i < spans.size(); ++i) {
        Span& span = spans[i];
        Server& server = servers[span.server];
        for (auto first = taken.begin(); first != taken.end() && first->first <= span.begin; first = taken.erase(first))
            vacant[first->second->server].insert(first->second->lane);
        if (const std::uint32_t before = neighbourOnServer(i); before != Record::kNone) {
            span.lane = spans[before].lane;
        } else {
            std::set<std::uint32_t>& lanes = vacant[span.server];
            span.lane = lanes.empty() ? static_cast<std::uint32_t>(server.lanes.size()) : *lanes.begin();
            if (lanes.erase(span.lane) == 0) server.lanes.emplace_back();
            if (history.requests.size() > kRequestsWithOwnLanes) taken.emplace(leaves[i], &span);
        }
        server.lanes[span.lane].push_back(i);
        server.begins[static_cast<std::size_t>(span.phase)].push_back(span.begin);
        server.ends[static_cast<std::size_t>(span.phase)].push_back(span.end);
    }
    for (Server& server : servers)
        for (std::vector<Time>& ends : server.ends) std::sort(ends.begin(), ends.end());
}

void RequestLanes::findStalls() {
    for (std::size_t replica = 0; replica < history.steps.size(); ++replica) {
        std::vector<Time>& fluent = servers[replica].fluent;
        for (const StepRun& steps : history.steps[replica]) {
            if (steps.decodes > 0) gapScale = std::max({gapScale, secondsPerStep(steps), 2 * stallLimit});
            if (secondsPerStep(steps) > stallLimit) continue;
            if (!fluent.empty() && steps.begin - fluent.back().seconds() + secondsPerStep(steps) <= stallLimit)
                fluent.pop_back();
            else
                fluent.push_back(Time::fromSeconds(steps.begin));
            fluent.push_back(std::max(fluent.back(), Time::fromSeconds(steps.end)));
        }
    }
}

}  // namespace loom

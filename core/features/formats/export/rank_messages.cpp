#include "core/features/formats/export/rank_messages.h"

#include <map>
#include <optional>
#include <utility>

#include "core/systems/system.h"

namespace loom {

std::vector<RankMessage> rankMessages(const Run& run, const std::vector<Bar>& bars) {
    std::vector<RankMessage> messages;
    if (run.scenario->system == nullptr || run.scenario->system->graphShowsJob) return messages;
    std::map<std::pair<TaskId, Time>, std::uint32_t> attempts;  // by rank and begin
    for (std::uint32_t i = 0; i < bars.size(); ++i)
        if (isAttempt(bars[i])) attempts[{bars[i].task, bars[i].begin}] = i;
    const auto barOf = [&](TaskId rank, Time time) -> std::optional<std::uint32_t> {
        auto found = attempts.upper_bound({rank, time});
        return found != attempts.begin() && (--found)->first.first == rank ? std::optional(found->second) : std::nullopt;
    };
    FlowReader reader;
    for (std::size_t i = 0, count = run.trace->size(); i < count; ++i) {
        const std::optional<SystemFlow> flow = reader.read((*run.trace)[i]);
        if (!flow || !flow->arrived || static_cast<std::size_t>(flow->purpose) >= kFlowPurposes) continue;
        const std::optional<std::uint32_t> from = barOf(flow->task, flow->begin), to = barOf(flow->receiver, flow->begin);
        if (from && to) messages.push_back({*flow, *from, *to});
    }
    return messages;
}

}  // namespace loom

#include "core/features/programs/protocols/gossip/spread.h"

#include <algorithm>
#include <cmath>

#include "core/base/ranges.h"
#include "core/features/programs/protocols/gossip/gossip.h"

namespace loom::gossip {

namespace {

// A member stays uninformed if no push reaches it and none of its own questions is answered.
void predictSpread(const Params& params, double delivered, Spread& spread) {
    constexpr std::size_t kMaxPredictedRounds = 200;
    const double members = spread.members, round = params.number("round");
    const auto fanout = static_cast<double>(params.integer("fanout"));
    const double begin = std::ceil(spread.informed.front().seconds() / round) * round;
    auto informed = static_cast<double>(spread.informedAt(spread.informed.front()));
    while (informed < members - 0.01 && spread.expected.size() < kMaxPredictedRounds) {
        double missed = 1;
        if (params.text("mode") != "pull") missed *= std::pow(1 - delivered / (members - 1), fanout * informed);
        if (params.text("mode") != "push")
            missed *= std::pow(1 - delivered * delivered * std::min(1.0, informed / (members - 1)), fanout);
        informed = members - (members - informed) * missed;
        const double middle = begin + (static_cast<double>(spread.expected.size()) + 0.5) * round;
        spread.expected.push_back({Time::fromSeconds(middle), informed / members});
    }
}

}  // namespace

std::size_t Spread::informedAt(Time time) const {
    return static_cast<std::size_t>(ranges::upper_bound(informed, time) - informed.begin());
}

Spread spreadOf(const Population& population, const ProcessHistory& history) {
    for (const ProgramInstance& each : population.programs) {
        if (each.program == nullptr || each.program->make != makeMember || each.params.text("mode") == "average") continue;
        Spread spread{each.count};
        for (std::uint32_t member = 0; member < each.count; ++member) {
            for (const std::uint32_t turn : history.turns(each.process(member))) {
                if (history.stateOf(turn).state != spreading) continue;
                spread.informed.push_back(history.stateOf(turn).since);
                break;
            }
        }
        std::sort(spread.informed.begin(), spread.informed.end());
        if (!spread.informed.empty() && each.params.text("stop") == "never")
            predictSpread(each.params, 1 - population.messageLoss.value_or(0), spread);
        return spread;
    }
    return {};
}

}  // namespace loom::gossip

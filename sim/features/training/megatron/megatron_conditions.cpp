#include "sim/features/training/megatron/megatron_conditions.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <set>
#include <utility>

namespace loom {

namespace {

// A step is simulated again once some traffic takes so much more or less time.
constexpr double kTrafficTolerance = 0.01;

}  // namespace

MegatronConditions::MegatronConditions(const SystemRuntime& runtime, const MegatronPlan& plan, const Gang& gang)
    : runtime_(runtime),
      plan_(plan),
      gang_(gang),
      teamSize_(plan.isFolded()
                    ? plan.stageSize()
                    : std::lcm(plan.split.tensor * plan.split.context, plan.split.expertStride() * plan.split.expert)),
      nearCopies_(std::gcd(std::max(1U, plan.ranks() / plan.servers / plan.split.tensor), plan.split.context * plan.split.data)),
      nodes_(plan.rankNodes),
      links_(runtime.platform().linkCount()) {
    for (std::uint32_t stage = 0; stage < plan.shape.stages; ++stage) planned_.push_back(measureStage(stage, true));
    now_.stages = planned_;
}

std::uint32_t MegatronConditions::peer(std::uint32_t rank, StageTraffic traffic) const {
    const ParallelSplit& split = plan_.split;
    // In a ring of `size` ranks that are `stride` apart.
    const auto ahead = [rank](std::uint32_t size, std::uint32_t stride, std::uint32_t places) {
        const std::uint32_t place = rank / stride % size;
        return rank - place * stride + (place + places) % size * stride;
    };
    switch (traffic) {
        case StageTraffic::tensor:
            return ahead(split.tensor, 1, 1);
        case StageTraffic::context:
            return ahead(split.context, split.tensor, 1);
        case StageTraffic::expert:
            return ahead(split.expert, split.expertStride(), split.expert / 2);
        case StageTraffic::copies:
            return ahead(nearCopies_ > 1 ? nearCopies_ : split.context * split.data, split.tensor, 1);
        case StageTraffic::distantCopies:
            return ahead(split.context * split.data, split.tensor, nearCopies_);
        case StageTraffic::forward:
            return ahead(split.pipeline, plan_.stageSize(), 1);
        case StageTraffic::backward:
            return ahead(split.pipeline, plan_.stageSize(), split.pipeline - 1);
    }
    return rank;
}

bool MegatronConditions::exists(std::uint32_t stage, StageTraffic traffic) const {
    const StepMessages& messages = plan_.step.messages;
    if (traffic == StageTraffic::copies) return messages.gradientBytes > 0;
    if (traffic == StageTraffic::distantCopies) return messages.gradientBytes > 0 && nearCopies_ > 1;
    if (traffic != StageTraffic::forward && traffic != StageTraffic::backward) return peer(0, traffic) != 0;
    const bool atEnd = stage == (traffic == StageTraffic::forward ? plan_.shape.stages - 1 : 0);
    return messages.borderBytes > 0 && (!atEnd || plan_.shape.chunks > 1);
}

// Equal messages that begin together get equal shares of the busiest link.
MegatronConditions::Bottleneck MegatronConditions::measure(std::uint32_t stage, StageTraffic traffic, bool sound) {
    const Platform& platform = runtime_.platform();
    std::vector<LinkId> route, used;
    Bottleneck worst;
    for (std::uint32_t rank = stage * plan_.stageSize(), end = rank + plan_.stageSize(); rank < end; ++rank) {
        const NodeId from = nodes_[rank], to = nodes_[peer(rank, traffic)];
        route.clear();
        if (from == to) continue;
        if (!platform.route(from, to, route)) worst = {std::numeric_limits<double>::infinity(), from, to};
        for (const LinkId link : route) {
            if (links_[link.index()].messages++ > 0) continue;
            links_[link.index()].sender = rank;
            used.push_back(link);
        }
    }
    for (const LinkId link : used) {
        LinkUse& use = links_[link.index()];
        const LinkInfo& info = platform.link(link);
        const double messages = std::exchange(use.messages, 0), rate = info.bandwidth * (sound ? 1 : runtime_.links().rate(link));
        const double seconds =
            rate > 0 ? (info.sharing == Sharing::fatpipe ? 1 : messages) / rate : std::numeric_limits<double>::infinity();
        if (seconds > worst.secondsPerByte) worst = {seconds, nodes_[use.sender], nodes_[peer(use.sender, traffic)]};
        use.firstStage = std::min(use.firstStage, stage);
        use.lastStage = std::max(use.lastStage, stage);
    }
    return worst;
}

MegatronConditions::Stage MegatronConditions::measureStage(std::uint32_t stage, bool sound) {
    Stage measured{};
    for (std::size_t each = 0; each < kStageTraffics; ++each)
        if (const auto traffic = static_cast<StageTraffic>(each); exists(stage, traffic))
            measured[each] = measure(stage, traffic, sound);
    return measured;
}

void MegatronConditions::measureSpeeds() {
    now_.speeds.assign(plan_.ranks() / teamSize_, std::numeric_limits<double>::infinity());
    for (std::uint32_t rank = 0; rank < plan_.ranks(); ++rank) {
        double& slowest = now_.speeds[teamOf(rank)];
        slowest =
            std::min(slowest, runtime_.pace(gang_.attempt(rank)) * (runtime_.platform().node(nodes_[rank]).speed / plan_.speed));
    }
}

void MegatronConditions::refresh(bool withPlacement) {
    if (!withPlacement && speedChanges_ == runtime_.nodes().speedChanges() && linkChanges_ == runtime_.links().changes()) return;
    std::set<std::uint32_t> changed;  // stages
    for (std::uint32_t rank = 0; withPlacement && rank < plan_.ranks(); ++rank) {
        if (nodes_[rank] == gang_.node(rank)) continue;
        nodes_[rank] = gang_.node(rank);
        for (const std::uint32_t sender : {rank, peer(rank, StageTraffic::forward), peer(rank, StageTraffic::backward)})
            changed.insert(plan_.stageOf(sender));
    }
    for (const LinkId link : runtime_.links().changedSince(std::exchange(linkChanges_, runtime_.links().changes())))
        for (std::uint32_t stage = links_[link.index()].firstStage; stage <= links_[link.index()].lastStage; ++stage)
            changed.insert(stage);
    for (const std::uint32_t stage : changed) now_.stages[stage] = measureStage(stage, false);
    if (std::exchange(speedChanges_, runtime_.nodes().speedChanges()) != runtime_.nodes().speedChanges() || withPlacement)
        measureSpeeds();
    now_.parted = runtime_.links().isPartitioned();
}

double MegatronConditions::slowness(std::uint32_t stage, StageTraffic traffic) const {
    const double now = bottleneck(stage, traffic).secondsPerByte,
                 planned = planned_[stage][static_cast<std::size_t>(traffic)].secondsPerByte;
    return planned > 0 && std::isfinite(planned) && std::isfinite(now) ? now / planned : 1;
}

std::optional<MegatronConditions::Bottleneck> MegatronConditions::cut(std::uint32_t stage) const {
    for (const Bottleneck& each : now_.stages[stage])
        if (std::isinf(each.secondsPerByte)) return each;
    return std::nullopt;
}

bool MegatronConditions::areAsRemembered() const {
    const auto near = [](const Bottleneck& a, const Bottleneck& b) {
        return std::abs(a.secondsPerByte - b.secondsPerByte) <= kTrafficTolerance * std::min(a.secondsPerByte, b.secondsPerByte);
    };
    return !now_.parted && now_.speeds == remembered_.speeds &&
           std::ranges::equal(now_.stages, remembered_.stages,
                              [&](const Stage& a, const Stage& b) { return std::ranges::equal(a, b, near); });
}

}  // namespace loom

#include "core/features/ranks/collectives/collective_schedule.h"

#include <algorithm>
#include <utility>

#include "core/features/ranks/collectives/collective_names.h"
#include "core/features/ranks/collectives/collective_phases.h"

namespace loom {

namespace {

// Turns places into ranks and pieces into blocks.
void messagesOfPosition(const CollectivePhase& phase, TeamPosition position, std::uint32_t blocks, double bytes,
                        std::vector<CollectiveMessage>& messages) {
    const CollectivePattern& pattern = phase.pattern;
    for (CollectiveMessage& message : messages) {
        message.peer = phase.teams.rankAt(position.team, message.peer);
        if (pattern.load != PatternLoad::whole)
            message.blocks = phase.teams.blocksOf(position.team, message.blocks);
        else if (pattern.shape != PatternShape::pipeline)
            message.blocks = {0, blocks};
        message.reduces = phase.reduces;
        // In a folded schedule, the full pieces set the pace of a ring that also has empty ones.
        if (pattern.folded && message.blocks.count == 0) message.blocks = phase.teams.blocksOf(position.team, {0, 1});
        const double each = bytes * message.blocks.count / blocks;
        message.bytes = pattern.shape == PatternShape::switches ? each : each * message.rounds * message.streams;
        message.roundBytes *= each;
        if (phase.reversed) message.idleRounds = pattern.maxIdleRounds(position.places) - message.idleRounds;
    }
}

// Finds the place's next active step from `step` on. The messages in `out` use places and pieces, not ranks and blocks.
std::optional<std::uint32_t> nextMove(const CollectivePhase& phase, TeamPosition position, std::uint32_t step,
                                      CollectiveStep& out) {
    const std::uint32_t steps = phase.steps();
    PatternSteps active = phase.pattern.activeSteps(position.place, position.places);
    if (phase.reversed) active = {steps - active.end, steps - active.first};
    for (step = std::max(step, active.first); step < active.end; ++step) {
        phase.pattern.play(position.place, position.places, phase.reversed ? steps - 1 - step : step, out);
        if (out.sends.empty() && out.receives.empty()) continue;
        if (phase.reversed) std::swap(out.sends, out.receives);
        return step;
    }
    return std::nullopt;
}

// Each rank sends a p-th to the switch once more, for the rank that asks for its sum.
double bytesOnLinks(const Collective& collective, std::uint32_t ranks) {
    if (collective.kind == CollectiveKind::barrier) return 0;
    return collective.algorithm == CollectiveAlgorithm::inNetwork ? collective.bytes * (1 + 1.0 / ranks) : collective.bytes;
}

}  // namespace

CollectiveSchedule::CollectiveSchedule(const Collective& collective, const CollectiveGroup& group, ScheduleForm form)
    : collective_(collective), ranks_(group.size()), form_(form) {
    CollectivePhases composed = collectivePhases(collective, group, form);
    blocks_ = composed.blocks;
    for (const CollectivePhase& phase : composed.phases) steps_ += phase.steps();
    phases_ = std::make_shared<const std::vector<CollectivePhase>>(std::move(composed.phases));
}

std::uint32_t CollectiveSchedule::next(std::uint32_t rank, std::uint32_t step, CollectiveStep& out) const {
    out.sends.clear();
    out.receives.clear();
    std::uint32_t end = 0;
    for (const CollectivePhase& phase : *phases_) {
        const std::uint32_t first = std::exchange(end, end + phase.steps());
        if (step >= end) continue;
        const std::optional<TeamPosition> position = phase.teams.positionOf(rank);
        const std::optional<std::uint32_t> found =
            position ? nextMove(phase, *position, std::max(step, first) - first, out) : std::nullopt;
        if (!position || !found) continue;
        const double bytes = bytesOnLinks(collective_, ranks_);
        messagesOfPosition(phase, *position, blocks_, bytes, out.sends);
        messagesOfPosition(phase, *position, blocks_, bytes, out.receives);
        return first + *found;
    }
    return steps_;
}

std::uint32_t CollectiveSchedule::resultBlock(std::uint32_t rank, std::uint32_t block) const {
    return collective_.kind == CollectiveKind::allToAll ? (2 * rank + ranks_ - block) % ranks_ : block;
}

bool CollectiveSchedule::needsAll() const { return form_ == ScheduleForm::folded || needsSwitches(collective_.algorithm); }

double CollectiveSchedule::messages() const {
    double count = 0;
    for (const CollectivePhase& phase : *phases_) count += phase.teams.count() * phase.pattern.messages(phase.teams.maxPlaces());
    return count;
}

}  // namespace loom

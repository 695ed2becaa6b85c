#include "core/features/ranks/collectives/collective_pattern.h"

#include <algorithm>
#include <bit>

namespace loom {

namespace {

// Computes the messages of one place in one step.
class PatternMove {
public:
    PatternMove(const CollectivePattern& pattern, std::uint32_t place, std::uint32_t places, std::uint32_t step,
                CollectiveStep& out)
        : pattern_(pattern), place_(place), places_(places), step_(step), out_(out) {}

    void nearTree() {
        const std::uint32_t distance = 1U << step_;
        if (place_ < distance && place_ + distance < places_) send(place_ + distance, {});
        if (place_ >= distance && place_ / 2 < distance) receive(place_ - distance, {});
    }

    void farTree() {
        std::uint32_t distance = 1;
        for (std::uint32_t level = step_ + 1; level < pattern_.steps(places_); ++level) distance *= pattern_.radix;
        if (place_ % distance != 0) return;
        const auto subtree = [&](std::uint32_t top) { return BlockSet{top, std::min(distance, places_ - top)}; };
        if (const std::uint32_t digit = place_ / distance % pattern_.radix; digit != 0)
            return void(receive(place_ - digit * distance, subtree(place_)));
        for (std::uint32_t i = 1; i < pattern_.radix && place_ + i * distance < places_; ++i)
            send(place_ + i * distance, subtree(place_ + i * distance));
    }

    void fan() {
        if (place_ > 0) return void(receive(0, {place_, 1}));
        for (std::uint32_t peer = 1; peer < places_; ++peer) send(peer, {peer, 1});
    }

    void turns() {
        if (place_ == 0) send(step_ + 1, {step_ + 1, 1});
        if (place_ == step_ + 1) receive(0, {place_, 1});
    }

    // A place of depth d receives segment j in step d - 1 + j, and passes it on in the next.
    void pipeline() {
        const std::uint32_t depth = pipelineDepth(place_, pattern_.radix);
        const auto pass = [&](std::vector<CollectiveMessage>& messages, std::uint32_t peer, std::uint32_t firstStep) {
            if (pattern_.folded)
                messages.push_back({.peer = peer,
                                    .blocks = {0, 1},
                                    .rounds = pattern_.segments,
                                    .idleRounds = firstStep,
                                    .roundBytes = static_cast<double>(std::min(pattern_.radix, places_ - 1))});
            else if (step_ >= firstStep && step_ - firstStep < pattern_.segments)
                messages.push_back({.peer = peer, .blocks = {step_ - firstStep, 1}});
        };
        if (place_ > 0) pass(out_.receives, (place_ - 1) / pattern_.radix, depth - 1);
        for (std::uint32_t i = 1; i <= pattern_.radix && place_ * pattern_.radix + i < places_; ++i)
            pass(out_.sends, place_ * pattern_.radix + i, depth);
    }

    void ring() {
        const auto along = [&](std::uint32_t hops) { return pattern_.backwards ? behind(hops) : ahead(hops); };
        const std::uint32_t rounds = pattern_.folded ? places_ - 1 : 1;
        send(along(1), {along(places_ - step_), 1}).rounds = rounds;
        receive(along(places_ - 1), {along(places_ - step_ - 1), 1}).rounds = rounds;
    }

    void butterfly() {
        const std::uint32_t distance = 1U << step_, peer = place_ ^ distance;
        send(peer, {place_ & ~(distance - 1), distance});
        receive(peer, {peer & ~(distance - 1), distance});
    }

    // What is to travel the distance i lies in piece place + i of each place that it passes.
    void bruck() {
        const std::uint32_t distance = 1U << step_;
        if (pattern_.load == PatternLoad::personal) {
            const BlockSet moving{ahead(distance), distancesWithBit(places_, distance), distance, 2 * distance};
            send(ahead(distance), moving);
            receive(behind(distance), moving);
            return;
        }
        const std::uint32_t count = std::min(distance, places_ - distance);
        send(ahead(distance), {behind(count - 1), count});
        receive(behind(distance), {behind(distance + count - 1), count});
    }

    void ladder() {
        const std::uint32_t distance = 1U << step_;
        if (place_ + distance < places_) send(place_ + distance, {});
        if (place_ >= distance) receive(place_ - distance, {});
    }

    // Splits the distances into equal ranges, each represented by its middle distance.
    void shift(std::uint32_t part, std::uint32_t CollectiveMessage::*weight) {
        const std::uint32_t parts = keptDistances(pattern_, places_);
        const auto firstOf = [&](std::uint32_t i) { return 1 + static_cast<std::uint32_t>(firstOfBlock(places_ - 1, i, parts)); };
        const std::uint32_t count = firstOf(part + 1) - firstOf(part), distance = firstOf(part) + count / 2;
        const bool personal = pattern_.load == PatternLoad::personal;
        send(ahead(distance), {personal ? ahead(distance) : place_, 1}).*weight = count;
        receive(behind(distance), {personal ? ahead(distance) : behind(distance), 1}).*weight = count;
    }

    void burst() {
        for (std::uint32_t part = 0; part < keptDistances(pattern_, places_); ++part) shift(part, &CollectiveMessage::streams);
    }

    // Each rank's data goes to the switch and back.
    void switches() {
        send(ahead(1), {}).rounds = 2;
        receive(behind(1), {}).rounds = 2;
    }

    void pairs() {
        if (place_ / 2 >= places_ - std::bit_floor(places_)) return;
        if (place_ % 2 == 1) send(place_ - 1, {place_ - 1, 1});
        if (place_ % 2 == 0) receive(place_ + 1, {place_, 1});
    }

    static std::uint32_t keptDistances(const CollectivePattern& pattern, std::uint32_t places) {
        return pattern.folded ? std::min(kFoldedDistances, places - 1) : places - 1;
    }

private:
    [[nodiscard]] std::uint32_t ahead(std::uint32_t distance) const { return (place_ + distance) % places_; }
    [[nodiscard]] std::uint32_t behind(std::uint32_t distance) const { return ahead(places_ - distance % places_); }
    CollectiveMessage& send(std::uint32_t peer, BlockSet pieces) {
        return out_.sends.emplace_back(CollectiveMessage{.peer = peer, .blocks = pieces});
    }
    CollectiveMessage& receive(std::uint32_t peer, BlockSet pieces) {
        return out_.receives.emplace_back(CollectiveMessage{.peer = peer, .blocks = pieces});
    }

    const CollectivePattern& pattern_;
    std::uint32_t place_, places_, step_;
    CollectiveStep& out_;
};

}  // namespace

std::uint32_t treeLevels(std::uint32_t places, std::uint32_t radix) {
    std::uint32_t levels = 0;
    for (std::uint64_t reached = 1; reached < places; reached *= radix) ++levels;
    return levels;
}

std::uint32_t pipelineDepth(std::uint32_t place, std::uint32_t radix) {
    if (radix == 1) return place;
    std::uint32_t depth = 0;
    for (; place > 0; place = (place - 1) / radix) ++depth;
    return depth;
}

std::uint32_t distancesWithBit(std::uint32_t places, std::uint32_t bit) {
    return places / (2 * bit) * bit + std::max(places % (2 * bit), bit) - bit;
}

std::uint32_t CollectivePattern::steps(std::uint32_t places) const {
    if (places <= 1) return 0;
    switch (shape) {
        case PatternShape::nearTree:
        case PatternShape::butterfly:
        case PatternShape::ladder:
        case PatternShape::bruck:
            return treeLevels(places);
        case PatternShape::farTree:
            return treeLevels(places, radix);
        case PatternShape::turns:
            return places - 1;
        case PatternShape::pipeline:
            return folded ? 1 : pipelineDepth(places - 1, radix) - 1 + segments;
        case PatternShape::ring:
            return folded ? 1 : places - 1;
        case PatternShape::shifts:
            return PatternMove::keptDistances(*this, places);
        case PatternShape::pairs:
            return std::has_single_bit(places) ? 0 : 1;
        case PatternShape::fan:
        case PatternShape::burst:
        case PatternShape::switches:
            break;
    }
    return 1;
}

double CollectivePattern::messages(std::uint32_t places) const {
    if (shape == PatternShape::pairs) return places - std::bit_floor(places);
    if (shape == PatternShape::burst) return 1.0 * places * PatternMove::keptDistances(*this, places);
    if (shape > PatternShape::pipeline) return 1.0 * places * steps(places);
    return (places - 1.0) * (shape == PatternShape::pipeline && !folded ? segments : 1);
}

PatternSteps CollectivePattern::activeSteps(std::uint32_t place, std::uint32_t places) const {
    if (shape == PatternShape::turns && place > 0) return {place - 1, place};
    if (shape != PatternShape::pipeline || folded) return {0, steps(places)};
    const std::uint32_t depth = pipelineDepth(place, radix);
    return {std::max(depth, 1U) - 1, std::min(depth + segments, steps(places))};
}

std::uint32_t CollectivePattern::maxIdleRounds(std::uint32_t places) const {
    return shape == PatternShape::pipeline && folded && places > 1 ? pipelineDepth(places - 1, radix) - 1 : 0;
}

void CollectivePattern::play(std::uint32_t place, std::uint32_t places, std::uint32_t step, CollectiveStep& out) const {
    PatternMove move(*this, place, places, step, out);
    switch (shape) {
        case PatternShape::nearTree:
            return move.nearTree();
        case PatternShape::farTree:
            return move.farTree();
        case PatternShape::fan:
            return move.fan();
        case PatternShape::turns:
            return move.turns();
        case PatternShape::pipeline:
            return move.pipeline();
        case PatternShape::ring:
            return move.ring();
        case PatternShape::butterfly:
            return move.butterfly();
        case PatternShape::bruck:
            return move.bruck();
        case PatternShape::ladder:
            return move.ladder();
        case PatternShape::shifts:
            return move.shift(step, &CollectiveMessage::rounds);
        case PatternShape::burst:
            return move.burst();
        case PatternShape::switches:
            return move.switches();
        case PatternShape::pairs:
            return move.pairs();
    }
}

}  // namespace loom

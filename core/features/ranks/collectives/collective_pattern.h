// The patterns of messages that algorithms are made of. Internal to this folder.
//
// A pattern is played by a team, whose places are numbered from 0, on a buffer of one piece for each place. It is written as it
// spreads data: run backwards, a broadcast is a reduction, a scatter a gather and an all-gather a reduce-scatter.
#pragma once

#include <cstdint>

#include "core/features/ranks/collectives/collective_schedule.h"

namespace loom {

enum class PatternShape : std::uint8_t {
    // Patterns that spread data from place 0.
    nearTree,  // binomial, to distances 1, 2, 4 ...
    farTree,   // a tree of any radix that sends to the greatest distance first
    fan,       // place 0 sends to all others at once
    turns,     // place 0 sends to one place after another
    pipeline,  // in segments, down a tree of `radix` children: 1 is a chain
    // Patterns in which all places exchange data.
    ring,
    butterfly,  // with the place that differs in bit 0, 1, 2 ...; the team is a power of two
    bruck,      // to distances 1, 2, 4 ...
    ladder,     // like bruck, but without wrapping around
    shifts,     // to distances 1, 2, 3 ...
    burst,      // every place sends to all others at once
    switches,   // the load of a reduction in switches: one message out of each place and one into it
    // Place 2i + 1 sends to place 2i, in just enough pairs that removing their even places leaves a power of two.
    pairs,
};

enum class PatternLoad : std::uint8_t {
    whole,     // every message is the whole buffer, or a segment of it
    pieces,    // each place is to have its piece (from place 0), or all are to have each place's
    personal,  // piece d of each place is for place d
};

// A folded all-to-all keeps this many distances of the exact schedule; each stands for its neighbours.
inline constexpr std::uint32_t kFoldedDistances = 16;

struct PatternSteps {
    std::uint32_t first = 0, end = 0;
};

struct CollectivePattern {
    PatternShape shape = PatternShape::ring;
    PatternLoad load = PatternLoad::whole;
    std::uint32_t radix = 2;  // children per node of a far tree or a pipeline
    std::uint32_t segments = 1;
    bool backwards = false;  // a ring turns the other way, so that it keeps its direction when it is run backwards
    bool folded = false;

    [[nodiscard]] std::uint32_t steps(std::uint32_t places) const;
    // An upper bound on the messages of one team.
    [[nodiscard]] double messages(std::uint32_t places) const;
    // The steps outside of which the place does nothing.
    [[nodiscard]] PatternSteps activeSteps(std::uint32_t place, std::uint32_t places) const;
    // The greatest CollectiveMessage::idleRounds.
    [[nodiscard]] std::uint32_t maxIdleRounds(std::uint32_t places) const;
    // Appends messages whose peers are places and whose blocks are pieces, or segments. For a folded message, `roundBytes` is the
    // number of messages that share a port.
    void play(std::uint32_t place, std::uint32_t places, std::uint32_t step, CollectiveStep& out) const;
};

// Levels of a tree of this radix over so many places: the logarithm, rounded up.
[[nodiscard]] std::uint32_t treeLevels(std::uint32_t places, std::uint32_t radix = 2);
// The depth of a place in a pipeline.
[[nodiscard]] std::uint32_t pipelineDepth(std::uint32_t place, std::uint32_t radix);
// Counts the distances from 0 to places - 1 that have this bit set.
[[nodiscard]] std::uint32_t distancesWithBit(std::uint32_t places, std::uint32_t bit);

}  // namespace loom

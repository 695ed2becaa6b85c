// A packing of pods with its lower bound and its reserves.
#pragma once

#include <optional>

#include "core/features/jobs/packing/pod_packing.h"
#include "core/features/jobs/packing/pod_snapshot.h"
#include "sim/features/planning/packing/pod_question.h"

namespace loom {

struct PodAnswer {
    PodSnapshot snapshot{};
    PodPacking packing{};
    std::uint32_t least = 0;  // see leastWorkers()
    NodeReserve nodeLoss{};
    std::optional<NodeReserve> zoneLoss{};  // none without several zones

    // The workers among these nodes, by type.
    [[nodiscard]] KindCounts byType(const KindCounts& counts) const;
    // The reserve for the loss of a zone if the question asks for it, and else for that of a node.
    [[nodiscard]] const NodeReserve& reserveFor(const PodQuestion& question) const {
        return question.losesZone && zoneLoss ? *zoneLoss : nodeLoss;
    }
    // The nodes that bear the question's losses, and the number of them that are not there today.
    [[nodiscard]] KindCounts countsWithSpares(const PodQuestion& question) const;
    [[nodiscard]] std::uint32_t addedNodes(const PodQuestion& question) const;
};
PodAnswer podAnswerOf(PodSnapshot snapshot, PodPacking packing, const Progress& progress);

inline constexpr std::size_t kPodsOfAllPackings = 300'000;  // that one answer may place
// The pods without a place after the worst loss of one node, or after the question's losses. The problem must limit the nodes.
std::size_t leftAfterLoss(const PackingProblem& problem, const Progress& progress);
std::size_t podsLeftOver(const PackingProblem& problem, const PodQuestion& question, const Progress& progress);

}  // namespace loom

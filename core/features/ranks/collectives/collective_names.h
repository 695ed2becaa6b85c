// What kinds and algorithms of collectives are called, and which algorithm serves which kind.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/message.h"
#include "core/base/result.h"
#include "core/features/ranks/collectives/collective.h"

namespace loom {

// The texts are static, and empty for a value outside the enumeration.
struct CollectiveNames {
    const char* name = "";  // in files, parameters and JSON: "all-reduce"
    Text title = {};
};
[[nodiscard]] const CollectiveNames& collectiveNamesOf(CollectiveKind kind);
[[nodiscard]] const CollectiveNames& collectiveNamesOf(CollectiveAlgorithm algorithm);

// The names, in the order of the enumerations.
[[nodiscard]] std::vector<std::string> collectiveKindNames();
[[nodiscard]] std::vector<std::string> collectiveAlgorithmNames();

// Take the usual spellings in any case, with or without '-', '_' and "MPI_": "allreduce", "MPI_Bcast", "recursive-doubling",
// "sharp". The error offers the nearest name.
Result<CollectiveKind> parseCollectiveKind(std::string_view text);
Result<CollectiveAlgorithm> parseCollectiveAlgorithm(std::string_view text);

// The kind's algorithms, without `automatic`, which serves every kind.
[[nodiscard]] std::span<const CollectiveAlgorithm> algorithmsOf(CollectiveKind kind);
[[nodiscard]] bool serves(CollectiveAlgorithm algorithm, CollectiveKind kind);

[[nodiscard]] constexpr bool hasRoot(CollectiveKind kind) {
    return kind == CollectiveKind::broadcast || kind == CollectiveKind::reduce || kind == CollectiveKind::gather ||
           kind == CollectiveKind::scatter;
}
[[nodiscard]] constexpr bool isSegmented(CollectiveAlgorithm algorithm) {
    return algorithm == CollectiveAlgorithm::chain || algorithm == CollectiveAlgorithm::binary;
}
// Whether the algorithm needs switches that reduce. It can then be simulated, but not run for real.
[[nodiscard]] constexpr bool needsSwitches(CollectiveAlgorithm algorithm) {
    return algorithm == CollectiveAlgorithm::inNetwork || algorithm == CollectiveAlgorithm::switchTree;
}

inline constexpr std::uint32_t kMaxSegments = 1U << 20U;
inline constexpr double kMaxCollectiveBytes = 1e18;

// Refuses an algorithm that does not serve the kind, a root outside the group, and bytes or segments out of range. All else in
// this folder takes only collectives that have passed.
Status checkCollective(const Collective& collective, std::uint32_t ranks);

}  // namespace loom

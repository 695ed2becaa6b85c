#include "sim/features/ranks/real/collective_proof.h"

#include "core/base/hash.h"
#include "core/features/ranks/collectives/collective_schedule.h"

namespace loom {

namespace {

// A factor that no sum of other ranks' factors equals.
std::uint64_t proofFactor(std::uint32_t place) { return mix64(place + std::uint64_t{1}); }

std::uint64_t proofFactorsBelow(std::uint32_t place) {
    std::uint64_t sum = 0;
    for (std::uint32_t each = 0; each < place; ++each) sum += proofFactor(each);
    return sum;
}

// Linear in the factor, so a sum over ranks is the element of the sum of their factors.
std::int64_t proofElement(std::uint64_t factor, std::size_t index) { return static_cast<std::int64_t>(factor * (2 * index + 1)); }

// `part` came from index `first` on.
bool isProofPart(std::span<const std::int64_t> part, std::uint64_t factor, std::size_t first = 0) {
    for (std::size_t i = 0; i < part.size(); ++i)
        if (part[i] != proofElement(factor, first + i)) return false;
    return true;
}

}  // namespace

void fillForProof(std::span<std::int64_t> buffer, std::uint32_t place) {
    const std::uint64_t factor = proofFactor(place);
    for (std::size_t i = 0; i < buffer.size(); ++i) buffer[i] = proofElement(factor, i);
}

bool holdsResult(std::span<const std::int64_t> buffer, const Collective& collective, std::uint32_t ranks, std::uint32_t place) {
    const CollectiveGroup group(ranks);
    const CollectiveSchedule schedule(collective, group);
    const auto first = [&](std::uint32_t block) { return firstOfBlock(buffer.size(), block, ranks); };
    const auto block = [&](std::uint32_t which) { return buffer.subspan(first(which), first(which + 1) - first(which)); };
    const auto fromEach = [&](const auto& isRight) {
        for (std::uint32_t sender = 0; sender < ranks; ++sender)
            if (!isRight(sender)) return false;
        return true;
    };
    const auto isGathered = [&](std::uint32_t sender) { return isProofPart(block(sender), proofFactor(sender), first(sender)); };
    const bool isRoot = place == collective.root;
    switch (collective.kind) {
        case CollectiveKind::barrier:
            return true;
        case CollectiveKind::broadcast:
            return isProofPart(buffer, proofFactor(collective.root));
        case CollectiveKind::reduce:
            return !isRoot || isProofPart(buffer, proofFactorsBelow(ranks));
        case CollectiveKind::allReduce:
            return isProofPart(buffer, proofFactorsBelow(ranks));
        case CollectiveKind::scan:
            return isProofPart(buffer, proofFactorsBelow(place + 1));
        case CollectiveKind::reduceScatter:
            return isProofPart(block(place), proofFactorsBelow(ranks), first(place));
        case CollectiveKind::scatter:
            return isProofPart(block(place), proofFactor(collective.root), first(place));
        case CollectiveKind::gather:
            return !isRoot || fromEach(isGathered);
        case CollectiveKind::allGather:
            return fromEach(isGathered);
        case CollectiveKind::allToAll:
            return fromEach([&](std::uint32_t sender) {
                return isProofPart(block(schedule.resultBlock(place, sender)), proofFactor(sender), first(place));
            });
    }
    return false;
}

}  // namespace loom

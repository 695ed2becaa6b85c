#include "core/features/ranks/collectives/collective_names.h"

#include <array>
#include <optional>

#include "core/base/join.h"
#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/ranks/collectives/collective_choice.h"

namespace loom {

namespace {

struct CollectiveNameRow {
    CollectiveNames words;
    std::vector<std::string_view> spellings = {};  // alternative spellings, normalised by bareSpelling()
};
using CollectiveNameTable = std::vector<CollectiveNameRow>;

// The three tables are in the order of their enumerations.
const CollectiveNameTable& namesOfKinds() {
    static const CollectiveNameTable names = {
        {{"barrier", Text("barrier")}},
        {{"broadcast", Text("broadcast")}, {"bcast"}},
        {{"reduce", Text("reduce")}},
        {{"all-reduce", Text("all-reduce")}},
        {{"reduce-scatter", Text("reduce-scatter")}, {"reducescatterblock"}},
        {{"gather", Text("gather")}},
        {{"scatter", Text("scatter")}},
        {{"all-gather", Text("all-gather")}},
        {{"all-to-all", Text("all-to-all")}, {"a2a"}},
        {{"scan", Text("scan")}, {"prefix"}},
    };
    return names;
}

const CollectiveNameTable& namesOfAlgorithms() {
    static const CollectiveNameTable names = {
        {{"auto", Text("automatic")}, {"automatic", "default"}},
        {{"flat", Text("flat")}, {"direct", "linear", "basiclinear", "scattered"}},
        {{"binomial", Text("binomial tree")}, {"binomialtree", "tree", "reducebroadcast", "reducebcast", "nonoverlapping"}},
        {{"chain", Text("pipelined chain")}, {"pipeline", "pipelined", "pipelinedchain"}},
        {{"scatter-ring", Text("scatter and ring")}, {"scatterringallgather", "scatterallgatherring", "vandegeijn"}},
        {{"scatter-doubling", Text("scatter and recursive doubling")},
         {"scatterrecursivedoubling", "scatterrecursivedoublingallgather", "scatterallgather", "scatterrd"}},
        {{"recursive-doubling", Text("recursive doubling")}, {"doubling", "rd", "rdb", "butterfly"}},
        {{"recursive-halving", Text("recursive halving")}, {"halving"}},
        {{"ring", Text("ring")}},
        {{"rabenseifner", Text("Rabenseifner")}, {"halvingdoubling", "reducescatterallgather", "reducescattergather"}},
        {{"bruck", Text("Bruck")}, {"brucks"}},
        {{"pairwise", Text("pairwise exchange")}, {"pairwiseexchange"}},
        {{"dissemination", Text("dissemination")}},
        {{"hierarchical", Text("hierarchical")}, {"twolevel", "smp"}},
        {{"in-network", Text("in the switch")}, {"inswitch", "switch", "nvls"}},
        {{"switch-tree", Text("in a tree of switches")}, {"sharp", "collnet"}},
        {{"binomial-far", Text("binomial tree, farthest first")}},
        {{"sequential", Text("one after the other")}, {"linearsync"}},
        {{"binary", Text("binary tree")}, {"binarytree"}},
        {{"knomial", Text("4-nomial tree")}},
        {{"rabenseifner-near", Text("Rabenseifner, nearest first")}},
    };
    return names;
}

const CollectiveNameTable& namesOfLibraries() {
    static const CollectiveNameTable names = {
        {{"mpich", Text("MPICH")}},
        {{"openmpi", Text("Open MPI")}, {"ompi", "ompituned", "tuned"}},
        {{"nccl", Text("NCCL")}},
        {{"fastest", Text("the fastest by formula")}, {"best"}},
    };
    return names;
}

// Lower case, without separators and "mpi_".
std::string bareSpelling(std::string_view text) {
    std::string bare;
    for (const char letter : text) bare += letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
    if (bare.starts_with("mpi_")) bare.erase(0, 4);
    ranges::erase_if(bare, [](char letter) { return letter == '-' || letter == '_' || letter == ' ' || letter == '+'; });
    return bare;
}

std::vector<std::string> firstNames(const CollectiveNameTable& names) {
    std::vector<std::string> first;
    for (const CollectiveNameRow& name : names) first.emplace_back(name.words.name);
    return first;
}

template <class Which>
const CollectiveNames& wordsAmong(const CollectiveNameTable& names, Which which) {
    static constexpr CollectiveNames kNoWords;
    const auto index = static_cast<std::size_t>(which);
    return index < names.size() ? names[index].words : kNoWords;
}

template <class Which>
Result<Which> parseAmong(const CollectiveNameTable& names, const Message& what, std::string_view text) {
    const std::string bare = bareSpelling(text);
    for (std::size_t i = 0; i < names.size(); ++i)
        if (bare == bareSpelling(names[i].words.name) || ranges::count(names[i].spellings, bare) > 0)
            return static_cast<Which>(i);
    return failure(unknownWord(what, text, firstNames(names)));
}

}  // namespace

const CollectiveNames& collectiveNamesOf(CollectiveKind kind) { return wordsAmong(namesOfKinds(), kind); }
const CollectiveNames& collectiveNamesOf(CollectiveAlgorithm algorithm) { return wordsAmong(namesOfAlgorithms(), algorithm); }
const CollectiveNames& collectiveNamesOf(CollectiveLibrary library) { return wordsAmong(namesOfLibraries(), library); }

std::vector<std::string> collectiveKindNames() { return firstNames(namesOfKinds()); }
std::vector<std::string> collectiveAlgorithmNames() { return firstNames(namesOfAlgorithms()); }
std::vector<std::string> collectiveLibraryNames() { return firstNames(namesOfLibraries()); }

Result<CollectiveKind> parseCollectiveKind(std::string_view text) {
    return parseAmong<CollectiveKind>(namesOfKinds(), Message("collective"), text);
}
Result<CollectiveAlgorithm> parseCollectiveAlgorithm(std::string_view text) {
    return parseAmong<CollectiveAlgorithm>(namesOfAlgorithms(), Message("algorithm"), text);
}
Result<CollectiveLibrary> parseCollectiveLibrary(std::string_view text) {
    return parseAmong<CollectiveLibrary>(namesOfLibraries(), Message("library"), text);
}

std::span<const CollectiveAlgorithm> algorithmsOf(CollectiveKind kind) {
    using enum CollectiveAlgorithm;
    static const std::array<std::vector<CollectiveAlgorithm>, 10> byKind = {{
        /* barrier */ {dissemination, doubling, binomial, flat, hierarchical},
        /* broadcast */
        {binomial, binomialFar, knomial, binary, chain, scatterRing, scatterDoubling, flat, sequential, hierarchical},
        /* reduce */ {binomial, binomialFar, binary, chain, rabenseifner, rabenseifnerNear, flat, sequential, hierarchical},
        /* all-reduce */ {ring, doubling, rabenseifner, rabenseifnerNear, binomial, flat, hierarchical, inNetwork, switchTree},
        /* reduce-scatter */ {ring, halving, pairwise, flat, binomial, hierarchical},
        /* gather */ {binomial, flat, sequential},
        /* scatter */ {binomial, flat, sequential},
        /* all-gather */ {ring, doubling, bruck, pairwise, flat, binomial, hierarchical},
        /* all-to-all */ {pairwise, bruck, flat},
        /* scan */ {doubling, chain},
    }};
    const auto index = static_cast<std::size_t>(kind);
    return index < byKind.size() ? std::span<const CollectiveAlgorithm>(byKind[index]) : std::span<const CollectiveAlgorithm>();
}

bool serves(CollectiveAlgorithm algorithm, CollectiveKind kind) {
    return algorithm == CollectiveAlgorithm::automatic || ranges::count(algorithmsOf(kind), algorithm) > 0;
}

Status checkCollective(const Collective& collective, std::uint32_t ranks) {
    const std::string kind = collectiveNamesOf(collective.kind).name;
    if (kind.empty()) return failure("unknown collective");
    if (!serves(collective.algorithm, collective.kind)) {
        const auto nameOf = [](CollectiveAlgorithm algorithm) { return std::string(collectiveNamesOf(algorithm).name); };
        return failure("%1 has no algorithm '%2'; it has: %3",
                       {kind, nameOf(collective.algorithm), joinTexts(algorithmsOf(collective.kind), ", ", nameOf)});
    }
    if (ranks == 0) return failure("%1 needs at least one rank", {kind});
    if (collective.root >= ranks)
        return failure("the root of %1 is %2, but its ranks are 0 to %3", {kind, collective.root, ranks - 1});
    if (!(collective.bytes >= 0 && collective.bytes <= kMaxCollectiveBytes))
        return failure("%1 takes 0 to %2", {kind, formatQuantity(kMaxCollectiveBytes, Dimension::bytes)});
    if (collective.segments > kMaxSegments) return failure("%1 has at most %2 segments", {kind, kMaxSegments});
    return Done{};
}

}  // namespace loom

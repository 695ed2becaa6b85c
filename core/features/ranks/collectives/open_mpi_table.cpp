// The thresholds of Open MPI's component coll/tuned, from the general decision functions (*_intra_dec_fixed) of
// ompi/mca/coll/tuned/coll_tuned_decision_fixed.c. They choose no segments. It decides no scans, which go from rank to rank.
#include <algorithm>
#include <array>
#include <bit>
#include <string_view>

#include "core/features/ranks/collectives/library_tables.h"

namespace loom {

namespace {

struct TunedChoice {
    std::uint8_t algorithm = 1;                              // Open MPI's algorithm number, from 1
    double below = std::numeric_limits<double>::infinity();  // B
};
struct TunedRanks {
    std::uint32_t below = 0;
    std::vector<TunedChoice> choices;
};
struct TunedTable {
    bool byBlock = false;  // the table's sizes are those of one rank's block
    std::vector<LibraryAlgorithm> algorithms;
    std::vector<TunedRanks> byRanks;
};

constexpr std::uint32_t kAnyRanks = std::numeric_limits<std::uint32_t>::max();

// In the order of CollectiveKind.
// NOLINTNEXTLINE(readability-function-size): the function holds one table
const std::array<TunedTable, 10>& tunedTables() {
    using enum CollectiveAlgorithm;
    static const std::array<TunedTable, 10> tables = {{
        // barrier
        {false,
         {{"linear", flat},
          {"double_ring", dissemination},
          {"recursive_doubling", doubling},
          {"bruck", dissemination},
          {"two_proc", dissemination},
          {"tree", binomial}},
         {{4, {{3}}}, {8, {{1}}}, {64, {{3}}}, {256, {{4}}}, {512, {{6}}}, {1024, {{4}}}, {4096, {{6}}}, {kAnyRanks, {{4}}}}},
        // broadcast
        {false,
         {{"basic_linear", flat},
          {"chain", chain},
          {"pipeline", chain},
          {"split_binary_tree", binary},
          {"binary_tree", binary},
          {"binomial", binomial},
          {"knomial", knomial},
          {"scatter_allgather", scatterDoubling}},
         {{4, {{3, 32}, {5, 256}, {3, 512}, {7, 1024}, {1, 32768}, {5, 131072}, {2, 262144}, {1, 524288}, {6, 1048576}, {5}}},
          {8, {{5, 64}, {6, 128}, {5, 2048}, {6, 8192}, {1, 1048576}, {2}}},
          {16, {{7, 8}, {5, 64}, {7, 4096}, {5, 16384}, {6, 32768}, {1}}},
          {32, {{7, 4096}, {6, 1048576}, {8}}},
          {64, {{6, 2048}, {7}}},
          {128, {{7}}},
          {256, {{6, 2}, {5, 16384}, {1, 32768}, {5, 65536}, {7}}},
          {1024, {{7, 16384}, {4, 32768}, {7}}},
          {2048, {{7, 524288}, {8}}},
          {4096, {{7, 262144}, {8}}},
          {kAnyRanks, {{7, 8192}, {5, 16384}, {7, 262144}, {8}}}}},
        // reduce
        {false,
         {{"linear", sequential},
          {"chain", chain},
          {"pipeline", chain},
          {"binary", binary},
          {"binomial", binomial},
          {"in-order_binary", binary},
          {"rabenseifner", rabenseifnerNear}},
         {{4, {{7, 8}, {4, 16}, {3, 32}, {1, 262144}, {3, 524288}, {2, 1048576}, {3}}},
          {8, {{4, 4096}, {2, 65536}, {5, 262144}, {1, 524288}, {5, 1048576}, {1}}},
          {16, {{4, 8192}, {5}}},
          {32, {{4, 4096}, {5}}},
          {256, {{5}}},
          {512, {{5, 8192}, {6, 16384}, {5}}},
          {2048, {{5}}},
          {4096, {{5, 512}, {6, 1024}, {5, 8192}, {6, 16384}, {5}}},
          {kAnyRanks, {{5, 16}, {6, 32}, {5, 1024}, {6, 2048}, {5, 8192}, {6, 16384}, {5}}}}},
        // all-reduce
        {false,
         {{"basic_linear", flat},
          {"nonoverlapping", binomial},
          {"recursive_doubling", doubling},
          {"ring", ring},
          {"segmented_ring", ring},
          {"rabenseifner", rabenseifnerNear}},
         {{4, {{4, 8}, {3, 4096}, {4, 8192}, {3, 16384}, {4, 65536}, {5, 262144}, {6}}},
          {8, {{4, 16}, {3, 8192}, {6}}},
          {16, {{3, 8192}, {6}}},
          {32, {{5, 64}, {3, 4096}, {6}}},
          {64, {{5, 128}, {6}}},
          {128, {{3, 262144}, {6}}},
          {256, {{2, 131072}, {3, 262144}, {6}}},
          {512, {{2, 4096}, {6}}},
          {2048, {{2, 2048}, {3, 16384}, {6}}},
          {4096, {{2, 2048}, {5, 4096}, {3, 16384}, {6}}},
          {kAnyRanks, {{2, 2048}, {5, 16384}, {3, 32768}, {6}}}}},
        // reduce-scatter
        {false,
         {{"non-overlapping", binomial}, {"recursive_halving", halving}, {"ring", ring}, {"butterfly", halving}},
         {{4, {{3, 65536}, {4, 131072}, {3}}},
          {8, {{1, 8}, {2, 262144}, {3}}},
          {32, {{2, 262144}, {3}}},
          {64, {{1, 64}, {2, 2048}, {4, 524288}, {3}}},
          {128, {{1, 256}, {2, 512}, {4, 2048}, {2, 4096}, {4}}},
          {256, {{1, 256}, {2, 512}, {4}}},
          {512, {{1, 256}, {2, 1024}, {4}}},
          {1024, {{1, 512}, {2, 2048}, {4, 8192}, {2, 16384}, {4}}},
          {2048, {{1, 512}, {2, 4096}, {4, 16384}, {2, 32768}, {4}}},
          {4096, {{1, 512}, {2, 4096}, {4}}},
          {kAnyRanks, {{1, 1024}, {2, 8192}, {4}}}}},
        // gather
        {true,
         {{"basic_linear", sequential}, {"binomial", binomial}, {"linear_sync", sequential}},
         {{4, {{3, 2}, {1, 4}, {2, 32768}, {1, 65536}, {2, 131072}, {3}}},
          {8, {{2, 1024}, {1, 8192}, {2, 32768}, {1, 262144}, {3}}},
          {256, {{2}}},
          {512, {{2, 2048}, {1, 8192}, {2}}},
          {kAnyRanks, {{2}}}}},
        // scatter
        {true,
         {{"basic_linear", sequential}, {"binomial", binomial}, {"linear_nb", flat}},
         {{4, {{3, 2}, {1, 131072}, {3, 262144}, {1}}},
          {8, {{2, 2048}, {1, 4096}, {2, 8192}, {1, 32768}, {3, 1048576}, {1}}},
          {16, {{2, 16384}, {3, 1048576}, {1}}},
          {32, {{2, 16384}, {1, 32768}, {3}}},
          {64, {{2, 512}, {3, 8192}, {2, 16384}, {3}}},
          {kAnyRanks, {{2, 512}, {3}}}}},
        // all-gather
        {true,
         {{"linear", binomial},
          {"bruck", bruck},
          {"recursive_doubling", doubling},
          {"ring", ring},
          {"neighbor", ring},
          {"two_proc", ring}},
         {{3, {{6}}},
          {32, {{3}}},
          {64, {{3, 1024}, {5, 65536}, {4}}},
          {128, {{3, 512}, {5, 65536}, {4}}},
          {256, {{3, 512}, {5, 131072}, {4, 524288}, {5, 1048576}, {4}}},
          {512, {{3, 32}, {2, 128}, {3, 1024}, {5, 131072}, {4, 524288}, {5, 1048576}, {4}}},
          {1024, {{3, 64}, {2, 256}, {3, 2048}, {5}}},
          {2048, {{3, 4}, {2, 8}, {3, 16}, {2, 32}, {3, 256}, {2, 512}, {3, 4096}, {5}}},
          {4096, {{2, 32}, {3, 128}, {2, 512}, {3, 4096}, {5}}},
          {kAnyRanks, {{3, 2}, {2, 8}, {3, 16}, {2, 512}, {3, 4096}, {5}}}}},
        // all-to-all
        {true,
         {{"linear", flat}, {"pairwise", pairwise}, {"modified_bruck", bruck}, {"linear_sync", flat}, {"two_proc", pairwise}},
         {{3, {{2, 2}, {5, 4}, {2, 16}, {5, 64}, {2, 256}, {5, 4096}, {2, 32768}, {4, 262144}, {5, 1048576}, {2}}},
          {8, {{4, 8192}, {1, 16384}, {4, 65536}, {1, 524288}, {2, 1048576}, {1}}},
          {16, {{4, 262144}, {1}}},
          {32, {{4, 4}, {3, 512}, {4, 8192}, {1, 32768}, {4, 262144}, {1, 524288}, {4}}},
          {64, {{3, 512}, {1, 524288}, {4}}},
          {128, {{3, 1024}, {1, 2048}, {4, 4096}, {1, 262144}, {2}}},
          {256, {{3, 1024}, {4, 2048}, {1, 262144}, {2}}},
          {512, {{3, 1024}, {4, 8192}, {1, 32768}, {2}}},
          {1024, {{3, 512}, {4, 8192}, {1, 16384}, {4, 131072}, {1, 262144}, {2}}},
          {2048, {{3, 512}, {4, 1024}, {1, 2048}, {4, 16384}, {1, 262144}, {4}}},
          {4096, {{3, 1024}, {4, 4096}, {1, 8192}, {4, 131072}, {1}}},
          {kAnyRanks, {{3, 2048}, {4, 8192}, {1, 16384}, {4, 32768}, {1, 65536}, {4}}}}},
        // scan
        {false, {{"linear", chain}}, {{kAnyRanks, {{1}}}}},
    }};
    return tables;
}

// Algorithms that cut the vector into a piece for each rank hand over to another when it has too few elements, here of 8 B
// (ompi/mca/coll/base: coll_base_allreduce.c, coll_base_reduce.c, coll_base_bcast.c). The limit is 0 where none does.
LibraryRow tunedFallback(CollectiveKind kind, CollectiveAlgorithm chosen, std::uint32_t ranks) {
    using enum CollectiveAlgorithm;
    constexpr double kElement = 8;
    const LibraryAlgorithm linear = tunedTables()[static_cast<std::size_t>(kind)].algorithms.front();
    if (chosen == rabenseifnerNear) return {linear, kElement * std::bit_floor(ranks)};
    if (chosen == scatterDoubling) return {linear, kElement * ranks};
    if (chosen == ring && kind == CollectiveKind::allReduce) return {{"recursive_doubling", doubling}, kElement * ranks};
    return {{}, 0};
}

// Neighbouring rows of one algorithm become one, and a row that holds no size is left out.
void appendTunedRow(std::vector<LibraryRow>& rows, const LibraryRow& row) {
    if (row.belowBytes <= (rows.empty() ? 0 : rows.back().belowBytes)) return;
    if (!rows.empty() && std::string_view(rows.back().algorithm.theirs) == row.algorithm.theirs) rows.pop_back();
    rows.push_back(row);
}

}  // namespace

std::vector<LibraryRow> openMpiRows(CollectiveKind kind, std::uint32_t ranks) {
    const TunedTable& table = tunedTables()[static_cast<std::size_t>(kind)];
    const auto holds = [ranks](const TunedRanks& row) { return ranks < row.below; };
    std::vector<LibraryRow> rows;
    for (const TunedChoice& choice : std::find_if(table.byRanks.begin(), table.byRanks.end() - 1, holds)->choices) {
        LibraryAlgorithm algorithm = table.algorithms[choice.algorithm - 1U];
        // Open MPI's all-gather by recursive doubling takes only powers of two, and hands the others to Bruck's.
        if (kind == CollectiveKind::allGather && algorithm.ours == CollectiveAlgorithm::doubling && !std::has_single_bit(ranks))
            algorithm = {"bruck", CollectiveAlgorithm::bruck};
        const double below = table.byBlock ? choice.below * ranks : choice.below;
        const LibraryRow fallback = tunedFallback(kind, algorithm.ours, ranks);
        appendTunedRow(rows, {fallback.algorithm, std::min(fallback.belowBytes, below)});
        appendTunedRow(rows, {algorithm, below});
    }
    return rows;
}

}  // namespace loom

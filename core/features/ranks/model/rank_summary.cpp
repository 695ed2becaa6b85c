#include "core/features/ranks/model/rank_summary.h"

namespace loom {

RankSummary summariseRanks(const RankPrograms& programs) {
    using enum RankOperation::Kind;
    RankSummary sum;
    for (std::size_t rank = 0; rank < programs.ranks.size(); ++rank) {
        std::vector<double> rounds{1};
        for (const RankOperation& operation : programs.ranks[rank]) {
            const double times = rounds.back();
            if (operation.kind == repeat) rounds.push_back(times * operation.amount);
            if (operation.kind == end) rounds.pop_back();
            if (operation.kind == repeat || operation.kind == end) continue;
            sum.operations += times;
            sum.storedOperations += 1;
            if (operation.kind == send) sum.messages += times;
            if (operation.kind == send) sum.messageBytes += times * operation.amount;
            if (operation.kind == collective && programs.groups[operation.group].front() == rank) sum.collectives += times;
            if (operation.kind == computeFor) sum.computeSeconds += times * operation.amount;
            if (operation.kind == compute) sum.computeFlop += times * operation.amount;
            if (operation.kind == save && rank == 0) sum.savePoints += times;
        }
    }
    return sum;
}

}  // namespace loom

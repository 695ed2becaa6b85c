// The makers of the further schedulers.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/schedule/schedulers.h"
#include "core/schedule/search_budget.h"

namespace loom {

enum class PairRule : std::uint8_t { minMin, maxMin };
// Newly ready tasks join at once (refresh), or only when all ready before are placed (batch).
enum class ReadySet : std::uint8_t { refresh, batch };

SchedulerPtr makeCpop();
SchedulerPtr makePeft(bool links);
SchedulerPtr makePairScheduler(PairRule rule, ReadySet ready);
SchedulerPtr makeLookaheadHeft();
SchedulerPtr makeDls();
SchedulerPtr makeEtf();
SchedulerPtr makeMcp();
SchedulerPtr makeBil();
SchedulerPtr makePets();
SchedulerPtr makeHcpt();
SchedulerPtr makeOlb();
SchedulerPtr makeMet();
SchedulerPtr makeMct();
SchedulerPtr makeSufferage(bool passes);
SchedulerPtr makeDuplex(ReadySet ready);
SchedulerPtr makeWba(double alpha, std::uint64_t restarts);
SchedulerPtr makeIsh();
SchedulerPtr makeGdl(bool descendants, bool scarcity);
SchedulerPtr makeHbmct();
SchedulerPtr makeFcp(std::size_t sorted);  // 0 = as long as there are nodes
SchedulerPtr makeFlb();
SchedulerPtr makeDsc(bool balancing);
SchedulerPtr makeIppts();
SchedulerPtr makeBranchAndBound(const SearchBudget& budget);
SchedulerPtr makeAnnealing(const SearchBudget& budget, double hot, double cold);
SchedulerPtr makeTabu(const SearchBudget& budget, std::uint64_t neighbours, std::uint64_t tenure);
SchedulerPtr makeGrasp(const SearchBudget& budget, double alpha, std::uint64_t patience);
SchedulerPtr makeGenetic(const SearchBudget& budget, std::uint64_t population, double mutation);
// `of`: see candidates.h.
Result<SchedulerPtr> makePortfolio(const std::string& of);
Result<SchedulerPtr> makeBandit(const std::string& of, bool thompson, std::uint64_t budget, double sigma);
SchedulerPtr makeDelayScheduling(std::uint64_t skips, std::optional<Time> wait);  // with a wait, skips do not count

}  // namespace loom

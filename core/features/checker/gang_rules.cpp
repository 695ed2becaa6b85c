#include "core/features/checker/gang_rules.h"

#include <utility>

namespace loom {

GangStartRules::GangStartRules(CheckerState& state, const TaskLedger& ledger) : CheckerPart(state), ledger_(ledger) {
    if (graph_.distinctTerms().empty()) return;
    for (std::size_t t = 0; t < ledger_.tasks.size(); ++t)
        if (const std::string& together = graph_.terms(TaskId(t)).together; !together.empty())
            gangs_[together].members.emplace_back(t);
}

void GangStartRules::touchGang(TaskId task, Change change) {
    if (gangs_.empty() || graph_.terms(task).together.empty()) return;
    const std::string& word = graph_.terms(task).together;
    gangs_[word].changes[change].insert(task);
    touched_.insert(word);
}

void GangStartRules::checkTouched() {
    for (const std::string_view word : std::exchange(touched_, {})) checkGang(word);
}

// No member is left waiting when one begins, and none runs on when one fails. Those that have committed take no part.
void GangStartRules::checkGang(std::string_view word) {
    Gang& gang = gangs_.at(word);
    const auto [began, failed, retried] = std::exchange(gang.changes, {});
    for (const TaskId task : gang.members) {
        if (began.contains(task) || ledger_.tasks[task.index()].lostUnnoticed) continue;
        if (!failed.empty() && ledger_.runs(task))
            return blame("together",
                         name(task) + " runs on although " + name(*failed.begin()) + " of " + std::string(word) + " has failed");
        if (!began.empty() && !ledger_.runs(task) && !ledger_.tasks[task.index()].committed && !retried.contains(task))
            return blame("together", name(*began.begin()) + " begins without " + name(task) + " of " + std::string(word));
    }
}

}  // namespace loom

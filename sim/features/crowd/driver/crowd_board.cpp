#include "sim/features/crowd/driver/crowd_board.h"

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

#include "core/base/portable.h"
#include "core/base/ranges.h"
#include "core/features/crowd/model/crowd_formulas.h"

namespace loom {

namespace {

// The logarithm of how much likelier an answer is if its class is the truth than if another is.
double evidenceOf(double accuracy, std::size_t classes) {
    constexpr double kSurest = 1 - 1e-6;
    const double bounded = std::clamp(accuracy, 1 - kSurest, kSurest);
    return portable(laws::voteWeight(bounded, std::max(static_cast<int>(classes), 2)));
}

// Adds up the scores of each class, and ranks them.
template <class OfVote, class OfGuess>
std::vector<ClassScore> scoreClasses(const CrowdBoard& board, std::uint32_t item, bool withModels, OfVote ofVote,
                                     OfGuess ofGuess) {
    std::vector<ClassScore> rows;
    rows.reserve(board.items[item].votes.size() + board.plan.job->models.size());
    for (const BoardVote& vote : board.items[item].votes) rows.push_back({vote.label, ofVote(vote), 1});
    if (withModels && board.items[item].guessed)
        for (const ModelLabels& model : board.plan.job->models)
            if (const ModelGuess& guess = model.guesses[item]; guess.label != kNoLabel)
                rows.push_back({guess.label, ofGuess(guess)});
    // Sums are taken in one order, whatever the order of the answers and the library's sort.
    std::ranges::sort(rows, {}, [](const ClassScore& row) { return std::pair(row.label, row.score); });
    std::size_t classes = 0;
    for (const ClassScore& row : rows) {
        if (classes == 0 || rows[classes - 1].label != row.label) {
            rows[classes++] = row;
            continue;
        }
        rows[classes - 1].score += row.score;
        rows[classes - 1].people += row.people;
    }
    rows.resize(classes);
    std::ranges::sort(rows, [](const ClassScore& a, const ClassScore& b) {
        return std::tie(b.score, b.people, a.label) < std::tie(a.score, a.people, b.label);
    });
    return rows;
}

}  // namespace

void CrowdBoard::credit(std::uint32_t person, int found, int before) {
    if (found == before) return;
    PersonStanding& standing = people[person];
    moments.count(standing.right, standing.wrong, -1);
    if (before != 0) --(before > 0 ? standing.right : standing.wrong);
    if (found != 0) ++(found > 0 ? standing.right : standing.wrong);
    moments.count(standing.right, standing.wrong, 1);
}

void CrowdBoard::compareVotes(std::uint32_t item) {
    const std::vector<ClassScore> ranked = tally(item, 0);
    for (BoardVote& vote : items[item].votes) {
        const std::uint32_t allies = ranges::find(ranked, vote.label, &ClassScore::label)->people - 1;
        const std::uint32_t rivals = vote.label != ranked[0].label ? ranked[0].people : ranked.size() > 1 ? ranked[1].people : 0;
        const auto found = static_cast<std::int8_t>(allies > rivals ? 1 : allies < rivals ? -1 : 0);
        credit(vote.person, found, std::exchange(vote.agreement, found));
    }
}

std::vector<ClassScore> CrowdBoard::tally(std::uint32_t item, double modelWeight) const {
    return scoreClasses(
        *this, item, modelWeight > 0, [](const BoardVote&) { return 1.0; }, [=](const ModelGuess&) { return modelWeight; });
}

ItemBelief CrowdBoard::belief(std::uint32_t item, bool withModels) const {
    const std::size_t classes = plan.job->classes.size();
    // Agreement on this item is the evidence itself, and may not also be its weight.
    const auto reputationBeside = [this, before = prior()](const BoardVote& vote) {
        const PersonStanding& standing = people[vote.person];
        return before.after(standing.right - (vote.agreement > 0), standing.wrong - (vote.agreement < 0));
    };
    const std::vector<ClassScore> named = scoreClasses(
        *this, item, withModels, [&](const BoardVote& vote) { return evidenceOf(reputationBeside(vote), classes); },
        [&](const ModelGuess& guess) { return evidenceOf(guess.confidence, classes); });
    // People who are worse than chance speak for the classes that they do not name.
    const bool unnamedLeads = named.size() < classes && (named.empty() || named[0].score < 0);
    const double top = unnamedLeads ? 0 : named[0].score;
    double sum = named.size() < classes ? static_cast<double>(classes - named.size()) * portable(std::exp(-top)) : 0;
    for (const ClassScore& each : named) sum += portable(std::exp(each.score - top));
    if (!unnamedLeads)
        return {named[0].label, 1 / sum, named.size() > 1 && named[1].score == top && named[1].people == named[0].people};
    Label label = 0;
    while (ranges::find(named, label, &ClassScore::label) != named.end()) ++label;
    return {label, 1 / sum, classes - named.size() > 1};
}

// The tolerance lets a budget of exactly n answers pay for the last of them.
bool CrowdBoard::affords(double price) const {
    return !plan.settings.budget || price == 0 || pledged + price <= *plan.settings.budget * (1 + 1e-10) + 1e-12;
}

}  // namespace loom

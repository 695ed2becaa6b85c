// The sentences and tables of a tournament, for the command line, the library and the window.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "core/base/function.h"
#include "core/io/report/report.h"
#include "sim/features/studies/sweep/ranking.h"

namespace loom {

// What people read as names. A window shortens and translates them; programs always get those of the question.
struct TournamentNames {
    Function<std::string(std::size_t)> ofScheduler = {}, ofCase = {};  // if empty, the question's names are used
    std::size_t maxListed = SIZE_MAX;                                  // a sentence counts schedulers beyond so many
};

// A copy is cheap. Tables and data keep what they read.
class TournamentDescription {
public:
    // Ranks the tournament, which must outlive the description and what it makes.
    explicit TournamentDescription(const Tournament& tournament);
    TournamentDescription(std::shared_ptr<const Tournament> tournament, std::shared_ptr<const TournamentRanking> ranking,
                          TournamentNames names);

    [[nodiscard]] const TournamentRanking& ranking() const { return *ranking_; }

    // Who wins, overall or in one case.
    [[nodiscard]] Message verdict(const Ranking& of) const;
    // These are empty where there is nothing to say. The note on seeds is a clause.
    [[nodiscard]] Message reversal() const;
    [[nodiscard]] Message unequalWork() const;
    [[nodiscard]] Message lostTrials() const;
    [[nodiscard]] Message seedNote() const;

    // A row for each scheduler, best first.
    [[nodiscard]] ReportTable rankTable(const Ranking& of) const;
    // The data of that table for each case.
    [[nodiscard]] ReportValue caseRows() const;
    // A row for each run by its number, and the data of those that are done.
    [[nodiscard]] ReportTable runTable() const;
    [[nodiscard]] ReportValue runRows() const;
    // The object of `tournament --json`.
    [[nodiscard]] ReportValue data() const;

private:
    [[nodiscard]] std::string schedulerName(std::size_t scheduler) const;
    [[nodiscard]] std::string caseName(std::size_t caseIndex) const;
    [[nodiscard]] Message aheadOf(const Ranking& of, std::size_t scheduler) const;
    [[nodiscard]] ReportValue rankingData(const Ranking& of) const;

    std::shared_ptr<const Tournament> tournament_;
    std::shared_ptr<const TournamentRanking> ranking_;
    TournamentNames names_;
};

inline constexpr int kExcessDigits = 3;
// How far a ratio is from 1, in percent and without a sign. It has at least `digits` significant digits, however small it is.
Message excessPercent(double ratio, int digits = kExcessDigits);
// How the ranks come about, in two paragraphs.
Messages tournamentMethod();

}  // namespace loom

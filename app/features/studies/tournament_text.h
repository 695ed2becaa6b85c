// A tournament's report as sentences and as the rows of its figures.
#pragma once

#include <QCoreApplication>

#include "app/features/studies/heat_map.h"
#include "app/features/studies/rank_chart.h"
#include "app/features/studies/tournament_study.h"
#include "app/text/headline.h"

namespace loom {

class TournamentText {
    Q_DECLARE_TR_FUNCTIONS(TournamentText)

public:
    static QString cluster(const TournamentCluster& cluster);
    static Headline headline(const TournamentReportPtr& report);
    // Describes one scheduler in one case.
    static Headline cell(const TournamentReportPtr& report, std::size_t caseIndex, std::size_t scheduler);
    // The first seed that failed, or else the first.
    static TournamentCell runToOpen(const Tournament& tournament, std::size_t caseIndex, std::size_t scheduler);
    static RankFigure ranks(const TournamentReportPtr& report);
    // A row for each case; the columns follow the overall ranking.
    static HeatFigure cases(const TournamentReportPtr& report);
    // A row for each run, in the order of their numbers.
    static CellTable runs(const TournamentReportPtr& report);
    static QString citation(const TournamentReport& report);

private:
    static QString caseName(const TournamentQuestion& question, std::size_t caseIndex);
    static TournamentDescription describe(const TournamentReportPtr& report);
    // `gap` stands between the value and its interval.
    static QString behind(const SchedulerRank& rank, QChar gap);
    static QString ownClusterNote(const TournamentQuestion& question);
    static QString unranked(const Ranking& ranking, const SchedulerRank& rank);
};

}  // namespace loom

// A plan's answer in sentences.
#pragma once

#include <QCoreApplication>
#include <QStringList>

#include "app/session/study/plan_answer.h"
#include "app/words/headline.h"

namespace loom {

class PlanSentences {
    Q_DECLARE_TR_FUNCTIONS(PlanSentences)

public:
    static Headline headline(const PlanAnswer& answer, std::size_t selected);
    // `sentence`, which may be in another language or of the command line, has the figures of one of the answer's headlines.
    static bool stillHolds(const QString& sentence, const PlanAnswer& answer);
    // Of any point that is called `name`.
    static Headline outcome(const PlanAnswer& answer, const QString& name, const PlanOutcome& outcome);
    // How many nights were simulated, and how sure that makes the answer.
    static Headline evidence(const PlanAnswer& answer);
    // "the job is done by 6:00 and p95(wait) is below 10 min".
    static QString goals(const PlanAnswer& answer);
    // "must be done by 6:00".
    static QString demand(const PlanAnswer& answer, const PlanGoal& goal);
    static bool asksForEndAlone(const PlanAnswer& answer);

private:
    static QString sentences(QStringList parts);
    static QString together(const QStringList& parts);
    // "by 6:00", "within 4 h", "below 10 min".
    static QString bound(const PlanAnswer& answer, const PlanGoal& goal);
    // "the job is done at 5:48", "p95(wait) is 7 min": of the usual run.
    static QString standing(const PlanAnswer& answer, const PlanOutcome& outcome);
    // `claim` with the share and the cost of the outcome.
    static QString withFigures(const PlanAnswer& answer, const QString& claim, const PlanOutcome& outcome);
    static QString sizeIsEnough(const PlanAnswer& answer);
    // Of a column that is not enough.
    static QString shortfall(const PlanAnswer& answer, std::size_t column);
    static QString limit(const PlanAnswer& answer);
    static Headline nothingEnough(const PlanAnswer& answer);
    // The period of the cost, and whether the share may be below the goal.
    static QString cautions(const PlanAnswer& answer);
    static QString tenMore(const PlanAnswer& answer);
    static QString neighbours(const PlanAnswer& answer);
};

}  // namespace loom

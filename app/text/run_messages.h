// Runs in the window's language: rounded times, what differs between two runs, why one cannot end.
#pragma once

#include <QString>
#include <QStringList>

#include "core/results/trace/run.h"

namespace loom {

// Three digits, "57.6 s"; more where that is needed to tell it from `other`. Both get the unit of the longer.
QString briefSeconds(double seconds, double other = -1);
// Joins sentences and leaves out empty ones.
QString joinedSentences(const QStringList& sentences);
// The faults of `plan` that `other` lacks: "n2 crashed at 20 s". Of many, the first few. Those planned for after
// `end` are left out.
QStringList faultPhrases(const FailurePlan& plan, const FailurePlan& other, Time end);
// The faults that only end at another time than in `other`: "The repair of n2 came at 30 s". Gives them the same end there.
QStringList takeRepairPhrases(const FailurePlan& plan, FailurePlan& other);

}  // namespace loom

// Formula, simulation and real run of a job of ranks.
#pragma once

#include "core/results/prediction/three_answers.h"

namespace loom {

// Whether the scenario's system has one task for each rank.
bool isOfRanks(const Scenario& scenario);
// Null without ranks. Its time has a core for each: `work` is computing, `inputs` messages on their way, and `waiting` all else.
const AnswerModel* rankAnswerModel(const Scenario& scenario);

}  // namespace loom

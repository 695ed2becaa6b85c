// One real rank going through its program.
#pragma once

#include <memory>

#include "sim/features/ranks/real/program_survey.h"
#include "sim/features/ranks/real/rank_work.h"

namespace loom {

// Makes each different collective once on known numbers; its outcome is the number of the first with a wrong result, as text, or
// empty. A send is logged with its place in the program, a collective with its place in the survey. Its arguments must outlive
// it.
std::unique_ptr<RankPart> programPart(const MpiPlan& plan, const ProgramSurvey& survey, LoggedRank& rank, double memory);

}  // namespace loom

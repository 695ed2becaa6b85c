// The replay of a log and the fit of settings to it, as text.
#pragma once

#include "sim/calibrate/past_fit.h"
#include "sim/calibrate/past_replay.h"

namespace loom::cli {

// The headline and the findings; with `groups` also the table of where the difference lies.
void printPast(const PastReplay& replay, bool groups);
void printPastFit(const PastFit& fit);

}  // namespace loom::cli

// The replay of a log and the fit of settings to it, as text and as JSON.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "sim/calibrate/past_fit.h"
#include "sim/calibrate/past_replay.h"

namespace loom::cli {

// The headline and the findings; with `groups` also the table of where the difference lies.
void printPast(const PastReplay& replay, bool groups);
void printPastFit(const PastFit& fit);

// In seconds.
nlohmann::ordered_json pastJson(const PastReplay& replay);
nlohmann::ordered_json pastFitJson(const PastFit& fit);

}  // namespace loom::cli

// The replay of a log and the fit of settings to it as JSON, in seconds.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "sim/calibrate/past_fit.h"

namespace loom {

nlohmann::ordered_json pastJson(const PastReplay& replay);
nlohmann::ordered_json pastFitJson(const PastFit& fit);

}  // namespace loom

// Why batch policies hold jobs, in the window's language.
#pragma once

#include <optional>

#include <QString>

#include "core/results/trace/explain/task_reasons.h"
#include "core/scenario/scenario.h"

namespace loom {

// Why a job is held, without the time of the decision.
QString holdText(const Hold& hold, const Scenario& scenario);
// The number of the hold that keeps the job waiting at `now`.
std::optional<std::size_t> holdAt(const TaskReasons& reasons, Time now);
// Whether the hold reserves cores or nodes until a known time, for this job or another.
bool namesReservation(const Hold& hold);
// "n4–n9 held back for job12 until 03:10", of a hold of `job` that names a reservation.
QString reservationText(const Hold& hold, TaskId job, const Scenario& scenario);

}  // namespace loom

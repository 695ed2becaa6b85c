// The nested data of `clusterloom durability --json`.
#pragma once

#include <span>

#include "core/features/durability/durability.h"
#include "core/io/report/report_value.h"

namespace loom {

// `answers` is not empty.
ReportValue durabilityData(const DurabilityQuestion& question, std::span<const DurabilityAnswer> answers);

}  // namespace loom

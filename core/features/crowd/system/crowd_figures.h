// The metrics of a run under `crowd`.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/features/crowd/system/crowd_ledger.h"
#include "core/systems/system_messages.h"

namespace loom {

// What one person did.
struct PersonTally {
    std::uint32_t answers = 0;                // answers to the job's items, including discarded ones
    std::uint32_t judged = 0, right = 0;      // answers to items with a true label
    std::uint32_t known = 0, knownRight = 0;  // answers to gold items
    double answerSeconds = 0;                 // total time of all answers
    double workSeconds = 0;                   // includes items that were not answered
    double earned = 0, earnedByKnown = 0;     // pay without the platform's fee

    [[nodiscard]] std::uint32_t allAnswers() const { return answers + known; }
};
// Indexed like CrowdPlan::people.
[[nodiscard]] std::vector<PersonTally> personTallies(const CrowdPlan& plan, const CrowdLedger& ledger);

// The names and titles of CrowdPlan::figures() and ::laws().
[[nodiscard]] std::vector<MeasureDef> crowdMetricTexts();
// The names for SystemPlan::keyFigures.
[[nodiscard]] std::vector<std::string> crowdKeyFigures(const CrowdPlan& plan);

}  // namespace loom

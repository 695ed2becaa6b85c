// A run: what went in, what happened, in which world.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/special_members.h"
#include "core/scenario/scenario.h"
#include "core/schedule/search_report.h"
#include "core/results/trace/record_detail.h"
#include "core/results/trace/metrics/totals.h"
#include "core/model/record/trace.h"

namespace loom {

enum class WorldKind : std::uint8_t { simulated, real };

// Shared between the engine thread that appends to `trace` and everyone who watches. `scenario` and `plan` are
// set before the first record; the other members once the trace holds a runEnd record.
struct Run {
    ScenarioPtr scenario;
    std::shared_ptr<Trace> trace;
    std::shared_ptr<MessageLog> messages;  // what its messages carried; null without programs, or where it is not kept
    WorldKind world = WorldKind::simulated;
    std::vector<Placement> plan;  // of a static scheduler; empty for an online one
    std::optional<SearchReport> search;  // how it was found, if the scheduler searches
    Outcome outcome = Outcome::stuck;
    Message failure;     // one sentence when the outcome is not `finished`
    RecordDetail detail = RecordDetail::full;  // what the trace keeps
    bool keepsPictures = true;  // whether a full run also keeps what only pictures need
    RunTotals totals;        // of a simulated run
    std::vector<std::vector<Figure>> figures;  // by program
    std::vector<Figure> systemFigures;         // of a run under a system
    // Of the scenario that ResultHooks::baselineOf gives; none where that was not simulated or did not finish.
    std::optional<double> baselineMakespan, baselineCost;
    double wallSeconds = 0;  // s this run took to compute
    std::string savedBy;  // version of the program that saved it, of a loaded run
    // Finished, or at its time limit with nothing left to do but what never ends.
    [[nodiscard]] bool complete() const { return outcome == Outcome::finished || (outcome == Outcome::timeUp && failure.empty()); }
    double cpuSeconds = 0;   // s of processor time: of the simulation; of a real run's tasks one after another; 0 = not known

    LOOM_DECLARE_SPECIAL_MEMBERS(Run);
};
using RunPtr = std::shared_ptr<const Run>;

}  // namespace loom

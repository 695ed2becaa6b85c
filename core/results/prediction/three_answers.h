// Formula, simulation and real run of one job, and the steps that lead from each to the next.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/results/trace/metrics/core_time.h"

namespace loom {

// From `work` to `finished` these are the parts of CoreTime. `rest` stands for several small ones. Under a system, `transfers`
// is all that lies between formula and simulation.
enum class StepCause : std::uint8_t { transfers, sharing, offCore, work, programs, lost, down, inputs, waiting, finished, rest };

struct ThreeAnswers {
    std::size_t tasks = 0;
    double formula = 0;       // s, the serial total
    double formulaTasks = 0;  // s of it that are not transfers
    double formulaWork = 0;   // core-seconds of those tasks
    CoreTime simulated{};
    std::optional<CoreTime> real{};
    std::optional<double> offCore{};  // core-seconds of the real work in which its threads did not run; none: not measured
    bool hasOwnFormula = false;       // `formula` is a law of the system, from which one step leads to the simulation
    bool isMakespan = true;           // otherwise all three are a mean over `tasks`
    const char* (*stepLabel)(StepCause) = nullptr;  // for the command line; gives null where the usual label fits
};

// Replaces answerTimeOf() and modelledAnswers() for a job that the formulas of task graphs do not describe.
struct AnswerModel {
    CoreTime (*time)(const Run&);
    std::optional<ThreeAnswers> (*answers)(const Run& simulated);
};

// Whether the scenario's system has replicas that answer requests.
bool isOfRequests(const Scenario& scenario);
// coreTimeOf(), unless a feature has an AnswerModel.
CoreTime answerTimeOf(const Run& run);

// The first two answers. None if the run has no tasks or did not finish, or the formula has no finite value.
std::optional<ThreeAnswers> modelledAnswers(const Run& simulated);

struct AnswerStep {
    StepCause cause = StepCause::rest;
    double seconds = 0;            // exact change of the makespan
    double before = 0, after = 0;  // core-seconds of this cause in the two answers
    std::int64_t shown = 0;        // the change in last digits; never 0
};

// One unit and one number of decimals for all figures.
struct ShownScale {
    const char* unit = "s";
    int decimals = 0;
    double lastDigit = 1;  // s

    [[nodiscard]] std::int64_t round(double seconds) const;
    // "13.3 s", without a sign.
    [[nodiscard]] std::string text(std::int64_t lastDigits) const;
};

// Figures are whole numbers of last digits: formula + toSimulation = simulation, and simulation + toReal = real, exactly.
struct ShownAnswers {
    ShownScale scale{};
    std::int64_t formula = 0, simulation = 0;
    std::optional<std::int64_t> real{};
    std::vector<AnswerStep> toSimulation{}, toReal{};
};

inline constexpr std::size_t kMaxAnswerSteps = 4;  // between two answers; twice as many while there is no third

// Rounds the answers and the levels between them; a step is the difference of two rounded levels, so it is within one and a half
// last digits of its exact value. Every answer has at least three digits, within six decimals.
ShownAnswers roundAnswers(const ThreeAnswers& answers);

}  // namespace loom

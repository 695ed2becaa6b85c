// The command `sweep`, which `merge` parses and runs again on stored results.
#pragma once

#include <string>
#include <vector>

#include "app/cli/common/input.h"
#include "app/features/studies/cli/command_farm.h"
#include "app/features/studies/cli/curve_files.h"

namespace loom::cli {

struct SweepOptions {
    std::string input;
    Overrides overrides;
    std::vector<std::string> vary;  // PATH=VALUES; see sim/features/studies/sweep/axis.h
    std::string deadline, price;    // as typed; may be empty
    std::string schedulers;         // comma-separated text forms, or "all"; empty = the scenario's
    std::string networks;           // as `schedulers`
    unsigned repeat = 1;            // seeds seed .. seed + repeat - 1
    unsigned jobs = 0;              // threads; 0 = one per core
    bool json = false;
    bool csv = false;
    bool times = false;                   // processor time in JSON and CSV
    std::vector<std::string> measures{};  // metrics to add as columns
    FarmOptions farm{};
    std::string rankBy{};  // may be empty
    CurveOptions curves{};
};

void addSweepOptions(CLI::App& command, SweepOptions& options);
int sweep(const SweepOptions& options);

}  // namespace loom::cli

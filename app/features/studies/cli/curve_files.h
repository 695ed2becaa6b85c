// The options of `compare` and `sweep` that ask for tests, a figure and a LaTeX table.
#pragma once

#include <span>

#include "app/cli/commands.h"
#include "sim/features/studies/study/metric_curves.h"

namespace loom::cli {

// As typed; each may be empty.
struct CurveOptions {
    std::string figure{}, latex{}, labels{}, baseline{};

    [[nodiscard]] bool any() const { return !figure.empty() || !latex.empty() || !labels.empty() || !baseline.empty(); }
    [[nodiscard]] CurveRequest request() const;
};

// All but --baseline.
void addCurveOptions(CLI::App& command, CurveOptions& options);
// Checks the options and the files before the runs, which may take long. There is a plan for each of `inputs`.
Status prepareCurves(const CurveOptions& options, std::span<const SweepPlan> plans, std::span<const std::string> inputs,
                     bool json);
Status writeCurveFiles(const CurveOptions& options, const MetricCurves& curves);

}  // namespace loom::cli

// How far real training runs lie from the formulas, by the kind of run.
#pragma once

#include "core/features/training/model/parallel_split.h"
#include "core/io/report/evidence.h"

namespace loom {

// A test computes the figures again from tests/core/features/training/model/published_runs.tsv.
struct PublishedErrors {
    Text kind;          // as in "runs of dense models"
    double low, high;   // real over predicted time; nine in ten of the runs or more lie between them
    int unseenRuns;     // number of runs that no constant was fitted to
    int medianPercent;  // median error of those runs
};

const PublishedErrors& publishedErrorsOf(const TransformerSetup& setup);
// After one run of the same model on the same kind of GPU has been measured. A run is then a pair of published ones.
inline constexpr PublishedErrors kErrorsAfterMeasuring{Text("that were predicted from one on another number of GPUs"), 0.85, 1.25,
                                                       276, 3};

Evidence trainingEvidence(const TransformerSetup& setup, const PublishedErrors& errors);

}  // namespace loom

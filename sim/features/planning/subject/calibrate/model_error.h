// From a simulated value of a metric to the range in which the real one is expected.
#pragma once

#include <cmath>
#include <vector>

namespace loom {

struct ReplayedRecord;
struct Scenario;

struct Prediction {
    double value = 0, low = 0, high = 0;
};

// Of a size on which the job really ran: its recorded time over the simulated one.
struct RecordedRatio {
    double nodes = 1, ratio = 1;
    double recorded = 0;   // s
    double simulated = 0;  // s; if it is less, no smaller size is promised what the record refutes
    friend bool operator==(const RecordedRatio&, const RecordedRatio&) = default;
};

// resources/manual/explanations/capacity-planning.md gives the reasons and the backtest.
struct ModelError {
    double factor = 1;  // real values lie within it, each way, or for a log within a power of it; 1: no error is known
    // The metric on the cluster of a log: as it was recorded, and as it is simulated. Both 0: there is no such pair.
    double recorded = 0, replayed = 0;
    double least = 0;  // the part without an error: its value if no job waited, or the stated set-up
    std::vector<RecordedRatio> ratios = {};
    double recordedNodes = 0;  // of the log's cluster
    double most = HUGE_VAL;    // that the metric can be: 1 for a share
    // The metric on a cluster with room for every job.
    struct Floors {
        double ofLimits = 0;      // with the limits alone, as a simulation has it
        double ofKnown = 0;       // with the downtime too
        double ofAll = 0;         // with the unexplained waits too
        double besideLimits = 0;  // with downtime and unexplained waits alone
        friend bool operator==(const Floors&, const Floors&) = default;
    } floors = {};
    double roomyNodes = 0;  // the size of that cluster; 0 if it is not known
    double growth = 1;      // of the factor, with each doubling from the nearest size of `ratios`

    [[nodiscard]] bool isKnown() const { return factor > 1; }
    // Whether a record took longer than its replay, so that the plan's times are made longer.
    [[nodiscard]] bool lengthens() const;
    // The geometric mean of the ratios, each weighted by 1 / doublings^2 from its size to this one, or what a record demands.
    [[nodiscard]] double correction(double simulated, double nodes) const;
    // The value whose part above `least` is multiplied.
    [[nodiscard]] double scaled(double value, double by) const;
    [[nodiscard]] Prediction predict(double simulated, double nodes = 0) const;
    friend bool operator==(const ModelError&, const ModelError&) = default;
};

// Of the makespan of a scenario whose workload is this record. Sizes count in nodes of so many cores.
ModelError errorOfRecords(const Scenario& scenario, const ReplayedRecord& record, double coresOfNode);

}  // namespace loom

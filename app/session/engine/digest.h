// What charts and tables need of a run, computed away from the GUI thread.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/session/engine/job_ledger.h"
#include "app/text/headline.h"
#include "app/session/engine/work_rate.h"
#include "core/results/bill/bill.h"
#include "core/results/prediction/scenario_laws.h"
#include "core/results/trace/metrics/least_makespan.h"
#include "core/results/trace/metrics/metrics.h"
#include "core/results/trace/metrics/response_times.h"
#include "core/results/trace/run.h"
#include "core/results/trace/metrics/workload_figures.h"

namespace loom {

// What the closed forms say of the run's scenario.
struct Formulas {
    FormulaMakespan makespan;
    std::vector<LawValue> laws;
};

struct Digest;
struct FailureLedger;
struct SystemTotals;

// What a feature of the window computes from its own kind of run, and how it describes that run instead of counting tasks.
class FeatureDigest {
public:
    virtual ~FeatureDigest() = default;
    // What a complete run did, and how long that took.
    [[nodiscard]] virtual QString outcome(const Scenario& scenario, const Digest& digest) const = 0;
    // The text names the largest cost, the detail the others.
    [[nodiscard]] virtual Headline costs(const Scenario& scenario, const Digest& digest) const = 0;
    // Why an incomplete run did not end; empty if the feature does not know.
    [[nodiscard]] virtual QString whyStuck(const Run& run) const = 0;
    // If not, outcome() and costs() also describe the run beside a baseline.
    [[nodiscard]] virtual bool isJudgedByMakespan() const { return true; }
};
// Null for most runs. Defined in app/pages/general.
std::shared_ptr<const FeatureDigest> featureDigestOf(const Run& run);

struct Digest {
    Metrics metrics;
    std::vector<WorkloadFigures> workloads;    // empty where there is one
    Series throughput;                         // tasks/s
    Series utilisation;                        // 0..1 of the whole cluster
    Series ready;                              // ready, unplaced tasks
    std::shared_ptr<const Formulas> formulas;  // null for a run still going
    std::optional<ResponseTimes> responses{};  // none before the first task has finished
    std::optional<double> planned{};           // s, the makespan that a static scheduler expected
    std::optional<Bill> bill{};                // where the scenario isBilled()
    std::optional<double> deviceUtilisation{};  // 0..1, where tasks ran on accelerators
    WorkRate rate{};
    BillCurves curves{};
    std::shared_ptr<const Tariff> tariff{};
    std::string currency{};
    LeastMakespan least{};
    std::shared_ptr<const JobLedger> jobs{};          // where the scenario isOfJobs()
    std::shared_ptr<const FailureLedger> failures{};  // where anything failed or was given up
    std::shared_ptr<const SystemTotals> system{};     // of a run under a system
    std::shared_ptr<const FeatureDigest> feature{};
    Message sharingWarning{};  // made with the formulas; may be empty
};
using DigestPtr = std::shared_ptr<const Digest>;

enum class WithFormulas : bool { no, yes };
// Reads the published records once a series; linear in their number. Thread-safe.
DigestPtr makeDigest(const Run& run, WithFormulas withFormulas);

// The makespan; of a run without tasks, its length.
inline double runSeconds(const Run& run, const Digest& digest) {
    return digest.metrics.tasks > 0 ? digest.metrics.makespan : run.trace->end().seconds();
}

}  // namespace loom

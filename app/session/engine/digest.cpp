#include "app/session/engine/digest.h"

#include <algorithm>
#include <future>

#include "app/session/engine/failure_ledger.h"
#include "core/results/measures/measures.h"
#include "core/results/trace/metrics/device_usage.h"
#include "core/results/trace/metrics/overloaded_link.h"
#include "core/scenario/cluster/check_devices.h"
#include "core/systems/system_figures.h"

namespace loom {

namespace {
// Enough tasks in a bin that the curve is one; never finer than about three pixels of the chart.
std::size_t binsFor(std::size_t tasks) { return std::clamp<std::size_t>(tasks / 4, 16, 240); }

void addCurvesAndFormulas(const Run& run, WithFormulas withFormulas, Digest* digest) {
    const std::size_t bins = binsFor(run.scenario->graph->taskCount());
    digest->throughput = throughputSeries(run, bins);
    digest->utilisation = utilisationSeries(run, 240);
    digest->rate = workRateOf(run);
    digest->ready = readySeries(run);
    if (withFormulas == WithFormulas::yes) {
        digest->sharingWarning = sharingWarning(run);
        auto formulas = std::make_shared<Formulas>();
        formulas->makespan = formulaMakespan(*run.scenario);
        formulas->laws = scenarioLaws(*run.scenario);
        digest->formulas = std::move(formulas);
    }
}
}  // namespace

DigestPtr makeDigest(const Run& run, WithFormulas withFormulas) {
    auto digest = std::make_shared<Digest>();
    // The window waits for the digest, so a second thread fills in the members of a large one that are not touched here.
    constexpr std::size_t kFewRecords = 20'000;
    std::future<void> curves = std::async(run.trace->size() > kFewRecords ? std::launch::async : std::launch::deferred,
                                          [&] { addCurvesAndFormulas(run, withFormulas, digest.get()); });
    digest->metrics = computeMetrics(run, digest->responses);
    digest->least = leastMakespanOf(run, digest->metrics);
    digest->planned = plannedSeconds(run);
    digest->workloads = workloadFigures(run);
    if (isBilled(*run.scenario)) digest->bill = billOf(run, &digest->curves);
    if (recordsDevicePhases(*run.scenario))
        if (const DeviceTimes used = deviceUsageOf(run).all; used.busy > 0) digest->deviceUtilisation = used.utilisation();
    digest->jobs = jobLedgerOf(run);
    digest->failures = failureLedgerOf(run);
    if (const auto& system = run.scenario->system)
        digest->system = std::make_shared<const SystemTotals>(systemTotals(*system, *run.trace));
    digest->feature = featureDigestOf(run);
    digest->tariff = run.scenario->tariff;
    digest->currency = currencyOf(*run.scenario);
    curves.get();
    return digest;
}

}  // namespace loom

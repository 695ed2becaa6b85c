// What simulating adds to computing on a graph of 1 M vertices and 10 M edges. `alone` is the vertex program; `simulated` is all
// from the drawn graph to the end of the run on 16 workers: partitioning, the program, counting its messages, and the simulation.
#include <benchmark/benchmark.h>

#include <ctime>
#include <memory>
#include <string>

#include "core/features/pregel/system/pregel_plan.h"
#include "core/workloads/system_job.h"
#include "sim/session/session.h"

namespace loom {
namespace {

void pregelSupersteps(benchmark::State& state, const std::string& algorithm, const std::string& system) {
    const std::string json = R"({"clusterloom": 1, "platform": "star[nodes=16]", "system": ")" + system + R"(", "workload": ")" +
                             algorithm + R"(graph=power-law,vertices=1e6,degree=10,directed=true]"})";
    const ScenarioPtr first = resolveScenario(parseScenario(json, "bench").value()).value();
    const auto& plan = static_cast<const PregelPlan&>(*first->system);
    const SystemJob job = jobOfForm(plan.job);
    double alone = 0;
    double simulated = 0;
    for ([[maybe_unused]] auto round : state) {
        const std::clock_t begin = std::clock();
        benchmark::DoNotOptimize(runVertexProgram(*plan.job).ok());
        const std::clock_t middle = std::clock();
        benchmark::DoNotOptimize(planSystem(parseSpec(system).value(), job, first->platform, 1).ok());
        RunControl control;
        benchmark::DoNotOptimize(simulate(first, control).ok());
        alone += static_cast<double>(middle - begin) / CLOCKS_PER_SEC;
        simulated += static_cast<double>(std::clock() - middle) / CLOCKS_PER_SEC;
    }
    const double supersteps = static_cast<double>(state.iterations()) * plan.supersteps();
    state.counters["supersteps"] = plan.supersteps();
    state.counters["alone"] = alone / supersteps;  // s a superstep
    state.counters["simulated"] = simulated / supersteps;
    state.counters["ratio"] = simulated / alone;
}

BENCHMARK_CAPTURE(pregelSupersteps, pagerank, "pagerank[", "pregel")->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(pregelSupersteps, pagerankCombined, "pagerank[", "pregel[combiner=true]")->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(pregelSupersteps, bfs, "bfs[", "pregel")->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(pregelSupersteps, bfsCombined, "bfs[", "pregel[combiner=true]")->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(pregelSupersteps, sssp, "sssp[max-weight=100,", "pregel")->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(pregelSupersteps, wccCombined, "wcc[", "pregel[combiner=true]")->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(pregelSupersteps, cdlp, "cdlp[", "pregel")->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace loom

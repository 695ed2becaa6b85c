// Any bytes as each kind of text that is typed into an option or a field: a value, or an error that names a cause.
#include <cmath>
#include <cstdint>
#include <cstdlib>

#include "core/features/crowd/model/person_hours.h"
#include "core/features/durability/durability_question.h"
#include "core/features/jobs/workload/job_draws.h"
#include "core/features/scaling/weekly_hours.h"
#include "core/features/sentences/typed_failure.h"
#include "core/import/assumptions.h"
#include "core/model/process/program.h"
#include "core/scenario/cluster/node_kinds.h"
#include "core/scenario/managed_nodes.h"
#include "core/scenario/setting_text.h"
#include "core/workloads/registry.h"
#include "sim/features/planning/search/search_space.h"
#include "sim/features/programs/external/external_run.h"
#include "sim/features/serving/plan/gpu_offers.h"
#include "sim/features/serving/plan/serving_goal.h"
#include "sim/features/studies/farm/results_folder.h"

namespace {

using namespace loom;

constexpr const char* kScenario = R"({"clusterloom": 1, "platform": "two-tier[racks=2,nodes=2]", "until": 10,
    "workload": "map-reduce[maps=2,reduces=1]", "scheduler": "fifo", "failures": {"crashes": [{"node": "n1", "at": 1}]},
    "programs": [{"name": "log", "run": "raft"}, {"name": "store", "run": "quorum"},
                 {"name": "clients", "run": "clients[workload=lin-kv,to=store]"}]})";

template <class... Values>
void check(const Result<Values>&... results) {
    if (((!results && results.error().cause.empty()) || ...)) std::abort();
}

void readWithNames(const std::string& text, const Scenario& scenario) {
    check(readFailureSentence(text, scenario), selectNodes(text, *scenario.platform),
          gpuOffersOf({}, {{"price", text}}, scenario));
    for (const ProgramInstance& each : scenario.population->programs) {
        if (each.program->ask != nullptr) check(each.program->ask(text));
        if (each.program->checkInput != nullptr) check(each.program->checkInput(*scenario.population, each, text));
    }
    // Other keys may read files or build large platforms.
    if (const Result<Setting> setting = parseSetting(text); setting && topKeyOf(setting->path) == "failures")
        check(ScenarioVariation(scenario.file).with({&*setting, 1}));
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    static const ScenarioPtr scenario = *resolveScenario(*parseScenario(kScenario, "fuzz"));
    const std::string text(reinterpret_cast<const char*>(data), size);
    readWithNames(text, *scenario);
    for (int dimension = 0; dimension <= static_cast<int>(Dimension::number); ++dimension) {
        const Result<double> value = parseQuantity(text, static_cast<Dimension>(dimension));
        if (value && (!std::isfinite(*value) || *value < 0)) std::abort();
    }
    if (const Result<Spec> spec = parseSpec(text))
        for (const auto* registry : {&platformRegistry(), &workloadRegistry()}) check(asRegistered(*spec, *registry, {}));
    Assumptions assumptions;
    check(parsePlanGoal(text, {}, WallTime(), "EUR"), parseServingGoal(text, true), parsePlanAxis(text), parseAddedNodes(text));
    check(parseWallTime(text), parseDeadline(text), parseWeeklyHours(text), parseShifts(text, "Mon"),
          parseShifts("9:00-17:00", text));
    check(readAssumption(text, assumptions), JobQueues::of(text), parseDataLayout(text), parseShard(text), splitCommand(text));
    return 0;
}

#include "sim/features/systems/system_part.h"

#include <utility>

#include "core/results/trace/run.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

namespace {

RunPart runtimePart(RunAssembly& assembly, const SystemRuntime::DriverMaker& driver) {
    Run& run = assembly.run;
    StorePort* store = assembly.stores.empty() ? nullptr : assembly.stores.front();
    auto logic = std::make_unique<SystemRuntime>(*run.scenario, assembly.bookings, store, driver);
    SystemRuntime* runtime = logic.get();
    const auto finish = [runtime, &run](const RunControl& control) {
        runtime->waits().addFlowsTo(run.totals);
        if (control.wantsMetrics()) run.systemFigures = runtime->figures(control.wantedMetrics);
    };
    return {.logic = std::move(logic), .reader = runtime, .readsForMetrics = true, .finish = finish};
}

}  // namespace

PartMaker systemPart(std::string_view name, SystemRuntime::DriverMaker driver) {
    return {PartRole::tasks, [name, driver = std::move(driver)](RunAssembly& assembly) {
                const SystemPlan* plan = assembly.run.scenario->system.get();
                return plan != nullptr && plan->system->entry.name == name ? runtimePart(assembly, driver) : RunPart{};
            }};
}

}  // namespace loom

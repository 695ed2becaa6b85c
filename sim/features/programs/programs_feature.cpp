#include <memory>
#include <utility>

#include "core/model/process/timer_log.h"
#include "core/results/trace/run.h"
#include "sim/extension/sim_feature.h"
#include "sim/features/programs/host/program_host.h"

namespace loom {

namespace {

RunPart programHostPart(RunAssembly& assembly) {
    Run& run = assembly.run;
    const Population* population = run.scenario->population.get();
    if (population == nullptr) return {};
    if (run.detail == RecordDetail::full || population->hasJsonPrograms()) run.messages = std::make_shared<MessageLog>();
    if (run.detail == RecordDetail::full && run.keepsPictures) {
        run.messages->timers = std::make_shared<TimerLog>(population->processes.size());
        if (population->hasJsonPrograms()) run.messages->drawn = std::make_shared<MessageLog>();
    }
    auto logic = std::make_unique<ProgramHost>(*run.scenario, assembly.bookings, run.messages.get(), &assembly.verdicts);
    const auto finish = [host = logic.get(), &run](const RunControl&) { run.figures = host->figures(run.trace->end()); };
    return {.logic = std::move(logic), .finish = finish};
}

}  // namespace

SimFeature programsSimFeature() {
    SimFeature feature;
    feature.parts = {{PartRole::processes, programHostPart}};
    return feature;
}

}  // namespace loom

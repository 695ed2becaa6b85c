#include "core/features/quantum/quantum_messages.h"

namespace loom {

SystemTexts quantumTexts() {
    return {.stage = Text("stage"),
            .rules = {{Text("%task is submitted to %node (circuits: %1, shots of each: %2)."), {kAsNumber, kAsNumber}},
                      {Text("%task spends the fixed wait of %1 in the queue of %node."), {kAsTime}},
                      {Text("%task waits %1 while %node runs another tenant's job."),
                       {kAsTime},
                       Noun::number,
                       {"tenantJobs", Text("other tenants' jobs waited for"), MeasureUnit::number, Better::neither}},
                      {Text("%task waits %1 until %node is calibrated."), {kAsTime}},
                      {Text("%task does not queue, because its session or batch already has %node.")},
                      {Text("%task opens a session, which reserves %node."),
                       {},
                       Noun::number,
                       {"sessions", Text("sessions"), MeasureUnit::number, Better::neither}},
                      {Text("The session on %node ends after %1."), {kAsTime}},
                      {Text("%task holds %node while it waits for the results of the circuits.")},
                      {Text("%task takes %node, because the results of all circuits have arrived.")},
                      {Text("%task has lost the connection to %node, which is tried again in %1."), {kAsTime}}},
            .gauges = {{{"iterations", Text("iterations done")}}},
            .figures = {{"iterations", Text("iterations done"), MeasureUnit::number, Better::neither},
                        {"queueWait", Text("total queue wait"), MeasureUnit::seconds, Better::less},
                        {"meanQueueWait", Text("queue wait per job"), MeasureUnit::seconds, Better::less},
                        {"qpuTime", Text("QPU time used"), MeasureUnit::seconds, Better::less},
                        {"billedTime", Text("QPU time billed"), MeasureUnit::seconds, Better::less},
                        {"cost", Text("cost of the QPUs"), MeasureUnit::money, Better::less},
                        {"heldNodeHours", Text("node-hours held while waiting"), MeasureUnit::number, Better::less},
                        {"shots", Text("shots"), MeasureUnit::number, Better::neither},
                        {"shotsPerSecond", Text("shots per second"), MeasureUnit::perSecond, Better::more},
                        {"samplingOverhead", Text("sampling overhead of cutting"), MeasureUnit::number, Better::less},
                        {"shotNoise", Text("standard error from shot noise"), MeasureUnit::number, Better::less},
                        {"fidelity", Text("mean circuit fidelity"), MeasureUnit::share, Better::more}}};
}

}  // namespace loom

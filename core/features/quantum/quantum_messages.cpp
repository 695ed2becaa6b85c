#include "core/features/quantum/quantum_messages.h"

namespace loom {

SystemTexts quantumTexts() {
    return {.stage = Text("stage"),
            .rules = {{Text("%task is submitted to %node (circuits: %1, shots of each: %2)."), {kAsNumber, kAsNumber}},
                      {Text("%task spends the fixed wait of %1 in the queue of %node."), {kAsTime}},
                      {Text("%task waits %1 while %node runs another tenant's job."),
                       {kAsTime},
                       Noun::number,
                       {"tenantJobs", Text("other tenants' jobs waited for")}},
                      {Text("%task waits %1 until %node is calibrated."), {kAsTime}},
                      {Text("%task does not queue, because its session or batch already has %node.")},
                      {Text("%task opens a session, which reserves %node."), {}, Noun::number, {"sessions", Text("sessions")}},
                      {Text("The session on %node ends after %1."), {kAsTime}},
                      {Text("%task holds %node while it waits for the results of the circuits.")},
                      {Text("%task takes %node, because the results of all circuits have arrived.")},
                      {Text("%task has lost the connection to %node, which is tried again in %1."), {kAsTime}}},
            .gauges = {{{"iterations", Text("iterations done")}}},
            .figures = {{"iterations", Text("iterations done")},
                        {"queueWait", Text("total queue wait"), MeasureUnit::seconds},
                        {"meanQueueWait", Text("queue wait per job"), MeasureUnit::seconds},
                        {"qpuTime", Text("QPU time used"), MeasureUnit::seconds},
                        {"billedTime", Text("QPU time billed"), MeasureUnit::seconds},
                        {"cost", Text("cost of the QPUs"), MeasureUnit::money},
                        {"heldNodeHours", Text("node-hours held while waiting")},
                        {"shots", Text("shots")},
                        {"shotsPerSecond", Text("shots per second"), MeasureUnit::perSecond},
                        {"samplingOverhead", Text("sampling overhead of cutting")},
                        {"shotNoise", Text("standard error from shot noise")},
                        {"fidelity", Text("mean circuit fidelity"), MeasureUnit::share}}};
}

}  // namespace loom

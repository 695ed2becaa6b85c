// The generator `variational`, with circuit cutting.
#include <cmath>
#include <memory>
#include <numbers>

#include "core/features/quantum/quantum_job.h"
#include "core/features/quantum/quantum_rows.h"
#include "core/io/archive/run_schema.h"
#include "core/workloads/generator.h"

namespace loom {
namespace {

constexpr double kMaxShots = 1e15;
constexpr double kOptimiserSpeed = 1e9;  // flop/s at which classical times are stated

// The factor by which the shots must grow for the same error, as the explanation of qiskit-addon-cutting gives it.
double cuttingOverhead(const Params& params) {
    const double gamma = 1 + 2 * std::abs(portable(std::sin(params.number("cutAngle") * std::numbers::pi / 180)));
    double overhead = 1;
    for (std::uint32_t cut = 0; cut < params.count("gateCuts"); ++cut) overhead *= gamma * gamma;
    for (std::uint32_t cut = 0; cut < params.count("wireCuts"); ++cut) overhead *= params.boolean("communication") ? 4 : 16;
    return overhead;
}

Result<SystemJob> buildVariationalJob(const std::string& /*name*/, const Params& params, const JobSources& /*sources*/) {
    const std::uint32_t gateCuts = params.count("gateCuts"), wireCuts = params.count("wireCuts"), cuts = gateCuts + wireCuts;
    const std::uint32_t parts = params.optionalCount("subcircuits").value_or(cuts > 0 ? 2 : 1);
    if (parts > cuts + 1)
        return failure("%1 subcircuits need 'gateCuts' and 'wireCuts' that add up to at least %2", {parts, parts - 1});
    const double overhead = cuttingOverhead(params), shots = std::ceil(params.count("shots") * overhead);
    if (shots > kMaxShots) return failure("the cuts multiply the shots by %1; make fewer cuts", {formatNumber(overhead, 3)});
    const double recombination = cuts > 0 ? params.number("recombination") * params.count("circuits") * parts * shots : 0;
    const double qubits = params.count("qubits") + wireCuts;  // a cut wire continues on a new qubit
    if (gateCuts > params.count("gates"))
        return failure("'gateCuts' must not exceed the circuit's 'gates' (%1)", {params.count("gates")});
    if (parts > qubits) return failure("the circuit has too few 'qubits' for %1 subcircuits", {parts});
    SystemJob made;
    made.add(JobForm<QuantumJob>(std::make_shared<const QuantumJob>(
        QuantumJob{.iterations = params.count("iterations"),
                   .circuits = params.count("circuits") * parts,
                   .shots = shots,
                   .qubits = std::ceil(qubits / parts),
                   .gates = static_cast<double>(params.count("gates")) / parts,
                   .circuitTime = params.number("circuitTime"),
                   .classicalWork = (params.number("classical") + recombination) * kOptimiserSpeed,
                   .samplingOverhead = overhead})));
    for (const auto& [key, used] : {std::pair("cutAngle", gateCuts), {"communication", wireCuts}, {"recombination", cuts}})
        if (used == 0 && params.isGiven(key))
            made.warnings.push_back(Message("variational: '%1' has no effect, because there is no cut that it applies to", {key})
                                        .tagged(MessageTag::unusedSetting));
    if (wireCuts > 0 && params.boolean("communication"))
        made.warnings.push_back(Message(
            "variational: subcircuits that communicate are assumed not to wait for each other, so the time is optimistic"));
    return made;
}

}  // namespace

Generator variationalGenerator() {
    return {
        .entry = {"variational",
                  "a hybrid loop of quantum circuits and a classical optimiser, as in VQE and QAOA",
                  "",
                  {integerParam("iterations", "100", 1, 1e6, "iterations of the optimiser"),
                   integerParam("circuits", "20", 1, 1e6, "circuits per iteration"),
                   integerParam("shots", "4096", 1, 1e9, "shots per circuit, before cutting"),
                   quantityParam("circuitTime", "50us", Dimension::time, 1e-9, 1e3, "time of one shot, with its measurement"),
                   timeParam("classical", "1.5s", "time of the optimiser's step on one core of 1 Gflop/s"),
                   integerParam("qubits", "20", 1, 1e6, "qubits of a circuit, before cutting"),
                   integerParam("gates", "100", 0, 1e9, "two-qubit gates of a circuit, before cutting"),
                   integerParam("gateCuts", "0", 0, 100, "cut gates; each multiplies the shots by (1 + 2 sin(cutAngle))^2"),
                   numberParam("cutAngle", "90", 0, 180, "ZZ rotation of a cut gate in degrees: 90 for CNOT and CZ, 45 for CS"),
                   integerParam("wireCuts", "0", 0, 100, "cut wires; each multiplies the shots by 16"),
                   booleanParam("communication", false,
                                "subcircuits exchange classical messages, so a wire cut multiplies the shots by 4"),
                   integerParam("subcircuits", "", 1, 201, "equal parts into which the cuts divide a circuit; 2 unless given"),
                   timeParam("recombination", "1us", "classical time per shot to recombine the results of a cut circuit")},
                  kWithSites},
        .buildJob = buildVariationalJob,
        .defaults = {.system = "quantum", .platform = "quantum"}};
}

}  // namespace loom

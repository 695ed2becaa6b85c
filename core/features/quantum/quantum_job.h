// A variational algorithm such as VQE or QAOA. Each iteration runs circuits, and then a classical step on their results.
#pragma once

#include <cstdint>

#include "core/workloads/job_form_kind.h"

namespace loom {

// The sizes are those after cutting, so a circuit may be a subcircuit of the user's.
struct QuantumJob {
    static constexpr JobFormKind kForm{Text("a loop of quantum circuits"), Text("'variational'")};

    std::uint32_t iterations = 1;
    std::uint32_t circuits = 1;  // of one iteration
    double shots = 1;            // of one circuit
    double qubits = 1, gates = 0;
    double circuitTime = 0;       // s
    double classicalWork = 0;     // flop of one iteration, recombination included
    double samplingOverhead = 1;  // the factor by which cutting has multiplied `shots`
};

}  // namespace loom

// What a serving engine loses beyond the roofline of its matrix products.
#pragma once

namespace loom {

struct Gpu;
struct RooflineStep;

// s to start a collective of NCCL. nccl-tests show 14 to 24 us on two GPUs (github.com/NVIDIA/nccl/issues/340).
inline constexpr double kCollectiveStart = 20e-6;
// The efficiency of 8-bit products over that of 16-bit ones. It is calibrated on TensorRT-LLM's throughput for Llama 3 8B on an
// H100 (its docs/source/performance/perf-overview.md).
inline constexpr double kEightBitEfficiency = 0.75;

// Times are in s. The default values are those under which the saved runs of ModelRevision::wholeCores open.
struct EngineCosts {
    double request = 0;              // outside the scheduler, for HTTP and tokenising
    double smallKernels = 0;         // in a mean layer, beyond those of a dense layer in 16 bits
    double launches = 0;             // for the host to launch a step without CUDA graphs
    double uncaptured = 0;           // the share of these launches that piecewise graphs leave to the host
    double allReduce = 0;            // to start one
    double statesOfPromptToken = 0;  // times that a recurrent state is written and read

    double quantisedSpeed = 1;  // factor on the rate of products whose weights have fewer than `quantisedBytes`
    double quantisedBytes = 0;
    double unpacking = 0;  // for each such weight

    double expertKernels = 30e-6;  // in a layer with experts, unless `smallKernels` counts them
    double expertSpeed = 1;        // factor on the rate of the experts' products
    double expertPadding = 0;      // rows that fill up the last tile of an expert
    double independentTokens = 1;  // the share of a batch that does not just follow other tokens to their experts
    double expertImbalance = 0;    // coefficient of variation of the tokens that an expert gets
    double dispatchBytes = 0;      // through memory for each number that goes to an expert and back
};

bool isLinkedByPcie(const Gpu& gpu);
// Sets the step's costs, and the peaks, efficiencies and precision with which the engine runs on its GPU. A value in which the
// cluster differs from the catalogue was stated by the user, and stays.
void applyEngineCosts(RooflineStep& step);

}  // namespace loom

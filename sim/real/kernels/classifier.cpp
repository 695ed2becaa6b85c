#include "sim/real/kernels/classifier.h"

#include <algorithm>
#include <cmath>

#include "core/base/ranges.h"

namespace loom {

#ifdef LOOM_WITHOUT_OPENCV
Status checkInferenceIsBuilt() { return failure("classifying images needs the library OpenCV, which this build lacks"); }
Result<NeuralNetworkPtr> onnxNetwork(std::string) { return checkInferenceIsBuilt().error(); }
Result<NeuralNetworkPtr> seededResnet18(std::uint64_t) { return checkInferenceIsBuilt().error(); }
#else
Status checkInferenceIsBuilt() { return Done{}; }
#endif

TopClass topClass(const std::vector<float>& scores) {
    TopClass top;
    if (scores.empty() || !ranges::all_of(scores, [](float s) { return std::isfinite(s); })) return top;
    const auto best = std::max_element(scores.begin(), scores.end());
    double sum = 0;
    for (const float s : scores) sum += std::exp(static_cast<double>(s) - *best);
    top.label = static_cast<std::int32_t>(best - scores.begin());
    top.probability = static_cast<float>(1.0 / sum);
    return top;
}

}  // namespace loom

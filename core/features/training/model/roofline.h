// The time of a matrix product on a GPU: the roofline of Williams et al. 2009, with a round corner.
#pragma once

#include "core/model/platform/gpu_catalogue.h"

namespace loom {

// `tokens` rows by a matrix of `inner` x `outer` weights.
struct MatrixProduct {
    double tokens = 0, inner = 0, outer = 0;
    bool eightBits = false;
    double weightBytes = eightBits ? 1 : 2;
};

// s: launch + sqrt(compute^2 + memory^2). `efficiency` is the share of the peak.
double productTime(const Gpu& gpu, const MatrixProduct& product, double efficiency);
// The time in s to read or write `bytes`.
double memoryPassTime(const Gpu& gpu, double bytes);

}  // namespace loom

#include "core/features/training/model/roofline.h"

#include <cmath>

namespace loom {

double productTime(const Gpu& gpu, const MatrixProduct& product, double efficiency) {
    const double weights = product.inner * product.outer;
    const double compute = 2 * product.tokens * weights / (efficiency * (product.eightBits ? gpu.peak8 : gpu.peak16));
    const double bytes = product.weightBytes * weights + 2 * product.tokens * (product.inner + product.outer);
    const double memory = memoryPassTime(gpu, bytes);
    return gpu.launch + std::sqrt(compute * compute + memory * memory);  // unlike hypot, sqrt is the same everywhere
}

double memoryPassTime(const Gpu& gpu, double bytes) {
    return gpu.memoryBandwidth > 0 ? bytes / (gpu.memoryEfficiency * gpu.memoryBandwidth) : 0;
}

}  // namespace loom

#include "core/model/laws/speedup.h"

#include <algorithm>
#include <cmath>

namespace loom::laws {

double amdahl(double serialFraction, double workers) { return 1 / (serialFraction + (1 - serialFraction) / workers); }

double amdahlLimit(double serialFraction) { return 1 / serialFraction; }

double gustafson(double serialFraction, double workers) { return workers - serialFraction * (workers - 1); }

double karpFlatt(double speedup, double workers) { return (1 / speedup - 1 / workers) / (1 - 1 / workers); }

double uslCapacity(double contention, double coherency, double workers) {
    return workers / (1 + contention * (workers - 1) + coherency * workers * (workers - 1));
}

Bounds brent(double work, double span, double workers) {
    return {std::max(work / workers, span), work / workers + span * (workers - 1) / workers};
}

double grahamRatio(double machines) { return 2 - 1 / machines; }

}  // namespace loom::laws

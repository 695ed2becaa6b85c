#include "core/model/laws/numerics.h"

#include <algorithm>
#include <cmath>

namespace loom::laws {

double binomial(int n, int k) {
    if (k < 0 || k > n) return 0;
    double product = 1;
    for (int i = 1; i <= std::min(k, n - k); ++i) product = product * (n - std::min(k, n - k) + i) / i;
    return product;
}

double binomialTail(int n, int atLeast, double p) {
    if (p <= 0) return atLeast <= 0 ? 1 : 0;
    if (p >= 1) return atLeast <= n ? 1 : 0;
    // In logarithms, so that n in the thousands neither overflows nor vanishes.
    double sum = 0;
    for (int k = std::max(atLeast, 0); k <= n; ++k) {
        const double choose = std::lgamma(n + 1.0) - std::lgamma(k + 1.0) - std::lgamma(n - k + 1.0);
        sum += std::exp(choose + k * std::log(p) + (n - k) * std::log1p(-p));
    }
    return std::min(sum, 1.0);
}

std::vector<double> binomialChances(int n, double p) {
    std::vector<double> chances(std::max(n, 0) + 1);
    if (p <= 0 || p >= 1) {
        (p <= 0 ? chances.front() : chances.back()) = 1;
        return chances;
    }
    double logarithm = n * std::log1p(-p);
    for (int k = 0; k <= n; ++k) {
        chances[k] = std::exp(logarithm);
        logarithm += std::log((n - k) / (k + 1.0) * p / (1 - p));
    }
    return chances;
}

double hypergeometric(int all, int marked, int draws, int hits) {
    if (hits < 0 || hits > marked || hits > draws || draws - hits > all - marked) return 0;
    double chance = binomial(draws, hits);
    for (int i = 0; i < hits; ++i) chance *= (marked - i) / static_cast<double>(all - i);
    for (int i = 0; i < draws - hits; ++i) chance *= (all - marked - i) / static_cast<double>(all - hits - i);
    return chance;
}

double harmonic(int n) {
    double sum = 0;
    for (int i = n; i >= 1; --i) sum += 1.0 / i;  // smallest first
    return sum;
}

}  // namespace loom::laws

#include "core/features/jobs/workload/unit_distribution.h"

#include "core/base/ranges.h"
#include "core/workloads/generator.h"

namespace loom {

std::vector<std::string> UnitDistribution::words() {
    return {"exponential", "fixed", "uniform", "lognormal", "weibull", "pareto", "log-uniform"};
}

// Each shape follows from the second moment, which is 1 + spread^2.
UnitDistribution::UnitDistribution(const std::string& word, double spread, double shape) {
    const std::vector<std::string> known = words();
    family_ = static_cast<Family>(ranges::find(known, word) - known.begin());
    const double moment = 1 + spread * spread;
    if (family_ >= Family::weibull && spread < 1e-3 && shape == 0) family_ = Family::fixed;
    if (family_ == Family::lognormal) {
        shape_ = std::sqrt(std::log1p(spread * spread));
    } else if (family_ == Family::weibull) {  // shape_ is 1 / k
        const auto second = [](double s) { return std::tgamma(1 + 2 * s) / std::pow(std::tgamma(1 + s), 2); };
        shape_ = shape > 0 ? 1 / shape : whereRisingMeets(second, moment, 0, 20);
        scale_ = portable(1 / std::tgamma(1 + shape_));
    } else if (family_ == Family::pareto) {
        shape_ = shape > 0 ? shape : 1 + std::sqrt(1 + 1 / (spread * spread));
        scale_ = (shape_ - 1) / shape_;
    } else if (family_ == Family::logUniform) {  // shape_ is ln(greatest / least), scale_ the greatest
        shape_ = whereRisingMeets([](double s) { return s / 2 / std::tanh(s / 2); }, moment, 0, 2 * moment);
        scale_ = portable(shape_ / -std::expm1(-shape_));
    }
}

double UnitDistribution::at(double uniform) const {
    switch (family_) {
        case Family::exponential:
            return portable(-std::log(uniform));
        case Family::fixed:
            return 1;
        case Family::uniform:
            return 2 * uniform;
        case Family::lognormal:
            return portable(std::exp(-shape_ * shape_ / 2 + shape_ * inverseNormal(uniform)));
        case Family::weibull:
            return portable(scale_ * std::pow(-std::log(uniform), shape_));
        case Family::pareto:
            return portable(scale_ * std::pow(uniform, -1 / shape_));
        case Family::logUniform:
            return portable(scale_ * std::exp(-shape_ * uniform));
    }
    return 1;
}

}  // namespace loom

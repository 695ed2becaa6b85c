#include "core/scenario/failures/fault_distribution.h"

#include <cmath>
#include <optional>
#include <string>
#include <utility>

#include "core/base/param_defs.h"
#include "core/base/portable.h"
#include "core/base/statistics.h"
#include "core/model/laws/reliability.h"

namespace loom {

namespace {

constexpr const char* kFieldStudy = "Schroeder, Gibson, DSN 2006";

struct FaultRow {
    std::string name;
    Params params;
};

std::optional<FaultRow> faultRowOf(const Spec& spec, const std::vector<RegistryEntry>& table) {
    const Result<const RegistryEntry*> entry = findEntry(table, spec.name, Message("distribution"));
    if (!entry) return std::nullopt;
    Result<Params> params = checkParams(spec, **entry);
    if (!params) return std::nullopt;
    return FaultRow{(*entry)->name, std::move(*params)};
}

}  // namespace

const std::vector<RegistryEntry>& faultDistributionRegistry() {
    static const std::vector<RegistryEntry> table = {
        {"exponential", "memoryless: as likely at any age", "", {}},
        {"weibull",
         "ageing, or failures that come in clusters",
         kFieldStudy,
         {numberParam("shape", "0.7", 0.2, 50, "below 1 failures become rarer with age, above 1 more frequent")}},
        {"lognormal",
         "mostly short, now and then very long",
         kFieldStudy,
         {numberParam("sigma", "1.2", 0, 4, "standard deviation of the time's logarithm")}},
        {"fixed", "always the mean", "", {}},
    };
    return table;
}

const std::vector<RegistryEntry>& stragglerRegistry() {
    static const std::vector<RegistryEntry> table = {
        {"lognormal",
         "a factor of median 1",
         "",
         {numberParam("sigma", "0.5", 0, 4, "standard deviation of the factor's logarithm")}},
        {"pareto",
         "a factor of at least 1 with a heavy tail",
         "Ananthanarayanan et al., NSDI 2014",
         {numberParam("shape", "1.5", 0.5, 50, "the smaller, the heavier the tail; the mean is shape / (shape - 1)")}},
        {"exponential", "a factor of mean 1", "", {}},
        {"fixed", "always the same factor", "", {numberParam("factor", "10", 1, 1e9, "slowdown factor")}},
    };
    return table;
}

FaultDistribution::FaultDistribution(const Spec& shape, double mean) : scale_(mean) {
    const std::optional<FaultRow> row = faultRowOf(shape, faultDistributionRegistry());
    if (!row) return;
    if (row->name == "fixed") family_ = Family::fixed;
    if (row->name == "weibull") {
        family_ = Family::weibull;
        shape_ = row->params.number("shape");
        scale_ = mean / laws::Weibull{shape_, 1}.mean();
    }
    if (row->name == "lognormal") {
        family_ = Family::lognormal;
        shape_ = row->params.number("sigma");
        scale_ = mean / laws::LogNormal{0, shape_}.mean();
    }
}

FaultDistribution FaultDistribution::ofStraggler(const Spec& factor) {
    const std::optional<FaultRow> row = faultRowOf(factor, stragglerRegistry());
    if (row && row->name == "lognormal") return {Family::lognormal, row->params.number("sigma"), 1};
    if (row && row->name == "pareto") return {Family::pareto, row->params.number("shape"), 1};
    if (row && row->name == "fixed") return {Family::fixed, 1, row->params.number("factor")};
    return {Family::exponential, 1, 1};
}

double FaultDistribution::draw(RandomStream& stream) const {
    switch (family_) {
        case Family::exponential:
            return stream.exponential(scale_);
        case Family::weibull:
            return stream.weibull(shape_, scale_);
        case Family::lognormal:
            return scale_ * stream.logNormal(0, shape_);
        case Family::pareto:
            return scale_ * portablePow(stream.uniform(), -1 / shape_);
        case Family::fixed:
            stream.next();
    }
    return scale_;
}

double FaultDistribution::survival(double value) const {
    if (value <= 0) return 1;
    if (family_ == Family::exponential || family_ == Family::weibull) return laws::Weibull{shape_, scale_}.survival(value);
    if (family_ == Family::lognormal && shape_ > 0) return normalCdf(-std::log(value / scale_) / shape_);
    if (value < scale_) return 1;
    return family_ == Family::pareto ? std::pow(scale_ / value, shape_) : 0;
}

}  // namespace loom

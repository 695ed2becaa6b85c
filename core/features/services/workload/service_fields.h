// The two ways to write a service: {"rate": 50, "tiers": [...]}, and service[rate=50,time=200ms] for the usual shapes.
#pragma once

#include "core/workloads/generator.h"

namespace loom {

void describeServiceJob(Fields& f, JobPointer& job);

Generator serviceGenerator();

struct ScenarioFile;
struct ServiceJob;

// Enough instances of the first tier to be about 70 % busy at the peak.
std::uint32_t usualInstancesOf(const ServiceJob& job);

// The paths of a service's settings, in the way in which a scenario writes it. The generator's second tier has only its
// workers and its time, and its first change of the rate is the spike.
class ServicePaths {
public:
    explicit ServicePaths(const ScenarioFile& file);

    [[nodiscard]] bool isGenerator() const { return isGenerator_; }
    [[nodiscard]] std::string rate(std::size_t change) const;
    [[nodiscard]] std::string ofTier(std::size_t tier, const std::string& key) const;
    [[nodiscard]] std::string ofStep(std::size_t tier, std::size_t step, const std::string& key) const;

private:
    bool isGenerator_;
};

}  // namespace loom

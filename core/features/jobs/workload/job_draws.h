// What is drawn for one job of `jobs[...]`, property by property.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "core/base/result.h"
#include "core/base/rng.h"
#include "core/base/spec.h"
#include "core/features/jobs/workload/unit_distribution.h"

namespace loom {

// Rounds seconds up to a typical user estimate: a few round values make most estimates (Tsafrir, Etsion, Feitelson, JSSPP 2005).
double roundedAsUsersDo(double seconds);

// Draws the cores of a job.
class JobWidths {
public:
    // auto, powers-of-two, then the words of UnitDistribution.
    static std::vector<std::string> words();
    static Result<JobWidths> of(const Params& params);

    [[nodiscard]] std::uint32_t draw(RandomStream stream) const;
    [[nodiscard]] double mean() const;

private:
    enum class Family : std::uint8_t { powers, uniform, logUniform, aroundMean };

    explicit JobWidths(UnitDistribution unit) : unit_(unit) {}
    [[nodiscard]] double whole(double unit) const;
    [[nodiscard]] double meanOfParallel() const;

    Family family_ = Family::aroundMean;
    UnitDistribution unit_;
    double least_ = 1, most_ = 1, width_ = 1, serial_ = 0;
    std::vector<double> powers_;
};

// Draws run times, in seconds.
class JobRunTimes {
public:
    static Result<JobRunTimes> of(const Params& params);

    // `scale` is the mean before times are cut at the longest.
    [[nodiscard]] double draw(RandomStream stream, double scale) const;
    [[nodiscard]] double mean(double scale) const;
    [[nodiscard]] double quantile(double share, double scale) const { return std::min(scale * unit_.quantile(share), longest_); }
    [[nodiscard]] Result<double> scaleFor(double wantedMean) const;
    [[nodiscard]] double longest() const { return longest_; }

private:
    JobRunTimes(UnitDistribution unit, double longest);

    UnitDistribution unit_;
    double longest_;
    std::vector<std::pair<double, double>> grid_;  // value and probability; empty where nothing is cut
};

// The time that a user asks for; never less than the run time.
class JobEstimates {
public:
    // exact, rounded, too-long, too-long-rounded, scaled, none.
    static std::vector<std::string> words();
    JobEstimates(const std::string& word, double factor, double longest);

    [[nodiscard]] double draw(RandomStream stream, double runTime) const;

private:
    enum class EstimateStyle : std::uint8_t { exact, rounded, tooLong, tooLongRounded, scaled, none };

    EstimateStyle habit_;
    double factor_, longest_;
};

// Named queues: "short:1h;long" by the time asked for, "batch:90%;debug:10%" by chance.
class JobQueues {
public:
    static Result<JobQueues> of(const std::string& text);

    // Returns an empty name if there are no queues.
    [[nodiscard]] std::string draw(RandomStream stream, double askedFor) const;

private:
    std::vector<std::string> names_;
    std::vector<double> bounds_;  // rising: limits in s, or shares summed up; the last queue takes the rest
    bool byChance_ = false;
};

// User k submits in proportion to 1 / k^skew (Zipf).
class JobUsers {
public:
    JobUsers(std::size_t users, double skew);

    // Returns an empty name if there are no users.
    [[nodiscard]] std::string draw(RandomStream stream) const;

private:
    std::vector<double> summed_;
};

}  // namespace loom

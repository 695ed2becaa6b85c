#include "core/features/jobs/workload/job_draws.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <string_view>

#include "core/base/ranges.h"
#include "core/base/time.h"
#include "core/base/trim.h"
#include "core/base/wall_time.h"
#include "core/workloads/generator.h"

namespace loom {
namespace {

constexpr double kNoLongest = std::numeric_limits<double>::infinity();

}  // namespace

double roundedAsUsersDo(double seconds) {
    static constexpr std::array<double, 17> kMinutes{1,   5,   10,  15,  20,  30,   60,   120, 180,
                                                     240, 360, 480, 600, 720, 1080, 1440, 2160};
    const auto next = ranges::lower_bound(kMinutes, seconds, {}, [](double minutes) { return minutes * 60; });
    return next != kMinutes.end() ? *next * 60 : std::ceil(seconds / kSecondsInDay) * kSecondsInDay;
}

std::vector<std::string> JobWidths::words() {
    std::vector<std::string> all = UnitDistribution::words();
    all.insert(all.begin(), {"auto", "powers-of-two"});
    return all;
}

Result<JobWidths> JobWidths::of(const Params& params) {
    std::string word = params.text("widths");
    if (word == "auto") word = params.has("width") ? "fixed" : "powers-of-two";
    const bool ranged = word == "powers-of-two" || word == "uniform" || word == "log-uniform";
    if (ranged && params.has("width")) return failure("widths=%1 goes from min-width to max-width and takes no width", {word});
    if (!ranged && !params.has("width")) return failure("widths=%1 needs width, the mean number of cores", {word});

    JobWidths widths(UnitDistribution(ranged ? "fixed" : word, params.number("width-spread")));
    const double capacity = params.number("capacity");
    widths.serial_ = params.number("serial");
    widths.least_ = params.number("min-width");
    widths.width_ = ranged ? 1 : params.number("width");
    const double usualMost = ranged ? std::floor(capacity / 4) : std::max(capacity, std::ceil(widths.width_));
    widths.most_ = params.has("max-width") ? params.number("max-width") : std::max(usualMost, widths.least_);
    if (widths.least_ > widths.most_) return failure("min-width exceeds max-width");
    if (!ranged && (widths.width_ < widths.least_ || widths.width_ > widths.most_))
        return failure("width must lie between min-width and max-width");
    if (ranged)
        widths.family_ = word == "uniform" ? Family::uniform : word == "log-uniform" ? Family::logUniform : Family::powers;
    for (std::uint32_t power = 1; power <= widths.most_; power *= 2)
        if (power >= widths.least_) widths.powers_.push_back(power);
    if (widths.family_ == Family::powers && widths.powers_.empty())
        return failure("no power of two lies between min-width and max-width");
    return widths;
}

double JobWidths::whole(double unit) const { return std::clamp(std::round(width_ * unit), least_, most_); }

std::uint32_t JobWidths::draw(RandomStream stream) const {
    if (stream.uniform() < serial_) return 1;
    if (family_ == Family::aroundMean) return static_cast<std::uint32_t>(whole(unit_.draw(stream)));
    const double u = stream.uniform();
    if (family_ == Family::powers) {
        const auto index = static_cast<std::size_t>(u * static_cast<double>(powers_.size()));
        return static_cast<std::uint32_t>(powers_[std::min(index, powers_.size() - 1)]);
    }
    const double width =
        family_ == Family::uniform ? least_ + u * (most_ + 1 - least_) : portable(least_ * std::pow((most_ + 1) / least_, u));
    return static_cast<std::uint32_t>(std::clamp(width, least_, most_));
}

double JobWidths::meanOfParallel() const {
    if (family_ == Family::uniform) return (least_ + most_) / 2;
    double sum = 0;
    if (family_ == Family::powers) {
        for (const double power : powers_) sum += power;
        return sum / static_cast<double>(powers_.size());
    }
    if (family_ == Family::aroundMean) {
        unit_.forEachOnGrid([&](double unit, double probability) { sum += whole(unit) * probability; });
        return portable(sum);
    }
    for (auto width = static_cast<std::uint32_t>(least_); width <= most_; ++width) sum += width * std::log1p(1.0 / width);
    return portable(sum / std::log((most_ + 1) / least_));
}

double JobWidths::mean() const { return serial_ + (1 - serial_) * meanOfParallel(); }

JobRunTimes::JobRunTimes(UnitDistribution unit, double longest) : unit_(unit), longest_(longest) {
    if (longest != kNoLongest) unit.forEachOnGrid([this](double value, double chance) { grid_.emplace_back(value, chance); });
}

Result<JobRunTimes> JobRunTimes::of(const Params& params) {
    const std::string& word = params.text("times");
    const double shape = params.has("shape") ? params.number("shape") : 0;
    if (shape > 0 && word != "weibull" && word != "pareto") return failure("shape belongs to times=weibull and times=pareto");
    if (shape > 0 && shape <= 1 && word == "pareto") return failure("a Pareto distribution has a mean only with a shape above 1");
    const double longest = params.has("longest") ? params.number("longest") : kNoLongest;
    if (longest == 0) return failure("longest must be above 0");
    return JobRunTimes(UnitDistribution(word, params.number("spread"), shape), longest);
}

// Whole nanoseconds, so that an exact estimate is the very time that the simulation gives the job.
double JobRunTimes::draw(RandomStream stream, double scale) const {
    return Time::fromSeconds(std::max(std::min(scale * unit_.draw(stream), longest_), 1e-9)).seconds();
}

double JobRunTimes::mean(double scale) const {
    if (grid_.empty()) return scale;
    double sum = 0;
    for (const auto& [value, probability] : grid_) sum += std::min(scale * value, longest_) * probability;
    return portable(sum);
}

Result<double> JobRunTimes::scaleFor(double wantedMean) const {
    if (grid_.empty()) return wantedMean;
    constexpr double kMaxStretch = 1000;
    if (mean(kMaxStretch * wantedMean) < wantedMean * (1 - 1e-6))
        return failure("that load needs jobs of %1 on average, which longest does not allow",
                       {formatQuantity(wantedMean, Dimension::time)});
    return whereRisingMeets([this](double scale) { return mean(scale); }, wantedMean, wantedMean, kMaxStretch * wantedMean);
}

std::vector<std::string> JobEstimates::words() { return {"exact", "rounded", "too-long", "too-long-rounded", "scaled", "none"}; }

JobEstimates::JobEstimates(const std::string& word, double factor, double longest) : factor_(factor), longest_(longest) {
    const std::vector<std::string> known = words();
    habit_ = static_cast<EstimateStyle>(ranges::find(known, word) - known.begin());
}

double JobEstimates::draw(RandomStream stream, double runTime) const {
    if (habit_ == EstimateStyle::none) return 0;
    double estimate = habit_ == EstimateStyle::scaled ? runTime * factor_ : runTime;
    if (habit_ == EstimateStyle::tooLong || habit_ == EstimateStyle::tooLongRounded) estimate *= stream.uniform(1, factor_);
    if (habit_ == EstimateStyle::rounded || habit_ == EstimateStyle::tooLongRounded) estimate = roundedAsUsersDo(estimate);
    return std::max(runTime, std::min(estimate, longest_));
}

Result<JobQueues> JobQueues::of(const std::string& text) {
    JobQueues queues;
    queues.byChance_ = text.find('%') != std::string::npos;
    for (std::string_view rest = trim(text); !rest.empty();) {
        const std::string_view entry = rest.substr(0, rest.find(';'));
        rest = trim(rest.substr(std::min(rest.size(), entry.size() + 1)));
        const std::size_t colon = entry.find(':');
        const std::string name(trim(entry.substr(0, colon)));
        if (name.empty() || (colon == std::string_view::npos && !rest.empty()))
            return failure("queues are written as short:1h;long or as batch:90%;debug:10%");
        queues.names_.push_back(name);
        if (colon == std::string_view::npos) break;
        const Result<double> value =
            parseQuantity(entry.substr(colon + 1), queues.byChance_ ? Dimension::number : Dimension::time);
        if (!value) return failure("queue '%1': %2", {name, value.error().cause});
        const double last = queues.bounds_.empty() ? 0 : queues.bounds_.back();
        if (!queues.byChance_ && *value <= last) return failure("queue '%1': the limits of the queues must rise", {name});
        queues.bounds_.push_back(queues.byChance_ ? last + *value : *value);
    }
    if (queues.byChance_ && !queues.bounds_.empty()) {
        const double sum = queues.bounds_.back();
        if (sum > 1 + 1e-9 || (queues.bounds_.size() == queues.names_.size() && sum < 1 - 1e-9))
            return failure("the shares of the queues add up to %1 %, not to 100 %", {formatNumber(100 * sum)});
    }
    return queues;
}

std::string JobQueues::draw(RandomStream stream, double askedFor) const {
    if (names_.empty()) return {};
    const auto index = ranges::lower_bound(bounds_, byChance_ ? stream.uniform() : askedFor) - bounds_.begin();
    return names_[std::min(static_cast<std::size_t>(index), names_.size() - 1)];
}

JobUsers::JobUsers(std::size_t users, double skew) {
    double sum = 0;
    for (std::size_t k = 1; k <= users; ++k) summed_.push_back(sum += portable(std::pow(static_cast<double>(k), -skew)));
}

std::string JobUsers::draw(RandomStream stream) const {
    if (summed_.empty()) return {};
    return "user" + std::to_string(ranges::lower_bound(summed_, stream.uniform() * summed_.back()) - summed_.begin() + 1);
}

}  // namespace loom

// The phi accrual failure detector (Hayashibara, Défago, Yared, Katayama 2004) as in Akka's PhiAccrualFailureDetector.scala.
#pragma once

#include <cstddef>
#include <deque>

#include "core/base/spec.h"

namespace loom::membership {

// Times in s.
struct AccrualSettings {
    double interval = 0;   // the heartbeat interval, which is also the estimate before any heartbeat has come
    double threshold = 0;  // the value of phi at which a member is suspected
    double pause = 0;      // acceptable pause, which is added to the mean interval
    double deviation = 0;  // minimum standard deviation
    std::size_t window = 0;
    double deviations = 0;  // standard deviations above the mean at which phi reaches the threshold

    explicit AccrualSettings(const Params& params);
};

// The latest times between two heartbeats of one member. Refers to the settings, which must outlive it.
class ArrivalWindow {
public:
    // Begins with two guesses, a quarter below and above the interval.
    explicit ArrivalWindow(const AccrualSettings& settings);

    void add(double gap);
    [[nodiscard]] double mean() const { return sum_ / static_cast<double>(gaps_.size()); }
    [[nodiscard]] double variance() const;
    [[nodiscard]] double phi(double silence) const;
    // The silence at which phi reaches the threshold.
    [[nodiscard]] double patience() const;

private:
    [[nodiscard]] double deviation() const;

    const AccrualSettings* settings_;
    std::deque<double> gaps_;
    double sum_ = 0, squares_ = 0;
};

}  // namespace loom::membership

#include "core/features/programs/protocols/membership/accrual.h"

#include <algorithm>
#include <cmath>

#include "core/model/laws/protocols.h"

namespace loom::membership {

AccrualSettings::AccrualSettings(const Params& params)
    : interval(params.number("interval")),
      threshold(params.number("threshold")),
      pause(params.number("pause")),
      deviation(params.number("deviation")),
      window(static_cast<std::size_t>(params.integer("window"))),
      deviations(laws::phiLogisticTime(threshold, 0, 1)) {}

ArrivalWindow::ArrivalWindow(const AccrualSettings& settings) : settings_(&settings) {
    add(0.75 * settings.interval);
    add(1.25 * settings.interval);
}

void ArrivalWindow::add(double gap) {
    if (gaps_.size() == settings_->window) {
        sum_ -= gaps_.front();
        squares_ -= gaps_.front() * gaps_.front();
        gaps_.pop_front();
    }
    gaps_.push_back(gap);
    sum_ += gap;
    squares_ += gap * gap;
}

double ArrivalWindow::variance() const { return std::max(0.0, squares_ / static_cast<double>(gaps_.size()) - mean() * mean()); }

double ArrivalWindow::deviation() const { return std::max(std::sqrt(variance()), settings_->deviation); }

double ArrivalWindow::phi(double silence) const { return laws::phiLogistic(silence, mean() + settings_->pause, deviation()); }

double ArrivalWindow::patience() const { return mean() + settings_->pause + settings_->deviations * deviation(); }

}  // namespace loom::membership

// The metrics of a run's devices.
#include <functional>
#include <optional>

#include "core/results/measures/measures.h"
#include "core/results/trace/metrics/device_usage.h"

namespace loom {

namespace {

template <auto figure>
std::optional<double> ofAllDevices(const RunMeasures& of) {
    return of.devices() != nullptr ? std::optional(std::invoke(figure, of.devices()->all)) : std::nullopt;
}

std::optional<double> readDeviceWait(const RunMeasures& of) {
    return of.devices() != nullptr ? std::optional(of.devices()->waiting) : std::nullopt;
}

constexpr MeasureDef deviceMeasure(const char* name, MeasureUnit unit, const char* description, decltype(MeasureDef::read) read) {
    return {name, Text(), unit, description, read, MeasureListing::always, Text("the recorded phases of tasks on devices")};
}

constexpr MeasureDef kDeviceMeasures[] = {
    deviceMeasure("deviceAttempts", MeasureUnit::count, "attempts that ran on a device", ofAllDevices<&DeviceTimes::attempts>),
    deviceMeasure("deviceSetups", MeasureUnit::count, "times a device was set up", ofAllDevices<&DeviceTimes::setups>),
    deviceMeasure("deviceBusySeconds", MeasureUnit::seconds, "time devices ran kernels", ofAllDevices<&DeviceTimes::busy>),
    deviceMeasure("deviceSetupSeconds", MeasureUnit::seconds, "time devices were being set up",
                  ofAllDevices<&DeviceTimes::setup>),
    deviceMeasure("deviceCopySeconds", MeasureUnit::seconds, "time of copies to and from devices",
                  ofAllDevices<&DeviceTimes::copy>),
    deviceMeasure("deviceIdleSeconds", MeasureUnit::seconds, "time devices had no task", ofAllDevices<&DeviceTimes::idle>),
    deviceMeasure("deviceWaitSeconds", MeasureUnit::seconds, "time running attempts waited for a device", readDeviceWait),
    deviceMeasure("deviceUtilisation", MeasureUnit::share, "share of the devices' time in kernels",
                  ofAllDevices<&DeviceTimes::utilisation>),
};

}  // namespace

std::span<const MeasureDef> deviceMeasures() { return kDeviceMeasures; }

}  // namespace loom

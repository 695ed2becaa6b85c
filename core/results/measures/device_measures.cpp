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

constexpr MeasureDef deviceMeasure(const char* name, MeasureUnit unit, Better better, const char* description,
                                   decltype(MeasureDef::read) read) {
    return {
        name, Text(), unit, better, description, read, MeasureListing::always, Text("the recorded phases of tasks on devices")};
}

constexpr MeasureDef kDeviceMeasures[] = {
    deviceMeasure("deviceAttempts", MeasureUnit::count, Better::neither, "attempts that ran on a device",
                  ofAllDevices<&DeviceTimes::attempts>),
    deviceMeasure("deviceSetups", MeasureUnit::count, Better::less, "times a device was set up",
                  ofAllDevices<&DeviceTimes::setups>),
    deviceMeasure("deviceBusySeconds", MeasureUnit::seconds, Better::neither, "time devices ran kernels",
                  ofAllDevices<&DeviceTimes::busy>),
    deviceMeasure("deviceSetupSeconds", MeasureUnit::seconds, Better::less, "time devices were being set up",
                  ofAllDevices<&DeviceTimes::setup>),
    deviceMeasure("deviceCopySeconds", MeasureUnit::seconds, Better::less, "time of copies to and from devices",
                  ofAllDevices<&DeviceTimes::copy>),
    deviceMeasure("deviceIdleSeconds", MeasureUnit::seconds, Better::less, "time devices had no task",
                  ofAllDevices<&DeviceTimes::idle>),
    deviceMeasure("deviceWaitSeconds", MeasureUnit::seconds, Better::less, "time running attempts waited for a device",
                  readDeviceWait),
    deviceMeasure("deviceUtilisation", MeasureUnit::share, Better::more, "share of the devices' time in kernels",
                  ofAllDevices<&DeviceTimes::utilisation>),
};

}  // namespace

std::span<const MeasureDef> deviceMeasures() { return kDeviceMeasures; }

}  // namespace loom

#include "core/features/edge/edge_measures.h"

#include <iterator>
#include <optional>

#include "core/base/statistics.h"

namespace loom {

namespace {

std::span<const double> requestTimesOf(const RunMeasures& of) {
    return measuredEdge(of) != nullptr ? measuredEdge(of)->requestTimes : std::span<const double>();
}

std::span<const DeviceSummary> meteredDevicesOf(const RunMeasures& of) {
    return measuredEdge(of) != nullptr ? measuredEdge(of)->devices : std::span<const DeviceSummary>();
}

std::optional<double> readMeanRequestTime(const RunMeasures& of) {
    return requestTimesOf(of).empty() ? std::nullopt : std::optional(mean(requestTimesOf(of)));
}

std::optional<double> readP99RequestTime(const RunMeasures& of) {
    return requestTimesOf(of).empty() ? std::nullopt : std::optional(nearestRankQuantile(requestTimesOf(of), 0.99));
}

std::optional<double> readOffloadedShare(const RunMeasures& of) {
    if (measuredEdge(of) == nullptr) return std::nullopt;
    double tasks = 0;
    for (const std::size_t count : measuredEdge(of)->tasksByTier) tasks += static_cast<double>(count);
    return tasks > 0 ? std::optional(static_cast<double>(measuredEdge(of)->offloaded) / tasks) : std::nullopt;
}

std::optional<double> perAnsweredRequest(const RunMeasures& of, std::optional<double> total) {
    const std::size_t answered = requestTimesOf(of).size();
    return total && answered > 0 ? std::optional(*total / static_cast<double>(answered)) : std::nullopt;
}

std::optional<double> readCostPerRequest(const RunMeasures& of) {
    return measuredEdge(of) != nullptr && of.bill() != nullptr ? perAnsweredRequest(of, of.bill()->cost) : std::nullopt;
}

std::optional<double> sumOverDevices(const RunMeasures& of, double (*value)(const DeviceSummary&)) {
    std::optional<double> sum;
    for (const DeviceSummary& device : meteredDevicesOf(of)) sum = sum.value_or(0) + value(device);
    return sum;
}

std::optional<double> readDeviceEnergy(const RunMeasures& of) {
    return sumOverDevices(of, [](const DeviceSummary& device) { return device.used.total(); });
}

std::optional<double> readEnergyPerRequest(const RunMeasures& of) { return perAnsweredRequest(of, readDeviceEnergy(of)); }

std::optional<double> readEmptyBatteries(const RunMeasures& of) {
    return sumOverDevices(of, [](const DeviceSummary& device) { return device.gone == Reason::batteryEmpty ? 1.0 : 0.0; });
}

std::optional<double> readHandovers(const RunMeasures& of) {
    return sumOverDevices(of, [](const DeviceSummary& device) { return static_cast<double>(device.handovers); });
}

std::optional<double> readBatteryLife(const RunMeasures& of) {
    std::optional<double> shortest;
    for (const DeviceSummary& device : meteredDevicesOf(of))
        if (device.life && (!shortest || device.life < shortest)) shortest = device.life;
    return shortest;
}

constexpr Text kNeedsAnsweredRequest("the records of an answered request of a device, as the workload 'requests' makes them");
constexpr Text kNeedsEdgeDevices("the key 'edgeDevices' and the records of tasks and transfers");

constexpr MeasureDef kEdgeMeasures[] = {
    {"meanRequestTime", Text(), MeasureUnit::seconds, Better::less, "from a device's request to its result, mean",
     readMeanRequestTime, MeasureListing::always, kNeedsAnsweredRequest},
    {"p99RequestTime", Text(), MeasureUnit::seconds, Better::less, "from a device's request to its result, 99th percentile",
     readP99RequestTime, MeasureListing::always, kNeedsAnsweredRequest},
    {"offloadedShare", Text(), MeasureUnit::share, Better::neither, "of the tasks that may leave their device, those that did",
     readOffloadedShare, MeasureListing::always, kNeedsAnsweredRequest},
    {"costPerRequest", Text(), MeasureUnit::money, Better::less, "cost / answered requests", readCostPerRequest,
     MeasureListing::always, Text("prices, all records and an answered request of a device"), withAllRecords},
    {"edgeDeviceEnergy", Text(), MeasureUnit::joules, Better::less, "energy that the edge devices used", readDeviceEnergy,
     MeasureListing::always, kNeedsEdgeDevices, withAllRecords},
    {"energyPerRequest", Text(), MeasureUnit::joules, Better::less, "edgeDeviceEnergy / answered requests", readEnergyPerRequest,
     MeasureListing::always, Text("the key 'edgeDevices', all records and an answered request of a device"), withAllRecords},
    {"batteryLife", Text(), MeasureUnit::seconds, Better::more,
     "time until the first battery is empty, at the mean power of this run", readBatteryLife, MeasureListing::always,
     Text("'wattHours' in the key 'edgeDevices' and the records of tasks and transfers"), withAllRecords},
    {"emptyBatteries", Text(), MeasureUnit::count, Better::less, "devices whose battery ran out", readEmptyBatteries,
     MeasureListing::always, kNeedsEdgeDevices, withAllRecords},
    {"handovers", Text(), MeasureUnit::count, Better::less, "times a device moved to another site", readHandovers,
     MeasureListing::always, kNeedsEdgeDevices, withAllRecords},
};

}  // namespace

const EdgeSummary* measuredEdge(const RunMeasures& measures) {
    return measures.cached<EdgeSummary>([](const Run& run) -> std::optional<EdgeSummary> {
        if (run.detail == RecordDetail::none || !isEdgeScenario(*run.scenario)) return std::nullopt;
        return edgeSummaryOf(run);
    });
}

void addEdgeMetrics(Listing<MeasureDef>& metrics) {
    metrics.add("deviceUtilisation", {std::begin(kEdgeMeasures), std::end(kEdgeMeasures)});
}

}  // namespace loom

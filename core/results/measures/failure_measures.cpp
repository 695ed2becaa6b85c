// The rows of the table of metrics that say what broke: availability, and how often and how long nodes were down.
#include <functional>
#include <optional>

#include "core/results/faults/availability.h"
#include "core/results/measures/measures.h"

namespace loom {

namespace {

template <auto member>
std::optional<double> ofAvailability(const RunMeasures& of) {
    if (!keeps(of.run().detail, RecordKind::nodeDown)) return std::nullopt;
    return std::invoke(member, availabilityOf(*of.run().scenario, *of.run().trace));
}

template <RecordKind kind>
std::optional<double> countOfFaults(const RunMeasures& of) {
    if (!keeps(of.run().detail, kind)) return std::nullopt;
    const Trace& trace = *of.run().trace;
    double found = 0;
    for (std::size_t i = 0, count = trace.size(); i < count; ++i) found += trace[i].kind == kind ? 1 : 0;
    return found;
}

constexpr Text kNeedsFaultRecords("the records of nodes");
constexpr Text kNeedsNodeFailure("the records of a node that failed");

constexpr MeasureDef kFailureMeasures[] = {
    {"availability", Text(), MeasureUnit::share, Better::more, "share of the run in which a node had not failed, mean over nodes",
     ofAvailability<&Availability::node>, MeasureListing::onRequest, kNeedsFaultRecords},
    {"seriesAvailability", Text(), MeasureUnit::share, Better::more, "share of the run in which all nodes were up",
     ofAvailability<&Availability::series>, MeasureListing::onRequest, kNeedsFaultRecords},
    {"parallelAvailability", Text(), MeasureUnit::share, Better::more, "share of the run in which at least one node was up",
     ofAvailability<&Availability::parallel>, MeasureListing::onRequest, kNeedsFaultRecords},
    {"serviceAvailability", Text(), MeasureUnit::share, Better::more,
     "share of the run in which failures.need nodes, or more than half, were up", ofAvailability<&Availability::service>,
     MeasureListing::onRequest, kNeedsFaultRecords},
    {"mtbf", Text(), MeasureUnit::seconds, Better::more, "time that a node was up, for each failure",
     ofAvailability<&Availability::meanTimeBetweenFailures>, MeasureListing::onRequest, kNeedsNodeFailure},
    {"clusterMtbf", Text(), MeasureUnit::seconds, Better::more, "time from one failure of any node or rack to the next",
     ofAvailability<&Availability::meanTimeBetweenStops>, MeasureListing::onRequest, kNeedsNodeFailure},
    {"mttr", Text(), MeasureUnit::seconds, Better::less, "time that a node was down, for each repair",
     ofAvailability<&Availability::meanTimeToRepair>, MeasureListing::onRequest, Text("the records of a node that was repaired")},
    {"pauses", Text(), MeasureUnit::count, Better::less, "times a node stood still", countOfFaults<RecordKind::nodePaused>,
     MeasureListing::onRequest, kNeedsFaultRecords},
    {"diskFailures", Text(), MeasureUnit::count, Better::less, "times a disk failed", countOfFaults<RecordKind::diskDown>,
     MeasureListing::onRequest, kNeedsFaultRecords},
    {"corruptResults", Text(), MeasureUnit::count, Better::less, "attempts that computed something wrong, noticed or not",
     countOfFaults<RecordKind::resultCorrupted>, MeasureListing::onRequest, Text("the records of tasks")},
};

}  // namespace

std::span<const MeasureDef> failureMeasures() { return kFailureMeasures; }

}  // namespace loom

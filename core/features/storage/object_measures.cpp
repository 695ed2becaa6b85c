// The metrics of a run's object store.
#include <functional>
#include <iterator>
#include <optional>

#include "core/features/storage/storage_layout.h"
#include "core/features/storage/storage_measures.h"

namespace loom {

namespace {

template <auto figure>
std::optional<double> ofObjectStore(const RunMeasures& of) {
    if (measuredStorage(of) == nullptr || !of.run().scenario->part<StorageLayout>()->objectStore) return std::nullopt;
    return static_cast<double>(std::invoke(figure, measuredStorage(of)->objects));
}

template <auto figure>
constexpr MeasureDef objectMeasure(const char* name, MeasureUnit unit, Better better, const char* description) {
    return {name,
            Text(),
            unit,
            better,
            description,
            ofObjectStore<figure>,
            MeasureListing::always,
            Text("an object store (the key 'storage') and the records of tasks")};
}

constexpr MeasureDef kObjectMeasures[] = {
    objectMeasure<&ObjectTraffic::gets>("objectGets", MeasureUnit::count, Better::neither,
                                        "requests that read from the object store"),
    objectMeasure<&ObjectTraffic::puts>("objectPuts", MeasureUnit::count, Better::neither,
                                        "requests that write to the object store"),
    objectMeasure<&ObjectTraffic::throttled>("objectsThrottled", MeasureUnit::count, Better::less,
                                             "reads and writes that waited for the object store's limit of requests"),
    objectMeasure<&ObjectTraffic::storedBytes>("objectBytes", MeasureUnit::bytes, Better::less,
                                               "data in the object store, at the end"),
    objectMeasure<&ObjectTraffic::hitRate>("cacheHitRate", MeasureUnit::share, Better::more,
                                           "of the files that nodes read, those from their own cache"),
    objectMeasure<&ObjectTraffic::hitBytes>("cacheHitBytes", MeasureUnit::bytes, Better::more,
                                            "data that nodes read from their own cache"),
    objectMeasure<&ObjectTraffic::evictions>("cacheEvictions", MeasureUnit::count, Better::less,
                                             "files that left a cache to free space"),
};

}  // namespace

void addObjectMetrics(Listing<MeasureDef>& metrics) {
    metrics.add("lastWrite", {std::begin(kObjectMeasures), std::end(kObjectMeasures)});
}

}  // namespace loom

// The data that arrives at another node, as the bill counts it.
#pragma once

#include "core/base/function.h"
#include "core/base/id.h"
#include "core/base/time.h"

namespace loom {

struct Run;

struct CarriedData {
    Time time;
    NodeId from, to;
    DataId data;  // none() for the flows of systems and stores
    double bytes = 0;
    double cost = 0;  // what it adds to the bill
};
using CarriedDataListener = Function<void(const CarriedData&)>;

// In the order of time, with or without prices. A run without the records of transfers has none.
void forEachCarriedData(const Run& run, const CarriedDataListener& listener);

}  // namespace loom

// What an object store adds to the bill.
#pragma once

#include <memory>

#include "core/results/bill/data_charges.h"

namespace loom {

// Null without an object store. Both arguments must outlive the meter.
std::unique_ptr<RecordSink> makeObjectMeter(const Scenario& scenario, DataCharges& charges);

}  // namespace loom

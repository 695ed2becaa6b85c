// The differences between two scenarios, in the window's language.
#pragma once

#include <QStringList>

#include "core/scenario/scenario.h"

namespace loom {

// What differs in the inputs, faults aside: "heft instead of fifo".
QStringList differencePhrases(const Scenario& scenario, const Scenario& other);

}  // namespace loom

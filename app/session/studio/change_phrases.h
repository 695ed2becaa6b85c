// Names the inputs in which a run differs from its baseline, apart from failures.
#pragma once

#include <QStringList>

#include "app/session/workspace/run_list.h"

namespace loom {

// Phrases such as "5 nodes instead of 4". `listedBaseline` may be null.
QStringList changePhrases(const RunEntry& entry, const Run& baseline, const RunEntry* listedBaseline);

}  // namespace loom

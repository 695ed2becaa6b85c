// Tables of people and of labels, for the readers of platforms and workbooks.
#pragma once

#include <vector>

#include "core/extension/rows.h"
#include "core/scenario/resolve/resolve_platform.h"

namespace loom {

void addCrowdPlatformFormats(Listing<PlatformFormat>& list);
void addCrowdTables(std::vector<TableKind>& kinds);

}  // namespace loom

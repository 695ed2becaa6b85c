// The rows of the formats that are written for other programs.
#pragma once

#include <vector>

#include "core/files/export/exporter.h"

namespace loom {

std::vector<Exporter> foreignExporters();

}  // namespace loom

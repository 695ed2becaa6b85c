// The figure of a sweep or a comparison, for one column of a paper.
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.h"

namespace loom::cli {

// Writes it as SVG. `json` has the key "tests" of curvesSection(), so that a kept result can be drawn without its runs.
Status writeCurveFigure(std::string_view json, const std::string& path);

}  // namespace loom::cli

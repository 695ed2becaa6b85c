#include "core/model/process/script_declaration.h"

#include <algorithm>

namespace loom {

std::string ScriptMetric::title() const {
    std::string spaced = name;
    std::ranges::replace(spaced, '_', ' ');
    return spaced;
}

}  // namespace loom

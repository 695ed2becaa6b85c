#include <nlohmann/json.hpp>

#include "core/scenario/recovery_file.h"
#include "core/scenario/scenario_parts.h"

namespace loom {

void putTerms(Json& task, const TaskTerms& terms) {
    if (terms.parts != 1) task["parts"] = terms.parts;
    if (terms.partsPerNode != 1) task["partsPerNode"] = terms.partsPerNode;
    if (terms.wholeNodes) task["wholeNodes"] = true;
    if (!terms.on.empty()) task["on"] = terms.on;
    if (!terms.near.empty()) task["near"] = terms.near;
    if (!terms.apart.empty()) task["apart"] = terms.apart;
    if (!terms.together.empty()) task["together"] = terms.together;
    if (terms.save.isOn()) task["save"] = savePointsJson(terms.save);
}

}  // namespace loom

#include <nlohmann/json.hpp>

#include "core/scenario/scenario_parts.h"

namespace loom {

void putTerms(Json& task, const TaskTerms& terms) {
    if (terms.parts != 1) task["parts"] = terms.parts;
    if (terms.wholeNodes) task["wholeNodes"] = true;
    if (!terms.on.empty()) task["on"] = terms.on;
    if (!terms.near.empty()) task["near"] = terms.near;
    if (!terms.apart.empty()) task["apart"] = terms.apart;
    if (!terms.together.empty()) task["together"] = terms.together;
    if (terms.save.every == 0) return;
    Json& save = task["save"] = Json::object();
    save["every"] = quantityJson(terms.save.every, Dimension::time);
    putQuantity(save, "cost", terms.save.cost, 0, Dimension::time);
    putQuantity(save, "bytes", terms.save.bytes, 0, Dimension::bytes);
    if (!terms.save.to.empty()) save["to"] = terms.save.to;
}

}  // namespace loom

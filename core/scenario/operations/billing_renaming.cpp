#include "core/scenario/operations/billing_renaming.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "core/io/fields/field_renamer.h"
#include "core/scenario/json_document.h"
#include "core/scenario/scenario_fields.h"

namespace loom {

void renameInBilling(Billing& billing, const NameChange& change) {
    for (const auto& [key, source] : {std::pair("prices", &billing.prices), {"power", &billing.power}}) {
        const Result<Json> before = parseJson(source->json);
        if (!before || !before->is_object()) continue;
        Json sheet = *before;
        renameInJson(sheet, scenarioOutline(), scenarioOutline().find("", key)->definitions.front(), change);
        if (sheet != *before) source->json = sheet.dump(-1, ' ', false, Json::error_handler_t::replace);
    }
}

}  // namespace loom

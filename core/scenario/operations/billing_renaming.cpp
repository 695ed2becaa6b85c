#include "core/scenario/operations/billing_renaming.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "core/base/function.h"
#include "core/scenario/json_document.h"

namespace loom {

namespace {

using SheetRenaming = Function<bool(std::string&)>;

// Renames within a word or a list of words. Returns false if none is left.
bool renameSheetWords(Json& words, const SheetRenaming& follow) {
    if (words.is_string()) return follow(words.get_ref<std::string&>());
    if (!words.is_array() || words.empty()) return true;
    Json kept = Json::array();
    for (Json& word : words)
        if (!word.is_string() || follow(word.get_ref<std::string&>())) kept.push_back(std::move(word));
    words = std::move(kept);
    return !words.empty();
}

bool renameSheetRow(Json& row, const SheetRenaming& follow) {
    bool stays = true;
    for (const char* key : {"on", "from", "to"})
        if (row.contains(key)) stays = renameSheetWords(row[key], follow) && stays;
    return stays;
}

void renameInSheet(SheetSource& source, const SheetRenaming& follow) {
    const Result<Json> before = parseJson(source.json);
    if (!before) return;
    Json sheet = *before;
    for (const char* list : {"nodes", "traffic"}) {
        if (!sheet.contains(list) || !sheet[list].is_array()) continue;
        Json kept = Json::array();
        for (Json& row : sheet[list])
            if (renameSheetRow(row, follow)) kept.push_back(std::move(row));
        sheet[list] = std::move(kept);
    }
    if (sheet != *before) source.json = sheet.dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace

void renameInBilling(Billing& billing, const SheetRenaming& follow) {
    for (SheetSource* source : {&billing.prices, &billing.power})
        if (!source->json.empty()) renameInSheet(*source, follow);
}

}  // namespace loom

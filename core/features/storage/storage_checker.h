// Joins the rules of a store to the checker, and tells that which data the store has.
#pragma once

namespace loom {

struct AddedRules;

void addStorageRules(AddedRules& rules);

}  // namespace loom

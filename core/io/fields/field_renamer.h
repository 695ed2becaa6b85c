// The visitor that changes names in the values whose declarations say what they name.
#pragma once

#include "core/io/fields/outline.h"
#include "core/io/text/renaming.h"

namespace loom {

struct NameChange {
    // Changes a value of that kind. Returns false if all that it named has been deleted.
    FunctionRef<bool(Referent, std::string&)> follow;
    Renaming tasks = {};  // those that are renamed, for the patterns that select them
};

// Fails if a declaration refuses the change, which has been made nevertheless.
Status renameInFields(DescribeFields describe, const NameChange& change);

// The same for an object of that definition that is kept as JSON. Returns false if it is to be dropped. A deleted name under
// IfDeleted::keep stays even beside others, because its position may matter.
bool renameInJson(Json& object, const FormatOutline& outline, std::string_view definition, const NameChange& change);

}  // namespace loom

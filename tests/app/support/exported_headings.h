// The first line of a table's export.
#pragma once

#include "app/models/table_text.h"

namespace loom::test {

// Separated by semicolons.
inline QString exportedHeadings(QAbstractItemModel* model) { return ModelReader(model).snapshot().columns.join(';'); }

}  // namespace loom::test

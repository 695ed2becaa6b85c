// A Study of the library for the package.
#pragma once

#include "app/python/columns.h"
#include "core/include/clusterloom/study.h"

namespace clusterloom::python {

// A study's JSON, its warnings, the columns of its tables by name, "rows" among them, and its tests as JSON and LaTeX.
inline py::tuple partsOf(Study&& study) {
    py::dict tables;
    tables["rows"] = columnsOf(std::move(study.rows));
    for (auto& [name, table] : study.tables) tables[strOf(name)] = columnsOf(std::move(table));
    return py::make_tuple(strOf(study.json), listOfTexts(study.warnings), tables, strOf(study.tests), strOf(study.latex));
}

}  // namespace clusterloom::python

// Tables of a run as CSV files (RFC 4180): CRLF line ends, a header with units, numbers as in the C locale.
#pragma once

#include <string>
#include <vector>

#include "core/base/progress.h"
#include "core/base/result.h"
#include "core/files/runfile/run_tables.h"

namespace loom {

// The table's columns as it is handed on. Tasks that have release times or job facts also get submit, wait and width (all cores);
// others go without the facts of jobs, as programs read that table by position.
std::vector<RunColumn> exportedColumns(const Run& run, const RunTableDef& table);
Status writeExportedRows(const Run& run, const RunTableDef& table, RowSink& sink);

// The whole table; a column with a unit is headed "begin [s]", no value is an empty field, numbers read back exactly.
Result<std::string> csvTable(const Run& run, const RunTableDef& table);

// Every table as NAME.csv in `folder`, which is made if need be: all of them or none, also when cancelled. Progress counts
// tables. Errors name the file.
Status writeCsvFolder(const Run& run, const std::string& folder, Progress& progress);

}  // namespace loom

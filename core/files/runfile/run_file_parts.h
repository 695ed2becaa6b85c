// What saving and loading a run agree on beside the schema: the parts that are not records.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/io/archive/sqlite_file.h"
#include "core/results/trace/run.h"

namespace loom {

// Everything but the records, as it stands in the file. `meta` is in the order of writing, without the checksum.
struct RunParts {
    std::string scenario;  // JSON, without references to files
    std::vector<std::pair<std::string, std::string>> meta;
    Messages warnings;
    std::vector<Placement> plan;
    std::vector<SearchReport::Incumbent> incumbents;  // what else is known of the search stands in `meta`
    std::uint32_t formatOfKeys = 0;  // the oldest whose readers know the keys of `scenario`; set only for saving
};
// Sixteen hexadecimal digits over all of it: the fingerprint guards the records, this the rest.
std::string checksum(const RunParts& parts);

// Hashes of what record numbers index into: a workload or platform made again must be the one the run had.
std::string workloadHash(const TaskGraph& graph);
std::string platformHash(const Platform& platform);

// The tables for people and programs (run_tables.h). Loading does not read them.
Status writeReadableTables(SqliteFile& file, const Run& run, std::uint32_t version);

}  // namespace loom

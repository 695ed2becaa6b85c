// Other forms of Slurm's records, and other lists of nodes, as the tables that sacct and sinfo print.
#pragma once

#include <initializer_list>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/features/readers/document_tree.h"
#include "core/features/readers/table/sheet_rows.h"

namespace loom {

// Appends a line of cells between bars. Bars, quotes and line ends within a cell become blanks.
void appendSlurmRow(std::string& table, std::initializer_list<std::string_view> cells);
// The text of a value in Slurm's JSON, whose form differs between releases: a text, a list of texts (joined by commas), or a
// number as {"set", "infinite", "number"}.
std::string slurmJsonText(TreeValue value);

// Finds the heading in any of sacct's layouts. A layout that SheetRows cannot read is converted into `table`, line by line.
std::optional<SheetRows> findSacctHeading(std::string_view text, std::string& table);
// The file that JobCompType=jobcomp/filetxt writes.
bool isJobCompletionLog(std::string_view content);
std::string jobCompletionLogAsTable(std::string_view content);
bool isSacctJson(std::string_view content);
Result<std::string> sacctJsonAsTable(std::string_view content, const ImportLimits& limits);
// Whether the text is what "sacct -P --noheader" prints, and the heading if the order of its columns is a known one.
bool isSacctWithoutHeading(std::string_view content);
std::string_view knownSacctHeading(std::string_view content);

inline constexpr std::string_view kNodeTableHeading = "NODELIST|PARTITION|CPUS|MEMORY|GRES|FEATURES|STATE";
struct NodeTable {
    std::string text = std::string(kNodeTableHeading) + "\n";
    Messages warnings = {};
};
struct NodeListFormat {
    std::string_view name, system;
    bool (*recognises)(std::string_view beginning);
    Result<NodeTable> (*read)(std::string_view content);
};
// slurm.conf, Slurm's JSON, Kubernetes' nodes or Alibaba's list of them; null if the content is none of these.
const NodeListFormat* nodeListFormatOf(std::string_view content);

bool isSlurmConf(std::string_view content);
Result<NodeTable> slurmConfAsTable(std::string_view content);
// The settings of a line of slurm.conf, with their defaults. The keys are in lower case.
using SlurmSettings = std::map<std::string, std::string>;
struct SlurmPolicy {
    std::vector<SlurmSettings> partitions;
    SlurmSettings general;  // the first setting of each other line
};
Result<SlurmPolicy> slurmConfPolicy(std::string_view content);

}  // namespace loom

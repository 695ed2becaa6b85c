// Other forms of Slurm's records, and other lists of nodes, as the tables that sacct and sinfo print.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/features/jobs/import/document_tree.h"

namespace loom {

// Appends a line of cells between bars. Bars, quotes and line ends within a cell become blanks.
void appendSlurmRow(std::string& table, std::initializer_list<std::string_view> cells);
// The text of a value in Slurm's JSON, whose form differs between releases: a text, a list of texts (joined by commas), or a
// number as {"set", "infinite", "number"}.
std::string slurmJsonText(TreeValue value);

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

}  // namespace loom

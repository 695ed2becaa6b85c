// DOT's grammar: a file becomes nodes, edges and their sizes.
#pragma once

#include <cstdint>
#include <limits>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/import/importer.h"
#include "core/features/readers/table/text_table.h"

namespace loom {

// Of the attributes only those that mean something to a task graph.
struct DotAttributes {
    static constexpr double kAbsent = std::numeric_limits<double>::quiet_NaN();
    double size = kAbsent, weight = kAbsent;
    bool stated = false;  // something was said of the size, if only that there is none
    std::uint32_t category = TextTable::kNone;  // in DotGraph::categories
    std::uint32_t label = TextTable::kNone;     // in DotGraph::labels
    std::uint32_t outerLabel = TextTable::kNone;  // xlabel: beside the node
};

struct DotEdge {
    std::uint32_t from, to;
    double size = DotAttributes::kAbsent, weight = DotAttributes::kAbsent;
    bool stated = false;  // the size stands at the edge, not in a default
    bool statesWeight = false;  // the same for the weight
};

struct DotGraph {
    TextTable names;                   // of nodes
    std::vector<DotAttributes> nodes;  // by number in `names`
    std::vector<DotEdge> edges;        // as written
    TextTable categories;
    TextTable labels;                  // behind '<' if they are markup, else behind '"'
    std::set<std::string> scheduleKeys;  // see isScheduleKey()
    bool strict = false;               // repeated edges are one
    bool more = false;                 // another graph follows, which is not read
};

// Reads the first graph. Undirected graphs and sizes that are no numbers are refused; errors carry line:column.
Result<DotGraph> parseDot(std::string_view content, const ImportLimits& limits);
// The encoding that the graph's attribute `charset` names: a part of the content; empty when it names none.
std::string_view dotCharset(std::string_view content);
// Whether the first words, comments aside, open a graph of either kind.
bool opensDot(std::string_view content);

}  // namespace loom

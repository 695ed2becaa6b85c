// The nodes and links of a Mermaid flowchart. The syntax is that of mermaid.js.org/syntax/flowchart.html and of its flow.jison.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"

namespace loom {

struct MermaidChart {
    struct Node {
        std::string id, label = {};
        bool isStadium = false, isRectangle = false, isSubgraph = false;
        std::vector<std::uint32_t> members = {};  // of a subgraph
    };
    struct Link {
        std::uint32_t from = 0, to = 0;
        std::string_view label;
        bool hasArrow = true;
    };
    std::vector<Node> nodes;
    std::vector<Link> links;
    bool isFollowed = false;  // the page has another flowchart
};

// The statements of the first flowchart, which stands alone or in a page of Markdown or HTML. Its data() is null without one.
std::string_view mermaidStatements(std::string_view content);
// Refers to the content, which must have a flowchart.
Result<MermaidChart> parseMermaid(std::string_view content);

}  // namespace loom

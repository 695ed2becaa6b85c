#include "core/features/pregel/workload/graph_edges.h"

#include <algorithm>
#include <string>
#include <vector>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/io/text/lines.h"

namespace loom {

bool looksLikeGraphEdges(std::string_view content) {
    std::string start = lowerCase(content.substr(0, 4096));
    std::replace_if(
        start.begin(), start.end(), [](char c) { return c == ',' || c == ';' || c == '"'; }, ' ');
    Lines lines(start);
    std::vector<std::string_view> words;
    const auto has = [&](std::string_view word) { return ranges::find(words, word) != words.end(); };
    int edges = 0;
    for (std::string_view line; edges < 3 && lines.next(line);) {
        splitWords(line, words);
        if (words.empty() || words[0] == "c" || words[0].starts_with('#') || words[0].starts_with('%')) continue;
        if ((has("source") && has("target")) || (has("src") && has("dst")) || line.starts_with("p sp ")) return true;
        if (words.size() <= 3 && has("from") && has("to")) return true;
        if (words.size() < 2 || words.size() > 4 || !wholeNumber(words[0]) || !wholeNumber(words[1])) return false;
        ++edges;
    }
    return edges > 0;
}

}  // namespace loom

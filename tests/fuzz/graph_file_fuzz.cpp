// Any bytes as a file of a graph, under every name that picks a reader: an error that names a file, or a
// graph whose rows are sound. Form feeds part the text into the named file and those beside it.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/features/pregel/model/graph_file.h"
#include "core/io/text/lines.h"

namespace {

void require(bool holds) {
    if (!holds) std::abort();
}

// A count of vertices or an id in the millions is allowed, and takes seconds under the sanitizers.
bool asksForMillions(std::string_view text) {
    for (std::size_t at = 0; at < text.size();) {
        const std::size_t end = std::min(text.find_first_not_of("0123456789.eE+", at), text.size());
        const std::uint64_t number = loom::wholeNumber(text.substr(at, end - at)).value_or(0);
        if (number > 10'000 && number < 40'000'000) return true;
        at = end + 1;
    }
    return false;
}

void checkGraph(const loom::VertexGraph& graph) {
    const loom::Adjacency& out = graph.out;
    require(graph.size() > 0 && graph.numbers.size() + graph.names.size() == graph.size());
    require(out.start.back() == out.targets.size() && (out.weights.empty() || out.weights.size() == out.targets.size()));
    require(graph.values.empty() || graph.values.size() == graph.size());
    require(graph.places.empty() || graph.places.size() == graph.size());
    require(graph.find(graph.id(graph.size() - 1)) == graph.size() - 1);
    for (const double weight : out.weights) require(weight >= 0 && weight <= loom::kMaxEdgeWeight);
    for (std::uint32_t vertex = 0; vertex < graph.size(); ++vertex) {
        const auto row = out.of(vertex);
        require(std::adjacent_find(row.begin(), row.end(), std::greater_equal<>()) == row.end());
        for (const std::uint32_t target : row) {
            require(target < graph.size());
            const auto back = out.of(target);
            require(graph.directed || std::binary_search(back.begin(), back.end(), vertex));
        }
    }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view text(reinterpret_cast<const char*>(data), size);
    if (asksForMillions(text)) return 0;
    std::vector<std::string> parts(1);
    for (const char c : text) c == '\f' ? void(parts.emplace_back()) : parts.back().push_back(c);
    for (const std::string name : {"g.txt", "g.e", "g.graph", "g.adjlist"}) {
        std::map<std::string, std::string> folder{{name, parts[0]}};
        if (parts.size() > 1) folder["g.v"] = folder["g.co"] = parts[1];
        if (parts.size() > 2) folder["g.properties"] = parts[2];
        const loom::GraphFileReader read = [&](const std::string& wanted) -> loom::Result<std::string> {
            if (!folder.contains(wanted)) return loom::failure("no such file");
            return folder.at(wanted);
        };
        for (const bool weighted : {true, false}) {
            const loom::Result<loom::GraphFile> file = loom::readGraphFile(name, {.weighted = weighted}, read);
            require(file.ok() || !(file.error().file.empty() || file.error().cause.empty()));
            if (file) checkGraph(file->graph);
        }
    }
    return 0;
}

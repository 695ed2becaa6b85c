// The formats that have a vertex on each line, or a line that says how large the graph is.
#include "core/features/pregel/model/graph_formats.h"

#include <algorithm>

#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"

namespace loom {

namespace {

using GraphTokens = std::vector<std::string_view>;

// Reads the tokens of the next line that is neither blank nor a comment.
bool nextGraphTokens(Lines& lines, GraphTokens& words, std::string_view separators = " \t") {
    for (std::string_view line; lines.next(line);) {
        if (isGraphComment(trim(line))) continue;
        words.clear();
        for (std::size_t at = line.find_first_not_of(separators); at < line.size(); at = line.find_first_not_of(separators, at)) {
            words.push_back(line.substr(at, line.find_first_of(separators, at) - at));
            at += words.back().size();
        }
        if (!words.empty()) return true;
    }
    return false;
}

// A graph of the vertices 1 to n whose first line says how many edges follow.
class CountedGraph {
public:
    CountedGraph(const Lines& lines, VertexGraphDraft& draft) : lines_(lines), draft_(draft) {}

    Status open(std::string_view vertices, std::string_view edges) {
        const std::optional<std::uint64_t> n = wholeNumber(vertices);
        const std::optional<std::uint64_t> m = wholeNumber(edges);
        if (!n || *n == 0 || static_cast<double>(*n) > kMaxVertices)
            return lines_.wrong(
                vertices, Message("expected from 1 to %1 vertices, found %2", {formatNumber(kMaxVertices), shown(vertices)}));
        if (!m || static_cast<double>(*m) > kMaxGraphEdges)
            return lines_.wrong(edges,
                                Message("expected at most %1 edges, found %2", {formatNumber(kMaxGraphEdges), shown(edges)}));
        for (std::uint64_t id = 1; id <= *n; ++id) draft_.builder.vertex(static_cast<std::int64_t>(id));
        announced_ = edges;
        edges_ = *m;
        return Done{};
    }
    [[nodiscard]] bool isOpen() const { return !announced_.empty(); }

    [[nodiscard]] Result<std::uint32_t> vertex(std::string_view word) const {
        const std::optional<std::uint64_t> id = wholeNumber(word);
        if (id && *id >= 1 && *id <= draft_.builder.vertexCount()) return static_cast<std::uint32_t>(*id - 1);
        return lines_.wrong(word,
                            Message("expected a vertex from 1 to %1, found %2", {draft_.builder.vertexCount(), shown(word)}));
    }

    // The tokens are source, target and an optional weight.
    Status edge(std::span<const std::string_view> words) {
        const Result<std::uint32_t> from = vertex(words[0]);
        if (!from) return from.error();
        const Result<std::uint32_t> to = vertex(words[1]);
        if (!to) return to.error();
        return draft_.edge(lines_, *from, *to, words.size() > 2 ? words[2] : "");
    }

    [[nodiscard]] Status close(std::uint64_t entriesOfEdge = 1) const {
        if (draft_.builder.edgeCount() == edges_ * entriesOfEdge) return Done{};
        return lines_.wrong(announced_,
                            Message("%1 entries should follow, but %2 do", {edges_ * entriesOfEdge, draft_.builder.edgeCount()}));
    }

private:
    const Lines& lines_;
    VertexGraphDraft& draft_;
    std::string_view announced_;
    std::uint64_t edges_ = 0;
};

Status readVertexValue(const Lines& lines, std::uint32_t vertex, std::string_view word, VertexGraphDraft& draft) {
    const std::optional<double> value = finiteNumber(word);
    if (!value) return lines.wrong(word, Message("the value %1 is not a number", {shown(word)}));
    draft.builder.setValue(vertex, *value);
    return Done{};
}

}  // namespace

Status readVertexList(std::string_view text, VertexGraphDraft& draft) {
    Lines lines(text);
    for (GraphTokens words; nextGraphTokens(lines, words);) {
        const std::uint32_t vertex = draft.builder.vertex(words[0]);
        // Further columns may be any properties.
        if (const std::optional<double> value = words.size() > 1 ? finiteNumber(words[1]) : std::nullopt)
            draft.builder.setValue(vertex, *value);
        if (Status fits = draft.builder.fits(); !fits) return fits;
    }
    draft.listed = draft.builder.vertexCount();
    return Done{};
}

Status readAdjacencyList(std::string_view text, VertexGraphDraft& draft) {
    Lines lines(text);
    draft.listsBothEnds = true;
    for (GraphTokens words; nextGraphTokens(lines, words, " \t,:");) {
        const std::uint32_t from = draft.builder.vertex(words[0]);
        if (Status fits = draft.builder.fits(); !fits) return fits;
        for (std::size_t at = 1; at < words.size(); ++at)
            if (Status added = draft.edge(lines, from, draft.builder.vertex(words[at]), ""); !added) return added;
    }
    return Done{};
}

Status readGiraphVertices(std::string_view text, VertexGraphDraft& draft) {
    Lines lines(text);
    draft.listsBothEnds = true;
    for (GraphTokens words; nextGraphTokens(lines, words, " \t,[]\"");) {
        if (words.size() % 2 != 0) return lines.wrong(words[0], Message("expected [id,value,[[target,weight],...]]"));
        const std::uint32_t from = draft.builder.vertex(words[0]);
        if (Status fits = draft.builder.fits(); !fits) return fits;
        if (Status valued = readVertexValue(lines, from, words[1], draft); !valued) return valued;
        for (std::size_t at = 2; at < words.size(); at += 2)
            if (Status added = draft.edge(lines, from, draft.builder.vertex(words[at]), words[at + 1]); !added) return added;
    }
    return Done{};
}

// Boisvert, Pozo and Remington, NISTIR 5935, 1996. Row i, column j is an edge from i to j.
Status readMatrixMarket(std::string_view text, VertexGraphDraft& draft) {
    Lines lines(text);
    std::string_view banner;
    while (lines.next(banner) && trim(banner).empty()) continue;
    GraphTokens words;
    splitWords(banner, words);
    if (words.size() < 5 || !sameWord(words[2], "coordinate"))
        return lines.wrong(banner,
                           Message("expected \"%%MatrixMarket matrix coordinate FIELD SYMMETRY\"; a dense array is not read"));
    const std::size_t fields = sameWord(words[3], "pattern") ? 2 : 3;
    draft.directed = sameWord(words[4], "general");
    if (!nextGraphTokens(lines, words) || words.size() != 3)
        return lines.wrong(words.empty() ? banner : words[0],
                           Message("expected a line with the numbers of rows, columns and entries"));
    if (wholeNumber(words[0]) != wholeNumber(words[1]))
        return lines.wrong(words[1], Message("the matrix of a graph has as many columns as rows"));
    CountedGraph graph(lines, draft);
    if (Status opened = graph.open(words[0], words[2]); !opened) return opened;
    while (nextGraphTokens(lines, words)) {
        if (words.size() < fields) return lines.wrong(words[0], Message("expected %1 fields", {fields}));
        if (Status added = graph.edge({words.data(), fields}); !added) return added;
    }
    return graph.close();
}

Status readDimacsGraph(std::string_view text, VertexGraphDraft& draft) {
    Lines lines(text);
    CountedGraph graph(lines, draft);
    for (GraphTokens words; nextGraphTokens(lines, words);) {
        if (words[0] == "c" || words[0] == "n") continue;
        if (words[0] == "p" && words.size() == 4 && !graph.isOpen()) {
            draft.directed = words[1] == "sp" || words[1] == "max";
            draft.listsBothEnds = true;
            if (Status opened = graph.open(words[2], words[3]); !opened) return opened;
            continue;
        }
        if (!graph.isOpen() || !((words[0] == "a" && words.size() == 4) || (words[0] == "e" && words.size() >= 3)))
            return lines.wrong(words[0],
                               Message("expected \"a FROM TO WEIGHT\" or \"e FROM TO\" after one \"p sp VERTICES ARCS\""));
        if (Status added = graph.edge({words.data() + 1, words.size() - 1}); !added) return added;
    }
    return graph.close();
}

Status readDimacsPlaces(std::string_view text, VertexGraphDraft& draft) {
    Lines lines(text);
    const CountedGraph graph(lines, draft);
    for (GraphTokens words; nextGraphTokens(lines, words);) {
        if (words[0] != "v") continue;
        const std::optional<double> x = words.size() == 4 ? finiteNumber(words[2]) : std::nullopt;
        const std::optional<double> y = words.size() == 4 ? finiteNumber(words[3]) : std::nullopt;
        if (!x || !y || std::max(std::abs(*x), std::abs(*y)) > 1e18)
            return lines.wrong(words[0], Message("expected \"v VERTEX X Y\""));
        const Result<std::uint32_t> vertex = graph.vertex(words[1]);
        if (!vertex) return vertex.error();
        draft.builder.setPlace(*vertex, {static_cast<float>(*x), static_cast<float>(*y)});
    }
    return Done{};
}

// The METIS 5 manual, 4.1.1: "n m [fmt [ncon]]", then a line for every vertex, which may be blank. The digits of fmt say whether
// there are sizes, weights of vertices, and weights of edges.
Status readMetisGraph(std::string_view text, VertexGraphDraft& draft) {
    Lines lines(text);
    GraphTokens words;
    if (!nextGraphTokens(lines, words) || words.size() < 2)
        return failureAt("1:1", "a METIS graph begins with the numbers of vertices and edges");
    const std::uint64_t format = words.size() > 2 ? wholeNumber(words[2]).value_or(0) : 0;
    const std::uint64_t constraints = words.size() > 3 ? std::min<std::uint64_t>(wholeNumber(words[3]).value_or(1), 1000) : 1;
    const std::size_t skipped = format / 100 % 2 + format / 10 % 2 * constraints;
    const std::size_t step = 1 + format % 2;
    CountedGraph graph(lines, draft);
    if (Status opened = graph.open(words[0], words[1]); !opened) return opened;
    draft.directed = false;
    draft.listsBothEnds = true;
    std::uint32_t from = 0;
    for (std::string_view line; lines.next(line);) {
        if (isGraphComment(trim(line))) continue;
        splitWords(line, words);
        if (!words.empty() && from >= draft.builder.vertexCount())
            return lines.wrong(line, Message("there are more lines than vertices"));
        for (std::size_t at = skipped; at + step <= words.size(); at += step) {
            const Result<std::uint32_t> to = graph.vertex(words[at]);
            if (!to) return to.error();
            if (Status added = draft.edge(lines, from, *to, step == 2 ? words[at + 1] : ""); !added) return added;
        }
        ++from;
    }
    return graph.close(2);
}

}  // namespace loom

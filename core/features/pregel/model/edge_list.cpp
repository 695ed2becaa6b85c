// Edge lists: their separator, heading and columns are found from their first lines.
#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/features/pregel/model/graph_formats.h"
#include "core/features/readers/column_matcher.h"

namespace loom {

namespace {

constexpr std::size_t kEdgeListOpening = 30;  // lines in which a heading is looked for
constexpr std::size_t kNoEdgeColumn = std::string_view::npos;

using EdgeFields = std::vector<std::string_view>;

struct EdgeListLayout {
    char separator = ' ';           // ' ': any blanks
    const char* heading = nullptr;  // the edges follow the line that begins here
    std::size_t from = 0, to = 1, weight = kNoEdgeColumn, type = kNoEdgeColumn;
    std::size_t fields = 0;  // fields of the heading; 0: there is none
};

// NetworkX's write_edgelist ends a line with the attributes of the edge: {'weight': 0.5}.
std::size_t edgeAttributesAt(std::string_view line) {
    if (!line.ends_with('}')) return std::string_view::npos;
    return std::min(line.find("{'"), line.find("{}"));
}

std::string_view weightAmongAttributes(std::string_view attributes) {
    constexpr std::string_view kKey = "'weight':";
    const std::size_t at = attributes.find(kKey);
    if (at == std::string_view::npos) return {};
    attributes.remove_prefix(at + kKey.size());
    return trim(attributes.substr(0, attributes.find_first_of(",}")));
}

void splitEdgeLine(std::string_view line, char separator, EdgeFields& fields) {
    line = line.substr(0, edgeAttributesAt(line));
    if (separator != ' ') {
        splitFields(line, separator, fields);
        while (!fields.empty() && fields.back().empty()) fields.pop_back();
        return;
    }
    fields.clear();
    const auto blank = [&](std::size_t at) { return line[at] == ' ' || line[at] == '\t'; };
    for (std::size_t at = 0; at < line.size();) {
        if (blank(at)) {
            ++at;
            continue;
        }
        if (line[at] == '#' && fields.size() >= 2) return;
        const std::size_t quote = line[at] == '"' ? line.find('"', at + 1) : std::string_view::npos;
        std::size_t end = quote == std::string_view::npos ? at : quote + 1;
        while (end < line.size() && !blank(end)) ++end;
        fields.push_back(end - 1 == quote ? line.substr(at + 1, quote - at - 1) : line.substr(at, end - at));
        at = end;
    }
}

bool beginsWithTwoNumbers(const EdgeFields& fields) {
    return fields.size() >= 2 && finiteNumber(fields[0]) && finiteNumber(fields[1]);
}

char edgeSeparatorOf(std::string_view line) {
    EdgeFields fields;
    splitEdgeLine(line, ' ', fields);
    if (beginsWithTwoNumbers(fields)) return ' ';
    line = trim(line.substr(0, edgeAttributesAt(line)));
    for (const char separator : {'\t', ';', '|', ','})
        if (line.find(separator) != std::string_view::npos) return separator;
    return ' ';
}

std::size_t edgeColumnNamed(const EdgeFields& fields, std::string_view synonyms) {
    const ColumnDef def{.synonyms = synonyms, .endings = " id node nodeid vertex vertexid vertexnode vertexnodeid "};
    const std::vector<std::string> titles(fields.begin(), fields.end());
    return matchColumns(titles, {&def, 1}, {.punctuation = "_-:.", .unitMarks = "("}).columns.front().index;
}

std::size_t edgeWeightColumn(const EdgeFields& fields) {
    return edgeColumnNamed(fields, " weight weights w length distance cost value 权重 ");
}

// The names are those of Gephi, pandas, GraphFrames, Neo4j, SNAP and OSMnx.
std::optional<EdgeListLayout> namedEdgeColumns(std::string_view line, bool numbersFollow) {
    EdgeListLayout layout{edgeSeparatorOf(line), line.data()};
    EdgeFields fields;
    splitEdgeLine(line, layout.separator, fields);
    layout.fields = fields.size();
    layout.from = edgeColumnNamed(fields, " source src from start origin 起点 源 ");
    layout.to = edgeColumnNamed(fields, " target dst dest destination to end 终点 目标 ");
    layout.weight = edgeWeightColumn(fields);
    // Otherwise the line may be an edge.
    const bool isHeading = numbersFollow || (layout.weight != kNoEdgeColumn && layout.weight >= 2);
    if (isHeading && (layout.from == kNoEdgeColumn || layout.to == kNoEdgeColumn)) {
        layout.from = edgeColumnNamed(fields, " u node1 id1 ");
        layout.to = edgeColumnNamed(fields, " v node2 id2 ");
    }
    layout.type = edgeColumnNamed(fields, " type ");
    if (layout.from == kNoEdgeColumn || layout.to == kNoEdgeColumn) return {};
    return layout;
}

// Finds the weight column of a heading whose first two columns have any names. It has as many fields as an edge; a title may not.
std::size_t weightAfterEdgeEnds(std::string_view line, std::string_view edge) {
    EdgeFields fields;
    splitEdgeLine(edge, edgeSeparatorOf(edge), fields);
    const std::size_t count = fields.size();
    splitEdgeLine(line, edgeSeparatorOf(line), fields);
    const std::size_t column = edgeWeightColumn(fields);
    return column >= 2 && fields.size() == count ? column : kNoEdgeColumn;
}

// SNAP writes "# Undirected graph: ...", KONECT "% sym unweighted".
void readEdgeListComment(std::string_view comment, VertexGraphDraft& draft) {
    const std::string words = lowerCase(trim(comment.substr(1, 40)));
    if (words.starts_with("undirected") || words.starts_with("sym ")) draft.directed = false;
    if (words.starts_with("bip "))
        draft.warnings.push_back(Message("it is bipartite, but an id that appears in both columns is taken for one vertex"));
}

std::vector<std::string_view> edgeListOpening(std::string_view text, VertexGraphDraft& draft) {
    std::vector<std::string_view> opening;
    Lines lines(text);
    for (std::string_view line; opening.size() < kEdgeListOpening && lines.next(line);) {
        if (isGraphComment(trim(line)))
            readEdgeListComment(trim(line), draft);
        else if (line.find_first_not_of(" \t,;\"") != std::string_view::npos)
            opening.push_back(line);
    }
    return opening;
}

EdgeListLayout edgeListLayout(std::string_view text, VertexGraphDraft& draft) {
    const std::vector<std::string_view> opening = edgeListOpening(text, draft);
    if (opening.empty()) return {};
    EdgeFields fields;
    const auto numeric = [&](std::string_view line) {
        splitEdgeLine(line, edgeSeparatorOf(line), fields);
        return beginsWithTwoNumbers(fields);
    };
    const auto first = static_cast<std::size_t>(ranges::find_if(opening, numeric) - opening.begin());
    for (std::size_t at = 0; at < first; ++at)
        if (const auto named = namedEdgeColumns(opening[at], at + 1 == first && first < opening.size())) return *named;
    const bool onlyNumbersFollow = first < opening.size() && first <= opening.size() - first &&
                                   std::all_of(opening.begin() + static_cast<std::ptrdiff_t>(first), opening.end(), numeric);
    EdgeListLayout layout{edgeSeparatorOf(opening[onlyNumbersFollow ? first : 0])};
    layout.weight = draft.weightColumn;
    if (first == 0 || draft.listed > 0) return layout;
    const std::string_view heading = opening[onlyNumbersFollow ? first - 1 : 0];
    const std::size_t weight = weightAfterEdgeEnds(heading, opening.back());
    if (!onlyNumbersFollow && weight == kNoEdgeColumn) return layout;
    layout.heading = heading.data();
    if (weight != kNoEdgeColumn) layout.weight = weight;
    draft.warnings.push_back(
        Message("%1 is taken for a heading, and the first two columns for the ends of edges", {shown(heading)}));
    return layout;
}

class EdgeListReader {
public:
    EdgeListReader(std::string_view text, VertexGraphDraft& draft)
        : lines_(text), draft_(draft), layout_(edgeListLayout(text, draft)) {}

    Status read() {
        draft_.decimalComma = layout_.separator == ';';
        std::string_view line;
        while (layout_.heading != nullptr && lines_.next(line) && line.data() != layout_.heading) continue;
        while (lines_.next(line)) {
            if (isGraphComment(trim(line))) continue;
            splitEdgeLine(line, layout_.separator, fields_);
            if (fields_.empty()) continue;
            if (Status taken = checkFields(line); !taken) return taken;
            if (Status taken = readEdge(line); !taken) return taken;
        }
        warnOfCounts();
        return Done{};
    }

private:
    [[nodiscard]] std::string_view field(std::size_t column) const { return column < fields_.size() ? fields_[column] : ""; }

    Status checkFields(std::string_view line) {
        if (field(layout_.from).empty() || field(layout_.to).empty())
            return lines_.wrong(line, Message("an edge needs two vertices, but the line is %1; for a vertex with its neighbours "
                                              "on each line give format=adjacency",
                                              {shown(line)}));
        if (fields_.size() > 2 && (field(layout_.to) == "->" || field(layout_.to) == "--"))
            return lines_.wrong(field(layout_.to),
                                Message("write an edge as its two vertices, without %1", {shown(field(layout_.to))}));
        if (firstFields_ == 0) {
            firstFields_ = fields_.size();
            firstLine_ = line;
        }
        if (layout_.fields > 0 ? fields_.size() <= std::max(layout_.fields, firstFields_) : fields_.size() == firstFields_)
            return Done{};
        return lines_.wrong(line, Message("this line has %1 fields, but the first edge has %2; for a vertex with its neighbours "
                                          "on each line give format=adjacency",
                                          {fields_.size(), firstFields_}));
    }

    // Textbooks and contests begin a file with the numbers of its vertices and edges.
    void warnOfCounts() {
        splitEdgeLine(firstLine_, layout_.separator, fields_);
        if (layout_.heading != nullptr || draft_.listed > 0 || fields_.size() != 2 || anyText_) return;
        const std::optional<std::uint64_t> vertices = wholeNumber(fields_[0]);
        if (vertices && *vertices > 2 && *vertices + 2 >= draft_.builder.vertexCount() &&
            wholeNumber(fields_[1]) == draft_.builder.edgeCount() - 1)
            draft_.warnings.push_back(
                Message("%1 is taken for an edge; if it counts the vertices and edges, put # before it", {shown(firstLine_)}));
    }

    Status readEdge(std::string_view line) {
        const Result<std::uint32_t> from = vertex(fields_[layout_.from]);
        if (!from) return from.error();
        const Result<std::uint32_t> to = vertex(fields_[layout_.to]);
        if (!to) return to.error();
        if (!draft_.directed && sameWord(field(layout_.type), "undirected")) draft_.directed = false;
        const std::size_t attributes = edgeAttributesAt(line);
        if (attributes != std::string_view::npos)
            return draft_.edge(lines_, *from, *to, weightAmongAttributes(line.substr(attributes)));
        if (draft_.weighted && layout_.fields > 0 && layout_.weight != kNoEdgeColumn && field(layout_.weight).empty())
            return lines_.wrong(line, Message("the edge has no weight"));
        return draft_.edge(lines_, *from, *to, field(layout_.weight));
    }

    Result<std::uint32_t> vertex(std::string_view id) {
        const bool digits = ranges::all_of(id, [](char c) { return (c >= '0' && c <= '9') || c == '-'; });
        // Spreadsheets and numpy write 7 as 7.0.
        const std::optional<std::uint64_t> whole =
            !digits && id.find('.') != std::string_view::npos ? wholeNumber(id) : std::nullopt;
        const bool number = whole && *whole < (std::uint64_t{1} << 53U);
        if (!digits && !number && !std::exchange(anyText_, true) && draft_.builder.edgeCount() > 0 && draft_.listed == 0)
            draft_.warnings.push_back(Message("the ids are numbers up to %1 at %2, so all are taken as text",
                                              {shown(id), lines_.wrong(id, Message()).place}));
        const std::uint32_t found = number ? draft_.builder.vertex(static_cast<std::int64_t>(*whole)) : draft_.builder.vertex(id);
        if (draft_.listed > 0 && found >= draft_.listed)
            return lines_.wrong(id, Message("the vertex %1 is not in the file of vertices", {shown(id)}));
        return found;
    }

    Lines lines_;
    VertexGraphDraft& draft_;
    EdgeListLayout layout_;
    EdgeFields fields_;
    std::string_view firstLine_;
    std::size_t firstFields_ = 0;
    bool anyText_ = false;
};

}  // namespace

Status VertexGraphDraft::edge(const Lines& lines, std::uint32_t from, std::uint32_t to, std::string_view weight) {
    double length = 1;
    if (weighted && !weight.empty()) {
        std::string pointed(decimalComma ? weight : "");
        std::replace(pointed.begin(), pointed.end(), ',', '.');
        const std::optional<double> number = finiteNumber(decimalComma ? pointed : weight);
        if (!number)
            return lines.wrong(weight, Message("the weight %1 is not a number%select{; write a decimal point|}2",
                                               {shown(weight), weight.find(',') == std::string_view::npos}));
        if (*number < 0 || *number > kMaxEdgeWeight)
            return lines.wrong(weight, Message("shortest paths need weights from 0 to 1e200, not %1", {shown(weight)}));
        length = *number;
        hasWeights = true;
    }
    builder.edge(from, to, length);
    return builder.fits();
}

Status readEdgeList(std::string_view text, VertexGraphDraft& draft) { return EdgeListReader(text, draft).read(); }

}  // namespace loom

#include "core/features/pregel/model/vertex_graph.h"

#include <algorithm>
#include <functional>
#include <limits>
#include <numeric>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/io/text/lines.h"

namespace loom {

namespace {

constexpr std::uint32_t kNoVertexYet = std::numeric_limits<std::uint32_t>::max();
constexpr std::int64_t kSmallVertexIds = 1 << 25;  // the lookup table for these ids takes at most 134 MB

// Accepts only the canonical spelling of a number.
std::optional<std::int64_t> vertexIdNumber(std::string_view id) {
    if (id.starts_with("-0") || (id.size() > 1 && id.front() == '0')) return {};
    return parseExactly<std::int64_t>(id);
}

// `each` passes every arc to a callback. It is called twice and must keep the same order.
template <class EachArc>
Adjacency adjacencyOfArcs(std::uint32_t vertices, bool weighted, EachArc each) {
    Adjacency rows;
    rows.start.assign(std::size_t{vertices} + 1, 0);
    each([&](std::uint32_t from, std::uint32_t, double) { ++rows.start[from + 1]; });
    std::partial_sum(rows.start.begin(), rows.start.end(), rows.start.begin());
    rows.targets.resize(rows.start.back());
    rows.weights.resize(weighted ? rows.start.back() : 0);
    std::vector<std::uint32_t> next(rows.start);
    each([&](std::uint32_t from, std::uint32_t to, double weight) {
        if (weighted) rows.weights[next[from]] = weight;
        rows.targets[next[from]++] = to;
    });
    return rows;
}

void sortAdjacencyRow(Adjacency& rows, std::uint32_t begin, std::uint32_t end,
                      std::vector<std::pair<std::uint32_t, double>>& scratch) {
    if (rows.weights.empty()) return std::sort(rows.targets.data() + begin, rows.targets.data() + end);
    scratch.clear();
    for (std::uint32_t at = begin; at < end; ++at) scratch.emplace_back(rows.targets[at], rows.weights[at]);
    std::sort(scratch.begin(), scratch.end());
    for (std::uint32_t at = begin; at < end; ++at) {
        rows.targets[at] = scratch[at - begin].first;
        rows.weights[at] = scratch[at - begin].second;
    }
}

// Returns the number of loops that are left.
std::uint64_t mergeRepeatedArcs(Adjacency& rows) {
    std::vector<std::pair<std::uint32_t, double>> scratch;
    std::uint64_t loops = 0;
    std::uint32_t kept = 0;
    for (std::size_t vertex = 0; vertex + 1 < rows.start.size(); ++vertex) {
        const std::uint32_t begin = std::exchange(rows.start[vertex], kept);
        const std::uint32_t end = rows.start[vertex + 1];
        sortAdjacencyRow(rows, begin, end, scratch);
        std::uint32_t last = kNoVertexYet;
        for (std::uint32_t at = begin; at < end; ++at) {
            if (rows.targets[at] == last) continue;
            last = rows.targets[at];
            loops += last == vertex ? 1 : 0;
            if (!rows.weights.empty()) rows.weights[kept] = rows.weights[at];
            rows.targets[kept++] = last;
        }
    }
    rows.start.back() = kept;
    rows.targets.resize(kept);
    if (!rows.weights.empty()) rows.weights.resize(kept);
    return loops;
}

template <class Value>
std::vector<Value> inVertexOrder(const std::vector<Value>& values, const std::vector<std::uint32_t>& numberOf, Value absent) {
    std::vector<Value> ordered(values.empty() ? 0 : numberOf.size(), absent);
    for (std::size_t vertex = 0; vertex < values.size(); ++vertex) ordered[numberOf[vertex]] = values[vertex];
    return ordered;
}

bool isVertexIdOfDigits(const std::string& id) {
    return id.find_first_not_of("0123456789") == std::string::npos && (id.size() == 1 || !id.starts_with('0'));
}

// The ids must be distinct.
template <class Id, class Before = std::less<>>
std::vector<std::uint32_t> sortVertexIds(std::vector<Id>& ids, Before before = {}) {
    std::vector<std::pair<Id, std::uint32_t>> sorted;
    sorted.reserve(ids.size());
    for (std::uint32_t vertex = 0; vertex < ids.size(); ++vertex) sorted.emplace_back(std::move(ids[vertex]), vertex);
    std::sort(sorted.begin(), sorted.end(), [&](const auto& a, const auto& b) { return before(a.first, b.first); });
    std::vector<std::uint32_t> numberOf(ids.size());
    for (std::uint32_t place = 0; place < sorted.size(); ++place) {
        numberOf[sorted[place].second] = place;
        ids[place] = std::move(sorted[place].first);
    }
    return numberOf;
}

}  // namespace

std::string VertexGraph::id(std::uint32_t vertex) const {
    return names.empty() ? std::to_string(numbers[vertex]) : names[vertex];
}

std::optional<std::uint32_t> VertexGraph::find(std::string_view id) const {
    const auto among = [](const auto& ids, const auto& wanted) -> std::optional<std::uint32_t> {
        const auto found = ranges::find(ids, wanted);
        if (found == ids.end()) return {};
        return static_cast<std::uint32_t>(found - ids.begin());
    };
    if (!names.empty()) return among(names, id);
    const std::optional<std::int64_t> number = vertexIdNumber(id);
    return number ? among(numbers, *number) : std::nullopt;
}

VertexGraph graphOfPairs(std::uint32_t vertices, std::span<const VertexPair> pairs, std::span<const double> weights,
                         bool directed) {
    VertexGraph graph;
    graph.directed = directed;
    graph.out = adjacencyOfArcs(vertices, !weights.empty(), [&](const auto& arc) {
        for (std::size_t edge = 0; edge < pairs.size(); ++edge) {
            const double weight = weights.empty() ? 1 : weights[edge];
            arc(pairs[edge].from, pairs[edge].to, weight);
            if (!directed) arc(pairs[edge].to, pairs[edge].from, weight);
        }
    });
    const std::uint64_t loops = mergeRepeatedArcs(graph.out);
    graph.edges = directed ? graph.out.targets.size() : (graph.out.targets.size() + loops) / 2;
    graph.repeated = pairs.size() - graph.edges;
    graph.numbers.resize(vertices);
    std::iota(graph.numbers.begin(), graph.numbers.end(), 0);
    return graph;
}

Adjacency bothWaysOf(const VertexGraph& graph) {
    return adjacencyOfArcs(graph.size(), false, [&](const auto& arc) {
        for (std::uint32_t vertex = 0; vertex < graph.size(); ++vertex)
            for (const std::uint32_t target : graph.out.of(vertex)) {
                arc(vertex, target, 1);
                arc(target, vertex, 1);
            }
    });
}

std::uint32_t VertexGraphBuilder::add(std::int64_t number) {
    numbers_.push_back(number);
    return static_cast<std::uint32_t>(numbers_.size() - 1);
}

std::uint32_t VertexGraphBuilder::vertex(std::string_view id) {
    if (const std::optional<std::int64_t> number = vertexIdNumber(id)) return vertex(*number);
    const auto [found, fresh] = texts_.try_emplace(std::string(id));
    if (fresh) found->second = add(0);
    return found->second;
}

std::uint32_t VertexGraphBuilder::vertex(std::int64_t id) {
    if (id < 0 || id >= kSmallVertexIds) {
        const auto [found, fresh] = large_.try_emplace(id);
        if (fresh) found->second = add(id);
        return found->second;
    }
    const auto index = static_cast<std::size_t>(id);
    if (index >= small_.size()) small_.resize(index + 1, kNoVertexYet);
    if (small_[index] == kNoVertexYet) small_[index] = add(id);
    return small_[index];
}

void VertexGraphBuilder::edge(std::uint32_t from, std::uint32_t to, double weight) {
    if (weight != 1 || !weights_.empty()) {
        weights_.resize(pairs_.size(), 1);
        weights_.push_back(weight);
    }
    pairs_.push_back({from, to});
}

void VertexGraphBuilder::setValue(std::uint32_t vertex, double value) {
    values_.resize(numbers_.size(), std::numeric_limits<double>::quiet_NaN());
    values_[vertex] = value;
}

void VertexGraphBuilder::setPlace(std::uint32_t vertex, VertexPoint place) {
    places_.resize(numbers_.size());
    places_[vertex] = place;
    ++placed_;
}

Status VertexGraphBuilder::fits() const {
    if (static_cast<double>(vertexCount()) <= kMaxVertices && static_cast<double>(edgeCount()) <= kMaxGraphEdges) return Done{};
    return failure("a graph may have at most %1 vertices and %2 edges",
                   {formatNumber(kMaxVertices), formatNumber(kMaxGraphEdges)});
}

std::vector<std::uint32_t> VertexGraphBuilder::sortIds(VertexGraph& ids) {
    if (texts_.empty()) {
        ids.numbers = std::move(numbers_);
        return sortVertexIds(ids.numbers);
    }
    for (const std::int64_t number : numbers_) ids.names.push_back(std::to_string(number));
    for (const auto& [text, vertex] : texts_) ids.names[vertex] = text;  // the iteration order does not matter
    if (!ranges::all_of(ids.names, isVertexIdOfDigits)) return sortVertexIds(ids.names);
    // Numbers beyond 63 bits, such as hashes.
    return sortVertexIds(
        ids.names, [](const std::string& a, const std::string& b) { return a.size() != b.size() ? a.size() < b.size() : a < b; });
}

Result<VertexGraph> VertexGraphBuilder::build(bool directed) {
    if (const Status fitting = fits(); !fitting) return fitting.error();
    if (numbers_.empty()) return failure("the graph has no vertices");
    VertexGraph ids;
    const std::vector<std::uint32_t> numberOf = sortIds(ids);
    for (VertexPair& pair : pairs_) pair = {numberOf[pair.from], numberOf[pair.to]};
    VertexGraph graph = graphOfPairs(static_cast<std::uint32_t>(numberOf.size()), pairs_, weights_, directed);
    graph.numbers = std::move(ids.numbers);
    graph.names = std::move(ids.names);
    graph.values = inVertexOrder(values_, numberOf, std::numeric_limits<double>::quiet_NaN());
    if (placed_ >= numberOf.size()) graph.places = inVertexOrder(places_, numberOf, VertexPoint{});
    return graph;
}

}  // namespace loom

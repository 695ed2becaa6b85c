#include "core/features/pregel/model/graph_generators.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <utility>

#include "core/base/portable.h"
#include "core/base/rng.h"

namespace loom {

namespace {

constexpr double kSecondStreetShare = 0.4;  // with the one street that every crossing has: 2.8 neighbours
// Entities of the streams of Purpose::vertices: one of these, plus an edge or a vertex.
constexpr std::uint64_t kHubEdgeStreams = 0, kCrossingStreams = std::uint64_t{1} << 40U,
                        kEdgeWeightStreams = std::uint64_t{2} << 40U;

std::uint64_t drawnEdgeCount(const GraphRecipe& recipe) {
    return static_cast<std::uint64_t>(static_cast<double>(recipe.vertices) * recipe.degree / (recipe.directed ? 1 : 2));
}

std::uint32_t gridWidthOf(std::uint64_t vertices) {
    return static_cast<std::uint32_t>(std::ceil(std::sqrt(static_cast<double>(vertices))));
}

class VertexGraphGenerator {
public:
    VertexGraphGenerator(const GraphRecipe& recipe, std::uint64_t seed)
        : recipe_(recipe), size_(static_cast<std::uint32_t>(recipe.vertices)), seed_(seed) {}

    VertexGraph draw() {
        pairs_.reserve(static_cast<std::size_t>(recipe_.edges()));
        if (recipe_.family == GraphFamily::powerLaw) drawPowerLaw();
        if (recipe_.family == GraphFamily::road || recipe_.family == GraphFamily::grid) drawStreets();
        if (recipe_.family == GraphFamily::ring) drawRing();
        if (recipe_.family == GraphFamily::tree) drawTree();
        drawEvenEdges(recipe_.shortcuts + (recipe_.family == GraphFamily::random ? drawnEdgeCount(recipe_) : 0));
        VertexGraph graph = graphOfPairs(size_, pairs_, weights(), recipe_.directed);
        graph.places = std::move(places_);
        return graph;
    }

private:
    void drawEvenEdges(std::uint64_t count) {
        for (std::uint64_t edge = 0; edge < count; ++edge) {
            RandomStream stream(seed_, Purpose::workload, edge);
            const std::uint64_t from = stream.below(size_);
            const std::uint64_t to = (from + 1 + stream.below(size_ - 1)) % size_;
            pairs_.push_back({static_cast<std::uint32_t>(from), static_cast<std::uint32_t>(to)});
        }
    }

    // Vertex i has the weight i^(-1 / (exponent - 1)), whose distribution is inverted.
    void drawPowerLaw() {
        const double power = (recipe_.exponent - 1) / (recipe_.exponent - 2);
        for (std::uint64_t edge = 0, count = drawnEdgeCount(recipe_); edge < count; ++edge) {
            RandomStream stream(seed_, Purpose::vertices, kHubEdgeStreams + edge);
            const auto end = [&] {
                return std::min(size_ - 1, static_cast<std::uint32_t>(portable(std::pow(stream.uniform(), power)) * size_));
            };
            const std::uint32_t from = end();
            const std::uint32_t to = end();
            pairs_.push_back({from, to != from ? to : static_cast<std::uint32_t>((from + 1 + stream.below(size_ - 1)) % size_)});
        }
    }

    // Every crossing is joined to the one before it or the one above it, which keeps the map connected.
    void drawStreets() {
        const bool road = recipe_.family == GraphFamily::road;
        const std::uint32_t width = gridWidthOf(size_);
        for (std::uint32_t vertex = 0; vertex < size_; ++vertex) {
            RandomStream stream(seed_, Purpose::vertices, kCrossingStreams + vertex);
            const std::uint32_t column = vertex % width;
            const std::uint32_t row = vertex / width;
            const double x = column + (road ? stream.uniform(-0.35, 0.35) : 0);
            const double y = row + (road ? stream.uniform(-0.35, 0.35) : 0);
            places_.push_back({static_cast<float>(x), static_cast<float>(-y)});
            const bool both = !road || stream.uniform() < kSecondStreetShare;
            const bool across = row == 0 || (column > 0 && stream.below(2) == 0);
            if (column > 0 && (both || across)) pairs_.push_back({vertex - 1, vertex});
            if (row > 0 && (both || !across)) pairs_.push_back({vertex - width, vertex});
        }
    }

    void drawRing() {
        for (std::uint32_t vertex = 0; vertex < size_; ++vertex) {
            pairs_.push_back({vertex, (vertex + 1) % size_});
            placeOnCircle(1, static_cast<double>(vertex) / size_);
        }
    }

    void drawTree() {
        for (std::uint32_t vertex = 1; vertex < size_; ++vertex) pairs_.push_back({(vertex - 1) / recipe_.children, vertex});
        double level = 0;
        for (std::uint64_t first = 0, width = 1; first < size_; first += width, width *= recipe_.children, ++level)
            for (std::uint64_t at = 0; at < width && first + at < size_; ++at)
                placeOnCircle(level, (static_cast<double>(at) + 0.5) / static_cast<double>(width));
    }

    // Clockwise from the top. Only pictures use these places.
    void placeOnCircle(double radius, double turn) {
        const double angle = 2 * std::numbers::pi * turn;
        places_.push_back({static_cast<float>(radius * std::sin(angle)), static_cast<float>(radius * std::cos(angle))});
    }

    [[nodiscard]] std::vector<double> weights() const {
        std::vector<double> weights;
        if (recipe_.family == GraphFamily::road) {
            for (const VertexPair pair : pairs_) {
                const double x = places_[pair.from].x - places_[pair.to].x;
                const double y = places_[pair.from].y - places_[pair.to].y;
                weights.push_back(portable(std::sqrt(x * x + y * y)));
            }
            return weights;
        }
        for (std::size_t edge = 0; recipe_.maxWeight > 1 && edge < pairs_.size(); ++edge)
            weights.push_back(static_cast<double>(
                1 + RandomStream(seed_, Purpose::vertices, kEdgeWeightStreams + edge).below(recipe_.maxWeight)));
        return weights;
    }

    const GraphRecipe& recipe_;
    std::uint32_t size_;
    std::uint64_t seed_;
    std::vector<VertexPair> pairs_;
    std::vector<VertexPoint> places_;
};

}  // namespace

const std::vector<std::string>& graphFamilyNames() {
    static const std::vector<std::string> names{"power-law", "road", "ring", "random", "tree", "grid"};
    return names;
}

double GraphRecipe::edges() const {
    const auto size = static_cast<double>(vertices);
    const auto further = static_cast<double>(shortcuts);
    if (family == GraphFamily::powerLaw || family == GraphFamily::random)
        return further + static_cast<double>(drawnEdgeCount(*this));
    if (family == GraphFamily::road) return further + std::round(size * (1 + kSecondStreetShare));
    if (family == GraphFamily::grid) return further + 2 * size - gridWidthOf(vertices) - std::ceil(size / gridWidthOf(vertices));
    return further + (family == GraphFamily::ring ? size : size - 1);
}

VertexGraph drawVertexGraph(const GraphRecipe& recipe, std::uint64_t seed) { return VertexGraphGenerator(recipe, seed).draw(); }

}  // namespace loom

#include "core/features/pregel/model/graph_layout.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/rng.h"
#include "core/base/shuffle.h"

namespace loom {

namespace {

constexpr int kLayoutRounds = 15;
constexpr double kLastLayoutStep = 0.1;

struct HopPair {
    std::uint16_t a = 0, b = 0, hops = 0;  // 0 hops means no path
};

std::vector<HopPair> hopsOfAllPairs(const VertexGraph& graph) {
    std::vector<HopPair> pairs;
    std::vector<std::uint16_t> hops;
    std::vector<std::uint32_t> reached;
    for (std::uint32_t from = 0; from < graph.size(); ++from) {
        hops.assign(graph.size(), 0);
        reached = {from};
        for (std::size_t next = 0; next < reached.size(); ++next)
            for (const std::uint32_t other : graph.out.of(reached[next])) {
                if (other == from || hops[other] > 0) continue;
                hops[other] = static_cast<std::uint16_t>(hops[reached[next]] + 1);
                reached.push_back(other);
            }
        for (std::uint32_t to = 0; to < from; ++to)
            pairs.push_back({static_cast<std::uint16_t>(from), static_cast<std::uint16_t>(to), hops[to]});
    }
    return pairs;
}

}  // namespace

std::vector<VertexPoint> layOutGraph(const VertexGraph& graph, const Progress* progress) {
    std::vector<HopPair> pairs = hopsOfAllPairs(graph);
    std::uint16_t widest = 1;
    for (const HopPair& pair : pairs) widest = std::max(widest, pair.hops);
    RandomStream stream(1, Purpose::vertices, 0);
    randomShuffle(pairs, stream);
    std::vector<VertexPoint> places(graph.size());
    for (VertexPoint& place : places) {
        place.x = static_cast<float>(stream.uniform());
        place.y = static_cast<float>(stream.uniform());
    }
    const double apart = std::max(2.0, widest * 0.75);  // distance between components
    const double first = std::max<double>(apart * apart, widest * widest);
    for (int round = 0; round < kLayoutRounds && !Progress::cancelled(progress); ++round) {
        const double step = first * std::pow(kLastLayoutStep / first, round / (kLayoutRounds - 1.0));
        for (const HopPair& pair : pairs) {
            const double wanted = pair.hops > 0 ? pair.hops : apart;
            const double x = places[pair.a].x - places[pair.b].x;
            const double y = places[pair.a].y - places[pair.b].y;
            const double distance = std::max(1e-6, std::sqrt(x * x + y * y));
            const double share = std::min(1.0, step / (wanted * wanted)) * (distance - wanted) / (2 * distance);
            places[pair.a].x -= static_cast<float>(share * x);
            places[pair.a].y -= static_cast<float>(share * y);
            places[pair.b].x += static_cast<float>(share * x);
            places[pair.b].y += static_cast<float>(share * y);
        }
    }
    return places;
}

}  // namespace loom

#include "core/features/pregel/model/graph_picture.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <set>

#include "core/base/rng.h"
#include "core/features/pregel/model/graph_layout.h"

namespace loom {

namespace {

constexpr double kMaxPlacedVertices = 20'000, kMaxLaidOutVertices = 1'200;
constexpr double kMaxVertexMoments = 4e6;
constexpr std::size_t kMaxPictureEdges = 40'000;
constexpr std::uint32_t kNotInPicture = std::numeric_limits<std::uint32_t>::max();

std::vector<std::uint32_t> pictureVertices(const VertexJob& job, const VertexProfile& profile) {
    const VertexGraph& graph = *job.graph;
    double moments = 0;
    for (const SuperstepProfile& step : profile.supersteps) moments += step.active / job.vertices;
    const auto most = static_cast<std::size_t>(
        std::clamp(kMaxVertexMoments / moments, 2.0, graph.places.empty() ? kMaxLaidOutVertices : kMaxPlacedVertices));
    if (graph.size() <= most) {
        std::vector<std::uint32_t> all(graph.size());
        std::iota(all.begin(), all.end(), 0U);
        return all;
    }
    RandomStream stream(1, Purpose::vertices, 1);
    std::set<std::uint32_t> taken{job.source};
    std::uint32_t at = job.source;
    for (std::uint32_t idle = 0; taken.size() < most;) {
        const std::span<const std::uint32_t> next = job.routes().of(at);
        const bool jumps = !graph.places.empty() || next.empty() || idle > 100;
        at = jumps ? static_cast<std::uint32_t>(stream.below(graph.size())) : next[stream.below(next.size())];
        idle = taken.insert(at).second ? 0 : idle + 1;
    }
    return {taken.begin(), taken.end()};
}

std::vector<VertexPair> pictureEdges(const VertexGraph& graph, const GraphPicture& picture,
                                     const std::vector<std::uint32_t>& shownAs) {
    std::vector<VertexPair> edges;
    for (std::uint32_t from = 0; from < picture.vertices.size(); ++from)
        for (const std::uint32_t target : graph.out.of(picture.vertices[from]))
            if (const std::uint32_t to = shownAs[target]; to != kNotInPicture && (graph.directed ? to != from : to > from))
                edges.push_back({from, to});
    return edges;
}

void fitIntoUnitSquare(std::vector<VertexPoint>& places) {
    VertexPoint low = places.front();
    VertexPoint high = low;
    for (const VertexPoint place : places) {
        low = {std::min(low.x, place.x), std::min(low.y, place.y)};
        high = {std::max(high.x, place.x), std::max(high.y, place.y)};
    }
    const float size = std::max({high.x - low.x, high.y - low.y, 1e-9F});
    for (VertexPoint& place : places) place = {(place.x - low.x) / size, (place.y - low.y) / size};
}

Status followVertices(const VertexJob& job, const std::vector<std::uint32_t>& shownAs, const Progress* progress,
                      GraphPicture& picture) {
    picture.moments.resize(picture.vertices.size());
    picture.least = std::numeric_limits<double>::max();
    picture.greatest = std::numeric_limits<double>::lowest();
    const Result<std::vector<double>> ran = runVertexProgram(job, [&](const VertexStep& step) -> Status {
        for (const std::uint32_t vertex : step.active) {
            if (shownAs[vertex] == kNotInPicture) continue;
            const double value = step.values[vertex];
            picture.moments[shownAs[vertex]].push_back({step.number, false, value});
            picture.least = std::min(picture.least, value);
            if (std::isfinite(value)) picture.greatest = std::max(picture.greatest, value);
        }
        for (const std::uint32_t vertex : step.senders)
            if (shownAs[vertex] != kNotInPicture) picture.moments[shownAs[vertex]].back().sends = job.routes().degree(vertex) > 0;
        return Progress::cancelled(progress) ? Status(failure("cancelled")) : Status(Done{});
    });
    return ran ? Status(Done{}) : Status(ran.error());
}

}  // namespace

const VertexMoment& GraphPicture::at(std::size_t shown, std::uint32_t superstep) const {
    return *(std::upper_bound(moments[shown].begin(), moments[shown].end(), superstep,
                              [](std::uint32_t step, const VertexMoment& moment) { return step < moment.superstep; }) -
             1);
}

GraphPicture pictureOfGraph(const VertexJob& job, const VertexProfile& profile, const Progress* progress) {
    const VertexGraph& graph = *job.graph;
    GraphPicture picture;
    picture.vertices = pictureVertices(job, profile);
    const auto count = static_cast<std::uint32_t>(picture.vertices.size());
    std::vector<std::uint32_t> shownAs(graph.size(), kNotInPicture);
    for (std::uint32_t shown = 0; shown < count; ++shown) shownAs[picture.vertices[shown]] = shown;
    picture.edges = pictureEdges(graph, picture, shownAs);
    if (graph.places.empty())
        picture.places = layOutGraph(graphOfPairs(count, picture.edges, {}, false), progress);
    else
        for (const std::uint32_t vertex : picture.vertices) picture.places.push_back(graph.places[vertex]);
    fitIntoUnitSquare(picture.places);
    picture.isMap = !graph.places.empty();
    picture.omitsEdges = picture.edges.size() > kMaxPictureEdges;
    if (picture.omitsEdges) {
        for (std::size_t kept = 0; kept < kMaxPictureEdges; ++kept)
            picture.edges[kept] = picture.edges[kept * picture.edges.size() / kMaxPictureEdges];
        picture.edges.resize(kMaxPictureEdges);
    }
    return followVertices(job, shownAs, progress, picture) ? picture : GraphPicture{};
}

}  // namespace loom

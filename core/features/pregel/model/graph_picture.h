// As much of a vertex job as can be drawn: vertices with their places, and what each does in every superstep.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/progress.h"
#include "core/features/pregel/model/vertex_profile.h"

namespace loom {

// A vertex in the last superstep in which it was active.
struct VertexMoment {
    std::uint32_t superstep = 0;
    bool sends = false;
    double value = 0;  // the value after the superstep
};

struct GraphPicture {
    std::vector<std::uint32_t> vertices;  // ascending; the other lists refer to positions in this one
    std::vector<VertexPoint> places;      // within the square from 0 to 1
    std::vector<VertexPair> edges;        // an undirected edge appears once
    bool omitsEdges = false;              // some edges between the shown vertices are left out
    bool isMap = false;                   // the places are the graph's own, and keep their proportions
    std::vector<std::vector<VertexMoment>> moments;
    double least = 0, greatest = 0;  // the range of the finite values

    [[nodiscard]] const VertexMoment& at(std::size_t shown, std::uint32_t superstep) const;
};

// Runs the job's program again; the job must have a graph. A large graph is sampled: uniformly if it has coordinates, otherwise
// by a random walk (Leskovec and Faloutsos, KDD 2006). Returns an empty picture if cancelled.
GraphPicture pictureOfGraph(const VertexJob& job, const VertexProfile& profile, const Progress* progress = nullptr);

}  // namespace loom

// The vertex programs, superstep by superstep, as LDBC Graphalytics defines their results (Iosup et al., VLDB 2016) and as Pregel
// runs them (Malewicz et al., SIGMOD 2010). Nothing here knows of partitions or combiners, so neither can change an answer.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/base/function.h"
#include "core/base/result.h"
#include "core/features/pregel/model/vertex_job.h"

namespace loom {

// What the vertices reduce in a superstep, and can read in the next.
struct VertexAggregates {
    double changed = 0;   // vertices whose value has changed
    double dangling = 0;  // pagerank: the rank of vertices without out-edges
    double residual = 0;  // pagerank: the sum of the changes
};

// A superstep that has just been computed. The spans are valid during the call.
struct VertexStep {
    std::uint32_t number = 0;
    std::span<const std::uint32_t> active;   // the vertices that ran; in superstep 0 all do
    std::span<const std::uint32_t> senders;  // each has sent one message along every one of its routes
    std::span<const double> values;          // each vertex's value after the superstep
    VertexAggregates aggregates = {};
};

// If the observer returns an error, the program stops with that error.
using VertexObserver = Function<Status(const VertexStep&)>;

// The value of every vertex: hops or distance (infinity: unreachable), rank, the greatest value, or the number of the vertex
// whose id is its label. The job has a graph. Refuses a program that would take minutes.
Result<std::vector<double>> runVertexProgram(const VertexJob& job, const VertexObserver& observer = {});

// A value as people read it: a label is that id, or where ids are text its place among them, from 1. Unreachable is NaN.
[[nodiscard]] double shownVertexValue(const VertexJob& job, double value);
[[nodiscard]] inline bool hasLabels(VertexAlgorithm algorithm) {
    return algorithm == VertexAlgorithm::wcc || algorithm == VertexAlgorithm::cdlp;
}

}  // namespace loom

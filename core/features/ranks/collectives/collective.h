// A collective operation of MPI or NCCL: what is to be done, with how many bytes, and by which algorithm.
#pragma once

#include <cstdint>

namespace loom {

enum class CollectiveKind : std::uint8_t {
    barrier,
    broadcast,
    reduce,
    allReduce,
    reduceScatter,
    gather,
    scatter,
    allGather,
    allToAll,
    scan,
};

// An algorithm serves only some kinds of collective. The numbers are stored in files, so only append.
enum class CollectiveAlgorithm : std::uint8_t {
    automatic,        // the library's table chooses
    flat,             // the root talks to all others at once
    binomial,         // a tree, nearest rank first; an all-reduce reduces and then broadcasts
    chain,            // pipelined, in segments
    scatterRing,      // a broadcast as a scatter and an all-gather
    scatterDoubling,  // scatter, then all-gather by recursive doubling
    doubling,
    halving,
    ring,
    rabenseifner,
    bruck,
    pairwise,
    dissemination,
    hierarchical,      // inside each server or rack, between them, inside again
    inNetwork,         // one switch reduces, as NVLink SHARP does
    switchTree,        // a tree of switches reduces, as InfiniBand SHARP does
    binomialFar,       // the binomial tree of MPICH: a broadcast reaches the farthest rank first
    sequential,        // the root talks to one rank after the other
    binary,            // a binary tree, pipelined, in segments
    knomial,           // a tree in which a rank reaches three others at once
    rabenseifnerNear,  // as MPICH and Open MPI have it: the largest messages go to the nearest rank, not to the farthest
};

struct Collective {
    CollectiveKind kind = CollectiveKind::barrier;
    CollectiveAlgorithm algorithm = CollectiveAlgorithm::automatic;
    std::uint32_t root = 0;      // the root's rank within the group
    std::uint32_t segments = 0;  // segments of a pipelined algorithm; 0: the algorithm's own choice
    // The size of the whole buffer, as nccl-tests counts it: what an all-gather leaves on each rank, what the root of a scatter
    // holds, what each rank of an all-to-all or a reduce-scatter begins with.
    double bytes = 0;
    friend bool operator==(const Collective&, const Collective&) = default;
};

}  // namespace loom

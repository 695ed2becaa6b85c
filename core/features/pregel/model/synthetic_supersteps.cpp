#include "core/features/pregel/model/synthetic_supersteps.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "core/base/portable.h"

namespace loom {

namespace {

// The expected number of distinct targets, out of `among`, that `throws` random throws hit.
double distinctTargets(double throws, double among) { return std::min(throws, among * portable(-std::expm1(-throws / among))); }

// The ids [first, end) of a level of a tree.
struct TreeLevel {
    std::uint64_t first = 0, end = 1;

    [[nodiscard]] TreeLevel below(std::uint64_t vertices, std::uint64_t children) const {
        return {end, std::min(vertices, end * children + 1)};
    }
    // Counts the ids with the remainder `rest`.
    [[nodiscard]] double count(std::uint64_t rest, std::uint64_t modulus) const {
        const std::uint64_t found = (end + modulus - 1 - rest) / modulus - (first + modulus - 1 - rest) / modulus;
        return static_cast<double>(found);
    }
    [[nodiscard]] double size() const { return static_cast<double>(end - first); }
};

void countTreeFrontiers(const GraphRecipe& recipe, VertexJob& job) {
    job.treeChildren = recipe.children;
    for (TreeLevel level; level.size() > 0; level = level.below(recipe.vertices, recipe.children))
        job.frontiers.push_back(
            {level.first == 0 ? job.vertices : level.size(), level.below(recipe.vertices, recipe.children).size()});
}

// Messages hit vertices at random; those that had not been reached are the next to send.
void countRandomFrontiers(VertexJob& job) {
    const double degree = job.arcs / job.vertices;
    double unreached = job.vertices - 1;
    double active = job.vertices;
    for (double senders = 1; job.frontiers.size() < kMaxSupersteps;) {
        const double messages = std::round(senders * degree);
        job.frontiers.push_back({active, messages});
        if (messages == 0) return;
        active = std::round(distinctTargets(messages, job.vertices));
        senders = std::min(unreached, std::floor(active * unreached / (job.vertices - 1) + 0.5));
        unreached -= senders;
    }
}

void spreadEvenly(const VertexJob& job, VertexProfile& profile) {
    const double parts = profile.scheme.partitions;
    const double workers = profile.scheme.workers;
    profile.sizes.assign(profile.scheme.partitions, {job.vertices / parts, job.arcs / parts});
    profile.cutEdges = std::round(job.edges * (1 - 1 / workers));
    double read = 0;
    for (const FrontierSize& frontier : job.frontiers) {
        const double sent = profile.scheme.combines
                                ? std::round(workers * distinctTargets(frontier.messages / workers, job.vertices))
                                : frontier.messages;
        SuperstepProfile step{frontier.active, frontier.messages, sent, std::round(sent * (1 - 1 / workers))};
        for (std::uint32_t partition = 0; partition < profile.scheme.partitions; ++partition)
            step.loads.push_back({partition, step.active / parts, read / parts, step.made / parts, sent / parts, sent / parts});
        read = sent;
        profile.supersteps.push_back(std::move(step));
    }
}

// The j-th child of v is v x children + j, so a partition sends to `children` others. No two messages have the same target.
SuperstepProfile treeSuperstep(const VertexJob& job, const VertexProfile& profile, TreeLevel level) {
    const std::uint64_t parts = profile.scheme.partitions;
    const std::uint64_t children = job.treeChildren;
    const auto vertices = static_cast<std::uint64_t>(job.vertices);
    const TreeLevel next = level.below(vertices, children);
    SuperstepProfile step{level.first == 0 ? job.vertices : level.size(), next.size(), next.size()};
    std::map<std::pair<std::uint32_t, std::uint32_t>, double> between;
    for (std::uint32_t partition = 0; partition < parts; ++partition) {
        PartitionLoad load{partition, profile.sizes[partition].vertices};
        if (level.first > 0) load.active = load.read = level.count(partition, parts);
        for (std::uint64_t child = 1; child <= children && child < vertices; ++child) {
            const std::uint64_t parentsEnd = std::clamp((vertices - 1 - child) / children + 1, level.first, level.end);
            const double count = TreeLevel{level.first, parentsEnd}.count(partition, parts);
            const auto to = static_cast<std::uint32_t>((partition * children + child) % parts);
            if (count > 0) between[{partition % profile.scheme.workers, to % profile.scheme.workers}] += count;
            load.made = load.sent += count;
        }
        load.addressed = next.count(partition, parts);
        if (load.active + load.addressed > 0) step.loads.push_back(load);
    }
    auto traffic = std::make_shared<std::vector<WorkerMessages>>();
    for (const auto& [ends, count] : between) {
        traffic->push_back({ends.first, ends.second, count});
        step.remote += ends.first != ends.second ? count : 0;
    }
    step.traffic = std::move(traffic);
    return step;
}

void spreadTree(const VertexJob& job, VertexProfile& profile) {
    const auto vertices = static_cast<std::uint64_t>(job.vertices);
    for (std::uint32_t partition = 0; partition < profile.scheme.partitions; ++partition)
        profile.sizes.push_back({TreeLevel{0, vertices}.count(partition, profile.scheme.partitions), 0});
    for (TreeLevel level; level.size() > 0; level = level.below(vertices, job.treeChildren)) {
        profile.supersteps.push_back(treeSuperstep(job, profile, level));
        profile.cutEdges += profile.supersteps.back().remote;
        for (const PartitionLoad& load : profile.supersteps.back().loads) profile.sizes[load.partition].arcs += load.made;
    }
}

}  // namespace

Status countFrontiers(const GraphRecipe& recipe, VertexJob& job) {
    job.vertices = static_cast<double>(recipe.vertices);
    job.edges = recipe.edges();
    job.arcs = job.edges * (recipe.directed && !hasLabels(job.algorithm) ? 1 : 2);
    if (job.algorithm == VertexAlgorithm::pagerank || job.algorithm == VertexAlgorithm::cdlp) {
        if (job.tolerance > 0)
            return failure("the synthetic mode has no ranks that could converge: give iterations, not tolerance");
        job.frontiers.assign(job.iterations, {job.vertices, job.arcs});
        job.frontiers.push_back({job.vertices, 0});
        return Done{};
    }
    const bool byHops =
        job.algorithm == VertexAlgorithm::bfs || (job.algorithm == VertexAlgorithm::sssp && recipe.maxWeight == 1);
    if (byHops && recipe.family == GraphFamily::tree && recipe.directed && recipe.shortcuts == 0)
        countTreeFrontiers(recipe, job);
    else if (byHops && recipe.family == GraphFamily::random)
        countRandomFrontiers(job);
    else
        return failure(
            "the synthetic mode, which graphs beyond 20 M vertices or 100 M edges need, has formulas for pagerank and cdlp, and "
            "for bfs and sssp with equal weights on a directed tree or a random graph; give other supersteps as "
            "frontiers[active=...,messages=...]");
    return Done{};
}

void spreadFrontiers(const VertexJob& job, VertexProfile& profile) {
    if (job.treeChildren > 0) return spreadTree(job, profile);
    spreadEvenly(job, profile);
}

}  // namespace loom

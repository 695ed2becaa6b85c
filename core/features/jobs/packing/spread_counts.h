// The pods that each term of topology spread selects in each domain, while nodes are filled.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "core/features/jobs/packing/packing_problem.h"

namespace loom {

// As the filter of pkg/scheduler/framework/plugins/podtopologyspread. The domains are the open nodes, or else all that the
// cluster may have outside the lost zone. It keeps a reference to the problem.
class SpreadCounts {
public:
    SpreadCounts(const PackingProblem& problem, std::uint32_t lostZone);

    void open(const PodNodeKind& kind, std::uint32_t node);
    // The scheduler still lists a lost node, so its domain stays, without its pods. Only where a term honours taints does a
    // domain go with its last node, until that is opened again. The node must be empty.
    void close(const PodNodeKind& kind, std::uint32_t node);
    // `change` is 1 for a pod that comes, and -1 for one that goes.
    void count(const PodShape& pod, const PodNodeKind& kind, std::uint32_t node, int change);
    // The node need not be open.
    [[nodiscard]] bool allows(const PodShape& pod, const PodNodeKind& kind, std::uint32_t node) const;

private:
    struct Term {
        std::map<std::uint32_t, int> pods, nodes;  // by domain
        std::map<int, std::size_t> domains;        // by their number of pods
        void add(std::uint32_t domain, int change);
        void leaveLevel(int level);
    };
    // kNoPlace where the node takes no part in the term.
    [[nodiscard]] std::uint32_t domainOf(std::uint32_t term, const PodNodeKind& kind, std::uint32_t node) const;

    const PackingProblem& problem_;
    std::map<std::uint32_t, Term> terms_;
};

}  // namespace loom

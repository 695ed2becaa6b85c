#include "core/features/jobs/packing/spread_counts.h"

#include <cassert>

#include "core/base/ranges.h"

namespace loom {

void SpreadCounts::Term::leaveLevel(int level) {
    assert(domains.contains(level));
    if (--domains[level] == 0) domains.erase(level);
}

void SpreadCounts::Term::add(std::uint32_t domain, int change) {
    const auto [own, isNew] = pods.try_emplace(domain);
    if (!isNew) leaveLevel(own->second);
    ++domains[own->second += change];
}

SpreadCounts::SpreadCounts(const PackingProblem& problem, std::uint32_t lostZone) : problem_(problem) {
    for (std::uint32_t term = 0; term < problem.spreadOfTerm.size(); ++term) {
        if (problem.spreadOfTerm[term].maxSkew == 0) continue;
        Term& counts = terms_[term];
        for (std::size_t k = 0; k < problem.kinds.size(); ++k)
            if (const std::uint32_t domain = domainOf(term, problem.kinds[k], kNoPlace);
                domain != kNoPlace && problem.kinds[k].zone != lostZone && (problem.listed[k] > 0 || problem.isAddable[k]))
                counts.add(domain, 0);
    }
}

std::uint32_t SpreadCounts::domainOf(std::uint32_t term, const PodNodeKind& kind, std::uint32_t node) const {
    const std::uint32_t topology = problem_.topologyOfTerm[term];
    return !kind.isInSpread[term] ? kNoPlace : topology == kNoPlace ? node : kind.domains[topology];
}

void SpreadCounts::open(const PodNodeKind& kind, std::uint32_t node) {
    for (auto& [term, counts] : terms_)
        if (const std::uint32_t domain = domainOf(term, kind, node); domain != kNoPlace && ++counts.nodes[domain] == 1)
            counts.add(domain, 0);
}

void SpreadCounts::close(const PodNodeKind& kind, std::uint32_t node) {
    for (auto& [term, counts] : terms_)
        if (const std::uint32_t domain = domainOf(term, kind, node);
            domain != kNoPlace && --counts.nodes[domain] == 0 && problem_.spreadOfTerm[term].honoursTaints) {
            counts.pods.erase(domain);
            counts.leaveLevel(0);
        }
}

void SpreadCounts::count(const PodShape& pod, const PodNodeKind& kind, std::uint32_t node, int change) {
    for (const std::uint32_t mark : pod.spreadMarks)
        if (const std::uint32_t domain = domainOf(mark / 2, kind, node); mark % 2 == 1 && domain != kNoPlace)
            terms_.at(mark / 2).add(domain, change);
}

bool SpreadCounts::allows(const PodShape& pod, const PodNodeKind& kind, std::uint32_t node) const {
    return ranges::all_of(pod.spreadMarks, [&](std::uint32_t mark) {
        if (mark % 2 == 1) return true;
        const std::uint32_t domain = domainOf(mark / 2, kind, node);
        if (domain == kNoPlace) return false;
        const Term& counts = terms_.at(mark / 2);
        const PodSpread& rule = problem_.spreadOfTerm[mark / 2];
        const auto own = counts.pods.find(domain);
        if (own == counts.pods.end()) return true;
        const int least = counts.pods.size() < rule.minDomains ? 0 : counts.domains.begin()->first;
        return own->second + (std::ranges::binary_search(pod.spreadMarks, mark + 1) ? 1 : 0) - least <= rule.maxSkew;
    });
}

}  // namespace loom

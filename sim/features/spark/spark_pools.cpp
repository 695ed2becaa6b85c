#include "sim/features/spark/spark_pools.h"

#include <algorithm>

#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

// A pool, or a set within a fair pool, as FairSchedulingAlgorithm sees it.
struct SparkClaim {
    double running = 0, minShare = 0, weight = 1;
    std::string name;
    SparkTaskSet* first = nullptr;
    std::size_t pool = 0;

    [[nodiscard]] bool isNeedy() const { return running < minShare; }
    [[nodiscard]] double ratio() const { return isNeedy() ? running / std::max(minShare, 1.0) : running / weight; }
    [[nodiscard]] bool goesBefore(const SparkClaim& other) const {
        if (isNeedy() != other.isNeedy()) return isNeedy();
        return ratio() != other.ratio() ? ratio() < other.ratio() : name < other.name;
    }
};

void sortSparkClaims(std::vector<SparkClaim>& claims) {
    stableSort(claims, [](const SparkClaim& a, const SparkClaim& b) { return a.goesBefore(b); });
}

SparkTurn sparkFairTurn(SparkTaskSet* set, const SparkClaim& own, const SparkClaim& other) {
    if (own.isNeedy())
        return {set, other.first, SparkRule::firstByMinShare, {own.running, own.minShare, other.running, other.minShare}};
    return {set, other.first, SparkRule::firstByWeight, {own.running, own.weight, other.running, other.weight}};
}

SparkTurn sparkFifoTurn(SparkTaskSet* set, const SparkTaskSet* rival) {
    const auto number = [](std::uint32_t value) { return static_cast<double>(value); };
    return {set,
            rival,
            SparkRule::firstByJob,
            {number(set->name().job), number(set->name().stage), number(rival->name().job), number(rival->name().stage)}};
}

// `visit` gets each set with the turn that it has against the next of its own pool.
template <class Sets, class Visit>
bool visitSparkPool(const Sets& sets, bool fair, Visit visit) {
    if (!fair) {
        for (auto at = sets.begin(); at != sets.end();) {
            SparkTaskSet* set = (at++)->second;
            if (!visit(at == sets.end() ? SparkTurn{set} : sparkFifoTurn(set, at->second))) return false;
        }
        return true;
    }
    std::vector<SparkClaim> claims;
    claims.reserve(sets.size());
    for (const auto& [key, set] : sets)
        claims.push_back({static_cast<double>(set->running()), 0, 1,
                          std::to_string(set->name().stage) + "." + std::to_string(set->name().attempt), set});
    sortSparkClaims(claims);
    for (std::size_t i = 0; i < claims.size(); ++i)
        if (!visit(i + 1 == claims.size() ? SparkTurn{claims[i].first}
                                          : sparkFairTurn(claims[i].first, claims[i], claims[i + 1])))
            return false;
    return true;
}

}  // namespace

SparkPools::SparkPools(bool fair, const std::vector<DataflowPool>& pools) : fair_(fair) {
    if (!fair) pools_.push_back({});
    for (std::size_t i = 0; i < pools.size() && fair; ++i) pools_.push_back({pools[i]});
}

std::uint32_t SparkPools::poolOf(const std::string& name) {
    if (!fair_) return 0;
    const std::string wanted = name.empty() ? "default" : name;
    const auto number = static_cast<std::size_t>(
        ranges::find_if(pools_, [&](const Pool& pool) { return pool.spec.name == wanted; }) - pools_.begin());
    if (number == pools_.size()) pools_.push_back({{wanted}});
    return static_cast<std::uint32_t>(number);
}

void SparkPools::review(SparkTaskSet& set) {
    std::map<Key, SparkTaskSet*>& sets = pools_[set.name().pool].sets;
    const Key key{set.name().job, set.name().stage, set.name().attempt};
    if (!set.hasPending())
        waiting_ -= sets.erase(key);
    else if (sets.emplace(key, &set).second)
        ++waiting_;
}

void SparkPools::inOrder(const Function<bool(const SparkTurn&)>& visit) const {
    std::vector<SparkClaim> claims;
    for (std::size_t p = 0; p < pools_.size(); ++p)
        if (const Pool& pool = pools_[p]; !pool.sets.empty())
            claims.push_back({static_cast<double>(pool.running), static_cast<double>(pool.spec.minShare), pool.spec.weight,
                              pool.spec.name, pool.sets.begin()->second, p});
    sortSparkClaims(claims);
    for (std::size_t i = 0; i < claims.size(); ++i) {
        const Pool& pool = pools_[claims[i].pool];
        const auto withinPool = [&](const SparkTurn& turn) {
            return visit(i + 1 == claims.size() ? turn : sparkFairTurn(turn.set, claims[i], claims[i + 1]));
        };
        if (!visitSparkPool(pool.sets, pool.spec.fair, withinPool)) return;
    }
}

}  // namespace loom

// The plan of a system whose ranks run all together or not at all. A system derives from it, fills in the members, and calls
// addRanks().
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "core/features/ranks/gang/gang_settings.h"
#include "core/systems/system.h"

namespace loom {

struct GangRank {
    std::string name;  // "rank3"
    std::string kind;  // "rank", "worker", "stage 2"
    NodeId node;       // the node on which the rank begins
    std::uint32_t cores = 1;
    double work = 0;  // flop in the whole job, at most
};

// Task r is rank r, and an attempt of it lasts for as long as the rank stays on its node. Its records follow rank_rules.h.
class GangPlan : public SystemPlan {
public:
    // An override adds its own to these: goodput, stops, the time taken in its five parts, steps, stepSeconds; the tables
    // `goodput` and `stops`; a GangRules; a GangTally.
    [[nodiscard]] std::vector<Figure> figures(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ReportTable> tables(const SystemTotals& totals) const override;
    [[nodiscard]] std::unique_ptr<RuleFold> rules() const override;
    [[nodiscard]] std::shared_ptr<RecordSink> tally() const override;
    [[nodiscard]] Message titleInTable(const std::string& name) const override;
    [[nodiscard]] std::string textInTable(const Figure& figure) const override;
    [[nodiscard]] bool isInTable(const Figure& figure, std::span<const Figure> all) const override;
    void amend(SystemTotals& totals) const override;
    // "makespan", and with `stops` or checkpoints "goodput", "stops" and their kin, of a job that takes `seconds` undisturbed.
    // `makespan` holds that time, its formula and its source. `ownSaves` are those that the program asks for, evenly spread.
    [[nodiscard]] std::vector<ExpectedFigure> gangLaws(ExpectedFigure makespan, double ownSaves = 0) const;

    // Sets graph, failsNodes, rankNodes, servers, spares and gang.crashes. Refuses ranks that leave fewer servers empty
    // than `gang.spares`.
    Status addRanks(const std::string& systemName, const std::vector<GangRank>& ranks, const SystemInput& input);
    [[nodiscard]] std::uint32_t ranks() const { return static_cast<std::uint32_t>(rankNodes.size()); }

    GangSettings gang;
    std::uint64_t steps = 0;  // steps of the whole job; 0 if it is not made of steps
    // The fewest ranks with which an elastic job continues after an interruption; 0 if it needs all.
    std::uint32_t minRanks = 0;
    std::vector<NodeId> rankNodes;  // by rank
    std::uint32_t servers = 0;      // servers that hold ranks
    std::uint32_t spares = 0;       // spare servers
};

// `own`, followed by the remedies that suit every gang.
std::vector<SystemRemedy> gangRemedies(std::vector<SystemRemedy> own = {});

}  // namespace loom

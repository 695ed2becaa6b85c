// A program of ranks as an MPI library runs it.
#pragma once

#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

#include "core/features/ranks/gang/gang_plan.h"
#include "core/features/ranks/model/rank_job.h"
#include "core/features/ranks/mpi/mpi_loops.h"
#include "core/features/ranks/mpi/mpi_settings.h"

namespace loom {

// A run that would have to simulate more is refused, or fails when it gets there.
inline constexpr double kMaxMpiOperations = 2e8;

class MpiPlan final : public GangPlan {
public:
    [[nodiscard]] std::vector<Figure> figures(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ReportTable> tables(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ExpectedFigure> laws() const override;
    [[nodiscard]] std::unique_ptr<RuleFold> rules() const override;
    [[nodiscard]] std::shared_ptr<RecordSink> tally() const override;

    [[nodiscard]] RankCursor cursorOf(std::uint32_t rank) const { return {programs->ranks[rank], loops.ofRank[rank]}; }
    // The s that the node takes for work and for a stated time.
    [[nodiscard]] double secondsOn(NodeId node, double flop, double seconds) const {
        return flop / platform->node(node).speed + seconds * timeFactors[node.index()];
    }

    MpiSettings settings;
    NetworkFactors network;
    std::shared_ptr<const RankPrograms> programs;
    MpiLoops loops;
    double saves = 0;  // checkpoints that the program makes
    std::optional<double> recordedSeconds;
    std::vector<double> timeFactors;  // by node: how many times as long as stated it computes

private:
    mutable std::once_flag lawsMade_;  // the formulas are cached, as they walk the whole program
    mutable std::vector<ExpectedFigure> laws_;
};

// These implement the functions of SystemPlan. The plan must outlive the objects that they make.
std::vector<Figure> mpiFigures(const MpiPlan& plan, const SystemTotals& totals);
std::vector<ReportTable> mpiTables(const MpiPlan& plan, const SystemTotals& totals);
std::vector<ExpectedFigure> mpiLaws(const MpiPlan& plan);
std::unique_ptr<RuleFold> makeMpiRules(const MpiPlan& plan);

System mpiSystem();

}  // namespace loom

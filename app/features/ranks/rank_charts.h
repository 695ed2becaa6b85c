// The tables of a run of ranks as charts: memory, step and goodput by term, loss, staleness, and collectives beside their
// formulas.
#pragma once

#include <vector>

#include "app/features/studies/chart_board.h"
#include "app/session/engine/digest.h"
#include "app/views/canvas/latest_job.h"

namespace loom {

class Studio;

struct ChartedRun {
    QString name{};
    RunPtr run{};
    DigestPtr digest{};
    friend bool operator==(const ChartedRun&, const ChartedRun&) = default;
};

// GUI thread. Makes the tables in the background.
class RankCharts : public ChartBoard {
    Q_OBJECT

public:
    enum class Scope : bool { all, loss };

    explicit RankCharts(Scope scope, QWidget* parent = nullptr);

    // The charts are of the first run; that of the loss has a curve for each. Runs without a digest of ranks are left out.
    void setRuns(std::vector<ChartedRun> runs);
    // Follows the current run and its baseline.
    void follow(Studio* studio);
    [[nodiscard]] bool reading() const { return job_.busy(); }
    // Blocks until the charts are made; for pictures and tests.
    void finishRendering() { job_.wait(); }

private:
    Scope scope_;
    std::vector<ChartedRun> runs_;
    LatestJob<std::vector<BoardChart>> job_;
};

}  // namespace loom

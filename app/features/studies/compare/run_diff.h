// The tasks that two runs place on different nodes, and a walk through them with both schedulers' reasons.
#pragma once

#include <optional>

#include "app/features/studies/compare/difference.h"
#include "app/session/engine/background_job.h"
#include "core/schedule/scheduler.h"

namespace loom {

// The decisions of both runs about one task. A decision is missing where the scheduler was not asked.
struct PartedDecisions {
    TaskId task;
    std::optional<Decision> a, b;
};

// GUI thread only. The difference and the decisions are computed in the background.
class RunDiff : public QObject {
    Q_OBJECT

public:
    // Either run may be null. Keeps the result if it is already of these two runs.
    void setRuns(const RunPtr& a, const RunPtr& b);
    // Moves to the next (+1) or previous (-1) divergence from `cursor`, and returns it; null if there is none.
    const Parting* step(int direction, Time cursor);

    // Null while it is being computed or a run is missing.
    [[nodiscard]] const RunDifferencePtr& difference() const { return difference_; }
    // The index of the current divergence in difference()->partings; -1 before the first step.
    [[nodiscard]] int parting() const { return parting_; }
    [[nodiscard]] const std::optional<PartedDecisions>& decisions() const { return decisions_; }
    [[nodiscard]] bool idle() const { return !compareJob_.busy() && !explainJob_.busy(); }

signals:
    void changed();

private:
    void explain(const Parting& divergence);

    RunDifferencePtr difference_;
    int parting_ = -1;
    std::optional<PartedDecisions> decisions_;
    BackgroundJob compareJob_, explainJob_;
};

}  // namespace loom

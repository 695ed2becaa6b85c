// Schedulers that users derive from the public headers, as schedulers of ours.
#pragma once

#include <optional>
#include <vector>

#include "core/api/desk.h"

namespace clusterloom {

// Refers to the user's scheduler, which must outlive it. One for each run.
class OwnStatic final : public loom::Scheduler {
public:
    explicit OwnStatic(StaticScheduler& own) : own_(&own) {}
    [[nodiscard]] bool isStatic() const override { return true; }
    [[nodiscard]] const loom::Error* failure() const override { return desk_.firstMistake(); }
    void plan(const loom::View& view, std::vector<loom::Placement>& placements, loom::DecisionLog* log) override;
    loom::NodeId placeSecondAttempt(const loom::View& view, loom::TaskId task, loom::NodeId running,
                                    std::span<const loom::Candidate> options) override;

private:
    StaticScheduler* own_;
    Desk desk_;
};

// The same while the run goes on.
class OwnOnline final : public loom::Scheduler {
public:
    explicit OwnOnline(OnlineScheduler& own) : own_(&own) {}
    [[nodiscard]] bool isStatic() const override { return false; }
    [[nodiscard]] const loom::Error* failure() const override { return desk_.firstMistake(); }
    void react(const loom::View& view, std::vector<loom::Placement>& placements, loom::DecisionLog* log) override;
    loom::NodeId placeSecondAttempt(const loom::View& view, loom::TaskId task, loom::NodeId running,
                                    std::span<const loom::Candidate> options) override;
    // What it left waiting when it was last asked, though a node was idle and nothing was under way: why a run is stuck. Null
    // where that was not so.
    [[nodiscard]] const loom::Error* leftWaiting() const { return leftWaiting_ ? &*leftWaiting_ : nullptr; }

private:
    void tellOfTasks(const View& view);

    OnlineScheduler* own_;
    Desk desk_;
    std::size_t toldTasks_ = 0;  // those that grew() was called for
    std::optional<loom::Error> leftWaiting_;
};

}  // namespace clusterloom

// The monitor of a run that goes on: writes its alerts into the trace, and carries out their actions.
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "core/base/function.h"
#include "core/features/alerts/results/monitor.h"
#include "sim/features/scaling/fleet.h"
#include "sim/loop/logic.h"

namespace loom {

// Must be a reader of the loop's records. Where a rule has an action other than notify it must be
// the last of the logics, too. Otherwise it is none, has no timer, and so cannot change the run: what was due is written when a
// later record shows that its time is over.
class LiveMonitor final : public Logic, public RecordReader, private AlertListener {
public:
    // The run's scenario has monitoring. `fleet` may be null unless actions move nodes. `declareDead` ends the schedulers' wait
    // for news of a node that is down.
    LiveMonitor(const Run& run, Fleet* fleet, Function<void(NodeId)> declareDead);

    [[nodiscard]] bool acts() const { return acts_; }
    void read(const Record& record) override;

    void start(Context&) override {}
    void handle(const Event& event, Context& context) override;
    void settle(Context& context) override;
    [[nodiscard]] bool finished() const override { return true; }
    [[nodiscard]] Outcome outcome() const override { return stopped_.empty() ? Outcome::finished : Outcome::stopped; }
    [[nodiscard]] Message failure() const override { return stopped_; }

private:
    struct PendingAction {
        AlertMark mark;
        const PlannedAction* action;
        NodeId node;
    };
    struct Drain {
        NodeId node;
        Time until;  // never(): until its alert is resolved
    };

    void changed(const AlertMark& mark, const promql::Labels& labels) override;
    void notified(const AlertMark& mark, const promql::Labels& labels, std::span<const std::uint32_t> firing) override;
    void asks(const AlertMark& mark, const promql::Labels& labels, const PlannedAction& action) override;

    AlertMark placed(AlertMark mark, const promql::Labels& labels);
    std::pair<AlertAbout, std::uint32_t> subjectOf(const promql::Labels& labels);
    void perform(PendingAction pending, Context& context);
    void failOver(PendingAction pending, Context& context);
    void recordAt(NodeId node, AlertMark mark);
    void endDrains(Context& context);
    [[nodiscard]] Time nextDue() const;
    void arm(Context& context);

    const Scenario& scenario_;
    Trace& trace_;
    Fleet* fleet_;
    Function<void(NodeId)> declareDead_;
    bool acts_;
    Monitor monitor_;
    std::map<std::uint32_t, std::pair<AlertAbout, std::uint32_t>> subjects_;  // by alert
    std::map<promql::Label, std::uint32_t> entities_;                         // all entities except nodes; built on first use
    std::map<std::uint32_t, NodeId> schedulerHosts_;                          // by workload
    std::vector<PendingAction> pending_;
    std::map<std::uint32_t, Drain> drains_;  // by alert
    Message stopped_;
    Time patience_, lastTaskNews_;
    Time armedFor_ = Time::never();
    bool armedInForeground_ = false;
    bool calm_ = false;  // something is due, and nothing was recorded since the last round of this instant
};

}  // namespace loom

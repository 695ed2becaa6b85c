// The way from a scheduler's death to its successor: detection, election, loading the state, redirecting the nodes.
#pragma once

#include <cstdint>

#include "core/base/function.h"
#include "core/model/record/recovery_records.h"
#include "sim/logic/hosting/scheduler_link.h"

namespace loom {

// The options must outlive it. `timer` is the number of the timers it asks for.
class Failover {
public:
    using Choice = Function<NodeId()>;  // returns who would take over now, or none()

    Failover(const HostOptions& options, std::uint32_t timer) : options_(&options), timer_(timer), host_(options.node) {}

    // The scheduler lives on the node from now on.
    void settleOn(NodeId host);
    // Whether the scheduler's node has crashed, and the detector has not told the others yet.
    [[nodiscard]] bool hasCrashedUnnoticed() const;

    void begin(Context& context);
    // The node is known to be down: the wait for the detector ends, or the successor is lost.
    void hearDown(NodeId node, Context& context);
    // The successor, once all steps are over; else none().
    NodeId advance(const Choice& choose, Context& context);

private:
    enum class Step : std::uint8_t { detect, choose, elect, load, redirect };
    void enter(Step step, Time duration, Context& context);
    void finish(FailoverStep step, Context& context) const;
    [[nodiscard]] Time loadingTime() const;
    [[nodiscard]] bool isDetected() const { return options_->verdicts != nullptr && options_->verdicts->hasDetector(); }

    const HostOptions* options_;
    std::uint32_t timer_;
    NodeId host_, successor_;
    std::uint32_t crashes_ = 0;       // crash count of the host when the scheduler came, or of the successor when it was chosen
    std::uint32_t declarations_ = 0;  // declaration count of the host when it died
    Step step_ = Step::detect;
    Time due_ = Time::never();  // when the step is over
};

}  // namespace loom

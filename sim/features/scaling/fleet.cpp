#include "sim/features/scaling/fleet.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "core/features/scaling/managed_pools.h"
#include "core/model/record/record_kinds.h"

namespace loom {

namespace {

// For so long after the last news of a task, nodes that are yet to come keep a run from being stuck. A timetable has been through
// its week by then.
constexpr Time kFleetPatience = Time::fromNanoseconds(std::int64_t{15} * 86'400 * 1'000'000'000);

}  // namespace

Fleet::Fleet(const Scenario& scenario, Bookings& bookings)
    : provider_(scenario, [this](NodeId node, Provider::State from, Provider::State to) {
          if (scaler_) scaler_->nodeChanged(node, from, to);
      }) {
    if (!scenario.file.autoscaling.rule) return;
    if (Result<ManagedNodes> managed = manageNodes(scenario)) scaler_.emplace(scenario, std::move(*managed), bookings, provider_);
}

void Fleet::start(Context& context) {
    if (scaler_) scaler_->start(context);
    provider_.advance(context);
    context.request(Timer{0, Time::zero()});  // so that time stands still until all have heard which nodes are off or cordoned
}

void Fleet::handle(const Event& event, Context&) {
    if (const auto* change = std::get_if<NodeChanged>(&event)) provider_.hear(*change);
}

void Fleet::read(const Record& record) {
    // A refusal changes nothing, and a workload beside others may earn one in every round that the fleet itself asks for.
    if (record.kind == RecordKind::placementRefused) return;
    calm_ = false;
    if (rowOf(record.kind).subject == Noun::task) lastTaskNews_ = record.time;
    if (scaler_) scaler_->read(record);
}

// The autoscaler looks when all else of its instant has happened: it does not take a task for waiting that is about to begin.
void Fleet::settle(Context& context) {
    provider_.advance(context);
    if (scaler_) {
        scaler_->settle(context);
        if (scaler_->nextLook() <= context.now()) {
            if (!std::exchange(calm_, true) || !context.requested().empty()) return context.request(Timer{0, Time::zero()});
            calm_ = false;
            scaler_->look(context);
            scaler_->settle(context);
        }
    }
    arm(context);
}

// Timers cannot be cancelled; one that comes when nothing is due does no harm.
void Fleet::arm(Context& context) {
    const Time now = context.now(), look = scaler_ ? scaler_->nextLook() : Time::never();
    const Time next = std::min(look, provider_.nextDue());
    const bool helps = (!look.isNever() || provider_.promises()) && now <= lastTaskNews_ + kFleetPatience;
    if (next.isNever() || (armedFor_ > now && armedFor_ <= next && (armedInForeground_ || !helps))) return;
    armedFor_ = next;
    armedInForeground_ = helps;
    context.request(Timer{0, next - now, !helps});
}

}  // namespace loom

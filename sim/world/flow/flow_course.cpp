#include "sim/world/flow/flow_course.h"

#include "core/base/ranges.h"

namespace loom {

Result<FlowCourse> FlowCourse::make(const Spec& network, const Platform& platform, LinkId watched, bool disks) {
    Result<TracedNetwork> traced = TracedNetwork::make(network, platform, disks);
    if (!traced) return traced.error();
    return FlowCourse(std::move(*traced), watched);
}

void FlowCourse::begin(const ActiveTransfer& transfer) {
    const Record key = transfer.key();
    if (key.subject == Record::kNone || open_.find(key) != nullptr) return;
    if (free_.empty()) {
        free_.push_back(static_cast<std::uint32_t>(slots_.size()));
        slots_.emplace_back();
    }
    const std::uint32_t slot = free_.back();
    free_.pop_back();
    open_.insert(key.subject, key.a, key.b, slot);
    Slot& taken = slots_[slot];
    taken = {transfer, 0, 1, taken.life + 1, false};
    starting_.push({traced_.startOf(transfer), slot, taken.life});
}

void FlowCourse::end(const ActiveTransfer& transfer, Time now) {
    const Record key = transfer.key();
    const std::uint32_t* found = open_.find(key);
    if (found == nullptr) return;
    const std::uint32_t slot = *found;
    open_.erase(key.subject, key.a, key.b);
    ++slots_[slot].life;
    free_.push_back(slot);
    if (!slots_[slot].flowing) return;
    slots_[slot].flowing = false;
    traced_.remove(FlowId(slot), slots_[slot].transfer, now);
    if (slots_[slot].share > 0) onLink_.erase(ranges::find(onLink_, slot));
}

void FlowCourse::startUntil(Time now) {
    while (!starting_.empty() && starting_.top().at <= now) {
        const Start next = starting_.top();
        starting_.pop();
        if (slots_[next.slot].life == next.life) start(next.slot, next.at, now);
    }
}

void FlowCourse::setLink(const LinkStatus& status, Time now) {
    conditions_.set(traced_.model(), status, now);
    if (!status.up) return;
    for (const Start& waiting : std::exchange(held_, {}))
        if (slots_[waiting.slot].life == waiting.life) start(waiting.slot, waiting.at, now);
}

void FlowCourse::start(std::uint32_t slot, Time started, Time now) {
    Slot& flow = slots_[slot];
    const Demand demand = traced_.model().network.demand(flow.transfer.from, flow.transfer.to, flow.transfer.since);
    if (conditions_.holdsBack(demand.uses, started).valid()) return held_.push_back({started, slot, flow.life});
    for (const Use& use : demand.uses) {
        if (watched_.valid() && use.resource.value == watched_.value) flow.share += use.share;
    }
    flow.wire = demand.wire;
    flow.flowing = traced_.add(FlowId(slot), flow.transfer, now);
    if (flow.share > 0) onLink_.push_back(slot);
}

double FlowCourse::load() {
    double sum = 0;
    for (const std::uint32_t slot : onLink_) sum += slots_[slot].share * traced_.model().flows->rate(FlowId(slot));
    return sum;
}

double FlowCourse::rate(const ActiveTransfer& transfer) {
    const std::uint32_t* slot = open_.find(transfer.key());
    return slot != nullptr && slots_[*slot].flowing ? traced_.model().flows->rate(FlowId(*slot)) / slots_[*slot].wire : 0;
}

}  // namespace loom

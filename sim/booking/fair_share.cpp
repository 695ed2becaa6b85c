#include "sim/booking/fair_share.h"

#include <optional>
#include <utility>

namespace loom {

bool FairShare::isDue(OwnerId who) const {
    const Graph& graph = graphs_[who];
    if (graph.asks) return true;
    if (!graph.waits || bookings_->freeLanes() == 0 || bookings_->held(who) >= graph.terms.most) return false;
    return graph.cutShort || graph.returns != bookings_->returns();
}

bool FairShare::goesBefore(OwnerId a, OwnerId b) const {
    if (graphs_[a].terms.priority != graphs_[b].terms.priority) return graphs_[a].terms.priority > graphs_[b].terms.priority;
    return sharing_ == GraphSharing::fair &&
           std::pair(bookings_->held(a), graphs_[a].used) < std::pair(bookings_->held(b), graphs_[b].used);
}

LogicId FairShare::next(Time now) {
    if (bookings_->anyGranted()) return LogicId(graphs_.size());
    const double elapsed = (now - std::exchange(counted_, now)).seconds();
    std::optional<OwnerId> first;
    std::uint32_t rivals = 0;  // due with the priority of `first`, which counts too
    for (OwnerId who = 0; who < graphs_.size(); ++who) {
        Graph& graph = graphs_[who];
        graph.used += elapsed * std::exchange(graph.heldSince, bookings_->held(who));
        if (!isDue(who)) continue;
        if (first && graph.terms.priority > graphs_[*first].terms.priority) rivals = 0;
        if (!first || goesBefore(who, *first)) first = who;
        if (graph.terms.priority == graphs_[*first].terms.priority) ++rivals;
    }
    if (!first) return LogicId::none();
    // The graph with fewest lanes is owed at least an equal part of those that are free.
    ceiling_ = graphs_[*first].terms.most;
    if (sharing_ == GraphSharing::fair && rivals > 1)
        ceiling_ = std::min(ceiling_, bookings_->held(*first) + std::max(1U, bookings_->freeLanes() / rivals));
    return LogicId(*first);
}

void FairShare::endTurn(OwnerId who, bool waits) {
    Graph& graph = graphs_[who];
    graph.asks = false;
    graph.waits = waits;
    graph.cutShort = allowance(who) == 0;
    graph.returns = bookings_->returns();
}

}  // namespace loom

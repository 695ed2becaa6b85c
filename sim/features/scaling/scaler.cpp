#include "sim/features/scaling/scaler.h"

#include <algorithm>
#include <cassert>
#include <cstdint>
#include <map>
#include <numeric>
#include <span>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/features/scaling/managed_pools.h"
#include "sim/features/scaling/fleet_load.h"

namespace loom {

namespace {

// Adds to `used` the nodes that take so many pods: first those that are there. Returns false if they are too few.
bool reserveForPods(const PodGroup& group, std::uint64_t pods, std::span<const FleetKind> kinds,
                    std::span<const std::uint32_t> have, std::vector<std::uint32_t>& used) {
    for (const bool adding : {false, true}) {
        for (std::size_t k = 0; k < kinds.size() && pods > 0; ++k) {
            const std::uint32_t most = have[k] + (adding ? kinds[k].addable : 0), perNode = group.perNode[k];
            if (perNode == 0 || used[k] >= most) continue;
            const std::uint64_t nodes = std::min<std::uint64_t>(most - used[k], (pods + perNode - 1) / perNode);
            used[k] += static_cast<std::uint32_t>(nodes);
            pods -= std::min(pods, nodes * perNode);
        }
    }
    return pods == 0;
}

bool fitsAnyManagedNode(const FleetLoad::Shape& shape, std::span<const FleetKind> kinds) {
    for (std::size_t k = 0; k < kinds.size(); ++k)
        if (kinds[k].managed && shape.perNode[k] < shape.terms->parts) return false;
    return true;
}

// The nodes without which a waiting task could never begin, however idle they were. Rules that look at use or count tasks would
// leave a task of many parts, a gang or a task for special nodes waiting for ever.
// By kind. `have` are the nodes that take work or start; beyond them it reckons with FleetKind::addable. Tasks for which even
// that is not enough ask for nothing, and neither do those that any one node of the autoscaler can take.
std::vector<std::uint32_t> nodesForWideTasks(const FleetLoad& load, std::span<const FleetKind> kinds,
                                             std::span<const std::uint32_t> have) {
    std::vector<std::uint32_t> needed(kinds.size()), alone;
    std::map<std::string_view, std::vector<std::uint32_t>> gangs;  // members that differ get nodes of their own
    for (const PodGroup* group : load.unbegun()) {
        const FleetLoad::Shape& shape = FleetLoad::shapeOf(group);
        const bool inGang = !shape.terms->together.empty();
        if (!inGang && fitsAnyManagedNode(shape, kinds)) continue;
        alone.clear();
        std::vector<std::uint32_t>& used = inGang ? gangs[shape.terms->together] : alone;
        used.resize(kinds.size());
        if (!reserveForPods(shape, inGang ? shape.unbegun : shape.terms->parts, kinds, have, used) && !inGang) continue;
        for (std::size_t k = 0; k < kinds.size(); ++k) needed[k] = std::max(needed[k], used[k]);
    }
    return needed;
}

bool countsForScaling(Provider::State state) { return state == Provider::State::on || state == Provider::State::starting; }
bool isPaidFor(Provider::State state) { return state != Provider::State::off && state != Provider::State::away; }
std::uint32_t surplusOf(std::uint32_t have, std::uint32_t needed) { return have - std::min(have, needed); }

}  // namespace

Scaler::Scaler(const Scenario& scenario, ManagedNodes managed, Bookings& bookings, Provider& provider)
    : managed_(std::move(managed)),
      kinds_(sortIntoKinds(scenario, managed_)),
      load_(scenario, kinds_, bookings, managed_.setup.rule->needsUse() ? managed_.setup.limits.period : Time::never()),
      provider_(&provider),
      mayDrain_(ranges::all_of(scenario.graph->distinctTerms(), [](const TaskTerms& terms) { return terms.near.empty(); })),
      stocks_(kinds_.kinds.size()),
      pools_(managed_.pools.size()),
      inAnyKind_(kinds_.ofNode.size()) {
    view_.nodes = view_.fixed = FleetNodes(kinds_.ofNode.size(), stocks_.size());
    for (std::size_t k = 0; k < stocks_.size(); ++k) {
        const FleetKinds::Kind& kind = kinds_.kinds[k];
        view_.kinds.push_back(kind.shown);
        stocks_[k].off = NodeSet(kinds_.ofNode.size());
        assert(std::ranges::is_sorted(kind.nodes));
        for (const NodeId node : kind.nodes) inAnyKind_.set(node);
    }
    for (const ManagedPool& pool : managed_.pools)
        for (const NodeId node : pool.nodes) {
            provider.manage(node);
            nodeChanged(node, Provider::State::away, Provider::State::on);
        }
}

// The nodes that would be ordered last go first.
void Scaler::start(Context& context) {
    for (const bool overPoolLimit : {true, false})
        for (std::size_t k = stocks_.size(); k-- > 0 && kinds_.kinds[k].pool;) {
            const ManagedPool& pool = managed_.pools[poolOf(k)];
            const std::vector<NodeId>& nodes = kinds_.kinds[k].nodes;
            const auto tooMany = [&] {
                const std::uint32_t counted = pools_[poolOf(k)].counted;
                return overPoolLimit ? counted > pool.most : counted > pool.least && size() > managed_.initial;
            };
            while (stocks_[k].counted > 0 && tooMany()) provider_->giveBack(nodes[stocks_[k].counted - 1], context);
        }
}

void Scaler::read(const Record& record) {
    load_.read(record);
    changed_ = changed_ || managed_.setup.rule->followsLoad();
}

void Scaler::nodeChanged(NodeId node, Provider::State from, Provider::State to) {
    const std::uint32_t kind = kinds_.ofNode[node.index()];
    Stock& stock = stocks_[kind];
    PoolCount& pool = pools_[poolOf(kind)];
    load_.markChanged(node);
    stock.off.set(node, to == Provider::State::off);
    if (from == Provider::State::draining) stock.draining.erase(node);
    if (to == Provider::State::draining) stock.draining.insert(node);
    if (countsForScaling(from) && !countsForScaling(to)) {
        --counted_;
        --stock.counted;
        --pool.counted;
        stock.lost += to == Provider::State::noticed || to == Provider::State::away ? 1 : 0;
    } else if (!countsForScaling(from) && countsForScaling(to)) {
        ++counted_;
        ++stock.counted;
        ++pool.counted;
    }
    for (std::uint32_t* paid : {&paid_, &pool.paid}) *paid = *paid + (isPaidFor(to) ? 1 : 0) - (isPaidFor(from) ? 1 : 0);
    changed_ = true;
}

// Schedules the next evaluation at a multiple of the period, and never twice at the same one.
void Scaler::lookAfter(Time earliest) {
    if (earliest.isNever()) return;
    if (lastLook_) earliest = std::max(earliest, *lastLook_ + Time::fromNanoseconds(1));
    const std::int64_t period = managed_.setup.limits.period.nanoseconds();
    nextLook_ = std::min(nextLook_, earliest + Time::fromNanoseconds((period - earliest.nanoseconds() % period) % period));
}

void Scaler::settle(Context& context) {
    for (Stock& stock : stocks_)
        for (auto next = stock.draining.begin(); next != stock.draining.end();)
            if (const NodeId node = *next++; load_.isIdle(node) && !load_.results().anyOn(node))
                provider_->giveBack(node, context);
    if (!std::exchange(changed_, false)) return;
    view_.changedAt = context.now();
    lookAfter(context.now());
}

std::uint32_t Scaler::orderable(std::size_t kind) const {
    if (!kinds_.kinds[kind].pool) return 0;
    const std::size_t pool = poolOf(kind);
    return std::min(
        {stocks_[kind].off.size(), surplusOf(managed_.pools[pool].most, pools_[pool].paid), surplusOf(managed_.most, paid_)});
}

// The most nodes that could count after this look.
std::uint32_t Scaler::reachable() const {
    std::vector<std::uint32_t> byPool(pools_.size());
    std::uint32_t draining = 0, more = 0;
    for (std::size_t k = 0; k < stocks_.size(); ++k) {
        byPool[poolOf(k)] += orderable(k);
        draining += static_cast<std::uint32_t>(stocks_[k].draining.size());
    }
    for (std::size_t p = 0; p < pools_.size(); ++p)
        more += std::min(byPool[p], surplusOf(managed_.pools[p].most, pools_[p].paid));
    return size() + draining + std::min(more, surplusOf(managed_.most, paid_));
}

std::vector<std::uint32_t> Scaler::showKinds() {
    std::vector<std::uint32_t> have(stocks_.size());
    for (std::size_t k = 0; k < have.size(); ++k) {
        view_.kinds[k].addable = orderable(k) + static_cast<std::uint32_t>(stocks_[k].draining.size());
        have[k] = kinds_.kinds[k].pool ? stocks_[k].counted : view_.fixed.countOf(k);
    }
    std::vector<std::uint32_t> wide = managed_.setup.rule->followsLoad() ? nodesForWideTasks(load_, view_.kinds, have)
                                                                         : std::vector<std::uint32_t>(have.size());
    std::uint32_t kept = 0;
    for (std::size_t k = 0; k < have.size(); ++k) {
        if (!kinds_.kinds[k].pool) continue;
        kept += std::min(have[k], wide[k]);
        view_.kinds[k].removable =
            std::min(surplusOf(have[k], wide[k]), surplusOf(pools_[poolOf(k)].counted, managed_.pools[poolOf(k)].least));
    }
    view_.most = reachable();
    view_.least = std::min(std::max(managed_.least, kept), view_.most);
    return wide;
}

bool Scaler::isShown(NodeId node) const {
    if (!inAnyKind_.contains(node)) return false;
    return view_.kinds[kinds_.ofNode[node.index()]].managed ? countsForScaling(provider_->state(node))
                                                            : provider_->takesWork(node);
}

FleetNode Scaler::show(NodeId node) const {
    if (provider_->state(node) != Provider::State::starting) return load_.show(node);
    const std::uint32_t kind = kinds_.ofNode[node.index()];
    return {
        .id = node, .kind = kind, .starting = true, .free = view_.kinds[kind].room, .resultBytes = load_.results().bytesOn(node)};
}

// Whether the view has the nodes that it would have if all were shown anew.
bool Scaler::showsEveryChange() const {
    const auto fields = [](const FleetNode& node) {
        return std::tuple(node.starting, node.pinned, node.idleSince, node.free, node.pods.data(), node.pods.size(),
                          node.resultBytes);
    };
    for (const FleetKinds::Kind& kind : kinds_.kinds) {
        const FleetNodes& shown = kind.pool ? view_.nodes : view_.fixed;
        for (const NodeId node : kind.nodes)
            if (shown.contains(node) != isShown(node) || (isShown(node) && fields(shown[node]) != fields(show(node))))
                return false;
    }
    return true;
}

void Scaler::showNodes(Time now) {
    view_.now = now;
    if (std::exchange(unmanagedSeen_, provider_->unmanagedChanges()) != provider_->unmanagedChanges())
        for (std::size_t k = 0; k < stocks_.size() && !kinds_.kinds[k].pool; ++k)
            for (const NodeId node : kinds_.kinds[k].nodes) load_.markChanged(node);
    NodeSet& changed = load_.changedNodes();
    for (const NodeId node : changed) {
        FleetNodes& shown = view_.kinds[kinds_.ofNode[node.index()]].managed ? view_.nodes : view_.fixed;
        if (isShown(node))
            shown.put(show(node));
        else
            shown.erase(node);
    }
    changed.clear();
    assert(showsEveryChange());
    if (!managed_.setup.rule->needsUse()) return;
    for (const FleetNode& node : view_.nodes.all())
        if (provider_->state(node.id) != Provider::State::starting) view_.nodes.setUse(node.id, load_.useOf(node.id, now));
}

// Draining nodes are there at once, and paid for anyway.
std::uint32_t Scaler::addOfKind(std::size_t kind, std::uint32_t count, Context& context) {
    Stock& stock = stocks_[kind];
    std::uint32_t added = 0;
    for (; added < count && !stock.draining.empty(); ++added) provider_->reopen(*stock.draining.begin(), context);
    for (; added < count && orderable(kind) > 0; ++added)
        provider_->order(stock.off.first(), managed_.pools[poolOf(kind)].startup, context);
    return added;
}

// Kinds that some waiting task can run on come first. Load does not rent nodes that the privacy rules bar it from.
std::uint32_t Scaler::addAny(std::uint32_t count, Context& context) {
    std::uint32_t added = 0;
    for (const bool choosy : {true, false})
        for (std::size_t k = 0; k < stocks_.size() && added < count; ++k) {
            if (isBarred(view_, k) && managed_.setup.rule->followsLoad() && size() >= managed_.least) continue;
            const auto waitsForIt = [k](const PodGroup* group) { return group->waiting > 0 && group->perNode[k] > 0; };
            if (!choosy || ranges::any_of(view_.unbegun, waitsForIt)) added += addOfKind(k, count - added, context);
        }
    return added;
}

void Scaler::remove(const ScaleOrder& order, Context& context) {
    for (const NodeId node : order.remove) {
        const std::uint32_t kind = kinds_.ofNode[node.index()];
        if (view_.kinds[kind].removable == 0 || pools_[poolOf(kind)].counted <= managed_.pools[poolOf(kind)].least) continue;
        const bool isFree =
            provider_->state(node) == Provider::State::starting || (load_.isIdle(node) && !load_.results().anyOn(node));
        if (!isFree && !order.evict && !mayDrain_) continue;
        --view_.kinds[kind].removable;
        if (isFree || order.evict)
            provider_->giveBack(node, context);
        else
            provider_->drain(node, context);
        for (Stock& stock : stocks_) stock.lost = 0;
    }
}

template <class Act>
void Scaler::step(Context& context, Act act) {
    const std::uint32_t before = size();
    const std::size_t first = context.requested().size();
    const ScaleReason reason = act();
    if (size() == before) return;
    context.request(Note{recordOf(ScaleStep{context.now(), before, size(), reason})});
    const std::span<Effect> effects = context.requested().subspan(first);
    std::rotate(effects.begin(), effects.end() - 1, effects.end());
}

// As a cloud's group of instances does, whatever the rule: lost nodes are replaced, and minimums are kept.
void Scaler::restore(Context& context) {
    step(context, [&] {
        std::uint32_t replaced = 0;
        for (std::size_t k = 0; k < stocks_.size(); ++k) {
            if (stocks_[k].lost == 0) continue;
            std::uint32_t added = addOfKind(k, stocks_[k].lost, context);
            added += addAny(stocks_[k].lost - added, context);
            stocks_[k].lost -= added;
            replaced += added;
        }
        return ScaleReason{ScaleCause::replacement, static_cast<double>(replaced)};
    });
    for (std::size_t k = 0; k < stocks_.size(); ++k)
        step(context, [&] {
            const std::uint32_t least = managed_.pools[poolOf(k)].least;
            addOfKind(k, surplusOf(least, pools_[poolOf(k)].counted), context);
            return ScaleReason{ScaleCause::minimum, static_cast<double>(least)};
        });
}

void Scaler::serveWideTasks(Context& context) {
    const std::vector<std::uint32_t> wide = showKinds();
    step(context, [&] {
        for (std::size_t k = 0; k < wide.size(); ++k) addOfKind(k, surplusOf(wide[k], stocks_[k].counted), context);
        return ScaleReason{ScaleCause::wideTask, std::accumulate(wide.begin(), wide.end(), 0.0)};
    });
}

std::optional<std::uint32_t> Scaler::resize(std::int32_t by, std::optional<std::uint32_t> to, Context& context) {
    load_.show(view_);
    showNodes(context.now());
    showKinds();
    const std::uint32_t before = size();
    const std::uint32_t asked = to.value_or(static_cast<std::uint32_t>(std::max<std::int64_t>(0, std::int64_t{before} + by)));
    const ScaleOrder order = orderTo(view_, asked, {ScaleCause::alert, static_cast<double>(asked)});
    step(context, [&] {
        addAny(order.add, context);
        remove(order, context);
        return order.reason;
    });
    return size() != before ? std::optional(asked) : std::nullopt;
}

void Scaler::look(Context& context) {
    lastLook_ = context.now();
    nextLook_ = Time::never();
    load_.show(view_);
    restore(context);
    showNodes(context.now());
    const std::vector<std::uint32_t> wide = showKinds();
    const ScaleOrder order = managed_.setup.rule->decide(view_);
    step(context, [&] {
        if (order.kind)
            addOfKind(*order.kind, order.add, context);
        else
            addAny(order.add, context);
        remove(order, context);
        return order.reason;
    });
    if (ranges::any_of(wide, [](std::uint32_t nodes) { return nodes > 0; })) serveWideTasks(context);
    lookAfter(order.lookAgain);
}

}  // namespace loom

// The invariants of a run under Ray, from its records alone.
#include <map>
#include <set>
#include <string>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/dataflow/model/shuffle_rules.h"
#include "core/features/ray/system/ray_messages.h"
#include "core/features/ray/system/ray_plan.h"

namespace loom {

namespace {

// - "arguments": a part begins when what it reads has been made, and a call when its stored arguments have reached its node;
// - "parts": the parts of a call run in order, on one node;
// - "lease": a task begins on the node whose worker it was given;
// - "actor": a method runs where its actor was constructed, beside no more calls than it allows, and in its caller's order;
// - "owner": a task that has died with its owner does not run on;
// - "retries": none beyond max_retries, and no restart beyond max_restarts;
// - "freed": no copy of a freed object is sent;
// - "view": no request is rejected where raylets always know;
// - "bundles": a group is ready with all its bundles, placed as its strategy says, and its calls run on their nodes;
// - "store": an object store is not overfull without a fallback allocation.
class RayRules final : public ShuffleRules {
public:
    explicit RayRules(const RayPlan& plan)
        : ShuffleRules(plan, {}),
          ray_(plan),
          job_(*plan.job),
          calls_(job_.calls.size()),
          actors_(job_.actors.size()),
          made_(plan.graph->dataCount()),
          freed_(made_.size()),
          overflows_(plan.storeBytes.size()) {}

    void read(std::size_t index, const Record& record) override {
        ShuffleRules::read(index, record);
        switch (record.kind) {
            case RecordKind::computeBegin:
                return begin(record);
            case RecordKind::computeEnd:
                for (const DataId data : ray_.graph->outputs(record.task())) make(data, record.node());
                return end(record);
            case RecordKind::computeFailed:
            case RecordKind::computeStopped:
                return end(record);
            case RecordKind::taskRetry:
            case RecordKind::taskDropped:
                return reopen(record.task());
            case RecordKind::transferBegin:
                hasTransfers_ = true;
                if (freed_[record.subject])
                    blame("freed", ray_.nameOf(record.data()).english() + " is sent although it was freed");
                return;
            case RecordKind::transferEnd:
                reached_.emplace(record.data(), record.to());
                return;
            case RecordKind::ruleApplied:
                return apply(record);
            case RecordKind::gaugeSet:
                return checkStore(record);
            default:
                return;
        }
    }

private:
    struct Call {
        NodeId leased, node;
        std::uint32_t parts = 0;  // parts committed in the current attempt
        bool orphaned = false, open = false;
    };
    struct Actor {
        NodeId node;
        std::uint32_t running = 0;
        std::map<CallId, CallId> latest;  // by caller: its last call that has begun
    };

    [[nodiscard]] std::string name(TaskId task) const { return std::string(ray_.graph->name(task)); }

    void make(DataId data, NodeId node) {
        made_[data.index()] = true;
        freed_[data.index()] = false;
        if (ray_.stored[data.index()]) reached_.emplace(data, node);
    }
    void reopen(TaskId task) {
        const CallId id = job_.callOf[task.index()];
        calls_[id.index()].parts = 0;
        close(id);
    }
    void close(CallId id) {
        if (std::exchange(calls_[id.index()].open, false) && job_.isMethod(id)) --actors_[job_.call(id).actor].running;
    }

    void begin(const Record& record) {
        const TaskId task = record.task();
        const CallId id = job_.callOf[task.index()];
        Call& call = calls_[id.index()];
        if (call.orphaned) blame("owner", name(task) + " begins although its owner has died");
        if (task != job_.call(id).part(call.parts)) blame("parts", name(task) + " begins out of the order of its parts");
        if (task != job_.call(id).firstPart) {
            if (record.node() != call.node) blame("parts", name(task) + " goes on on another node");
            return;
        }
        call.node = record.node();
        if (call.leased != call.node) blame("lease", name(task) + " begins where it was given no worker");
        for (const DataId data : ray_.graph->inputs(task))
            if (!job_.isFile(data) &&
                (!made_[data.index()] || (hasTransfers_ && ray_.stored[data.index()] && !reached_.contains({data, call.node}))))
                blame("arguments", name(task) + " begins without " + ray_.nameOf(data).english());
        if (job_.isConstructor(id)) actors_[job_.call(id).actor].node = call.node;
        if (job_.isMethod(id)) beginMethod(id);
        if (const std::uint32_t group = job_.call(id).group; group != kNoRemote && ranges::count(bundles_[group], call.node) == 0)
            blame("bundles", name(task) + " begins where its placement group has no bundle");
    }
    void beginMethod(CallId id) {
        const RemoteCall& facts = job_.call(id);
        Actor& actor = actors_[facts.actor];
        Call& call = calls_[id.index()];
        const std::uint32_t most = job_.classOf(facts.actor).maxConcurrency;
        if (actor.node != call.node) blame("actor", name(facts.firstPart) + " begins where its actor is not");
        if (!std::exchange(call.open, true) && ++actor.running > most)
            blame("actor", name(facts.firstPart) + " begins although its actor is busy");
        CallId& latest = actor.latest.try_emplace(facts.caller, id).first->second;
        if (most == 1 && !troubled_ && id < latest)
            blame("actor", name(facts.firstPart) + " begins after a later call of its caller");
        latest = id;
    }
    void end(const Record& record) {
        const CallId id = job_.callOf[record.subject];
        Call& call = calls_[id.index()];
        const bool commits = record.kind == RecordKind::computeEnd;
        if (commits && call.orphaned) blame("owner", name(record.task()) + " commits although its owner has died");
        if (commits) ++call.parts;
        if (!commits || record.task() == job_.call(id).lastPart()) close(id);
    }

    void apply(const Record& record) {
        const auto rule = static_cast<RayRule>(record.extra);
        troubled_ = troubled_ || rule >= RayRule::nodeDead || rule == RayRule::actorRestarted;
        if (rule == RayRule::rejected && ray_.settings.viewDelay == Time::zero())
            blame("view", "a raylet rejects a request although all know");
        if (rule == RayRule::put && record.b < made_.size()) make(DataId(record.b), record.node());
        if (rule == RayRule::freed && record.b < freed_.size()) freed_[record.b] = true;
        if (rule == RayRule::fallback && record.a < overflows_.size()) overflows_[record.a] = true;
        if (rule >= RayRule::groupPending && rule <= RayRule::groupRemoved && record.b < job_.groups.size())
            applyToGroup(rule, record);
        if (record.subject >= job_.callOf.size()) return;
        const CallId id = job_.callOf[record.subject];
        Call& call = calls_[id.index()];
        if (rule == RayRule::leaseNew || rule == RayRule::leaseReused || rule == RayRule::actorStarted ||
            rule == RayRule::actorCalled) {
            call.leased = record.node();
            call.orphaned = false;
        }
        if (rule == RayRule::diedWithOwner) call.orphaned = true;
        if (rule == RayRule::raising) close(id);
        if ((rule == RayRule::retried || rule == RayRule::reconstructed) && amounts_[0] > ray_.retriesOf(id))
            blame("retries", name(record.task()) + " runs again beyond its retries");
        if (rule == RayRule::actorRestarted && amounts_[0] > job_.functionOf(id).maxRestarts)
            blame("retries", name(record.task()) + " is restarted too often");
    }
    void applyToGroup(RayRule rule, const Record& record) {
        const RemoteGroup& shape = job_.groupShapes[job_.groups[record.b]];
        std::vector<NodeId>& places = bundles_[record.b];
        places.resize(shape.bundles.size());
        const bool namesOne = amounts_[0] >= 0 && amounts_[0] < static_cast<double>(places.size());
        if (rule == RayRule::bundlePlaced && namesOne) places[static_cast<std::size_t>(amounts_[0])] = record.node();
        if (rule == RayRule::bundleLost && namesOne) places[static_cast<std::size_t>(amounts_[0])] = {};
        if (rule == RayRule::groupRemoved) bundles_.erase(record.b);
        if (rule != RayRule::groupPlaced) return;
        const std::set<NodeId> nodes(places.begin(), places.end());
        if (nodes.contains(NodeId::none()) || (shape.strategy == BundleStrategy::strictPack && nodes.size() > 1) ||
            (shape.strategy == BundleStrategy::strictSpread && nodes.size() < places.size()))
            blame("bundles",
                  "the placement group '" + shape.name + "' is ready, but its bundles are not where its strategy says");
    }
    void checkStore(const Record& record) {
        if (record.extra != static_cast<std::uint16_t>(RayGauge::store) || record.subject >= overflows_.size()) return;
        if (amountOf(record) > ray_.storeBytes[record.subject] * (1 + 1e-9) && !overflows_[record.subject])
            blame("store",
                  "the object store of " + ray_.platform->node(NodeId(record.subject)).name + " holds more than its size");
    }

    const RayPlan& ray_;
    const RemoteJob& job_;
    std::vector<Call> calls_;
    std::vector<Actor> actors_;
    std::vector<bool> made_, freed_;  // by object
    std::vector<bool> overflows_;     // by node
    std::set<std::pair<DataId, NodeId>> reached_;
    std::map<std::uint32_t, std::vector<NodeId>> bundles_;
    bool hasTransfers_ = false;  // a brief trace has none
    bool troubled_ = false;      // something has failed: calls that are sent again may come late
};

}  // namespace

std::unique_ptr<RuleFold> makeRayRules(const RayPlan& plan) { return std::make_unique<RayRules>(plan); }

}  // namespace loom

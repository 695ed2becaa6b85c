#include "sim/features/mapreduce/mapreduce_assigner.h"

#include <algorithm>
#include <iterator>
#include <limits>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/mapreduce/mapreduce_messages.h"

namespace loom {

namespace {

constexpr std::uint64_t kNoMapReduceLimit = std::numeric_limits<std::uint64_t>::max();
// yarn.app.mapreduce.am.job.node-blacklisting.ignore-threshold-node-percent: a longer blacklist is ignored.
constexpr double kMaxBlacklisted = 0.33;

}  // namespace

MapReduceAssigner::MapReduceAssigner(MapReduceBoard& board, MapReduceSlots& slots, const MapReduceFiles& files, Launch launch)
    : board_(board),
      runtime_(board.runtime),
      slots_(slots),
      files_(files),
      launch_(std::move(launch)),
      width_{board.chain.flow->spec.taskCores, board.chain.flow->spec.taskCores},
      period_(Time::fromSeconds(board.settings.heartbeat)),
      rank_(board.runtime.platform().nodeCount()) {
    std::vector<std::pair<std::uint64_t, NodeId>> drawn;
    for (std::size_t n = 0; n < rank_.size(); ++n)
        if (board.plan.slotsOf(NodeId(n), kMapSide) > 0) drawn.emplace_back(runtime_.stream(n).next(), NodeId(n));
    std::sort(drawn.begin(), drawn.end());
    for (const auto& [draw, node] : drawn) {
        rank_[node.index()] = static_cast<std::uint32_t>(joinOrder_.size());
        joinOrder_.push_back(node);
    }
}

void MapReduceAssigner::open(std::uint32_t job) {
    if (board_.settings.workerRamp > 0) return join(job, runtime_.now());
    board_.jobs[job].joined = static_cast<std::uint32_t>(joinOrder_.size());
}

void MapReduceAssigner::join(std::uint32_t job, Time opened) {
    const std::uint32_t joined = ++board_.jobs[job].joined;
    joiners_.push_back(joinOrder_[joined - 1]);
    if (joined == joinOrder_.size() || !board_.jobs[job].sides[kMapSide].queue) return;
    const Time next =
        opened + Time::fromSeconds(board_.settings.workerRamp * joined / static_cast<double>(joinOrder_.size() - 1));
    runtime_.after(next - runtime_.now(), [this, job, opened] { join(job, opened); });
}

bool MapReduceAssigner::assign() {
    std::vector<NodeId> changed = runtime_.takeChangedNodes();
    for (const NodeId node : changed) board_.news = slots_.refresh(node) || board_.news;
    const bool stirred = board_.news || !changed.empty() || !joiners_.empty();
    const bool beats = nextBeat_ == runtime_.now();
    if (!stirred && !beats) return false;
    if (period_ == Time::zero()) changed.insert(changed.end(), joiners_.begin(), joiners_.end());
    joiners_.clear();
    if (period_ == Time::zero()) {
        if (!board_.news) offer(changed, {kNoMapReduceLimit, kNoMapReduceLimit});
        while (std::exchange(board_.news, false)) offerAll();
        return true;
    }
    if (board_.settings.outOfBand && runtime_.now() > Time::zero())
        for (const NodeId node : changed) offer({node}, {1, 1});
    if (beats) {
        nextBeat_ = Time::never();
        firstUnheard_ = runtime_.now() + Time::fromNanoseconds(1);
        offer({slots_.asksAt(runtime_.now())}, {1, 1});
    }
    if (std::exchange(board_.news, false) || stirred) askedUntil_ = runtime_.now() + period_;
    awaitHeartbeat();
    return true;
}

// Heartbeats that can bring nothing are not simulated.
void MapReduceAssigner::awaitHeartbeat() {
    Time next = Time::never();
    for (const MapReduceSide side : {kMapSide, kReduceSide})
        if (board_.queued[side] > 0) next = std::min(next, slots_.nextHeartbeat(side, std::max(runtime_.now(), firstUnheard_)));
    if (next > askedUntil_ || next >= nextBeat_) return;
    runtime_.cancel(timer_);
    nextBeat_ = next;
    timer_ = runtime_.after(next - runtime_.now(), [] {});
}

void MapReduceAssigner::offerAll() {
    const std::set<NodeId> none;
    const std::set<NodeId>& maps = board_.queued[kMapSide] > 0 ? slots_.freeNodes(kMapSide) : none;
    const std::set<NodeId>& reduces = board_.queued[kReduceSide] > 0 ? slots_.freeNodes(kReduceSide) : none;
    std::vector<NodeId> nodes;
    std::set_union(maps.begin(), maps.end(), reduces.begin(), reduces.end(), std::back_inserter(nodes));
    offer(nodes, {kNoMapReduceLimit, kNoMapReduceLimit});
}

void MapReduceAssigner::offer(const std::vector<NodeId>& nodes, Quota quota) {
    if (!board_.hasMaster()) return;
    const auto usable = [this](NodeId node) {
        return (board_.queued[kMapSide] > 0 && slots_.isFree(node, kMapSide)) ||
               (board_.queued[kReduceSide] > 0 && slots_.isFree(node, kReduceSide));
    };
    for (const std::uint32_t job : board_.active) {
        if (ranges::none_of(nodes, usable)) return;
        // Reduces go before maps as far as their limit lets them, which is 0 until a map runs.
        const bool held = reduceLimit(job) == 0 && board_.jobs[job].sides[kReduceSide].queued > 0;
        if (held && board_.jobs[job].sides[kMapSide].running.empty()) fill(job, kMapSide, nodes, quota, 1);
        for (const MapReduceSide side : {kReduceSide, kMapSide, kReduceSide}) fill(job, side, nodes, quota, kNoMapReduceLimit);
    }
}

void MapReduceAssigner::fill(std::uint32_t job, MapReduceSide side, const std::vector<NodeId>& nodes, Quota& quota,
                             std::uint64_t most) {
    const MapReduceSideState& state = board_.jobs[job].sides[side];
    if (state.queued == 0) return;
    for (const Locality farthest : {Locality::node, Locality::rack, Locality::any}) {
        for (std::vector<NodeId> hungry = nodes; !hungry.empty();) {
            std::vector<NodeId> served;
            for (const NodeId node : hungry) {
                if (!placeOne(job, side, node, farthest, quota)) continue;
                if (state.queued == 0 || --most == 0) return;
                served.push_back(node);
            }
            hungry = std::move(served);
        }
    }
}

bool MapReduceAssigner::placeOne(std::uint32_t job, MapReduceSide side, NodeId node, Locality farthest, Quota& quota) {
    MapReduceSideState& state = board_.jobs[job].sides[side];
    if (!slots_.isFree(node, side) || rank_[node.index()] >= board_.jobs[job].joined) return false;
    if (side == kReduceSide && (quota.reduces == 0 || state.running.size() >= reduceLimit(job))) return false;
    const PendingTasks::Found found =
        state.queue.value().first(node, farthest, width_, [&](TaskId task) { return mayRun(task, node); });
    if (!found.task.valid()) return false;
    const bool hasSplit = side == kMapSide && !board_.chain.tasks[found.task.index()].reads.empty();
    const Locality locality = hasSplit ? files_.locality(found.task, node) : found.locality;
    if (locality > state.wait.farthest(runtime_.now()) && board_.tasks[found.task.index()].failures == 0) {
        letPass(state, found.task, node);
        return false;
    }
    if (side == kMapSide && locality == Locality::any && quota.remoteMaps == 0) return false;
    if (side == kReduceSide) --quota.reduces;
    if (side == kMapSide && locality == Locality::any) --quota.remoteMaps;
    if (locality == Locality::node) state.wait.startedLocally();

    MapReduceRule rule = locality == Locality::node ? MapReduceRule::wished : MapReduceRule::nextInLine;
    if (hasSplit && locality == Locality::node) rule = MapReduceRule::dataLocal;
    if (hasSplit && locality != Locality::node)
        rule = locality == Locality::rack ? MapReduceRule::rackLocal : MapReduceRule::offRack;
    runtime_.because(rule, found.task, node);
    launch_(found.task, node);
    slots_.refresh(node);
    askedUntil_ = runtime_.now() + period_;
    // The first map that runs and the last that waited raise the limit of the reduces.
    if (side == kMapSide && board_.plan.sharesCores && (state.waiting() == 0 || state.running.size() == 1))
        board_.news = board_.news || board_.jobs[job].sides[kReduceSide].queued > 0;
    return true;
}

void MapReduceAssigner::letPass(MapReduceSideState& side, TaskId task, NodeId node) {
    const Time now = runtime_.now();
    if (side.wait.farthest(now) < Locality::rack && side.wait.next(now).isNever())
        runtime_.because(MapReduceRule::waitsForLocality, task, node, {board_.settings.localityWait});
    side.wait.passed(now);
    const Time wake = side.wait.next(now);
    if (wake.isNever() || !wakes_.insert(wake).second) return;
    runtime_.after(wake - now, [this, wake] {
        wakes_.erase(wake);
        board_.news = true;
    });
}

// A task avoids the nodes on which it or its job has failed, unless no other is open.
bool MapReduceAssigner::mayRun(TaskId task, NodeId node) const {
    if (!runtime_.fits(task, node)) return false;
    const std::vector<NodeId>& failedOn = board_.tasks[task.index()].failedOn;
    const std::vector<NodeId>& blacklist = board_.jobs[board_.jobOf(task)].blacklist;
    const bool heeded = static_cast<double>(blacklist.size()) < kMaxBlacklisted * slots_.openNodes();
    const auto lists = [node](const std::vector<NodeId>& nodes) { return ranges::find(nodes, node) != nodes.end(); };
    if (heeded && lists(blacklist)) return false;
    if (!lists(failedOn)) return true;
    std::set<NodeId> shunned(failedOn.begin(), failedOn.end());
    if (heeded) shunned.insert(blacklist.begin(), blacklist.end());
    return ranges::count_if(shunned, [this](NodeId each) { return slots_.isOpen(each); }) == slots_.openNodes();
}

// While no map of the job runs, a reduce could take the only core that its maps would get.
std::uint64_t MapReduceAssigner::reduceLimit(std::uint32_t job) const {
    const MapReduceSideState& maps = board_.jobs[job].sides[kMapSide];
    if (!board_.plan.sharesCores || maps.waiting() == 0) return kNoMapReduceLimit;
    if (maps.running.empty()) return 0;
    const double share =
        std::min(static_cast<double>(maps.done) / board_.chain.jobs[job].maps.count, board_.settings.reduceRampUp);
    return static_cast<std::uint64_t>(share * static_cast<double>(slots_.openSlots()));
}

bool MapReduceAssigner::hasRoom(std::uint32_t job, MapReduceSide side) const {
    const PendingTasks& queue = board_.jobs[job].sides[side].queue.value();
    return ranges::any_of(slots_.freeNodes(side), [&](NodeId node) {
        return queue.oldest(width_, [&](TaskId task) { return mayRun(task, node); }).valid();
    });
}

void MapReduceAssigner::explainWaits() {
    if (nextBeat_ == runtime_.now()) return;  // a node has yet to ask in this instant
    for (const TaskId task : std::exchange(board_.fresh, {})) {
        if (board_.tasks[task.index()].queued == MapReduceTaskState::Queued::no) continue;
        const MapReduceStage& stage = board_.chain.stageOf(task);
        const MapReduceJobState& job = board_.jobs[stage.job];
        const auto because = [&](MapReduceRule rule, std::initializer_list<double> amounts) {
            runtime_.because(rule, task, {}, amounts);
        };
        const auto queued = static_cast<double>(board_.queued[stage.side]), free = static_cast<double>(slots_.free(stage.side));
        if (stage.side == kReduceSide && job.sides[kReduceSide].running.size() >= reduceLimit(stage.job))
            because(MapReduceRule::waitsForRampUp,
                    {static_cast<double>(job.sides[kMapSide].waiting()), static_cast<double>(reduceLimit(stage.job)),
                     static_cast<double>(slots_.openSlots())});
        else if (queued > free)
            because(MapReduceRule::waitsForSlot, {queued, free});
        else if (job.joined < joinOrder_.size())
            because(MapReduceRule::waitsForWorkers, {static_cast<double>(job.joined), static_cast<double>(joinOrder_.size())});
        else if (period_ > Time::zero())
            because(MapReduceRule::waitsForHeartbeat, {period_.seconds()});
        else
            because(MapReduceRule::waitsForOtherNode, {});
    }
}

}  // namespace loom

#include "sim/features/pregel/pregel_superstep.h"

#include <algorithm>
#include <map>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/pregel/system/pregel_messages.h"

namespace loom {

PregelSuperstep::PregelSuperstep(SystemRuntime& runtime, const PregelPlan& plan, const PregelWorkers& pool, PregelStates& states,
                                 SuperstepListener& listener)
    : runtime_(runtime), plan_(plan), pool_(pool), states_(states), listener_(listener), post_(runtime) {}

void PregelSuperstep::begin(SuperstepOrder order) {
    order_ = std::move(order);
    members_.assign(plan_.workers(), {});
    times_ = {};
    halted_ = false;
    absent_ = pool_.placed();
    runtime_.stage(KindId(order_.number), StageChange::submitted, order_.tries, static_cast<std::uint32_t>(absent_.size()));
    openPart(Part::starting, &PregelSuperstep::read);
    open_ = static_cast<std::uint32_t>(absent_.size());
    for (const std::uint32_t worker : absent_) {
        if (runtime_.isCommitted(taskOf(worker))) runtime_.again(taskOf(worker), Reason::rolledBack, 0);
        runtime_.ready(taskOf(worker));
    }
    beginAbsent();
    for (const std::uint32_t worker : absent_) runtime_.because(PregelRule::awaitsNode, taskOf(worker), nodeOf(worker));
}

void PregelSuperstep::beginAbsent() {
    for (const std::uint32_t worker : std::exchange(absent_, {})) {
        if (!runtime_.fits(taskOf(worker), nodeOf(worker))) {
            absent_.push_back(worker);
            continue;
        }
        runtime_.because(PregelRule::begins, taskOf(worker), nodeOf(worker), {}, worker);
        members_[worker].attempt = runtime_.begin(taskOf(worker), nodeOf(worker), [this, worker] {
            if (!absent_.empty()) enter(worker, AttemptPhase::waiting);
            --open_;
            closePart();
        });
    }
}

void PregelSuperstep::abandon() {
    if (std::exchange(part_, Part::none) == Part::none) return;
    for (std::uint32_t worker = 0; worker < members_.size(); ++worker) {
        const AttemptId attempt = members_[worker].attempt;
        if (attempt.valid() && runtime_.isRunning(attempt)) runtime_.stop(attempt, Reason::rolledBack);
        if (attempt.valid() || std::binary_search(absent_.begin(), absent_.end(), worker))
            runtime_.again(taskOf(worker), Reason::rolledBack, 0);
    }
    absent_.clear();
    runtime_.stage(KindId(order_.number), StageChange::failed, order_.tries, 0);
}

Message PregelSuperstep::waitsFor() const {
    const Message name = Message("superstep %1", {order_.number});
    if (const Message trouble = states_.files().trouble(); !trouble.empty())
        return Message("%1 cannot go on: %2", {name, trouble});
    for (const std::uint32_t worker : pool_.placed())
        if (worker < members_.size() && (members_[worker].open > 0 || !members_[worker].attempt.valid()))
            return Message("%1 waits for worker %2 on %3", {name, worker, runtime_.platform().node(nodeOf(worker)).name});
    return Message("%1 waits at its barrier", {name});
}

void PregelSuperstep::openPart(Part part, Next next) {
    part_ = part;
    next_ = next;
    open_ = 0;
}

void PregelSuperstep::enter(std::uint32_t worker, AttemptPhase phase) {
    if (runtime_.facts(members_[worker].attempt).phase != phase) runtime_.enter(members_[worker].attempt, phase);
}

void PregelSuperstep::expect(std::uint32_t worker, AttemptPhase phase) {
    ++open_;
    if (members_[worker].open++ == 0) enter(worker, phase);
}

void PregelSuperstep::done(std::uint32_t worker) {
    last_ = worker;
    --open_;
    if (--members_[worker].open == 0)
        enter(worker, AttemptPhase::waiting);
    else if (part_ == Part::computing && !members_[worker].computing)
        enter(worker, AttemptPhase::sending);
    closePart();
}

// A worker that has died since it was done never answers again, and the others wait until it is missed.
void PregelSuperstep::closePart() {
    const auto alive = [this](std::uint32_t worker) { return runtime_.isAlive(members_[worker].attempt); };
    if (open_ == 0 && !halted_ && std::all_of(pool_.placed().begin(), pool_.placed().end(), alive)) (this->*next_)();
}

double PregelSuperstep::lap() { return (runtime_.now() - std::exchange(lapBegan_, runtime_.now())).seconds(); }

void PregelSuperstep::read() {
    lapBegan_ = runtime_.now();
    if (order_.loading.empty()) return compute();
    openPart(Part::loading, &PregelSuperstep::distribute);
    for (const PregelFileUse& use : order_.loading.reads) {
        expect(use.worker, AttemptPhase::loading);
        const auto then = [this, worker = use.worker](const FileRead& result) {
            if (result.reason != Reason::none) return listener_.readFailed();
            done(worker);
        };
        states_.files().read(members_[use.worker].attempt, use.file, then, 0, use.bytes);
    }
    for (const std::uint32_t worker : pool_.placed())
        if (members_[worker].open == 0) enter(worker, AttemptPhase::waiting);
    closePart();
}

void PregelSuperstep::distribute() {
    openPart(Part::loading, &PregelSuperstep::compute);
    sendParcels(order_.loading.traffic, order_.loading.purpose, AttemptPhase::loading);
    closePart();
}

// The workers of a node send together, in the name of the first.
void PregelSuperstep::sendParcels(std::vector<NodeTraffic> traffic, FlowPurpose purpose, AttemptPhase phase) {
    parcels_ = pregelParcels(std::move(traffic));
    lastSender_ = NodeId::none();
    std::map<NodeId, std::vector<std::uint32_t>> senders;
    for (const PregelParcel& parcel : parcels_) senders[parcel.from] = {};
    for (const std::uint32_t worker : pool_.placed()) {
        const auto found = senders.find(nodeOf(worker));
        const bool silent = purpose == FlowPurpose::messages && order_.replayed.empty() && shares_[worker].sent == 0;
        if (found != senders.end() && !silent) found->second.push_back(worker);
    }
    for (const PregelParcel& parcel : parcels_) {
        const std::vector<std::uint32_t>& workers = senders[parcel.from];
        for (const std::uint32_t worker : workers) expect(worker, phase);
        post_.send(members_[workers.front()].attempt, parcel, purpose, [this, from = parcel.from, workers] {
            lastSender_ = from;
            lastArrival_ = runtime_.now();
            for (const std::uint32_t worker : workers) done(worker);
        });
    }
}

void PregelSuperstep::compute() {
    times_.loading = lap();
    if (!order_.loading.empty())
        runtime_.because(PregelRule::loaded, taskOf(last_), nodeOf(last_),
                         {static_cast<double>(order_.number), order_.loading.bytes, times_.loading});
    listener_.beginsComputing();
    openPart(Part::computing, &PregelSuperstep::exchange);
    computingBegan_ = runtime_.now();
    shares_ = pregelShares(plan_, order_.number, pool_.placement(), order_.replayed);
    for (const std::uint32_t worker : pool_.placed()) {
        if (!order_.replayed.empty() && shares_[worker].active == 0) {
            enter(worker, AttemptPhase::waiting);
            continue;
        }
        expect(worker, AttemptPhase::computing);
        members_[worker].computing = true;
        const double seconds =
            shares_[worker].seconds * plan_.settings.fastestSpeed / runtime_.platform().node(nodeOf(worker)).speed;
        runtime_.compute(members_[worker].attempt, Time::fromSeconds(seconds), [this, worker] {
            members_[worker].computing = false;
            members_[worker].computed = (runtime_.now() - computingBegan_).seconds();
            done(worker);
        });
    }
    if (plan_.settings.overlaps) sendMessages();
    closePart();
}

void PregelSuperstep::exchange() {
    openPart(Part::sending, &PregelSuperstep::save);
    if (!plan_.settings.overlaps) sendMessages();
    closePart();
}

void PregelSuperstep::sendMessages() {
    sendParcels(pregelTraffic(plan_, order_.number, pool_.placement(), order_.replayed), FlowPurpose::messages,
                AttemptPhase::sending);
    if (plan_.settings.confined) useLogs();
}

// Each computing worker logs its messages to its disk. In a replay the others read those for the replayed partitions from theirs.
void PregelSuperstep::useLogs() {
    const auto use = [this](std::uint32_t worker, double messages, FlowDisks disks) {
        const double bytes = messages * plan_.job->messageBytes;
        if (bytes <= 0) return;
        expect(worker, AttemptPhase::sending);
        runtime_.move({FlowPurpose::messageLog, nodeOf(worker), nodeOf(worker), bytes, disks, members_[worker].attempt},
                      [this, worker](Reason) { done(worker); });  // the master hears of a lost disk by itself
    };
    for (const std::uint32_t worker : pool_.placed()) use(worker, shares_[worker].sent, FlowDisks::write);
    const SuperstepProfile& step = plan_.profile.supersteps[order_.number];
    if (order_.replayed.empty() || step.sent == 0) return;
    double wanted = 0;
    std::vector<double> logged(plan_.workers());
    for (const PartitionLoad& load : step.loads) {
        wanted += order_.replayed[load.partition] ? load.addressed / step.sent : 0;
        logged[pool_.placement().workerOf[load.partition]] += order_.replayed[load.partition] ? 0 : load.sent;
    }
    for (const std::uint32_t worker : pool_.placed()) use(worker, logged[worker] * wanted, FlowDisks::read);
}

// The last worker was slow if that explains more of its lead than its work does.
void PregelSuperstep::explainComputing() {
    const std::vector<std::uint32_t>& workers = pool_.placed();
    const std::uint32_t last = *std::max_element(workers.begin(), workers.end(), [&](std::uint32_t a, std::uint32_t b) {
        return members_[a].computed < members_[b].computed;
    });
    const double longest = members_[last].computed;
    double meanWork = 0;
    for (const std::uint32_t worker : workers) {
        const double wait = longest - members_[worker].computed;
        times_.barrierWait += wait / static_cast<double>(workers.size());
        meanWork += shares_[worker].seconds / static_cast<double>(workers.size());
        if (wait > 0)
            runtime_.because(PregelRule::waited, taskOf(worker), nodeOf(worker), {members_[worker].computed, wait}, last);
    }
    const double number = order_.number;
    const double mean = longest - times_.barrierWait;
    const PregelShare& share = shares_[last];
    if (times_.barrierWait == 0)
        runtime_.because(PregelRule::even, taskOf(last), nodeOf(last), {number, longest});
    else if (longest - share.seconds > std::max(1e-9, share.seconds - meanWork))
        runtime_.because(PregelRule::slowest, taskOf(last), nodeOf(last), {number, longest, share.seconds, mean});
    else
        runtime_.because(PregelRule::heaviest, taskOf(last), nodeOf(last), {number, share.active, share.read, longest, mean},
                         share.heaviestPartition);
    const Time later = lastArrival_ - computingBegan_ - Time::fromSeconds(longest);
    if (lastSender_.valid() && later > Time::zero()) explainMessages(later);
}

void PregelSuperstep::explainMessages(Time wait) {
    std::vector<double> bytes(2 * runtime_.platform().nodeCount());  // bytes out and in, for each node
    for (const PregelParcel& parcel : parcels_)
        for (const ExchangeCell& cell : parcel.row) {
            bytes[2 * parcel.from.index()] += cell.bytes;
            bytes[2 * cell.to.index() + 1] += cell.bytes;
        }
    const std::size_t busiest = static_cast<std::size_t>(std::max_element(bytes.begin(), bytes.end()) - bytes.begin()) / 2;
    runtime_.because(PregelRule::lastMessages, nodeOf(last_) == lastSender_ ? taskOf(last_) : TaskId::none(), lastSender_,
                     {static_cast<double>(order_.number), wait.seconds(), bytes[2 * busiest], bytes[2 * busiest + 1]},
                     NodeId(busiest).value);
}

// The state before the next superstep: values, edges and the messages that have arrived.
void PregelSuperstep::save() {
    explainComputing();
    times_.working = lap();
    openPart(Part::saving, &PregelSuperstep::reachBarrier);
    savedBytes_ = 0;
    if (!order_.replayed.empty()) return closePart();
    for (const PregelFileUse& use : states_.beginSaving(order_.number + 1)) {
        times_.saved = true;
        savedBytes_ += use.bytes;
        expect(use.worker, AttemptPhase::saving);
        states_.files().write(members_[use.worker].attempt, use.file, [this, worker = use.worker](Reason reason) {
            times_.saved = times_.saved && reason == Reason::none;
            done(worker);
        });
    }
    closePart();
}

void PregelSuperstep::reachBarrier() {
    times_.saving = lap();
    if (times_.saved)
        runtime_.because(PregelRule::saved, taskOf(last_), nodeOf(last_), {order_.number + 1.0, savedBytes_, times_.saving});
    else if (savedBytes_ > 0)
        runtime_.because(PregelRule::checkpointLost, {}, {}, {order_.number + 1.0});
    meet();
}

// Every worker answers by its own clock, so that one that is dead or paused holds the barrier up.
void PregelSuperstep::meet() {
    openPart(Part::barrier, &PregelSuperstep::commit);
    for (const std::uint32_t worker : pool_.placed()) {
        expect(worker, AttemptPhase::waiting);
        runtime_.pause(members_[worker].attempt, Time::fromSeconds(plan_.settings.barrier), [this, worker] { done(worker); });
    }
}

void PregelSuperstep::commit() {
    const std::vector<std::uint32_t>& workers = pool_.placed();
    // One has been paused since it answered, and cannot hear that all have.
    if (ranges::any_of(workers, [this](std::uint32_t worker) { return runtime_.nodes().isSilent(nodeOf(worker)); }))
        return meet();
    times_.working += lap();
    part_ = Part::none;
    for (const std::uint32_t worker : workers) runtime_.commit(members_[worker].attempt);
    runtime_.stage(KindId(order_.number), StageChange::completed, order_.tries, static_cast<std::uint32_t>(workers.size()));
    listener_.completed(times_);
}

}  // namespace loom

#include "sim/features/ranks/collectives/collective_run.h"

#include <algorithm>
#include <limits>
#include <map>
#include <utility>

#include "core/features/ranks/collectives/collective_names.h"
#include "core/features/ranks/collectives/collective_schedule.h"
#include "core/scenario/cluster/network_factors.h"
#include "sim/loop/slot_list.h"

namespace loom {

namespace {

CollectiveSchedule scheduleOfOrder(const CollectiveOrder& order, const CollectiveGroup& group) {
    CollectiveSchedule exact(order.collective, group);
    if (exact.messages() <= order.foldAbove) return exact;
    CollectiveSchedule folded(order.collective, group, ScheduleForm::folded);
    return folded.messages() < exact.messages() ? folded : exact;
}

double reducedBytes(const CollectiveStep& step) {
    double bytes = 0;
    for (const CollectiveMessage& message : step.receives) bytes += message.reduces ? message.bytes : 0;
    return bytes;
}

}  // namespace

// The runtime's continuations hold a plain pointer to it, as it takes them all back when it is cancelled.
class CollectiveRun::Progress : public std::enable_shared_from_this<Progress> {
public:
    Progress(SystemRuntime& runtime, std::shared_ptr<const CollectiveMembers> members, CollectiveOrder order, Broken broken)
        : runtime_(runtime),
          members_(std::move(members)),
          order_(std::move(order)),
          broken_(std::move(broken)),
          schedule_(scheduleOfOrder(order_, members_->group)),
          ranks_(members_->group.size()) {}

    // Ranks that enter in one instant begin together, so that the order of their calls does not matter.
    void enter(std::uint32_t rank, AttemptId attempt, SystemRuntime::Then left) {
        ranks_[rank].attempt = attempt;
        ranks_[rank].left = std::move(left);
        if (!cancelled_ && (begun_ == entries_.size() || entries_.back().at != runtime_.now()))
            startTimers_.push_back(runtime_.after(Time::fromSeconds(order_.costs.start), [this] { beginEntrants(); }));
        entries_.push_back({rank, runtime_.now()});
    }

    void cancel() {
        if (std::exchange(cancelled_, true) || isOver()) return;
        for (const Ticket timer : startTimers_) runtime_.cancel(timer);
        runtime_.cancel(stepTimer_);
        for (const Rank& rank : ranks_) runtime_.cancel(rank.timer);
        for (std::uint32_t slot = 0; slot < flows_.size(); ++slot) runtime_.cancel(flows_[slot].ticket);
    }

    [[nodiscard]] std::uint32_t entered() const { return static_cast<std::uint32_t>(entries_.size()); }
    [[nodiscard]] bool isOver() const { return left_ == ranks_.size(); }
    [[nodiscard]] bool isMoving() const { return !cancelled_ && (begun_ < entries_.size() || underWay_ > 0); }
    [[nodiscard]] bool isFolded() const { return schedule_.form() == ScheduleForm::folded; }

private:
    struct Rank {
        AttemptId attempt;
        SystemRuntime::Then left;
        std::uint32_t step = 0;
        std::uint32_t open = 0;  // messages of the step that have not arrived; 0 if it is in none
        bool eager = false;      // its short messages of the step have left without their receivers
        double reduced = 0;      // B, at the end of the step
        Ticket timer;
    };
    struct Entry {
        std::uint32_t rank = 0;
        Time at;
    };
    struct Flow {
        std::uint32_t sender = 0, receiver = 0, step = 0;
        Ticket ticket;
    };

    void beginEntrants() {
        const std::shared_ptr<Progress> alive = shared_from_this();
        const std::size_t first = begun_;
        while (begun_ < entries_.size() && entries_[begun_].at == entries_[first].at) ++begun_;
        if (schedule_.needsAll() && begun_ < ranks_.size()) return;
        if (schedule_.isLockstep()) return stepTogether();
        for (std::size_t i = schedule_.needsAll() ? 0 : first, end = begun_; i < end; ++i) goOn(entries_[i].rank);
    }

    // Advances the rank to the first step in which it has to wait.
    void goOn(std::uint32_t number) {
        Rank& rank = ranks_[number];
        while (!cancelled_ && runtime_.isAlive(rank.attempt)) {
            if (rank.reduced * order_.costs.gamma > 0 || runtime_.nodes().isSilent(members_->nodes[number])) return hold(number);
            rank.step = schedule_.isLockstep() ? schedule_.steps() : schedule_.next(number, rank.step, step_);
            if (rank.step == schedule_.steps()) {
                ++left_;
                return std::exchange(rank.left, {})();
            }
            post(number);
            if (rank.open > 0) return;
            ++rank.step;
        }
    }

    // Holds the rank while it reduces, and while its node is paused.
    void hold(std::uint32_t number) {
        Rank& rank = ranks_[number];
        const Time reducing = Time::fromSeconds(std::exchange(rank.reduced, 0) * order_.costs.gamma);
        ++underWay_;
        rank.timer = runtime_.pause(rank.attempt, reducing, [this, number] {
            const std::shared_ptr<Progress> alive = shared_from_this();
            --underWay_;
            goOn(number);
        });
    }

    // Whichever end comes second starts a message. Once all have entered nobody is late, and short messages keep their steps too.
    void post(std::uint32_t number) {
        Rank& rank = ranks_[number];
        rank.eager = begun_ < ranks_.size();
        rank.reduced = reducedBytes(step_);
        rank.open = static_cast<std::uint32_t>(step_.sends.size() + step_.receives.size());
        if (const auto early = early_.extract({number, rank.step})) rank.open -= early.mapped();
        for (const CollectiveMessage& message : step_.sends)
            if (leavesAtOnce(rank, message) || isIn(message.peer, rank.step)) launch(number, message.peer, rank.step, message);
        for (const CollectiveMessage& message : step_.receives)
            if (isIn(message.peer, rank.step) && !leavesAtOnce(ranks_[message.peer], message))
                launch(message.peer, number, rank.step, message);
    }

    [[nodiscard]] bool isIn(std::uint32_t number, std::uint32_t step) const {
        return ranks_[number].open > 0 && ranks_[number].step == step;
    }
    [[nodiscard]] bool leavesAtOnce(const Rank& sender, const CollectiveMessage& message) const {
        return sender.eager && message.bytes < order_.eagerBelow;
    }

    // The network adds the latency of one round.
    void launch(std::uint32_t sender, std::uint32_t receiver, std::uint32_t step, const CollectiveMessage& message,
                double idleRound = 0) {
        const double latencies = message.rounds > 1 ? (message.rounds - 1) * costOf(sender, receiver).alpha : 0;
        FlowOrder flow{
            .purpose = order_.purpose,
            .from = members_->nodes[sender],
            .to = members_->nodes[receiver],
            .bytes = needsSwitches(order_.collective.algorithm) ? message.bytes / order_.costs.switchEfficiency : message.bytes,
            .attempt = ranks_[sender].attempt,
            .streams = static_cast<std::uint16_t>(std::min<std::uint32_t>(message.streams, kMaxStreams)),
            .delay = Time::fromSeconds(latencies + message.rounds * order_.costs.overhead + message.idleRounds * idleRound),
            .receiver = members_->tasks[receiver]};
        if (order_.adjust) order_.adjust(flow, message.rounds * message.streams);
        ++underWay_;
        const std::uint32_t slot = flows_.add({sender, receiver, step, {}});
        flows_[slot].ticket = runtime_.move(flow, [this, slot](Reason reason) { arrived(slot, reason); });
    }

    // Without a route the flow breaks at once, and must not wait for ever before that.
    [[nodiscard]] MessageCost costOf(std::uint32_t sender, std::uint32_t receiver) const {
        const MessageCost cost =
            messageCost(runtime_.platform(), members_->nodes[sender], members_->nodes[receiver], members_->factors);
        return cost.alpha < std::numeric_limits<double>::infinity() ? cost : MessageCost{};
    }

    void arrived(std::uint32_t slot, Reason reason) {
        const std::shared_ptr<Progress> alive = shared_from_this();
        const Flow flow = flows_.take(slot);
        flows_.recycle();
        --underWay_;
        if (reason != Reason::none) {
            cancel();
            if (broken_) broken_(flow.sender, flow.receiver, reason);
        } else if (schedule_.isLockstep()) {
            if (underWay_ == 0) endTogether();
        } else {
            const bool awaited = isIn(flow.receiver, flow.step);
            if (!awaited) ++early_[{flow.receiver, flow.step}];
            closeOne(flow.sender);
            if (awaited) closeOne(flow.receiver);
        }
    }

    void closeOne(std::uint32_t number) {
        Rank& rank = ranks_[number];
        if (--rank.open > 0) return;
        ++rank.step;
        goOn(number);
    }

    // One step of all ranks.
    void stepTogether() {
        if (commonStep_ == schedule_.steps()) {
            for (std::uint32_t number = 0; number < ranks_.size(); ++number) goOn(number);
            return;
        }
        std::vector<std::pair<std::uint32_t, CollectiveMessage>> sends;
        maxReduced_ = 0;
        for (std::uint32_t number = 0; number < ranks_.size(); ++number) {
            if (schedule_.next(number, commonStep_, step_) != commonStep_) continue;
            maxReduced_ = std::max(maxReduced_, reducedBytes(step_));
            for (const CollectiveMessage& message : step_.sends) sends.emplace_back(number, message);
        }
        // A pipeline fills at the mean pace of its links.
        double round = 0;
        for (const auto& [sender, message] : sends) {
            if (message.roundBytes == 0 && message.idleRounds == 0) continue;
            const MessageCost cost = costOf(sender, message.peer);
            round += cost.alpha + order_.costs.overhead +
                     message.roundBytes * (cost.beta + (message.reduces ? order_.costs.gamma : 0));
        }
        for (const auto& [sender, message] : sends)
            launch(sender, message.peer, commonStep_, message, round / static_cast<double>(sends.size()));
    }

    void endTogether() {
        ++commonStep_;
        const Time reducing = Time::fromSeconds(maxReduced_ * order_.costs.gamma);
        if (reducing == Time::zero()) return stepTogether();
        ++underWay_;
        stepTimer_ = runtime_.after(reducing, [this] {
            const std::shared_ptr<Progress> alive = shared_from_this();
            --underWay_;
            stepTogether();
        });
    }

    static constexpr std::uint32_t kMaxStreams = std::numeric_limits<std::uint16_t>::max();

    SystemRuntime& runtime_;
    std::shared_ptr<const CollectiveMembers> members_;
    CollectiveOrder order_;
    Broken broken_;
    CollectiveSchedule schedule_;
    std::vector<Rank> ranks_;
    std::vector<Entry> entries_;  // in the order of time; the first `begun_` have paid the start
    std::vector<Ticket> startTimers_;
    std::size_t begun_ = 0, left_ = 0;
    std::size_t underWay_ = 0;  // flows, and timers of reductions
    SlotList<Flow> flows_;
    std::map<std::pair<std::uint32_t, std::uint32_t>, std::uint32_t>
        early_;            // by receiver and step: messages that were there first
    CollectiveStep step_;  // the step last asked for
    bool cancelled_ = false;
    // Only for a collective that runs in lockstep.
    std::uint32_t commonStep_ = 0;
    double maxReduced_ = 0;
    Ticket stepTimer_;
};

std::shared_ptr<const CollectiveMembers> collectiveMembers(const SystemRuntime& runtime, std::vector<TaskId> tasks,
                                                           std::vector<NodeId> nodes) {
    const NetworkFactors factors = networkFactors(runtime.scenario().file.network);
    CollectiveGroup group(runtime.platform(), nodes, factors);
    return std::make_shared<const CollectiveMembers>(
        CollectiveMembers{std::move(tasks), std::move(nodes), factors, std::move(group)});
}

CollectiveRun::CollectiveRun(SystemRuntime& runtime, std::shared_ptr<const CollectiveMembers> members, CollectiveOrder order,
                             Broken broken)
    : progress_(std::make_shared<Progress>(runtime, std::move(members), std::move(order), std::move(broken))) {}

CollectiveRun::~CollectiveRun() { progress_->cancel(); }

void CollectiveRun::enter(std::uint32_t rank, AttemptId attempt, SystemRuntime::Then left) {
    progress_->enter(rank, attempt, std::move(left));
}

std::uint32_t CollectiveRun::entered() const { return progress_->entered(); }
bool CollectiveRun::isOver() const { return progress_->isOver(); }
bool CollectiveRun::isMoving() const { return progress_->isMoving(); }
bool CollectiveRun::isFolded() const { return progress_->isFolded(); }

}  // namespace loom

// What the formulas say of a program: the longest path through it, where every message and collective takes its formula. It has
// no flows, and ranks are followed one at a time for as far as each can go. Where a receive is from any rank, the order of the
// sends decides what it gets, so the rank whose clock is least goes first.
#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/features/ranks/collectives/collective_formula.h"
#include "core/features/ranks/mpi/mpi_plan.h"
#include "core/features/ranks/mpi/rank_requests.h"

namespace loom {

namespace {

// Of a loop of steps so many are followed, and the others take the mean time of the later half.
constexpr std::uint64_t kFollowedSteps = 8;
// Steps that pass messages to each other are all followed. Of a program with more operations there is then no formula.
constexpr double kMaxFollowedOperations = 1e7;

bool receivesFromAnyRank(const std::vector<RankOperation>& program) {
    return ranges::any_of(program, [](const RankOperation& operation) {
        return operation.kind == RankOperation::Kind::receive && operation.peer == RankOperation::kAny;
    });
}

// By rank: the bytes that leave its node, over those of the rank there that sends most. So many share the node's port.
std::vector<double> ranksAtOnePort(const MpiPlan& plan) {
    std::vector<double> all(plan.platform->nodeCount()), most(all.size()), shares;
    for (std::uint32_t rank = 0; rank < plan.ranks(); ++rank) {
        const NodeId node = plan.rankNodes[rank];
        double bytes = 0;
        forEachCounted(plan.programs->ranks[rank], [&](const RankOperation& operation, double times) {
            if (operation.kind == RankOperation::Kind::send && plan.rankNodes[operation.peer] != node)
                bytes += times * operation.amount;
        });
        all[node.index()] += bytes;
        most[node.index()] = std::max(most[node.index()], bytes);
    }
    for (const NodeId node : plan.rankNodes)
        shares.push_back(most[node.index()] > 0 ? all[node.index()] / most[node.index()] : 1);
    return shares;
}

class LongestRankPath {
public:
    enum class Steps : std::uint8_t { first, all };

    LongestRankPath(const MpiPlan& plan, Steps followed)
        : plan_(plan),
          settings_(plan.settings),
          followed_(followed),
          byClock_(ranges::any_of(plan.programs->ranks, receivesFromAnyRank)),
          sharers_(ranksAtOnePort(plan)),
          requests_(plan.ranks()) {
        for (std::uint32_t rank = 0; rank < plan.ranks(); ++rank) {
            ranks_.push_back({plan.cursorOf(rank)});
            wake(rank);
            if (!plan.programs->ranks[rank].empty()) ++savers_;
        }
        const bool talks = ranges::any_of(plan.loops.sums, [](const ProgramSums& sums) { return sums.communications > 0; });
        stretch_ = 1 + settings_.noise.greatestOf(talks ? plan.ranks() : 1);
    }

    // Returns nothing if the ranks deadlock.
    std::optional<double> seconds() {
        while (!runnable_.empty()) follow(runnable_.extract(runnable_.begin()).value().second);
        double longest = 0;
        for (std::uint32_t r = 0; r < ranks_.size(); ++r) {
            if (!ranks_[r].ended || !isFree(r)) return std::nullopt;
            longest = std::max(longest, ranks_[r].clock);
        }
        return std::isfinite(longest) ? std::optional(longest) : std::nullopt;
    }

    // Steps were left out although they depend on each other: then the seconds mean nothing.
    [[nodiscard]] bool needsAllSteps() const { return hasSkipped_ && crossesSteps_; }

    struct Priced {
        Collective collective;
        std::uint32_t ranks = 0;
        CollectiveFormula formula;
    };
    // The program's collective, if all are equal.
    [[nodiscard]] const Priced* onlyCollective() const { return first_ && !collectivesDiffer_ ? &*first_ : nullptr; }
    [[nodiscard]] bool hasMessages() const { return hasMessages_; }
    [[nodiscard]] bool hasCollectives() const { return first_.has_value(); }
    [[nodiscard]] bool hasStaggeredEntries() const { return staggered_; }
    [[nodiscard]] FormulaFit fit() const { return fit_; }

private:
    struct Rank {
        RankCursor cursor;
        double clock = 0, nextSend = 0, outFree = 0, inFree = 0, atHalf = 0;
        std::uint64_t steps = 0;  // steps that have ended
        bool ended = false;
        std::map<std::uint32_t, std::uint64_t> entered = {};  // collectives entered, by group
    };
    struct Times {
        double begun = 0, done = 0;
        double through = 0;  // when an eager message has passed the sender's port
        std::uint64_t step = 0;
    };
    struct Meeting {
        std::vector<std::uint32_t> requests = {};
        double last = 0;
    };

    [[nodiscard]] bool isFree(std::uint32_t r) const { return requests_.firstStage(r) == RequestStage::done; }

    void wake(std::uint32_t r) { runnable_.emplace(byClock_ ? ranks_[r].clock : ++turns_, r); }

    std::uint32_t open(std::uint32_t r, const RankOperation& operation, RequestStage stage, Times times) {
        times.step = ranks_[r].steps;
        return requests_.open(r, operation, stage, times);
    }

    void follow(std::uint32_t r) {
        Rank& rank = ranks_[r];
        while (isFree(r)) {
            takeAwaited(r);
            if (rank.ended) return;
            if (byClock_ && !runnable_.empty() && runnable_.begin()->first < rank.clock) return wake(r);
            const RankCursor::Move move = rank.cursor.next();
            switch (move.kind) {
                case RankCursor::Move::Kind::operation:
                    perform(r, *move.operation);
                    break;
                case RankCursor::Move::Kind::foldedLoop:
                    compute(r, move.loop->count * move.loop->body.flop, move.loop->count * move.loop->body.seconds);
                    break;
                case RankCursor::Move::Kind::stepEnds:
                    endStep(r, *move.loop);
                    break;
                case RankCursor::Move::Kind::programEnds:
                    rank.ended = true;
                    requests_.awaitAll(r);
            }
        }
    }

    void perform(std::uint32_t r, const RankOperation& operation) {
        switch (operation.kind) {
            case RankOperation::Kind::compute:
                return compute(r, operation.amount, 0);
            case RankOperation::Kind::computeFor:
                return compute(r, 0, operation.amount);
            case RankOperation::Kind::send:
                return send(r, operation);
            case RankOperation::Kind::receive:
                return receive(r, operation);
            case RankOperation::Kind::collective:
                return enter(r, operation);
            case RankOperation::Kind::wait:
                return requests_.awaitNamed(r, operation.request);
            case RankOperation::Kind::waitAll:
                return requests_.awaitAll(r);
            default:
                return save(r);
        }
    }

    void compute(std::uint32_t r, double flop, double seconds) {
        ranks_[r].clock += plan_.secondsOn(plan_.rankNodes[r], flop, seconds) * stretch_;
    }

    void endStep(std::uint32_t r, const RankLoop& loop) {
        Rank& rank = ranks_[r];
        const std::uint64_t left = rank.cursor.stepsLeft(), done = static_cast<std::uint64_t>(loop.count) - left;
        ++rank.steps;
        if (done == kFollowedSteps / 2) rank.atHalf = rank.clock;
        // The last step is followed too, because it may hold up what comes after.
        if (followed_ == Steps::first && done == kFollowedSteps && left > 1) {
            const double skipped = static_cast<double>(left - 1) * (rank.clock - rank.atHalf) * 2 / kFollowedSteps;
            for (double* time : {&rank.clock, &rank.nextSend, &rank.outFree, &rank.inFree}) *time += skipped;
            rank.cursor.skip(left - 1);
            rank.steps += left - 1;
            hasSkipped_ = true;
        }
        if (loop.role == LoopRole::savingSteps) save(r);
    }

    void complete(std::uint32_t number, double at) {
        requests_[number].done = at;
        requests_.advance(number, RequestStage::done);
        if (requests_[number].awaited && isFree(requests_[number].rank)) wake(requests_[number].rank);
    }

    void takeAwaited(std::uint32_t r) {
        double& clock = ranks_[r].clock;
        std::vector<double> arrivals;
        double last = clock;
        for (const std::uint32_t each : requests_.awaitedBy(r)) {
            last = std::max(last, requests_[each].done);
            if (requests_[each].operation->kind == RankOperation::Kind::receive) arrivals.push_back(requests_[each].done);
        }
        std::ranges::sort(arrivals);
        for (const double arrival : arrivals) clock = std::max(clock, arrival) + settings_.overhead;
        clock = std::max(clock, last);
        requests_.release(r);
    }

    [[nodiscard]] bool isLocal(std::uint32_t from, std::uint32_t to) const {
        return plan_.rankNodes[from] == plan_.rankNodes[to];
    }
    [[nodiscard]] MessageCost costOf(std::uint32_t from, std::uint32_t to, double bytes) const {
        if (isLocal(from, to)) return settings_.copy;
        return settings_.sized(messageCost(*plan_.platform, plan_.rankNodes[from], plan_.rankNodes[to], plan_.network), bytes);
    }

    // Queues the bytes at a port that is free from `free` on. Returns when they have passed it.
    static double passPort(double& free, double ready, double seconds) { return free = std::max(free, ready) + seconds; }

    double leave(std::uint32_t from, const RankOperation& send, double ready) {
        if (isLocal(from, send.peer)) return ready;
        return passPort(ranks_[from].outFree, ready, send.amount * costOf(from, send.peer, send.amount).beta * sharers_[from]);
    }

    void send(std::uint32_t r, const RankOperation& operation) {
        Rank& rank = ranks_[r];
        hasMessages_ = true;
        rank.clock = std::max(rank.clock, rank.nextSend);
        rank.nextSend = rank.clock + settings_.gap;
        rank.clock += settings_.overhead;
        const std::uint32_t request =
            settings_.isRendezvous(operation, isLocal(r, operation.peer))
                ? open(r, operation, RequestStage::unposted, {rank.clock})
                : open(r, operation, RequestStage::done, {rank.clock, rank.clock, leave(r, operation, rank.clock)});
        if (const auto receive = requests_.match(request)) deliver(request, *receive);
    }

    void receive(std::uint32_t r, const RankOperation& operation) {
        const std::uint32_t request = open(r, operation, RequestStage::unsent, {ranks_[r].clock});
        if (const auto send = requests_.match(request)) deliver(*send, request);
    }

    void deliver(std::uint32_t send, std::uint32_t receive) {
        const auto& message = requests_[send];
        const std::uint32_t from = message.rank, to = message.operation->peer;
        crossesSteps_ = crossesSteps_ || message.step != requests_[receive].step;
        const bool meets = message.stage == RequestStage::unposted;
        const double handshake = meets ? costOf(from, to, 0).alpha : 0;
        const double ready = meets ? std::max(message.begun + handshake, requests_[receive].begun) + handshake : message.begun;
        const MessageCost cost = costOf(from, to, message.operation->amount);
        const double moving = message.operation->amount * cost.beta;
        const double out = meets ? leave(from, *message.operation, ready) : message.through;
        const double in = isLocal(from, to) ? ready + moving : passPort(ranks_[to].inFree, ready, moving);
        complete(receive, std::max(out, in) + cost.alpha);
        if (meets) complete(send, std::max(out, in) + cost.alpha);
        requests_.delivered(send);
    }

    // Returns whether all members have now joined.
    bool join(Meeting& meeting, std::uint32_t r, const RankOperation& operation, std::size_t members) {
        meeting.requests.push_back(open(r, operation, RequestStage::gathering, {}));
        crossesSteps_ = crossesSteps_ || requests_[meeting.requests.front()].step != ranks_[r].steps;
        meeting.last = std::max(meeting.last, ranks_[r].clock);
        return meeting.requests.size() == members;
    }

    void part(const Meeting& meeting, double seconds) {
        for (const std::uint32_t request : meeting.requests) complete(request, meeting.last + seconds);
    }

    void save(std::uint32_t r) {
        static const RankOperation kSave{RankOperation::Kind::save};
        if (join(saving_, r, kSave, savers_)) part(std::exchange(saving_, {}), 0);
    }

    void enter(std::uint32_t r, const RankOperation& operation) {
        const auto meeting = meetings_.try_emplace({operation.group, ranks_[r].entered[operation.group]++}).first;
        staggered_ = staggered_ || (!meeting->second.requests.empty() && meeting->second.last != ranks_[r].clock);
        if (join(meeting->second, r, operation, plan_.programs->groups[operation.group].size()))
            part(meetings_.extract(meeting).mapped(), price(operation));
    }

    const CollectiveGroup& groupOf(std::uint32_t number) {
        if (const auto known = groups_.find(number); known != groups_.end()) return known->second;
        std::vector<NodeId> nodes;
        for (const std::uint32_t rank : plan_.programs->groups[number]) nodes.push_back(plan_.rankNodes[rank]);
        return groups_.try_emplace(number, *plan_.platform, nodes, plan_.network).first->second;
    }

    double price(const RankOperation& operation) {
        const CollectiveGroup& group = groupOf(operation.group);
        const Collective chosen = settings_.choose(operation.collective, group).collective;
        const Priced priced{chosen, group.size(), settings_.formulaOf(chosen, group)};
        if (!first_) first_ = priced;
        collectivesDiffer_ = collectivesDiffer_ || !(first_->collective == chosen) || first_->ranks != priced.ranks;
        if (priced.formula.fit != FormulaFit::exact)
            fit_ = fit_ == FormulaFit::exact || fit_ == priced.formula.fit ? priced.formula.fit : FormulaFit::estimate;
        return priced.formula.seconds;
    }

    const MpiPlan& plan_;
    const MpiSettings& settings_;
    Steps followed_;
    bool byClock_;
    std::vector<double> sharers_;
    RankRequests<Times> requests_;
    double stretch_ = 1;  // the factor by which noise slows computing
    std::size_t savers_ = 0;
    std::vector<Rank> ranks_;
    std::set<std::pair<double, std::uint32_t>> runnable_;  // ranks, by their clocks or their turns
    double turns_ = 0;
    bool hasSkipped_ = false, crossesSteps_ = false;
    std::map<std::pair<std::uint32_t, std::uint64_t>, Meeting> meetings_;  // keyed by group and the collective's number in it
    Meeting saving_;
    std::map<std::uint32_t, CollectiveGroup> groups_;
    std::optional<Priced> first_;
    bool collectivesDiffer_ = false, hasMessages_ = false, staggered_ = false;
    FormulaFit fit_ = FormulaFit::exact;
};

ExpectedFigure mpiMakespanLaw(const MpiPlan& plan, const LongestRankPath& path, double seconds) {
    const bool noisy = plan.settings.noise.mean > 0;
    ExpectedFigure law{{"makespan", seconds},
                       noisy ? Message("longest path: w (1 + E[max ε])") : Message("longest path: w"),
                       "Alexandrov et al. 1995; Thakur, Rabenseifner and Gropp 2005",
                       formulaNote(path.fit())};
    if (path.hasMessages()) law.formula += Message(", o + α + nβ + o");
    if (path.hasCollectives()) law.formula += Message(", collectives");
    if (law.note.empty() && path.hasCollectives() && path.hasStaggeredEntries())
        law.note = Message("a collective is assumed to begin when its last rank has entered");
    if (path.hasCollectives() && (plan.settings.hasSizeFactors || plan.settings.copy.alpha + plan.settings.copy.beta > 0))
        law.note = Message("the formulas of collectives between nodes know neither sizeFactors nor the cost of copies");
    if (noisy) law.note = Message("every stretch of computing is assumed to wait for the slowest of all ranks");
    return law;
}

bool canFollowAllSteps(const MpiPlan& plan) {
    double operations = 0;
    for (const ProgramSums& sums : plan.loops.sums) operations += sums.operations;
    return operations <= kMaxFollowedOperations;
}

std::vector<ExpectedFigure> mpiLaws(const MpiPlan& plan, LongestRankPath::Steps followed) {
    LongestRankPath path(plan, followed);
    const std::optional<double> seconds = path.seconds();
    if (path.needsAllSteps())
        return canFollowAllSteps(plan) ? mpiLaws(plan, LongestRankPath::Steps::all) : std::vector<ExpectedFigure>{};
    if (!seconds) return {};
    std::vector<ExpectedFigure> all = plan.gangLaws(mpiMakespanLaw(plan, path, *seconds), plan.saves);
    const LongestRankPath::Priced* only = path.onlyCollective();
    if (only == nullptr) return all;
    const CollectiveFormula& formula = only->formula;
    const char* tests = "nccl-tests, doc/PERFORMANCE.md";
    all.push_back({{"collectiveTime", formula.seconds}, Message::ofRegistry(formula.text), formula.source, Message()});
    if (only->collective.bytes == 0) return all;
    all.push_back({{"algorithmBandwidth", algorithmBandwidth(only->collective.bytes, formula.seconds)},
                   Message("n / t"),
                   tests,
                   Message()});
    all.push_back({{"busBandwidth", busBandwidth(only->collective, only->ranks, formula.seconds)},
                   Message("%1 n / t", {formatNumber(busBandwidthFactor(only->collective.kind, only->ranks))}),
                   tests,
                   Message()});
    return all;
}

}  // namespace

std::vector<ExpectedFigure> mpiLaws(const MpiPlan& plan) { return mpiLaws(plan, LongestRankPath::Steps::first); }

}  // namespace loom

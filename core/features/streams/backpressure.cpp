#include "core/features/streams/backpressure.h"

#include <cmath>

namespace loom {

namespace {

// A fixed-point iteration: limits travel upstream, and rates downstream. It ends on a pass downstream, so events are conserved
// even if it has not converged.
class BackpressureSolver {
public:
    BackpressureSolver(const StreamJob& job, std::vector<FluidOperator>& operators)
        : job_(job), operators_(operators), rows_(operators.size()) {}

    void solve() {
        flowDownstream();
        for (int round = 0; round < 2 * kDampedRounds && limitUpstream(round < kDampedRounds); ++round) flowDownstream();
    }

private:
    static constexpr double kTolerance = 1e-12;

    // After so many rounds credits only fall, which ends with rates that overfill no buffer.
    static constexpr int kDampedRounds = 300;

    struct Row {
        double credit = kUnlimitedRate;  // events/s that an upstream subtask may send to the operator if it never misses its turn
        double admitted = kUnlimitedRate;  // events/s that the operator accepts from all of them
        double error = 0, damping = 1;

        // Where two paths part and meet again, credits would oscillate without damping.
        void approach(double target) {
            damping = (target - credit) * error < 0 ? damping / 2 : std::min(1.0, damping * 1.25);
            error = target - credit;
            credit += damping * error;
        }
    };

    static bool differ(double a, double b) { return std::min(a, b) < std::max(a, b) * (1 - kTolerance); }

    // The work per event, in s, that costs a sender no turn. It returns between two admissions, on average halfway.
    [[nodiscard]] double overlap(std::size_t sender, const FluidQueue& queue, std::size_t receiver) const {
        const double returns = std::min(1.0, job_.operators[sender].selectivity) / operators_[sender].servers;
        return std::min(1 / queue.capacity, returns / rows_[receiver].admitted / 2);
    }

    // The most that a queue of `sender` may process. A subtask either works or waits for one receiver (blocking after service),
    // so its service time and its waits for all receivers but `ignored` add up.
    [[nodiscard]] double limitOf(std::size_t sender, const FluidQueue& queue, std::size_t ignored) const {
        const double outputs = job_.operators[sender].selectivity / operators_[sender].servers;
        double wait = 0;
        for (const std::uint32_t next : job_.operators[sender].downstream) {
            if (next == ignored || std::isinf(rows_[next].credit)) continue;
            if (rows_[next].credit == 0 || queue.capacity == 0) return 0;
            wait += std::max(0.0, outputs / rows_[next].credit - overlap(sender, queue, next));
        }
        return queue.capacity / (1 + queue.capacity * wait);
    }

    void flowDownstream() {
        for (std::size_t o = 0; o < rows_.size(); ++o) {
            FluidOperator& op = operators_[o];
            if (!job_.operators[o].isSource()) op.inflow = 0;
            for (const std::uint32_t input : job_.operators[o].upstream)
                op.inflow += operators_[input].outflow * job_.operators[input].selectivity;
            op.outflow = 0;
            for (FluidQueue& queue : op.queues) {
                queue.inflow = queue.share * op.inflow;
                queue.outflow = std::min(limitOf(o, queue, o), queue.demand(op.inflow));
                op.outflow += queue.outflow;
            }
        }
    }

    // Returns whether any credit has changed.
    bool limitUpstream(bool isDamped) {
        bool hasChanged = false;
        for (std::size_t o = rows_.size(); o-- > 0;) {
            double admitted = operators_[o].networkLimit;
            for (const FluidQueue& queue : operators_[o].queues)
                if (queue.isFull) admitted = std::min(admitted, limitOf(o, queue, o) / queue.share);
            Row& row = rows_[o];
            hasChanged = hasChanged || differ(admitted, row.admitted);
            row.admitted = admitted;
            const double credit = std::isinf(admitted) || admitted == 0 ? admitted : fairCredit(o);
            if (!differ(credit, row.credit) || (!isDamped && credit > row.credit)) continue;
            hasChanged = true;
            if (isDamped && credit > 0 && std::isfinite(row.credit))
                row.approach(credit);
            else
                row.credit = credit;
        }
        return hasChanged;
    }

    // Events/s that a queue emits, and their derivative by the receiver's credit.
    struct Output {
        double rate = 0, slope = 0;
    };

    // What the credit allows a queue that could otherwise process `limit` events/s.
    [[nodiscard]] Output allowedOutput(std::size_t sender, const FluidQueue& queue, double limit, std::size_t receiver,
                                       double credit) const {
        if (limit == 0) return {};
        const double selectivity = job_.operators[sender].selectivity, servers = operators_[sender].servers;
        // The s per output for which a subtask does not wait for this receiver.
        const double away = std::max(0.0, 1 / limit - overlap(sender, queue, receiver)) * servers / selectivity;
        const double used = 1 / (1 + credit * away);
        return {used * credit * servers, used * used * servers};
    }

    // A full buffer starves its operator's other subtasks. This gives the output of the whole operator at the inflow that it
    // admits. Further rounds would find the same, but too slowly for the many subtasks that shared slots give even a light
    // operator.
    [[nodiscard]] Output starvedOutput(std::size_t sender, std::size_t receiver, double credit) const {
        Output least{kUnlimitedRate};
        if (!job_.execution.sharesSlots) return least;
        for (const FluidQueue& queue : operators_[sender].queues) {
            if (!queue.isFull) continue;
            const Output own = allowedOutput(sender, queue, limitOf(sender, queue, receiver), receiver, credit);
            if (own.rate / queue.share < least.rate) least = {own.rate / queue.share, own.slope / queue.share};
        }
        return least;
    }

    // Water-filling: senders that use less than the credit leave the rest to the others. What they send is concave in the
    // credit, so Newton's method approaches it from below.
    [[nodiscard]] double fairCredit(std::size_t receiver) const {
        double credit = 0;
        while (true) {
            double rest = rows_[receiver].admitted, slope = 0;
            for (const std::uint32_t input : job_.operators[receiver].upstream) {
                const double selectivity = job_.operators[input].selectivity;
                const Output starved = starvedOutput(input, receiver, credit);
                for (const FluidQueue& queue : operators_[input].queues) {
                    const double limit = limitOf(input, queue, receiver);
                    const double wanted = std::min(limit, queue.demand(operators_[input].inflow)) * selectivity;
                    if (wanted == 0) continue;
                    Output sent = allowedOutput(input, queue, limit, receiver, credit);
                    if (queue.length == 0 && queue.share * starved.rate < sent.rate)
                        sent = {queue.share * starved.rate, queue.share * starved.slope};
                    rest -= std::min(wanted, sent.rate);
                    if (wanted > sent.rate) slope += sent.slope;
                }
            }
            // Nobody waits at this credit, and the spare room keeps it continuous in what the senders want.
            if (slope == 0) return credit + std::max(rest, 0.0);
            if (rest <= 0) return credit;
            credit += rest / slope;
            if (!(rest > kTolerance * rows_[receiver].admitted)) return credit;
        }
    }

    const StreamJob& job_;
    std::vector<FluidOperator>& operators_;
    std::vector<Row> rows_;
};

}  // namespace

void solveBackpressure(const StreamJob& job, std::vector<FluidOperator>& operators) {
    BackpressureSolver(job, operators).solve();
}

}  // namespace loom

#include "core/features/streams/stream_flow.h"

#include <cassert>
#include <numeric>

namespace loom {

namespace {

// A queue is empty below this many events, and full within this share of its buffer.
constexpr double kFluidTolerance = 1e-6;
constexpr double kFluidNever = std::numeric_limits<double>::infinity();

}  // namespace

StreamFlow::StreamFlow(const StreamJob& job)
    : job_(job),
      operators_(job.operators.size()),
      steps_(operators_.size()),
      furthest_(operators_.size()),
      markers_(job, operators_) {
    counters_.operators.resize(operators_.size());
    for (std::size_t o = 0; o < operators_.size(); ++o)
        if (job.operators[o].isSource()) sources_.push_back(o);
    for (const std::size_t o : sources_) operators_[o].queues.resize(1);
    solve();
}

void StreamFlow::setCapacities(const std::vector<OperatorCapacity>& capacities) {
    for (std::size_t o = 0; o < operators_.size(); ++o) {
        FluidOperator& op = operators_[o];
        const std::vector<double>& rates = capacities[o].rates;
        if (job_.operators[o].isSource()) {
            op.servers = static_cast<double>(rates.size());
            op.queues.front().capacity = std::accumulate(rates.begin(), rates.end(), 0.0);
            const std::vector<double>& coreShares = capacities[o].coreShares;
            op.queues.front().coreShare = std::accumulate(coreShares.begin(), coreShares.end(), 0.0) / op.servers;
            continue;
        }
        assert(op.queues.empty() || op.queues.size() == rates.size());
        op.networkLimit = capacities[o].networkLimit;
        op.queues.resize(rates.size());
        for (std::size_t i = 0; i < rates.size(); ++i) {
            op.queues[i].share = capacities[o].shares[i];
            op.queues[i].capacity = rates[i];
            op.queues[i].coreShare = capacities[o].coreShares[i];
        }
    }
    markers_.deploy(capacities);
    solve();
}

void StreamFlow::rollBack(const std::vector<double>& offsets) {
    for (std::size_t o = 0; o < operators_.size(); ++o)
        if (!job_.operators[o].isSource()) operators_[o].queues.clear();
    for (const std::size_t o : sources_) {
        FluidQueue& log = operators_[o].queues.front();
        assert(offsets[o] <= log.served);
        log = {.length = log.length + (log.served - offsets[o]), .served = offsets[o]};
    }
    counters_.maxLag = std::max(counters_.maxLag, lag());
    markers_.rollBack();
    solve();
}

void StreamFlow::advanceTo(double time) {
    // Should rates that have not converged make a buffer fill again and again, it may overflow a little instead.
    constexpr double kExactSteps = 10'000;
    const double whole = time - counters_.time;
    double steps = 0;
    while (counters_.time < time) {
        const double end = std::min(time, nextRateChange()), left = end - counters_.time;
        const double span = std::min(left, timeToQueueChange(++steps > kExactSteps ? whole / kExactSteps : 0));
        const bool hasInput = counters_.time < job_.duration;
        markers_.advance(counters_.time, span);
        bool hasChanged = false;
        for (std::size_t o = 0; o < operators_.size(); ++o) hasChanged = moveQueues(o, span) || hasChanged;
        counters_.time = span == left ? end : std::min(end, counters_.time + span);
        counters_.arrived = counters_.read = counters_.lagSeconds = 0;
        for (const std::size_t o : sources_) {
            furthest_[o] = std::max(furthest_[o], operators_[o].queues.front().served);
            counters_.read += furthest_[o];
            counters_.arrived += counters_.operators[o].arrived;
            counters_.lagSeconds += counters_.operators[o].queued;
        }
        counters_.maxLag = std::max(counters_.maxLag, lag());
        if (hasInput) counters_.finalLag = lag();
        if (hasChanged || counters_.time >= nextRateChange()) solve();
    }
}

// Returns whether a queue has become, or ceased to be, empty or full.
bool StreamFlow::moveQueues(std::size_t op, double span) {
    FluidOperator& fluid = operators_[op];
    OperatorCounters& counters = counters_.operators[op];
    const double full = job_.operators[op].isSource() ? kFluidNever : job_.operators[op].buffer * (1 - kFluidTolerance);
    double busiest = 0, backpressured = 0;
    bool hasChanged = false;
    for (FluidQueue& queue : fluid.queues) {
        const double busy = queue.capacity > 0 ? queue.outflow / queue.capacity : 0;
        busiest = std::max(busiest, busy);
        if (queue.outflow < queue.demand(fluid.inflow) * (1 - kFluidTolerance)) backpressured = std::max(backpressured, 1 - busy);
        double length = queue.length + (queue.inflow - queue.outflow) * span;
        if (length < kFluidTolerance) length = 0;
        const double queued = (queue.length + length) / 2 * span;
        counters.busy += busy * span / static_cast<double>(fluid.queues.size());
        counters.queued += queued;
        counters_.eventSeconds += queued + queue.outflow * span * subtaskResponseTime(job_, op, fluid, queue);
        hasChanged = hasChanged || (length > 0) != (queue.length > 0) || (length >= full) != queue.isFull;
        queue.length = length;
        queue.isFull = length >= full;
        queue.served += queue.outflow * span;
    }
    counters.arrived += fluid.inflow * span;
    counters.processed += fluid.outflow * span;
    counters.busiest += busiest * span;
    counters.backpressured += backpressured * span;
    return hasChanged;
}

void StreamFlow::solve() {
    for (const std::size_t o : sources_) {
        const std::vector<SourceRateStep>& steps = job_.operators[o].steps;
        while (steps[steps_[o]].until <= counters_.time) ++steps_[o];
        operators_[o].inflow = steps[steps_[o]].rate;
    }
    solveBackpressure(job_, operators_);
}

double StreamFlow::nextRateChange() const {
    double next = kFluidNever;
    for (const std::size_t o : sources_) next = std::min(next, job_.operators[o].steps[steps_[o]].until);
    return next;
}

double StreamFlow::timeToQueueChange(double leastToFill) const {
    double span = kFluidNever;
    for (std::size_t o = 0; o < operators_.size(); ++o) {
        const double buffer = job_.operators[o].isSource() ? kFluidNever : job_.operators[o].buffer;
        for (const FluidQueue& queue : operators_[o].queues) {
            const double growth = queue.inflow - queue.outflow;
            if (growth < 0) span = std::min(span, queue.length / -growth);
            if (growth > 0 && !queue.isFull) span = std::min(span, std::max(leastToFill, (buffer - queue.length) / growth));
        }
    }
    return span;
}

double StreamFlow::timeToChange() const { return std::min(nextRateChange() - counters_.time, timeToQueueChange(0)); }

std::vector<double> StreamFlow::bySource(double FluidQueue::*amount) const {
    std::vector<double> all(operators_.size());
    for (const std::size_t o : sources_) all[o] = operators_[o].queues.front().*amount;
    return all;
}

double StreamFlow::lag() const {
    double sum = 0;
    for (const std::size_t o : sources_) sum += operators_[o].queues.front().length;
    return sum;
}

double StreamFlow::inputRate() const {
    double sum = 0;
    for (const std::size_t o : sources_) sum += operators_[o].inflow;
    return sum;
}

double StreamFlow::barrierTime() const {
    std::vector<double> passed(operators_.size());
    for (std::size_t o = 0; o < operators_.size(); ++o) {
        double wait = 0;
        for (const FluidQueue& queue : operators_[o].queues)
            if (queue.length > 0) wait = std::max(wait, queue.outflow > 0 ? queue.length / queue.outflow : kFluidNever);
        for (const std::uint32_t input : job_.operators[o].upstream) passed[o] = std::max(passed[o], passed[input] + wait);
    }
    return std::ranges::max(passed);
}

bool StreamFlow::isDrained() const {
    if (counters_.time < job_.duration) return false;
    for (const FluidOperator& op : operators_)
        for (const FluidQueue& queue : op.queues)
            if (queue.length > 0) return false;
    return true;
}

}  // namespace loom

#include "sim/features/serving/driver/replica_server.h"

#include <cassert>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"

namespace loom {

namespace {

// Steps share a record while their times agree so well. The limit on their number keeps the gauges fresh.
constexpr double kEqualStepTolerance = 0.01;
constexpr std::uint32_t kMaxStepsInRecord = 64;

}  // namespace

ReplicaServer::ReplicaServer(SystemRuntime& runtime, const ServingPlan& plan, std::uint32_t index, Owner& owner)
    : runtime_(runtime),
      plan_(plan),
      index_(index),
      nodes_(plan.replicas[index]),
      owner_(owner),
      hasFailurePlan_(!runtime.scenario().file.failures.empty()),
      scheduler_(plan.setup.settings) {}

bool ReplicaServer::isResponsive() const {
    for (std::size_t gpu = 0; gpu < workers_.size(); ++gpu)
        if (!runtime_.isAlive(workers_[gpu]) || runtime_.nodes().isSilent(nodes_[gpu])) return false;
    return true;
}

bool ReplicaServer::review(bool warm) {
    isDraining_ = ranges::any_of(nodes_, [this](NodeId each) { return runtime_.nodes().isCordoned(each); });
    owner_.wake(*this);
    if (state_ != State::off) return false;
    for (std::size_t gpu = 0; gpu < nodes_.size(); ++gpu)
        if (!runtime_.fits(plan_.workerOf(index_, gpu), nodes_[gpu])) return false;
    start(warm);
    return true;
}

void ReplicaServer::start(bool warm) {
    const double seconds = warm ? 0 : plan_.settings.startup + plan_.setup.weightBytesOnGpu / plan_.settings.loadBandwidth;
    state_ = State::loading;
    awaitedWorkers_ = nodes_.size();
    for (std::size_t gpu = 0; gpu < nodes_.size(); ++gpu) {
        const TaskId task = plan_.workerOf(index_, gpu);
        if (runtime_.isCommitted(task)) runtime_.again(task, Reason::scaledIn, 0);
        runtime_.ready(task);
        runtime_.because(ServingRule::loading, task, nodes_[gpu], {plan_.setup.weightBytesOnGpu, seconds});
        workers_.push_back(runtime_.begin(task, nodes_[gpu], [this, seconds] {
            if (--awaitedWorkers_ == 0)
                timer_ = runtime_.pause(workers_.front(), Time::fromSeconds(seconds), [this] { serve(); });
        }));
    }
    enter(AttemptPhase::loading);
}

void ReplicaServer::serve() {
    state_ = State::serving;
    owner_.wake(*this);
}

void ReplicaServer::add(const ReplicaRequest& request) {
    assert(isServing());
    scheduler_.add(request);
    owner_.wake(*this);
}

void ReplicaServer::beginTransfer(std::uint32_t tokens) {
    ++transfers_;
    transferTokens_ += tokens;
}

void ReplicaServer::endTransfer(std::uint32_t tokens) {
    assert(transfers_ > 0 && transferTokens_ >= tokens);
    --transfers_;
    transferTokens_ -= tokens;
    owner_.wake(*this);
}

void ReplicaServer::advance() {
    if (state_ == State::off) return;
    const bool responds = isResponsive();
    if (responds && isDraining_ && ongoingRequests() == 0) {
        runtime_.because(ServingRule::retired, plan_.workerOf(index_, 0), node());
        shutDown(Reason::none, true);
    }
    if (!isServing()) return;
    if (responds && !scheduler_.isStepping() && !scheduler_.empty()) {
        runtime_.cancel(std::exchange(timer_, {}));
        if (const Time earliest = Time::fromSeconds(scheduler_.earliestStep()); earliest > runtime_.now())
            timer_ = runtime_.after(earliest - runtime_.now(), [this] { owner_.wake(*this); });
        else
            beginStep();
    }
    enter(responds && scheduler_.isStepping() ? AttemptPhase::computing : AttemptPhase::waiting);
    recordGauges();
}

// A step ends with its slowest worker. While none can be slower than another, the first stands for all.
void ReplicaServer::beginStep() {
    load_ = scheduler_.beginStep();
    stepBegin_ = runtime_.now();
    recordEvents();
    const Time nominal = Time::fromSeconds(plan_.setup.step.seconds(load_));
    awaitedWorkers_ = hasFailurePlan_ || runtime_.nodes().speedChanges() > 0 ? workers_.size() : 1;
    for (std::size_t gpu = 0; gpu < awaitedWorkers_; ++gpu)
        runtime_.spend(workers_[gpu], nominal, [this] {
            if (--awaitedWorkers_ == 0) endStep();
        });
}

void ReplicaServer::endStep() {
    const double seconds = (runtime_.now() - stepBegin_).seconds();
    const bool isLikeLast = load_.prefills == 0 && load_.decodes == pending_.load.decodes && stepBegin_ == pending_.end &&
                            std::abs(seconds - pending_.firstSeconds) <= kEqualStepTolerance * seconds;
    if (!isLikeLast) recordSteps();
    if (pending_.count == 0) pending_ = {.begin = stepBegin_, .firstSeconds = seconds, .load = load_};
    pending_.end = runtime_.now();
    pending_.blocks = scheduler_.usedBlocks();
    if (++pending_.count == kMaxStepsInRecord || load_.prefills > 0) recordSteps();
    scheduler_.endStep();
    recordEvents();
    owner_.wake(*this);
}

void ReplicaServer::recordSteps() {
    if (pending_.count == 0) return;
    const double count = std::exchange(pending_.count, 0);
    const StepLoad& load = pending_.load;
    recordGauge(ServingGauge::kvCache, plan_.cacheBytes(pending_.blocks));
    runtime_.because(ServingRule::stepped, {}, node(),
                     {pending_.begin.seconds(), pending_.end.seconds(), count, load.decodes, load.prefills, load.prefillTokens});
}

// As with vLLM's proxy, the token of a replica that only prefills is discarded.
void ReplicaServer::recordEvents() {
    using Kind = ReplicaEvent::Kind;
    for (const ReplicaEvent& event : scheduler_.events()) {
        recordSteps();
        const auto record = [&](ServingRule rule) {
            runtime_.because(rule, {}, node(), {static_cast<double>(event.tokens)}, event.id);
        };
        if (event.kind == Kind::admitted) record(ServingRule::admitted);
        if (event.kind == Kind::preempted) record(ServingRule::preempted);
        if (event.kind == Kind::decoding && plan_.hasTokens() && !plan_.onlyPrefills(index_)) record(ServingRule::decoding);
        if (event.kind == Kind::finished) owner_.completed(*this, event.id);
    }
}

void ReplicaServer::recordGauge(ServingGauge gauge, double value) {
    if (std::exchange(gauges_[static_cast<std::size_t>(gauge)], value) != value) runtime_.gauge(gauge, value, node());
}

// The cache grows in almost every step, so it is recorded only before and after the steps of one record.
void ReplicaServer::recordGauges() {
    recordGauge(ServingGauge::running, static_cast<double>(scheduler_.running()));
    recordGauge(ServingGauge::waiting, static_cast<double>(scheduler_.waiting()));
    if (pending_.count == 0) recordGauge(ServingGauge::kvCache, plan_.cacheBytes(scheduler_.usedBlocks()));
    if (!runtime_.scenario().file.autoscaling.rule) return;
    switch (plan_.settings.scaleOn) {
        case ReplicaUtilisation::requests:
            return recordGauge(ServingGauge::utilisation, static_cast<double>(ongoingRequests()) / plan_.requestsPerReplica);
        case ReplicaUtilisation::cache:
            return recordGauge(ServingGauge::utilisation,
                               gauges_[static_cast<std::size_t>(ServingGauge::kvCache)] / plan_.cacheCapacity());
        case ReplicaUtilisation::busy:
            return recordGauge(ServingGauge::utilisation, scheduler_.isStepping() ? 1 : 0);
    }
}

void ReplicaServer::enter(AttemptPhase phase) {
    for (const AttemptId worker : workers_)
        if (runtime_.facts(worker).phase != phase) runtime_.enter(worker, phase);
}

std::vector<ReplicaRequest> ReplicaServer::shutDown(Reason reason, bool commits) {
    recordSteps();
    runtime_.cancel(std::exchange(timer_, {}));
    for (const AttemptId worker : std::exchange(workers_, {})) {
        if (commits) {
            runtime_.commit(worker);
        } else {
            runtime_.stop(worker, reason);
            runtime_.again(runtime_.facts(worker).task, reason, 0);
        }
    }
    state_ = State::off;
    ++life_;
    transferTokens_ = transfers_ = 0;
    std::vector<ReplicaRequest> requests = scheduler_.clear();
    recordGauges();
    return requests;
}

std::vector<ReplicaRequest> ReplicaServer::fail(Reason reason) {
    owner_.wake(*this);
    return shutDown(reason, false);
}

void ReplicaServer::finish() {
    assert(scheduler_.empty());
    shutDown(Reason::notNeeded, isResponsive());
    for (std::size_t gpu = 0; gpu < nodes_.size(); ++gpu)
        if (const TaskId task = plan_.workerOf(index_, gpu); !runtime_.isCommitted(task)) runtime_.drop(task, Reason::notNeeded);
}

}  // namespace loom

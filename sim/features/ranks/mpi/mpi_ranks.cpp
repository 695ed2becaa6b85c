#include "sim/features/ranks/mpi/mpi_ranks.h"

#include <algorithm>
#include <array>
#include <utility>

namespace loom {

namespace {

// By RequestStage.
constexpr std::array kPhasesOfWaits{AttemptPhase::lateSender, AttemptPhase::lateReceiver, AttemptPhase::waiting,
                                    AttemptPhase::receiving,  AttemptPhase::sending,      AttemptPhase::collective};

}  // namespace

MpiRanks::MpiRanks(SystemRuntime& runtime, const Gang& gang, const MpiPlan& plan, MpiState& state, Decide decide)
    : runtime_(runtime),
      gang_(gang),
      plan_(plan),
      state_(state),
      decide_(std::move(decide)),
      messages_(runtime, gang, plan, state),
      collectives_(runtime, gang, plan, state),
      shown_(plan.ranks()) {}

// Waits are shown last, so that one which another rank ends in this instant is not shown at all.
void MpiRanks::run() {
    for (std::size_t i = 0; i < state_.stirred.size() && !runtime_.finished(); ++i) {
        const std::uint32_t rank = state_.stirred[i];
        state_.ranks[rank].isStirred = false;
        run(rank);
    }
    state_.stirred.clear();
    for (const std::uint32_t rank : blocked_) {
        const RequestStage stage = state_.requests.firstStage(rank);
        if (stage == RequestStage::done || stage == shown_[rank].stage || runtime_.finished()) continue;
        show(rank, kPhasesOfWaits[static_cast<std::size_t>(stage)]);
        shown_[rank] = {stage, runtime_.now()};
    }
    blocked_.clear();
    if (operations_ > kMaxMpiOperations)
        runtime_.fail(
            Message("the ranks have made %1 operations, and their iterations do not repeat; take fewer iterations or ranks",
                    {formatNumber(kMaxMpiOperations)}));
}

void MpiRanks::run(std::uint32_t r) {
    MpiRank& rank = state_.ranks[r];
    if (rank.activity == RankActivity::free && runtime_.nodes().isSilent(gang_.node(r))) return pause(r, Time::zero());
    bool hasEndedStep = false;
    while (rank.activity == RankActivity::free && !runtime_.finished()) {
        if (state_.requests.firstStage(r) != RequestStage::done) return blocked_.push_back(r);
        noteLateness(r);
        const Time overhead = messages_.overheadLeft(r);
        state_.requests.release(r);
        if (overhead > Time::zero()) return spend(r, AttemptPhase::receiving, overhead);
        rank.since = runtime_.now();
        if (const RankOperation* send = std::exchange(rank.sending, nullptr)) {
            messages_.send(r, *send);
            continue;
        }
        ++operations_;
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
                // Steps that take no time must be seen too.
                if (std::exchange(hasEndedStep, true) && rank.activity == RankActivity::free) pause(r, Time::zero());
                break;
            case RankCursor::Move::Kind::programEnds:
                if (!state_.requests.hasUnawaited(r)) return hold(r, RankActivity::ended, AttemptPhase::waiting);
                state_.requests.awaitAll(r);
        }
    }
}

void MpiRanks::perform(std::uint32_t rank, const RankOperation& operation) {
    switch (operation.kind) {
        case RankOperation::Kind::compute:
            return compute(rank, operation.amount, 0);
        case RankOperation::Kind::computeFor:
            return compute(rank, 0, operation.amount);
        case RankOperation::Kind::send:
            return beginSend(rank, operation);
        case RankOperation::Kind::receive:
            return messages_.receive(rank, operation);
        case RankOperation::Kind::collective:
            return collectives_.enter(rank, operation);
        case RankOperation::Kind::wait:
            return state_.requests.awaitNamed(rank, operation.request);
        case RankOperation::Kind::waitAll:
            return state_.requests.awaitAll(rank);
        default:
            return hold(rank, RankActivity::atSave, AttemptPhase::waiting);
    }
}

void MpiRanks::compute(std::uint32_t rank, double flop, double seconds) {
    const double nominal = plan_.secondsOn(gang_.node(rank), flop, seconds);
    const Time time = Time::fromSeconds(nominal * (1 + plan_.settings.noise.draw(state_.ranks[rank].noise)));
    if (time > Time::zero()) spend(rank, AttemptPhase::computing, time);
}

void MpiRanks::beginSend(std::uint32_t r, const RankOperation& operation) {
    MpiRank& rank = state_.ranks[r];
    const Time begins = std::max(runtime_.now(), rank.nextSend);
    rank.nextSend = begins + Time::fromSeconds(plan_.settings.gap);
    rank.sending = &operation;
    const Time busy = begins - runtime_.now() + Time::fromSeconds(plan_.settings.overhead);
    if (busy > Time::zero()) spend(r, AttemptPhase::sending, busy);
}

void MpiRanks::endStep(std::uint32_t r, const RankLoop& loop) {
    MpiRank& rank = state_.ranks[r];
    StepBorder& border = state_.borders.after(rank.steps);
    if (border.ranks == 0) {
        border.stepsLeft = rank.cursor.stepsLeft();
        decide_(border, rank.steps, loop.role);
    }
    border.pass(r, runtime_.now());
    border.isCrossed = border.isCrossed || state_.requests.hasUnawaited(r);
    ++rank.steps;
    if (border.holds()) hold(r, RankActivity::atBorder, border.saves ? AttemptPhase::waiting : AttemptPhase::repeating);
}

void MpiRanks::hold(std::uint32_t rank, RankActivity activity, AttemptPhase phase) {
    state_.ranks[rank].activity = activity;
    show(rank, phase);
}

SystemRuntime::Then MpiRanks::occupy(std::uint32_t rank) {
    state_.ranks[rank].activity = RankActivity::busy;
    ++busy_;
    return [this, rank] {
        --busy_;
        state_.ranks[rank].activity = RankActivity::free;
        state_.stir(rank);
    };
}

void MpiRanks::spend(std::uint32_t rank, AttemptPhase phase, Time time) {
    show(rank, phase);
    runtime_.spend(gang_.attempt(rank), time, occupy(rank));
}

void MpiRanks::pause(std::uint32_t rank, Time time) { runtime_.pause(gang_.attempt(rank), time, occupy(rank)); }

void MpiRanks::show(std::uint32_t rank, AttemptPhase phase) {
    noteLateness(rank);
    runtime_.enter(gang_.attempt(rank), phase);
}

// The wait that the rank shows is over. Of several late ranks the last is blamed.
void MpiRanks::noteLateness(std::uint32_t rank) {
    const RequestStage stage = std::exchange(shown_[rank].stage, RequestStage::done);
    if (stage > RequestStage::gathering) return;
    const RankBlame& blame = state_.ranks[rank].blames[static_cast<std::size_t>(stage)];
    if (blame.at <= shown_[rank].since || blame.rank == rank) return;
    constexpr std::array kRules{MpiRule::lateSender, MpiRule::lateReceiver, MpiRule::lateForAll};
    const double what = stage == RequestStage::gathering ? static_cast<int>(MpiMeeting::collective) : blame.bytes;
    runtime_.because(kRules[static_cast<std::size_t>(stage)], TaskId(rank), gang_.node(rank),
                     {(blame.at - shown_[rank].since).seconds(), what}, blame.rank);
}

void MpiRanks::meet(MpiMeeting meeting) {
    const auto last = std::ranges::max_element(state_.ranks, {}, &MpiRank::since);
    for (std::uint32_t r = 0; r < plan_.ranks(); ++r) {
        const Time waited = last->since - state_.ranks[r].since;
        if (waited > Time::zero() && !plan_.programs->ranks[r].empty())
            runtime_.because(MpiRule::lateForAll, TaskId(r), gang_.node(r),
                             {waited.seconds(), static_cast<double>(static_cast<int>(meeting))},
                             static_cast<std::uint32_t>(last - state_.ranks.begin()));
    }
}

void MpiRanks::release(std::uint32_t rank, Time delay) {
    if (delay > Time::zero()) return pause(rank, delay);
    state_.ranks[rank].activity = RankActivity::free;
    state_.stir(rank);
}

void MpiRanks::showEnded() {
    for (std::uint32_t rank = 0; rank < plan_.ranks(); ++rank)
        if (state_.ranks[rank].activity == RankActivity::ended) show(rank, AttemptPhase::waiting);
}

void MpiRanks::halt() {
    messages_.halt();
    collectives_.halt();
    std::ranges::fill(shown_, Shown{});
    busy_ = 0;
}

}  // namespace loom

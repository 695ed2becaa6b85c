#include "app/session/studio/real_runner.h"

#include <cassert>
#include <memory>
#include <utility>

#include "app/session/engine/real_answer.h"

namespace loom {

RealRunner::RealRunner(const Document& document, RunList& runs, ViewState& view, Engine& engine, RunDisplay& display)
    : document_(document), runs_(runs), view_(view), engine_(engine), display_(display) {
    connect(&engine_, &Engine::realStarted, this, &RealRunner::started);
    connect(&engine_, &Engine::realFinished, this, &RealRunner::finished);
    const auto startAwaited = [this] {
        if (!awaited_.file || runs_.byModel(document_.model()) == nullptr) return;
        if (std::exchange(awaited_, {}) == document_.model()) start({.isWatched = true});
    };
    connect(&display_, &RunDisplay::answersChanged, this, startAwaited, Qt::QueuedConnection);
}

void RealRunner::start(const RealOrder& order) {
    if (document_.empty()) return;
    if (runsCommand(*document_.effective()) && !order.isConfirmed) return emit commandUnconfirmed();
    stop();
    model_ = document_.model();
    isToBeWatched_ = order.isWatched;
    request_ = engine_.runReal(document_.effective(), order);
    pending_ = std::make_shared<const RealAnswer>();
    emit answersChanged();
}

void RealRunner::startOnceSimulated() { awaited_ = document_.model(); }

void RealRunner::stop() {
    if (!pending_) return;
    const bool watched = isPendingOnShow();
    if (std::exchange(request_, 0) != 0) engine_.stopReal();
    pending_.reset();
    if (const RunEntry* entry = runs_.byModel(document_.model()); watched && entry != nullptr)
        display_.show(RunEntry(*entry), nullptr);
    emit answersChanged();
}

void RealRunner::handleFailure(quint64 request) {
    if (request == request_) stop();
}

void RealRunner::injectFault(const FaultRequest& request) {
    if (!running())
        emit notice(tr("The real run is over; choose the simulation to fork it."));
    else if (request.kind == FaultRequest::Kind::crash && request.reach == FaultRequest::Reach::node && request.node.valid())
        engine_.failRealNode(request.node);
    else
        emit notice(tr("A real run supports only permanent node crashes."));
}

const RunEntry* RealRunner::measured() const {
    const RunEntry* newest = nullptr;
    for (const RunEntry& entry : runs_.entries())
        if (entry.run && entry.run->world == WorldKind::real && entry.model == document_.model()) newest = &entry;
    return newest;
}

RealAnswerPtr RealRunner::answer() const {
    if (pending_ && model_ == document_.model()) return pending_;
    const RunEntry* entry = measured();
    return entry != nullptr ? entry->real : nullptr;
}

bool RealRunner::isPendingOnShow() const { return pending_ && view_.run() && view_.run() == pending_->job.real.run; }

void RealRunner::watch() {
    const RealAnswerPtr newest = answer();
    if (newest && newest->state == RealAnswer::State::running) {
        display_.showLive(newest->job.real.run);
    } else if (const RunEntry* entry = measured()) {
        // The scenario's own simulation has another cluster, so it is not a valid baseline for this run.
        display_.show(RunEntry(*entry), nullptr);
        view_.fitRange();
    }
}

void RealRunner::started(quint64 request, const RealAnswerPtr& first) {
    if (request != request_) return;
    assert(pending_ && first);
    pending_ = first;
    if (isToBeWatched_ && model_ == document_.model()) watch();
    emit answersChanged();
}

void RealRunner::finished(quint64 request, const RealAnswerPtr& last, const DigestPtr& digest) {
    if (request != request_) return;
    assert(pending_ && last);
    request_ = 0;
    const bool watched = isPendingOnShow();
    pending_ = last->state == RealAnswer::State::done ? nullptr : last;
    if (!pending_) {
        RunEntry entry;
        entry.title = tr("real run");
        entry.model = model_;
        entry.run = last->job.real.run;
        entry.digest = digest;
        entry.real = last;
        runs_.addBeside(std::move(entry));
    }
    if (watched) watch();
    emit answersChanged();
    if (watched && isToBeWatched_) emit watchedToEnd();
}

}  // namespace loom

#include "app/views/canvas/latest_work.h"

#include <QFutureWatcher>
#include <QtConcurrent/QtConcurrentRun>

#include "app/session/engine/memory_watch.h"

namespace loom {

LatestWork::LatestWork() : watcher_(std::make_unique<QFutureWatcher<void>>()) {
    QObject::connect(watcher_.get(), &QFutureWatcherBase::finished, watcher_.get(), [this] { finish(); });
}

LatestWork::~LatestWork() {
    watcher_->disconnect();
    if (!busy()) return;
    progress_->cancel();
    watcher_->waitForFinished();
}

void LatestWork::request(std::unique_ptr<Piece> piece, bool abandon) {
    if (!busy()) return start(std::move(piece));
    if (abandon) progress_->cancel();
    pending_ = std::move(piece);
}

void LatestWork::wait() {
    while (busy()) {
        watcher_->waitForFinished();
        finish();
    }
}

void LatestWork::start(std::unique_ptr<Piece> piece) {
    running_ = std::move(piece);
    progress_ = std::make_unique<Progress>();
    const auto compute = [this]() -> Status {
        running_->compute(*progress_);
        return Done{};
    };
    watcher_->setFuture(QtConcurrent::run([this, compute] { fits_ = static_cast<bool>(MemoryWatch::attempt(compute)); }));
}

void LatestWork::finish() {
    if (!busy() || !watcher_->isFinished()) return;
    const std::unique_ptr<Piece> done = std::move(running_);
    const bool cancelled = progress_->cancelled();
    watcher_->waitForFinished();  // an exception of the pool thread must not pass unnoticed
    const bool fits = fits_;
    if (pending_) start(std::move(pending_));
    if (cancelled) return;
    if (!fits) return emit MemoryWatch::instance().exhausted();
    done->deliver();
}

}  // namespace loom

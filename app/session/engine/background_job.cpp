#include "app/session/engine/background_job.h"

#include "app/session/engine/lane.h"
#include "app/session/engine/memory_watch.h"
#include "core/base/function.h"

namespace loom {

BackgroundJob::BackgroundJob() = default;
BackgroundJob::~BackgroundJob() = default;

void BackgroundJob::compute(Function<Action(RunControl&, const Post&)> work, Function<void(const Error&)> failed) {
    if (!failed) failed = [](const Error&) { emit MemoryWatch::instance().exhausted(); };
    const Post post = [this, request = ++request_](Action action) {
        const auto unlessStale = [this, request, action = std::move(action)] {
            if (request == request_) action();
        };
        QMetaObject::invokeMethod(this, unlessStale, Qt::QueuedConnection);
    };
    if (!lane_) lane_ = std::make_unique<Lane>();
    lane_->submit([this, post, work = std::move(work), failed = std::move(failed)](RunControl& control) {
        post([this, failed, finish = MemoryWatch::attempt([&] { return Result<Action>(work(control, post)); })] {
            busy_ = false;
            if (!finish) failed(finish.error());
            if (finish && *finish) (*finish)();
            emit busyChanged();
        });
    });
    busy_ = true;
    emit busyChanged();
}

void BackgroundJob::start(Function<void(Progress&, const Post&)> work) {
    compute([work = std::move(work)](RunControl& control, const Post& post) {
        work(control.progress, post);
        return Action();
    });
}

void BackgroundJob::stop() {
    if (busy_) lane_->interrupt();
}

void BackgroundJob::cancel() {
    ++request_;
    if (std::exchange(busy_, false)) lane_->cancel();
}

void BackgroundJob::send(ControlInput input) {
    if (busy_) lane_->post(input);
}

std::pair<quint64, quint64> BackgroundJob::progress() const {
    if (!lane_) return {0, 0};
    return lane_->progress();
}

}  // namespace loom

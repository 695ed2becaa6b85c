#include "app/features/studies/background_study.h"

#include <utility>

#include "app/session/engine/memory_watch.h"
#include "app/session/studio/studio.h"
#include "core/base/function.h"

namespace loom {

BackgroundStudy::BackgroundStudy(Studio* studio) : studio_(studio) {
    connect(&job_, &BackgroundJob::busyChanged, this, &BackgroundStudy::changed);
    connect(&studio->document(), &Document::modelChanged, this, &BackgroundStudy::update);
}

void BackgroundStudy::setWanted(bool wanted) {
    wanted_ = wanted;
    update();
}

void BackgroundStudy::setStopped(bool stopped) {
    stopped_ = stopped;
    update();
}

void BackgroundStudy::invalidate() {
    ++question_;
    error_.reset();
    stopped_ = false;
    pending_ = stale_ = true;
}

void BackgroundStudy::answered() {
    stale_ = false;
    emit changed();
}

void BackgroundStudy::update() {
    followDocument();
    if (!wanted_ || stopped_) {
        pending_ = pending_ || job_.busy();
        job_.stop();
    } else if (std::exchange(pending_, false)) {
        error_.reset();
        if (Work next = work()) return start(std::move(next));
        job_.stop();
    }
    emit changed();
}

void BackgroundStudy::start(Work next) {
    job_.start([this, question = question_, next = std::move(next)](Progress& progress, const BackgroundJob::Post& postOfJob) {
        const BackgroundJob::Post post = [&](Function<void()> action) {
            postOfJob([this, question, action = std::move(action)] {
                if (question == question_) action();
            });
        };
        const Status done = MemoryWatch::attempt([&] { return next(progress, post); });
        if (!done && !progress.cancelled()) post([this, error = done.error()] { error_ = error; });
    });
}

}  // namespace loom

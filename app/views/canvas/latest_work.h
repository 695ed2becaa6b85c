// The part of LatestJob that does not depend on the type of the result, so that Qt's futures are compiled once.
#pragma once

#include <memory>

#include "core/base/progress.h"

template <class T>
class QFutureWatcher;

namespace loom {

class LatestWork {
public:
    struct Piece {
        virtual ~Piece() = default;
        virtual void compute(const Progress& progress) = 0;  // runs in a pool thread
        virtual void deliver() = 0;                          // runs afterwards in the GUI thread, unless the work was cancelled
    };

    LatestWork();
    ~LatestWork();

    void request(std::unique_ptr<Piece> piece, bool abandon);
    [[nodiscard]] bool busy() const { return running_ != nullptr; }
    void wait();

private:
    void start(std::unique_ptr<Piece> piece);
    void finish();

    std::unique_ptr<QFutureWatcher<void>> watcher_;
    std::unique_ptr<Progress> progress_;  // cancels the running piece
    std::unique_ptr<Piece> running_;
    std::unique_ptr<Piece> pending_;
    bool fits_ = true;  // the running piece had enough memory; the pool thread writes this
};

}  // namespace loom

// Work on a background thread that reports to the GUI thread. New work cancels and replaces the previous work.
#pragma once

#include <memory>
#include <utility>

#include <QObject>

#include "core/base/function.h"
#include "core/base/result.h"
#include "sim/loop/control.h"

namespace loom {

class Lane;

// GUI thread only. The destructor cancels and waits.
class BackgroundJob : public QObject {
    Q_OBJECT

public:
    using Action = Function<void()>;
    // Runs an action on the GUI thread, unless the work was replaced or cancelled meanwhile. Callable from any thread.
    using Post = Function<void(Action)>;

    BackgroundJob();
    ~BackgroundJob() override;

    // The action that the work returns, if any, runs on the GUI thread as soon as busy() is false.
    // If the work runs out of memory, `failed` gets that error in its place; without it, the window says so.
    void compute(Function<Action(RunControl&, const Post&)> work, Function<void(const Error&)> failed = {});
    // For work that only posts its results.
    void start(Function<void(Progress&, const Post&)> work);
    // Asks the work to end early. Its results so far still arrive.
    void stop();
    // Ends the work and drops its results. Emits no signal.
    void cancel();
    // Passes a command to the run that the work is executing.
    void send(ControlInput input);
    // Steps done and steps in all; both are 0 while no work is running.
    [[nodiscard]] std::pair<quint64, quint64> progress() const;
    [[nodiscard]] bool busy() const { return busy_; }

signals:
    void busyChanged();

private:
    quint64 request_ = 0;
    bool busy_ = false;
    std::unique_ptr<Lane> lane_;  // created on first use
};

}  // namespace loom

// One call from Python into long work: its progress, Ctrl+C, its schedulers in Python, and the first exception of any of them.
#pragma once

#include <exception>
#include <memory>
#include <mutex>
#include <stdexcept>
#include <utility>
#include <vector>

#include "app/python/values.h"
#include "core/include/clusterloom/progress.h"
#include "core/include/clusterloom/scenario.h"

namespace clusterloom::python {

// Made and destroyed under the interpreter lock, which also guards its members.
//
//     Call call(progress);
//     const Scenario own = call.withSchedulers(scenario, schedulers);
//     return call.work([&] { return simulate(own, RunOptions{.watcher = call.watcher()}); });
class Call {
public:
    // `progress` is None, or is called with step, done and total.
    explicit Call(py::object progress) : progress_(std::move(progress)) {}
    Call(const Call&) = delete;
    Call& operator=(const Call&) = delete;

    // `schedulers` maps a name to what makes the Rules of one run (_scheduler.py), to a ProcessMaker (_program.py), or to a
    // metric (_studies.py). They can be used while the call lives.
    [[nodiscard]] Scenario withSchedulers(Scenario scenario, const py::dict& schedulers);
    // Runs Python's signal handlers and `progress`, and stops the work once anything has raised. Needs no lock.
    [[nodiscard]] Watcher watcher();

    // The value of the Result that `make` returns without the interpreter lock. Raises what Python raised meanwhile, or its
    // Error.
    template <class Make>
    auto work(Make&& make) {
        auto result = unlocked(make);
        if (raised_) std::rethrow_exception(raised_);
        return valueOf(std::move(result));
    }

    // Runs Python code of a scheduler, on any thread, under the lock. What it raises is kept, and ends the run.
    template <class Code>
    void decide(Code&& code) {
        const Locked locked;
        if (!raised_) {
            deciding_ = PyThread_get_thread_ident();
            keepingException(code);
            deciding_ = 0;
        }
        if (raised_) throw std::runtime_error("Python raised an exception");
    }

    // Held by a thread for as long as its run has a scheduler in Python. Several at once would only hand the interpreter lock
    // back and forth, and mix up the state that functions keep outside themselves.
    [[nodiscard]] std::recursive_mutex& turn() { return turn_; }

private:
    template <class Code>
    void keepingException(Code&& code) {
        try {
            sleepingAtExit(code);
        } catch (const std::exception&) {
            if (!raised_) raised_ = std::current_exception();
        }
    }

    py::object progress_;
    // Runs keep their scenario and may end their life on any thread, so its makers own no Python object.
    std::vector<std::shared_ptr<py::object>> makers_;
    std::exception_ptr raised_;
    unsigned long deciding_ = 0;  // Python's number of the thread that runs a scheduler's code; 0: none
    std::recursive_mutex turn_;
};

}  // namespace clusterloom::python

// Giving up the interpreter lock and taking it again, also in a daemon thread while Python exits.
#pragma once

#include <cxxabi.h>
#include <pybind11/pybind11.h>

#include <chrono>
#include <optional>
#include <thread>

namespace clusterloom::python {

// Before 3.14 a Python that exits ends each thread that asks for the lock with pthread_exit, and its unwinding through a
// destructor or the library aborts the process. Such a thread sleeps here instead, as it does from 3.14 on (CPython issue 87135).
template <class Code>
void sleepingAtExit(Code&& code) {
    try {
        code();
    } catch (abi::__forced_unwind&) {
        while (true) std::this_thread::sleep_for(std::chrono::hours(1));
    }
}

// Holds the lock while it lives, on any thread.
class Locked {
public:
    Locked() {
        sleepingAtExit([this] { held_.emplace(); });
    }

private:
    std::optional<pybind11::gil_scoped_acquire> held_;
};

// Gives up the lock while it lives.
class Unlocked {
public:
    Unlocked() = default;
    ~Unlocked() {
        sleepingAtExit([this] { PyEval_RestoreThread(state_); });
    }
    Unlocked(const Unlocked&) = delete;
    Unlocked& operator=(const Unlocked&) = delete;

private:
    PyThreadState* state_ = PyEval_SaveThread();
};

// Gives a thread of a study one state in the interpreter for the whole run, instead of a new one at every decision.
struct ThreadState {
    Locked locked;
    Unlocked released;
};

// What `work` returns, done without the lock. It may not touch a Python object.
template <class Work>
auto unlocked(Work&& work) {
    const Unlocked released;
    return work();
}

}  // namespace clusterloom::python

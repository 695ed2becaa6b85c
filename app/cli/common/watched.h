// Long work on a terminal: a progress line on standard error, and Ctrl+C that cancels cleanly.
#pragma once

#include <atomic>
#include <string>
#include <thread>

#include "core/base/progress.h"

namespace loom::cli {

// While it lives: shows `label` with how far `progress` is when standard error is a terminal and the work takes
// longer than half a second; SIGINT cancels `progress`. One at a time.
class Watched {
public:
    Watched(Progress& progress, std::string label);
    ~Watched();
    Watched(const Watched&) = delete;
    Watched& operator=(const Watched&) = delete;

private:
    void watch();

    Progress& progress_;
    std::string label_;
    std::atomic<bool> done_{false};
    void (*previousHandler_)(int) = nullptr;  // of SIGINT
    std::thread thread_;
};

// Calls `work` while `progress` is watched, and returns its result.
template <class Work>
auto watching(Progress& progress, const char* label, const Work& work) {
    const Watched watched(progress, label);
    return work();
}

// From now on SIGINT, SIGTERM and SIGHUP leave no temporary file when they end the process. Signals that are ignored stay so.
void cleanUpOnSignals();

}  // namespace loom::cli

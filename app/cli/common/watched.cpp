#include "app/cli/common/watched.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>

#include "app/cli/common/launched.h"
#include "core/base/file.h"
#include "core/base/os/terminal.h"

namespace loom::cli {

namespace {

std::atomic<bool> interrupted{false};

constexpr double kLongWait = 5;  // s; shorter waits are not announced

void onInterrupt(int) { interrupted.store(true); }

void endBySignal(int signal) {
    removeTemporaryFiles();
    std::signal(signal, SIG_DFL);
    std::raise(signal);
}

// As long as it took so far for each part done; 0 while nothing is known.
double secondsLeft(const Progress& progress, double elapsed) {
    const auto done = static_cast<double>(progress.done());
    const auto total = static_cast<double>(progress.total());
    return done > 0 && total > done ? elapsed * (total - done) / done : 0;
}

}  // namespace

void cleanUpOnSignals() {
    for (const int signal : {SIGINT, SIGTERM, SIGHUP})
        if (std::signal(signal, endBySignal) == SIG_IGN) std::signal(signal, SIG_IGN);
}

Watched::Watched(Progress& progress, std::string label) : progress_(progress), label_(std::move(label)) {
    interrupted.store(false);
    previousHandler_ = std::signal(SIGINT, onInterrupt);
    thread_ = std::thread([this] { watch(); });
}

Watched::~Watched() {
    done_.store(true);
    thread_.join();
    std::signal(SIGINT, previousHandler_);
}

void Watched::watch() {
    using std::chrono::milliseconds;
    const bool terminal = isTerminal(stderr);
    const char* setting = std::getenv("CLUSTERLOOM_PROGRESS");
    const bool silent = !isFirstRank() || (setting != nullptr && std::string_view(setting) == "off");
    const auto begin = std::chrono::steady_clock::now();
    auto nextLine = begin + milliseconds(500);
    bool shown = false;
    auto since = begin;  // what is counted now
    std::uint64_t counted = 0;
    double told = 0;  // s it takes, as last said where no line is written over and over
    while (!done_.load()) {
        std::this_thread::sleep_for(milliseconds(5));
        if (interrupted.load()) progress_.cancel();
        const auto now = std::chrono::steady_clock::now();
        // Planning and simulating are counted one after the other, each from zero.
        if (progress_.done() == 0 || progress_.done() < counted) since = now;
        const bool advanced = progress_.done() > counted;
        counted = progress_.done();
        if (now < nextLine || silent) continue;
        const double elapsed = std::chrono::duration<double>(now - since).count();
        const double left = secondsLeft(progress_, elapsed);
        // The parts may take longer and longer: said again when it has doubled. While one part lasts, the estimate only grows.
        if (!terminal && advanced && left > 0 && elapsed > 1 && elapsed + left >= std::max(kLongWait, 2 * told)) {
            told = elapsed + left;
            std::fprintf(stderr, "%s takes about %.0f s\n", label_.c_str(), elapsed + left);
        }
        if (!terminal) continue;
        nextLine += milliseconds(100);
        shown = true;
        const auto done = static_cast<unsigned long long>(progress_.done()),
                   total = static_cast<unsigned long long>(progress_.total());
        const std::string far = total > 0 ? ": " + std::to_string(done) + " of " + std::to_string(total) : "";
        const std::string wait = left >= kLongWait ? ", about " + std::to_string(std::lround(left)) + " s left" : "";
        std::fprintf(stderr, "\r\033[K%s%s%s (Ctrl+C cancels)", label_.c_str(), far.c_str(), wait.c_str());
    }
    if (shown) std::fprintf(stderr, "\r\033[K");
}

}  // namespace loom::cli

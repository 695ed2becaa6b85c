#include "core/base/os/supervisor.h"

#include <fcntl.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <csignal>
#include <cstring>

#include "core/base/os/linux.h"

#if LOOM_LINUX
#include <dirent.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#endif

namespace loom {

namespace {

constexpr int kSupervisorSocket = 3;

[[noreturn]] void exitWithErrno(int socket) {
    const ProgramEnd report{-errno};
    ::send(socket, &report, sizeof report, MSG_NOSIGNAL);
    ::_exit(1);
}

#if LOOM_LINUX && __GLIBC__ * 100 + __GLIBC_MINOR__ >= 234
pid_t forkProgram() { return ::_Fork(); }  // it runs no handler of pthread_atfork(), which might lock
void closeDescriptorsFrom(int first) { ::closefrom(first); }
#else
pid_t forkProgram() { return ::fork(); }
void closeDescriptorsFrom(int first) {
    // Containers allow a billion descriptors, but the lowest free number is always taken first.
    const long end = std::clamp(::sysconf(_SC_OPEN_MAX), 1024L, 65536L);
    for (int each = first; each < end; ++each) ::close(each);
}
#endif

// Renumbers the descriptors from 0 and closes all others, among them the sockets of other supervisors.
void keepOnlyDescriptors(std::array<int, 4> descriptors) {
    const int socket = descriptors.back();
    for (int& each : descriptors) {
        if (each <= kSupervisorSocket) each = ::fcntl(each, F_DUPFD, kSupervisorSocket + 1);
        if (each < 0) exitWithErrno(socket);
    }
    int number = 0;
    for (const int each : descriptors) ::dup2(each, number++);
    closeDescriptorsFrom(number);
    ::fcntl(kSupervisorSocket, F_SETFD, FD_CLOEXEC);
}

[[noreturn]] void executeProgram(char* const* arguments) {
    ::setpgid(0, 0);
#if LOOM_LINUX
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
#endif
    sigset_t none;
    sigemptyset(&none);
    ::sigprocmask(SIG_SETMASK, &none, nullptr);
    ::execvp(arguments[0], arguments);
    exitWithErrno(kSupervisorSocket);
}

// Returns when the program has ended or the socket has closed. The program stays a zombie, so its group's id cannot be reused.
void relaySignals(pid_t program) {
    sigset_t blocked;
    sigfillset(&blocked);
    sigdelset(&blocked, SIGCHLD);
    for (;;) {
        fd_set readable;
        FD_ZERO(&readable);
        FD_SET(kSupervisorSocket, &readable);
        if (unsigned char number = 0; ::pselect(kSupervisorSocket + 1, &readable, nullptr, nullptr, nullptr, &blocked) > 0) {
            if (::read(kSupervisorSocket, &number, 1) != 1) return;
            ::kill(-program, number);
        } else if (errno != EINTR) {
            return;
        }
        for (siginfo_t ended{}; ::waitid(P_ALL, 0, &ended, WEXITED | WNOHANG | WNOWAIT) == 0 && ended.si_pid != 0; ended = {}) {
            if (ended.si_pid == program) return;
            ::waitpid(ended.si_pid, nullptr, 0);
        }
    }
}

// Kills the caller's children, and returns whether it could kill any. /proc lists all processes; waitid() accepts only children.
bool killOwnChildren() {
    bool killed = false;
#if LOOM_LINUX
    const int folder = ::open("/proc", O_RDONLY | O_DIRECTORY);
    if (folder < 0) return false;
    alignas(dirent64) std::array<char, 8192> buffer;
    for (ssize_t size = 0; (size = ::syscall(SYS_getdents64, folder, buffer.data(), buffer.size() - sizeof(dirent64))) > 0;)
        for (ssize_t at = 0; at < size;) {
            const auto* entry = reinterpret_cast<const dirent64*>(buffer.data() + at);
            at += entry->d_reclen;
            pid_t id = 0;
            std::from_chars(entry->d_name, entry->d_name + std::strlen(entry->d_name), id);
            siginfo_t state{};
            if (id <= 0 || ::waitid(P_PID, static_cast<id_t>(id), &state, WEXITED | WNOHANG | WNOWAIT) != 0) continue;
            if (::kill(id, SIGKILL) == 0 && ::waitpid(id, nullptr, 0) == id) killed = true;
        }
    ::close(folder);
#endif
    return killed;
}

}  // namespace

void superviseProgram(char* const* arguments, const char* folder, std::array<int, 4> descriptors) {
    // Signals meant for Clusterloom, by its group or by its name, must not end the supervisor before it has cleaned up.
    sigset_t signals;
    sigfillset(&signals);
    ::sigprocmask(SIG_SETMASK, &signals, nullptr);
    for (int number = 1; number < NSIG; ++number) std::signal(number, SIG_DFL);
    ::setsid();
#if LOOM_LINUX
    ::prctl(PR_SET_NAME, "node-supervisor");
    // Orphans become the supervisor's children, also those that have left the program's process group.
    ::prctl(PR_SET_CHILD_SUBREAPER, 1);
#endif
    keepOnlyDescriptors(descriptors);
    if (*folder != 0 && ::chdir(folder) != 0) exitWithErrno(kSupervisorSocket);

    std::signal(SIGCHLD, [](int) {});  // only a signal with a handler interrupts pselect()
    const pid_t program = forkProgram();
    if (program < 0) exitWithErrno(kSupervisorSocket);
    if (program == 0) executeProgram(arguments);
    ::setpgid(program, program);
    relaySignals(program);

    ::kill(-program, SIGKILL);
    ProgramEnd end;
    if (::kill(program, SIGKILL) == 0) ::waitpid(program, &end.status, 0);
    while (::waitpid(-1, nullptr, WNOHANG) >= 0 && killOwnChildren()) {
    }
    ::getrusage(RUSAGE_CHILDREN, &end.usage);
    ::send(kSupervisorSocket, &end, sizeof end, MSG_NOSIGNAL);
    ::_exit(0);
}

}  // namespace loom

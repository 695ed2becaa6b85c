#include "core/base/os/child_process.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstring>
#include <utility>

#include "core/base/os/linux.h"
#include "core/base/os/supervisor.h"

namespace loom {

namespace {

Message whyNotStarted(const std::string& name, int error) {
    const bool exists = ::access(name.c_str(), F_OK) == 0;
    if (error == ENOENT && !exists) return Message("cannot be started: '%1' was not found", {name});
    if (error == ENOENT && name.find('/') == std::string::npos)
        return Message("cannot be started: '%1' is not on the PATH; write './%1' for the file in this folder", {name});
    if (error == ENOENT) return Message("cannot be started: the interpreter in the first line of '%1' was not found", {name});
    if (error == EACCES)
        return Message("cannot be started: '%1' is not executable; use chmod +x, or put its interpreter before it", {name});
    return Message("cannot be started: %1", {std::strerror(error)});
}

void appendFromPipe(const pollfd& pipe, std::string& text) {
    if ((pipe.revents & POLLIN) == 0) return;
    std::array<char, 65536> buffer;
    if (const ssize_t size = ::read(pipe.fd, buffer.data(), buffer.size()); size > 0)
        text.append(buffer.data(), static_cast<std::size_t>(size));
}

// Opens a pipe or a pair of sockets that programs do not inherit. Only Linux does both at once; elsewhere a program that another
// thread starts in between keeps them open, unless it has a supervisor.
bool openChannel(std::array<int, 2>& ends, bool isSocket = false) {
#if LOOM_LINUX
    return (isSocket ? ::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) : ::pipe2(ends.data(), O_CLOEXEC)) == 0;
#else
    return (isSocket ? ::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) : ::pipe(ends.data())) == 0 &&
           ::fcntl(ends[0], F_SETFD, FD_CLOEXEC) == 0 && ::fcntl(ends[1], F_SETFD, FD_CLOEXEC) == 0;
#endif
}

}  // namespace

ChildProcess::ChildProcess(std::vector<std::string> command, const std::string& folder) : name_(command.at(0)) {
    std::vector<char*> arguments(command.size() + 1);
    for (std::size_t i = 0; i < command.size(); ++i) arguments[i] = command[i].data();
    if (openChannel(input_) && openChannel(output_) && openChannel(errors_) && openChannel(socket_, true) &&
        ::fcntl(input_[1], F_SETFL, O_NONBLOCK) == 0)
        supervisor_ = ::fork();
    if (supervisor_ == 0) superviseProgram(arguments.data(), folder.c_str(), {input_[0], output_[1], errors_[1], socket_[1]});
    if (supervisor_ < 0) exitReason_ = whyNotStarted(name_, errno);
    for (const int descriptor : {output_[1], errors_[1], socket_[1]})
        if (descriptor >= 0) ::close(descriptor);
}

ChildProcess::~ChildProcess() {
    if (supervisor_ > 0) {
        ::shutdown(socket_[0], SHUT_WR);
        while (::waitpid(supervisor_, nullptr, 0) < 0 && errno == EINTR) {
        }
    }
    for (const int descriptor : {input_[0], input_[1], output_[0], errors_[0], socket_[0]})
        if (descriptor >= 0) ::close(descriptor);
}

void ChildProcess::write(std::string_view text) {
    queued_ += text;
    written_ += text.size();
    if (queued_.empty() || !exitReason_.empty()) return;
    if (const ssize_t size = ::write(input_[1], queued_.data(), queued_.size()); size > 0)
        queued_.erase(0, static_cast<std::size_t>(size));
}

void ChildProcess::exchange(std::string& output, std::string& errors) {
    write({});
    // The socket is polled first, so that a program's last words are in the pipes when its end is seen.
    std::array<pollfd, 3> watched{{{socket_[0], POLLIN, 0}, {output_[0], POLLIN, 0}, {errors_[0], POLLIN, 0}}};
    if (!exitReason_.empty() || ::poll(watched.data(), watched.size(), 0) <= 0) return;
    appendFromPipe(watched[1], output);
    appendFromPipe(watched[2], errors);
    if (watched[0].revents == 0) return;
    ProgramEnd end;
    // A supervisor that was killed reports nothing, and the kernel kills its program.
    if (::read(socket_[0], &end, sizeof end) <= 0) end.status = SIGKILL;
    const int status = end.status;
    usage_ = usageOf(end.usage);
    if (status >= 0 && WIFEXITED(status)) exitStatus_ = WEXITSTATUS(status);
    if (status < 0)
        exitReason_ = whyNotStarted(name_, -status);
    else if (WIFSIGNALED(status))
        exitReason_ = Message("was ended by signal %1 (%2)", {WTERMSIG(status), ::strsignal(WTERMSIG(status))});
    else
        exitReason_ = Message("exited with status %1 before the end of the run", {WEXITSTATUS(status)});
}

void ChildProcess::wait() const {
    std::array<pollfd, 4> watched{{{socket_[0], POLLIN, 0},
                                   {output_[0], POLLIN, 0},
                                   {errors_[0], POLLIN, 0},
                                   {queued_.empty() ? -1 : input_[1], POLLOUT, 0}}};
    ::poll(watched.data(), watched.size(), 50);
}

void ChildProcess::setPaused(bool paused) {
    if (std::exchange(paused_, paused) == paused) return;
    const unsigned char number = paused ? SIGSTOP : SIGCONT;
    ::send(socket_[0], &number, 1, MSG_NOSIGNAL | MSG_DONTWAIT);
}

std::uint64_t ChildProcess::bytesRead() const {
    int inPipe = 0;
    ::ioctl(input_[0], FIONREAD, &inPipe);
    return written_ - queued_.size() - static_cast<std::uint64_t>(inPipe);
}

}  // namespace loom

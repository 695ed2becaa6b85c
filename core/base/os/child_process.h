// A running external program with pipes to its standard streams. Only wait() and the destructor block.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/message.h"
#include "core/base/os/process.h"

namespace loom {

class ChildProcess {
public:
    // Starts the command without a shell. If that fails, exitReason() says why, at the latest after some exchange().
    // An empty `folder` is the current one.
    explicit ChildProcess(std::vector<std::string> command, const std::string& folder = {});
    // Kills the program and all its descendants, and waits until they are gone.
    ~ChildProcess();
    ChildProcess(const ChildProcess&) = delete;
    ChildProcess& operator=(const ChildProcess&) = delete;

    // Queues text for standard input, and writes what the pipe takes.
    void write(std::string_view text);
    // Writes queued input, appends at most 64 KiB of each output stream, and notices the program's end.
    void exchange(std::string& output, std::string& errors);
    // Returns when exchange() has something to do, or after 50 ms.
    void wait() const;
    void setPaused(bool paused);

    // The bytes of input that were given to write(), and those of them that the program has read.
    [[nodiscard]] std::uint64_t bytesWritten() const { return written_; }
    [[nodiscard]] std::uint64_t bytesRead() const;
    // Continues a sentence about the program: "exited with status 3". Empty while it runs.
    [[nodiscard]] const Message& exitReason() const { return exitReason_; }
    // These hold once it has ended. There is no status if it was not started, or was ended by a signal.
    [[nodiscard]] std::optional<int> exitStatus() const { return exitStatus_; }
    [[nodiscard]] const ResourceUsage& usage() const { return usage_; }

private:
    std::string name_;
    int supervisor_ = -1;  // its process id
    // Both ends of the input pipe stay open here, so that writing to a program that has ended raises no SIGPIPE.
    std::array<int, 2> input_{-1, -1}, output_{-1, -1}, errors_{-1, -1}, socket_{-1, -1};
    std::string queued_;
    std::uint64_t written_ = 0;
    bool paused_ = false;
    Message exitReason_;
    std::optional<int> exitStatus_;
    ResourceUsage usage_;
};

}  // namespace loom

#include "core/base/os/kept_pipe.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <charconv>
#include <cstdint>
#include <cstdio>
#include <cstring>
#include <vector>

#include "core/base/os/linux.h"

namespace loom {

namespace {

constexpr std::uint64_t kMaxPipeBytes = std::uint64_t{4} << 30;
constexpr std::string_view kDescriptorFolder = LOOM_LINUX ? "/proc/self/fd/" : "/dev/fd/";

// Its descriptor, or -1.
int namelessFile() {
#if LOOM_LINUX
    return ::memfd_create("pipe", MFD_CLOEXEC);
#else
    std::FILE* file = std::tmpfile();
    if (file == nullptr) return -1;
    const int descriptor = ::fcntl(fileno(file), F_DUPFD_CLOEXEC, 0);
    std::fclose(file);
    return descriptor;
#endif
}

}  // namespace

std::optional<int> pipeOf(std::string_view word) {
    if (word == "-" || word == "/dev/stdin") return STDIN_FILENO;
    constexpr std::string_view kFolder = "/dev/fd/";
    if (!word.starts_with(kFolder)) return {};
    word.remove_prefix(kFolder.size());
    int descriptor = 0;
    const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), descriptor);
    struct stat info {};
    const bool isPipe =
        error == std::errc() && end == word.data() + word.size() && ::fstat(descriptor, &info) == 0 && S_ISFIFO(info.st_mode);
    return isPipe ? std::optional(descriptor) : std::nullopt;
}

std::string keepPipe(int pipe, const std::string& name, std::string& path) {
    const int memory = namelessFile();
    if (memory < 0) return name + " cannot be kept: " + std::strerror(errno);
    path = std::string(kDescriptorFolder) + std::to_string(memory);
    std::vector<char> buffer(std::size_t{1} << 20);
    std::uint64_t total = 0;
    for (ssize_t count = 0; (count = ::read(pipe, buffer.data(), buffer.size())) != 0;) {
        if (count < 0 && errno == EINTR) continue;
        if (count < 0) return name + " cannot be read: " + std::strerror(errno);
        total += static_cast<std::uint64_t>(count);
        if (total > kMaxPipeBytes) return name + " is larger than 4 GiB";
        if (::write(memory, buffer.data(), static_cast<std::size_t>(count)) != count)
            return name + " needs more memory than there is";
    }
    return {};
}

bool isKeptPipe(std::string_view path) { return path.starts_with(kDescriptorFolder); }

}  // namespace loom

// The files of core/base/file.h and file_pieces.h, by the calls of POSIX.
#include "core/base/file.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <utility>

#include "core/base/file_pieces.h"
#include "core/base/function.h"
#include "core/base/os/linux.h"

namespace loom {

namespace {

Error systemError(const std::string& path, const Message& what) {
    return Error{path, {}, Message("%1: %2", {what, Message::ofRegistry(std::strerror(errno))})};
}

Error closed(int descriptor, Error error) {
    ::close(descriptor);
    return error;
}

Error tooLarge(const std::string& path, std::uint64_t limit) {
    return Error{path, {}, Message("is larger than the limit of %1 bytes", {limit})};
}

// A signal handler cannot take a lock, so the paths of temporary files are copies that belong to whoever takes them out.
std::array<std::atomic<char*>, 32> temporaryPaths;

int rememberTemporary(const std::string& path) {
    char* const copy = ::strdup(path.c_str());
    for (std::size_t slot = 0; slot < temporaryPaths.size(); ++slot)
        if (char* none = nullptr; temporaryPaths[slot].compare_exchange_strong(none, copy)) return static_cast<int>(slot);
    std::free(copy);
    return -1;
}

constexpr int kPatienceMs = 1000;  // for the first byte of a pipe
// Nobody knows how much comes out of a pipe, and it may never end.
constexpr std::uint64_t kMostOfPipe = 128u << 20;

// A device, a pipe, or what standard output goes to: it takes what is written as it comes, and nothing may be renamed over it.
bool isStream(const std::string& path) {
    struct stat target {};
    if (::stat(path.c_str(), &target) != 0 || S_ISDIR(target.st_mode)) return false;
    return !S_ISREG(target.st_mode) || isStandardOutput(path);
}

// The file a chain of links ends at, so that the links stay; `path` itself where there is none.
std::string behindLinks(const std::string& path) {
    char* const real = ::realpath(path.c_str(), nullptr);
    if (real == nullptr) return path;
    const std::string target = real;
    std::free(real);
    return target;
}

// Opens for reading without ever waiting for good: a pipe nobody writes into is refused, and so are folders and devices.
Result<std::FILE*> openForReading(const std::string& path) {
    const int descriptor = ::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC | O_NOCTTY);
    if (descriptor < 0) return systemError(path, Message("cannot be opened"));
    struct stat info {};
    pollfd first{descriptor, POLLIN, 0};
    Message refusal;
    if (::fstat(descriptor, &info) != 0) return closed(descriptor, systemError(path, Message("cannot be read")));
    if (S_ISDIR(info.st_mode)) refusal = Message("is a folder, not a file");
    if (S_ISCHR(info.st_mode) || S_ISBLK(info.st_mode)) refusal = Message("is a device, not a file");
    if (S_ISFIFO(info.st_mode) && ::poll(&first, 1, kPatienceMs) == 0)
        refusal = Message("is a pipe into which nothing is written");
    if (!refusal.empty()) return closed(descriptor, Error{path, {}, refusal});
    if (S_ISREG(info.st_mode)) ::lseek(descriptor, 0, SEEK_SET);  // outside Linux, /dev/fd/N shares its position with N
    ::fcntl(descriptor, F_SETFL, ::fcntl(descriptor, F_GETFL) & ~O_NONBLOCK);
    std::FILE* file = ::fdopen(descriptor, "rb");
    if (file != nullptr) return file;
    return closed(descriptor, systemError(path, Message("cannot be opened")));
}

// What the user takes from new files' rights. Linux tells it without changing it, which another thread might see.
mode_t currentMask() {
#if LOOM_LINUX
    std::ifstream status("/proc/self/status");
    for (std::string line; std::getline(status, line);)
        if (line.starts_with("Umask:")) return static_cast<mode_t>(std::strtoul(line.c_str() + 6, nullptr, 8));
#endif
    static const mode_t mask = [] {
        const mode_t old = ::umask(077);
        ::umask(old);
        return old;
    }();
    return mask;
}

bool writeAll(int descriptor, std::string_view content) {
    while (!content.empty()) {
        const ssize_t written = ::write(descriptor, content.data(), content.size());
        if (written < 0 && errno == EINTR) continue;
        if (written <= 0) return false;
        content.remove_prefix(static_cast<std::size_t>(written));
    }
    return true;
}

Status writeIntoStream(const std::string& path, const Function<void(const TextSink&)>& make) {
    const bool toOutput = isStandardOutput(path);
    const int descriptor = toOutput ? STDOUT_FILENO : ::open(path.c_str(), O_WRONLY | O_CLOEXEC | O_NOCTTY);
    if (descriptor < 0) return systemError(path, Message("cannot be written"));
    if (toOutput) std::fflush(stdout);
    Status status = Done{};
    make([&](std::string_view piece) {
        if (status && !writeAll(descriptor, piece)) status = systemError(path, Message("cannot be written"));
    });
    if (!toOutput) ::close(descriptor);
    return status;
}

}  // namespace

bool isStandardOutput(const std::string& path) {
    struct stat target {}, output {};
    return ::stat(path.c_str(), &target) == 0 && ::fstat(STDOUT_FILENO, &output) == 0 && output.st_dev == target.st_dev &&
           output.st_ino == target.st_ino;
}

ReplacementFile::ReplacementFile(std::string target, std::string temporary, int descriptor)
    : target_(std::move(target)), temporary_(std::move(temporary)), descriptor_(descriptor), slot_(rememberTemporary(temporary_)) {}

ReplacementFile::ReplacementFile(ReplacementFile&& other) noexcept
    : target_(std::move(other.target_)),
      temporary_(std::exchange(other.temporary_, {})),
      descriptor_(std::exchange(other.descriptor_, -1)),
      slot_(std::exchange(other.slot_, -1)) {}

ReplacementFile::~ReplacementFile() {
    if (descriptor_ >= 0) ::close(descriptor_);
    if (!temporary_.empty()) ::unlink(temporary_.c_str());
    if (slot_ >= 0) std::free(temporaryPaths[static_cast<std::size_t>(slot_)].exchange(nullptr));
}

void removeTemporaryFiles() {
    for (std::atomic<char*>& slot : temporaryPaths) {
        char* const path = slot.exchange(nullptr);
        if (path == nullptr) continue;
        ::unlink(path);
        char* none = nullptr;
        slot.compare_exchange_strong(none, path);  // A signal handler may not free the path, so its file gets it back.
    }
}

Result<ReplacementFile> ReplacementFile::beside(const std::string& path) {
    struct stat old {};
    const bool there = ::stat(path.c_str(), &old) == 0;
    if (there && S_ISDIR(old.st_mode)) return Error{path, {}, Message("cannot be written: it is a folder")};
    if (isStream(path)) return Error{path, {}, Message("is a device, a pipe or standard output, not a file that can be replaced")};
    const std::string target = behindLinks(path);
    std::string temporary = target + ".XXXXXX";
    const int descriptor = ::mkstemp(temporary.data());
    if (descriptor < 0) return systemError(path, Message("cannot be written"));
    ::fchmod(descriptor, there ? old.st_mode & 07777 : 0666 & ~currentMask());
    return ReplacementFile(target, std::move(temporary), descriptor);
}

Status ReplacementFile::write(std::string_view content) {
    if (!writeAll(descriptor_, content)) return systemError(target_, Message("cannot be written"));
    return Done{};
}

Status ReplacementFile::commit() {
    const bool synced = ::fsync(descriptor_) == 0;
    const bool closed = ::close(std::exchange(descriptor_, -1)) == 0;
    if (!synced || !closed || ::rename(temporary_.c_str(), target_.c_str()) != 0)
        return systemError(target_, Message("cannot be written"));
    temporary_.clear();
    return Done{};
}

Status writeFileAtomically(const std::string& path, std::string_view content) {
    return writeFileAtomically(path, [content](const TextSink& sink) { sink(content); });
}

Status writeFileAtomically(const std::string& path, const Function<void(const TextSink&)>& make) {
    if (isStream(path)) return writeIntoStream(path, make);
    Result<ReplacementFile> file = ReplacementFile::beside(path);
    if (!file) return file.error();
    Status status = Done{};
    make([&](std::string_view piece) {
        if (status) status = file->write(piece);
    });
    if (!status) return status;
    return file->commit();
}

FilePieces::FilePieces(std::FILE* file, std::string path, std::uint64_t limit, std::uint64_t size)
    : file_(file), path_(std::move(path)), left_(limit), limit_(limit), size_(size) {}

FilePieces::~FilePieces() { std::fclose(file_); }

Result<std::unique_ptr<FilePieces>> FilePieces::open(const std::string& path, std::uint64_t limit) {
    struct stat info {};
    const bool known = ::stat(path.c_str(), &info) == 0;
    if (known && S_ISFIFO(info.st_mode)) limit = std::min(limit, kMostOfPipe);
    const Result<std::FILE*> opened = openForReading(path);
    if (!opened) return opened.error();
    const std::uint64_t size = known && S_ISREG(info.st_mode) ? static_cast<std::uint64_t>(info.st_size) : 0;
    std::unique_ptr<FilePieces> pieces(new FilePieces(*opened, path, limit, size));
    if (size > limit) return tooLarge(path, limit);
    return pieces;
}

Result<std::size_t> FilePieces::read(char* to, std::size_t room) {
    const std::size_t count = std::fread(to, 1, room, file_);
    if (std::ferror(file_) != 0) return systemError(path_, Message("cannot be read"));
    if (count > left_) return tooLarge(path_, limit_);
    left_ -= count;
    return count;
}

Result<std::string> readWholeFile(const std::string& path, std::uint64_t limit) {
    const Result<std::unique_ptr<FilePieces>> file = FilePieces::open(path, limit);
    if (!file) return file.error();
    std::string content;
    content.reserve((*file)->size());
    char buffer[1 << 16];
    for (;;) {
        const Result<std::size_t> count = (*file)->read(buffer, sizeof buffer);
        if (!count) return count.error();
        if (*count == 0) return content;
        content.append(buffer, *count);
    }
}

std::string folderOf(const std::string& path) { return std::filesystem::path(path).parent_path().string(); }

bool liesWithin(const std::string& path, const std::string& folder) {
    std::error_code failed;
    const auto real = [&failed](const std::string& name) {
        return std::filesystem::weakly_canonical(std::filesystem::absolute(name.empty() ? "." : name, failed), failed);
    };
    const std::filesystem::path way = real(path).lexically_relative(real(folder));
    return !way.empty() && *way.begin() != "..";
}

bool isPipe(const std::string& path) {
    return path.starts_with("/proc/self/fd/") || path.starts_with("/dev/fd/") || path == "/dev/stdin";
}

}  // namespace loom

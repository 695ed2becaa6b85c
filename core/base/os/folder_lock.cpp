#include "core/base/os/folder_lock.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <ctime>

namespace loom {

namespace {

constexpr std::time_t kRenewedWithin = 600;  // s; clocks of machines that share a folder differ by less

}  // namespace

Result<FolderLock> FolderLock::take(const std::string& folder, std::string machine, std::string* elsewhere) {
    const std::string path = folder + "/lock";
    int descriptor = ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    const int cause = errno;
    // A folder on a read-only disk can still be locked for reading.
    if (descriptor < 0) descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (descriptor < 0) return Error{folder, {}, Message("cannot be written: %1", {std::strerror(cause)})};
    FolderLock lock(descriptor, path, std::move(machine));
    Error held{folder, {}, Message("is in use")};
    // On file systems without locks (ENOLCK, EOPNOTSUPP), the file's age tells whether it is held.
    if (::flock(descriptor, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) return held;
    // The previous holder may have removed the folder before unlocking it.
    struct stat info {};
    if (!lock.isInPlace() || ::fstat(descriptor, &info) != 0) return held;
    const std::string own = lock.machine_, before = lock.text();
    if (!before.empty() && before != own && std::time(nullptr) - info.st_mtime < kRenewedWithin) {
        if (elsewhere != nullptr) *elsewhere = before;
        return held;
    }
    // Overwriting in place works on a full disk. If even that fails, only the lock protects the folder.
    if (before != own && ::pwrite(descriptor, own.c_str(), own.size(), 0) == std::ssize(own))
        (void)!::ftruncate(descriptor, std::ssize(own));
    lock.renew();
    return lock;
}

FolderLock::~FolderLock() {
    if (descriptor_ >= 0) ::close(descriptor_);
}

bool FolderLock::isInPlace() const {
    struct stat held {
    }, there{};
    return ::fstat(descriptor_, &held) == 0 && ::stat(path_.c_str(), &there) == 0 && held.st_ino == there.st_ino &&
           held.st_dev == there.st_dev;
}

std::string FolderLock::text() const {
    std::array<char, 512> text{};
    const ssize_t size = ::pread(descriptor_, text.data(), text.size(), 0);
    return size > 0 ? std::string(text.data(), static_cast<std::size_t>(size)) : std::string();
}

bool FolderLock::holds() const {
    const std::string now = text();
    return isInPlace() && (now.empty() || now == machine_);
}

void FolderLock::renew() { ::futimens(descriptor_, nullptr); }

}  // namespace loom

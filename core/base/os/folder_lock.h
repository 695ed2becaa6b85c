// An exclusive lock on a folder, released when its process ends for any reason.
#pragma once

#include <string>
#include <utility>

#include "core/base/result.h"

namespace loom {

// Move-only. It uses flock(2) on the file "lock" in the folder, so a reused process id or a reboot leaves no stale lock.
class FolderLock {
public:
    // Fails while the lock is held by this or another process. Some file systems do not share locks between machines; there a
    // lock counts as held for ten minutes after its last renewal, and `elsewhere` gets the holder's `machine`. Works on full and
    // read-only disks too.
    static Result<FolderLock> take(const std::string& folder, std::string machine, std::string* elsewhere = nullptr);
    FolderLock(FolderLock&& other) noexcept
        : descriptor_(std::exchange(other.descriptor_, -1)), path_(std::move(other.path_)), machine_(std::move(other.machine_)) {}
    FolderLock& operator=(FolderLock&& other) noexcept {
        std::swap(descriptor_, other.descriptor_);
        std::swap(path_, other.path_);
        std::swap(machine_, other.machine_);
        return *this;
    }
    ~FolderLock();

    // False once the folder has been removed, or taken by another machine while this one slept.
    [[nodiscard]] bool holds() const;
    // To be called every few minutes.
    void renew();

private:
    FolderLock(int descriptor, std::string path, std::string machine)
        : descriptor_(descriptor), path_(std::move(path)), machine_(std::move(machine)) {}
    [[nodiscard]] bool isInPlace() const;
    [[nodiscard]] std::string text() const;

    int descriptor_ = -1;
    std::string path_, machine_;
};

}  // namespace loom

#include "core/base/os/process.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/utsname.h>
#include <unistd.h>
#ifdef __GLIBC__
#include <malloc.h>
#endif

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <memory>

#include "core/base/os/linux.h"

namespace loom {

std::string runningProgramPath() {
    std::error_code failed;
    return LOOM_LINUX ? std::filesystem::read_symlink("/proc/self/exe", failed).string() : std::string();
}

std::string processorName() {
    std::ifstream info("/proc/cpuinfo");
    for (std::string line; std::getline(info, line);)
        if (const std::size_t colon = line.find(": "); line.starts_with("model name") && colon != std::string::npos)
            return line.substr(colon + 2);
    utsname system{};
    return ::uname(&system) == 0 ? system.machine : "";
}

bool isExecutableFile(const std::string& path) { return ::access(path.c_str(), X_OK) == 0; }

// The units are those of getrusage(2).
ResourceUsage usageOf(const rusage& usage) {
#ifdef __APPLE__
    constexpr double kMemoryUnit = 1;
#else
    constexpr double kMemoryUnit = 1024;
#endif
    const auto secondsOf = [](timeval time) {
        return static_cast<double>(time.tv_sec) + 1e-6 * static_cast<double>(time.tv_usec);
    };
    return {secondsOf(usage.ru_utime) + secondsOf(usage.ru_stime), static_cast<double>(usage.ru_maxrss) * kMemoryUnit,
            static_cast<double>(usage.ru_inblock) * 512};
}

// proc_stat(5) gives the columns. Time that the host has stolen from a virtual machine counts as that of others.
double processorSecondsOfOthers() {
    std::ifstream stat("/proc/stat");
    std::string name;
    double user = 0, nice = 0, system = 0, unused = 0, stolen = 0;
    if (!(stat >> name >> user >> nice >> system >> unused >> unused >> unused >> unused >> stolen)) return 0;
    double seconds = (user + nice + system + stolen) / static_cast<double>(::sysconf(_SC_CLK_TCK));
    for (const auto who : {RUSAGE_SELF, RUSAGE_CHILDREN})
        if (rusage usage{}; ::getrusage(who, &usage) == 0) seconds -= usageOf(usage).processor;
    return seconds;
}

void dropFromPageCache([[maybe_unused]] const std::string& path) {
#if LOOM_LINUX
    const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (file < 0) return;
    ::posix_fadvise(file, 0, 0, POSIX_FADV_DONTNEED);
    ::close(file);
#endif
}

double peakMemoryBytes() {
    rusage usage{};
    return ::getrusage(RUSAGE_SELF, &usage) == 0 ? usageOf(usage).peakMemory : 0;
}

double physicalMemoryBytes() {
    return static_cast<double>(::sysconf(_SC_PHYS_PAGES)) * static_cast<double>(::sysconf(_SC_PAGESIZE));
}

double loadAverage() {
    double load = 0;
    return ::getloadavg(&load, 1) == 1 ? load : 0;
}

void adviseHugePages([[maybe_unused]] void* block, [[maybe_unused]] std::size_t bytes) {
#if LOOM_LINUX
    if (std::align(kHugePageBytes, kHugePageBytes, block, bytes) != nullptr)
        ::madvise(block, bytes / kHugePageBytes * kHugePageBytes, MADV_HUGEPAGE);
#endif
}

// By default glibc raises both thresholds to the size of the blocks that are freed, and keeps later ones (mallopt(3)).
void returnLargeBlocksWhenFreed() {
#ifdef __GLIBC__
    ::mallopt(M_MMAP_THRESHOLD, 1 << 20);
    ::mallopt(M_TRIM_THRESHOLD, 4 << 20);
#endif
}

void* loadSharedLibrary(const std::string& name, SymbolScope scope) {
    return ::dlopen(name.c_str(), RTLD_NOW | (scope == SymbolScope::global ? RTLD_GLOBAL : RTLD_LOCAL));
}

void* findSymbol(void* library, const char* name) { return library != nullptr ? ::dlsym(library, name) : nullptr; }

}  // namespace loom

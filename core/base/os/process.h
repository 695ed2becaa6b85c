// The running process: its program, its memory and the libraries that it loads.
#pragma once

#include <cstddef>
#include <string>

struct rusage;

namespace loom {

// The file of the running program; empty if the system does not say.
std::string runningProgramPath();
bool isExecutableFile(const std::string& path);

struct ResourceUsage {
    double processor = 0;   // s
    double peakMemory = 0;  // B that were resident in one process
    double diskBytes = 0;   // B that were read from a disk, and not from the page cache
};
ResourceUsage usageOf(const rusage& usage);
// A clock of the processor time that other programs than this one and its ended children take, in s. It stands still where the
// system does not say.
double processorSecondsOfOthers();
// Asks the system to drop the file from its page cache.
void dropFromPageCache(const std::string& path);

// The peak resident memory of this process, in bytes; 0 if the system does not say.
double peakMemoryBytes();
double physicalMemoryBytes();
// The mean number of runnable threads on this computer in the last minute; 0 if the system does not say.
double loadAverage();
// As its maker calls it, or else the architecture.
std::string processorName();

inline constexpr std::size_t kHugePageBytes = std::size_t{2} << 20;
// Asks for huge pages behind the whole ones within the block, which saves page faults as it fills. The system may refuse.
void adviseHugePages(void* block, std::size_t bytes);
// Freed blocks of 1 MiB and more go back to the system, which lowers a large run's peak memory by 5 to 15 %. Not for a program
// that allocates such blocks for every frame. Call it before any thread starts.
void returnLargeBlocksWhenFreed();

// Whether libraries that are loaded later see a library's symbols.
enum class SymbolScope : bool { local, global };
// Null if the library cannot be loaded. It is never unloaded.
void* loadSharedLibrary(const std::string& name, SymbolScope scope);
// Null if the library, which may be null, lacks the symbol.
void* findSymbol(void* library, const char* name);

}  // namespace loom

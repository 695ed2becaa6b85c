// The process between Clusterloom and an external program. It exists so that the program's whole process tree ends even if
// Clusterloom is killed, which no code in Clusterloom's own process could see to.
#pragma once

#include <sys/resource.h>

#include <array>

namespace loom {

struct ProgramEnd {
    int status = 0;  // the program's wait status, or minus errno if it could not be started
    rusage usage{};  // of the program and its descendants
};

// Call this in the child of a fork. It starts the program with the first three descriptors as its standard streams. The fourth is
// a socket to Clusterloom:
// - A byte that arrives is sent as a signal to the program's process group.
// - A ProgramEnd is sent back.
// - When the program ends or the socket closes, all descendants are killed and reaped. Outside Linux, those that
//   have left its process group survive.
// An empty `folder` is the current one. The forked process may have had other threads, so nothing here allocates or locks.
[[noreturn]] void superviseProgram(char* const* arguments, const char* folder, std::array<int, 4> descriptors);

}  // namespace loom

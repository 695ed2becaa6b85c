// Whether mpirun started this process, and as which rank. Read from the environment, without MPI.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/function.h"

namespace loom {

struct MpiLaunch {
    enum class Family : std::uint8_t { openMpi, mpich };
    Family family = Family::openMpi;
    std::uint32_t rank = 0, size = 1;
    std::uint32_t ranksHere = 1;              // ranks on this machine
    std::vector<std::string> libraries = {};  // library names to try in turn
};

// The value of a variable, or null.
using EnvironmentReader = Function<const char*(const char* name)>;

// None without mpirun or mpiexec: srun, a Slurm array and GNU parallel start processes that know nothing of each other. The
// variable CLUSTERLOOM_MPI is `off` to ignore the launcher, or the path of its library.
std::optional<MpiLaunch> findMpiLaunch(const EnvironmentReader& environment);

}  // namespace loom

// The program `clients`, which sends a workload's requests to a JSON program and checks the history.
#pragma once

#include "core/features/programs/protocols/checkers/client_workloads.h"

namespace loom {

Program clientsProgram();
bool isClients(const ProgramInstance& instance);

}  // namespace loom

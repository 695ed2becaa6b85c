// The services that Maelstrom offers to programs (its doc/services.md): three key-value stores and a timestamp oracle.
#pragma once

#include "core/model/process/program.h"

namespace loom {

Program linKvService();
Program seqKvService();
Program lwwKvService();
Program linTsoService();

// A message to or from a service uses no link of the cluster: it stays on the other process's node for the service's latency.
// The ends and the delay of any other message are left as they are.
void routeServiceMessage(const ProgramInstance& sender, const ProgramInstance& receiver, NodeId& from, NodeId& to, Time& delay);

}  // namespace loom

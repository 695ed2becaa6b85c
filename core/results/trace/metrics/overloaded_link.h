// Finds where the unshared network model has let a link carry more than it can.
#pragma once

#include "core/base/message.h"

namespace loom {

struct Run;

// A clause that names the most overloaded link. Empty if links are shared, if transfers were not recorded, or if every overload
// is slight or brief in relation to the run.
Message overloadedLink(const Run& run);
// The same clause with its cause and remedy. Also empty if the user chose the unshared model.
Message sharingWarning(const Run& run);

}  // namespace loom

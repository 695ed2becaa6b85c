// Finds the link that limits a run, and where the unshared network model has let a link carry more than it can.
#pragma once

#include <string>

#include "core/base/message.h"

namespace loom {

struct Run;

struct LinkLoad {
    std::string name{};
    double bytes = 0;
    double seconds = 0;  // for those bytes at the link's highest bandwidth; no run that moves them ends sooner
};
// The shared link that needs longest for what it carried. Empty if transfers were not recorded.
LinkLoad mostLoadedLink(const Run& run);
// At least LinkLoad::seconds, from the totals of the run alone.
double longestLinkLoad(const Run& run);

// A clause that names the most overloaded link. Empty if links are shared, if transfers were not recorded, or if every overload
// is slight or brief in relation to the run.
Message overloadedLink(const Run& run);
// The same clause with its cause and remedy. Also empty if the user chose the unshared model.
Message sharingWarning(const Run& run);

}  // namespace loom

// The events of one rank of an OTF2 archive, turned into its calls.
#pragma once

#include <otf2/otf2.h>

#include <map>
#include <optional>
#include <string>

#include "core/features/ranks/model/otf2_archive.h"

namespace loom {

struct Otf2Rank {
    std::vector<Otf2Call> calls;
    std::optional<OTF2_TimeStamp> begin;  // unset if the rank has no events
    OTF2_TimeStamp end = 0;
    bool hasOneSidedCalls = false;
};

struct Otf2Dictionary {
    std::map<OTF2_RegionRef, std::string> mpiRegions;  // names of the regions that are MPI functions
    double ticksPerSecond = 0;
    bool isOfEzTrace = false;
};

// Reads at most `maxCalls`.
Result<Otf2Rank> readOtf2Events(OTF2_Reader* reader, OTF2_EvtReader* events, const Otf2Dictionary& dictionary,
                                std::size_t maxCalls);

Status otf2Status(OTF2_ErrorCode code);

}  // namespace loom

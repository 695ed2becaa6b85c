// What the driver of MPI records beside the gang. The enumerations are append only: their numbers are stored.
#pragma once

#include <cstdint>

#include "core/features/ranks/gang/gang_messages.h"

namespace loom {

// Each comment lists the rule's amounts. The task is the rank that acts or waits.
enum class MpiRule : std::uint16_t {
    // Before every message, with the receiver as the other: B, the eager limit in B.
    eager = kGangRules,
    rendezvous,
    synchronous,
    buffered,
    // As the phase of that name ends, with the culprit as the other: s waited, B.
    lateSender,
    lateReceiver,
    lateForAll,  // as `waiting` ends, with the rank that came last as the other: s waited, MpiMeeting
    enters,      // a collective: its CollectiveKind, B
    // Of a collective: CollectiveKind, CollectiveAlgorithm, B, ranks, and then
    chosenByLibrary,    // CollectiveLibrary, and the B from and below which its table says so
    chosenByParameter,  // no further amounts
    chosenByProgram,    // no further amounts
    collected,          // s from the last rank's entry until the last has left; the same by the formula
    stuck,              // in a deadlock, with the rank that it waits for as the other
    averaged,           // steps that do not repeat exactly are reused by their mean: of how many, and its uncertainty in %
};

// What ranks wait at for all others.
enum class MpiMeeting : std::uint8_t { collective, save, end };

SystemTexts mpiTexts();

}  // namespace loom

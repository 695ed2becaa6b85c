// The speed at which a stated computing time holds. It does not depend on the other nodes of the platform.
#pragma once

#include "core/model/platform/platform.h"

namespace loom {

inline constexpr double kReferenceSpeed = 1e9;  // flop/s

// kReferenceSpeed, or for a GPU of the catalogue the peak of its data sheet.
double referenceSpeedOf(const NodeInfo& node);

// How many times as long as stated the node computes.
inline double statedTimeFactor(const NodeInfo& node) { return referenceSpeedOf(node) / node.speed; }

}  // namespace loom

// Finds the format of saved runs that the registry texts of a declaration need.
#pragma once

#include <cstdint>

#include "core/io/fields/fields.h"

namespace loom {

// The greatest `savedFormat` of the rows that the texts name and of the parameters that they state, or 0. It assigns to no
// member.
std::uint32_t savedFormatOfSpecs(DescribeFields describe);

}  // namespace loom

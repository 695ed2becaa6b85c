// People as nodes: each has one core and stands in the group `people`, behind one node `machine` on which models run.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "core/features/crowd/model/people_draw.h"
#include "core/model/platform/builders/builder.h"
#include "core/model/platform/computing_nodes.h"
#include "core/model/platform/platform.h"

namespace loom {

inline constexpr const char* kCrowdPlatformName = "crowd";

// Builds a platform with the machine and the links that the text form `crowd` has by default.
Result<Platform> platformOfPeople(std::vector<NamedPerson> people);
// The text form `crowd`, whose people are the workers of a label set.
Result<Platform> platformOfWorkers(const Spec& crowd, std::uint64_t seed, const std::vector<std::string>& workers);

// "12 normal, 2 expert, 1 you"; empty without people.
std::string peopleByKind(const Platform& platform);

PlatformBuilder crowdBuilder();

}  // namespace loom

// The people of the platform `crowd`, drawn from its parameters.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/spec.h"

namespace loom {

struct NamedPerson {
    std::string name;
    Spec traits;  // an entry of personRegistry()
    friend bool operator==(const NamedPerson&, const NamedPerson&) = default;
};

// Adds '_' to `name` until nobody of `people` has it.
std::string nameBeside(const std::vector<NamedPerson>& people, std::string name);

// How many people, of which kinds, and every trait of a person.
std::vector<ParamDef> peopleParams();
// Whether the parameters specify who answers, rather than only speed, hours and pay.
bool statesWhoAnswers(const Spec& crowd);

// Draws p1, p2 ... and, if requested, `you`. Adding people leaves the first ones unchanged.
Result<std::vector<NamedPerson>> drawPeople(const Params& params, std::uint64_t seed);
// The workers of a label set: all of the kind `normal`, and alike but for what the parameters say.
Result<std::vector<NamedPerson>> recordedPeople(const Params& params, std::uint64_t seed, const std::vector<std::string>& names);

}  // namespace loom

// What the names in a lesson's `note:`, `mark:` and `names:` stand for in a run.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "app/common/picture/selection.h"
#include "core/results/trace/run.h"

namespace loom {

// A task, a node or a process, or else all messages of a type.
struct NamedThing {
    Selection thing{};
    std::set<std::uint32_t> messages{};

    [[nodiscard]] bool empty() const { return thing.empty() && messages.empty(); }
    [[nodiscard]] bool has(const Selection& other) const {
        return thing.empty() ? messages.contains(other.message().value) : other == thing;
    }
};

// It may read the whole trace.
NamedThing thingNamed(const Run& run, const std::string& name);

// False if no view of the scenario can write the name, or a name of the family that a final * stands for.
bool mayShowName(const Scenario& scenario, const std::string& pattern);

}  // namespace loom

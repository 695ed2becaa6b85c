// What members of a group think wrongly at the end of a run.
#pragma once

#include <string>

#include "core/features/programs/protocols/membership/opinions.h"
#include "core/results/trace/run.h"

namespace loom::test {

// Who is up and yet not held for alive by somebody at the end: "3 by 5, ".
inline std::string doubtedAtEnd(const Run& run) {
    membership::Opinions opinions(run.scenario->population->programs[0]);
    for (std::size_t i = 0; i < run.trace->size(); ++i) opinions.read((*run.trace)[i]);
    std::string doubted;
    for (std::uint32_t subject = 0; subject < opinions.size(); ++subject)
        for (std::uint32_t observer = 0; observer < opinions.size(); ++observer)
            if (opinions.isUp(subject) && opinions.of(observer, subject).verdict != membership::Verdict::alive)
                doubted += std::to_string(subject) + " by " + std::to_string(observer) + ", ";
    return doubted;
}

}  // namespace loom::test

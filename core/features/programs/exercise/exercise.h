// A teacher's script of a few lines, as a scenario in which each step takes one second. See
// resources/manual/how-to/write-an-exercise.md.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/embedded_file.h"
#include "core/features/programs/protocols/checkers/client_history.h"
#include "core/scenario/scenario.h"

namespace loom {

struct ExerciseKind;

inline constexpr std::size_t kMaxExerciseBytes = 1 << 20;

struct ExerciseMistake {
    int line = 0;  // from 1
    Message why{};
};

// What a line demands of the run.
struct ExerciseStep {
    enum class Kind : std::uint8_t { input, timeout, fault, arrival, other };
    Kind kind = Kind::other;
    int line = 0;
    Time at{};                // zero for a part of the starting state
    ProcessId process{};      // that gets the input
    MessageFault messages{};  // of a fault or an arrival
    std::string name{};       // that the script gives to the event
};

struct Exercise {
    const ExerciseKind* kind = nullptr;  // null for a history, and before the first line is understood
    ScenarioFile file{};                 // its one program has a process on each node, in their order
    std::vector<std::string> processes{};
    std::size_t listed = 0;  // so many of them stand in the first line; the others are proposers
    int firstLine = 1;
    std::vector<ExerciseStep> steps{};
    Message assumption{};  // about the starting state, beyond what the lines say; may be empty

    std::optional<ClientHistory> history{};
    bool hasTimes = true;  // of the history's operations

    std::string title{};  // a comment in the first line; may be empty
    std::vector<std::string> statements{}, questions{};
    std::optional<ExerciseMistake> mistake{};  // the lines before it have been read
};

// The text may also be a file of Jepsen's events. A Lua file is found from `folder`.
Exercise readExercise(std::string_view text, const std::string& folder);
// Whether a file that begins so holds Jepsen's events.
bool looksLikeHistory(std::string_view beginning);
// The first number in a name.
std::optional<std::uint64_t> idInName(std::string_view name);
// Those of resources/exercises.
std::span<const EmbeddedFile> exerciseFiles();

}  // namespace loom

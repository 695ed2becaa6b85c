// The algorithms that an exercise can be about: the program of each, the sentences that direct it, and its solution in words.
#pragma once

#include "core/features/programs/exercise/exercise.h"
#include "core/features/programs/results/ordered_run.h"
#include "core/io/report/report.h"

namespace loom {

struct ExerciseSentence {
    enum class Does : std::uint8_t {
        input,      // a step: the process gets a JSON body of this type, whose members are the slots
        once,       // the same, at most once in an exercise
        start,      // the same as a part of the starting state
        parameter,  // sets the program's parameter of this name
        timeout,
        arrival,
        crash,
        restart,
        heal
    };
    const char* pattern = "";  // see matchPattern(); with the slot {rest}, the input is the type and those words
    Does does = Does::input;
    const char* type = "";
    const char* example = "";  // may be empty
};

struct ExerciseConclusion {
    Message answer{}, detail{};
    ReportTable table{};                      // without columns, the last state of each process is listed
    std::optional<std::size_t> keyMessage{};  // the one that decides the answer
};

struct ExerciseKind {
    const char* names = "";    // with which the first line begins, between bars
    const char* program = "";  // with its parameters; empty if the first line names it
    std::vector<ExerciseSentence> sentences{};
    ExerciseConclusion (*conclude)(const Exercise&, const OrderedRun&) = nullptr;
    // Why the algorithm does not allow the event; empty if it does. May be null.
    Message (*objection)(const Exercise&, const OrderedRun&, const OrderedEvent&) = nullptr;
    // Completes the starting state after the last line. May be null.
    void (*assume)(Exercise&) = nullptr;
    const char* plainType = "";   // messages of this type are called by their first value alone
    const char* firstInput = "";  // that every process gets at time zero; may be empty
    bool hasTimeouts = false, hasProposers = false;
    bool isFifo = false;  // its channels keep their order and lose nothing
    bool hasIds = false;  // the names of the processes hold numbers
};

std::span<const ExerciseKind> exerciseKinds();

// The first line has the empty name if it is a role or the only one. Empty if there is no such line.
std::string valueIn(const std::vector<StateLine>& state, std::string_view name = {});
const std::string& processNameIn(const Exercise& exercise, ProcessId process);
// Empty if the first line plants none.
std::string plantedBugOf(const Exercise& exercise);
Message unreachableStart(const Message& why);

}  // namespace loom

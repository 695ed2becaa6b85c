// The commands behind `clusterloom`, and the options that several files share.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "app/cli/common/arguments.h"
#include "app/cli/common/input.h"
#include "app/cli/common/kept_files.h"

namespace loom::cli {

struct RunOptions {
    std::string input;
    Overrides overrides;
    bool json = false;
    KeptFiles kept;
    std::string record = "full";  // or tasks, none
    std::vector<std::string> measures{};  // printed instead of the summary
    bool steps = false;                   // list every step of the autoscaler
    bool remedies = false;                // look for them whatever the size of the run
    std::string table{};                  // of a system: printed instead of the summary
    bool verbose = false;
};
struct RealOptions {
    std::string input;
    Overrides overrides;
    bool json = false;
    unsigned workers = 0;
    unsigned repeat = 0;  // of a job of ranks; 0: as often as fits in a second
    std::string kernel;
    std::string images;
    bool answers = false;    // print every item's answer
    KeptFiles kept;
    Spec network{};  // the options that are parameters of the kernel inference
    bool csv = false;
    std::string keepAs{};
    std::string command{}, inputs{}, timings{};
    unsigned sample = 0;  // 0: the usual size
    bool all = false;     // run every input after the sample
};

// Runs a command whose options have been parsed, and returns the exit status.
using CommandAction = int (*)(const CLI::App& command);
// Adds a command's options, and as its footer any notes for --help. Returns null for a command that only holds others.
using DeclareCommand = CommandAction(CLI::App& command);

DeclareCommand declareRun, declareAnswers, declareFormulas, declareReal, declareSchedule, declareExplain,
    declareDiverge, declareFailures, declareInfo, declareValidate, declareRoute, declareMetrics, declareCompletion, declareManual;

struct CommandRow {
    const char* name;  // "lesson new" is a subcommand of "lesson", whose row comes first
    DeclareCommand* declare;
    const char* summary;
    // One on each line. tests/cli/options_test.py runs them in order, but only parses those with mpirun or a PLACEHOLDER.
    const char* examples;
    const char* alias = nullptr;  // an earlier name
    bool usesRanks = false;       // under mpirun; else rank 0 works alone
    std::string_view group = {};  // its heading in --help; see inGroup()
};

inline constexpr std::string_view kRunGroup = "Run one scenario";
inline constexpr std::string_view kStudyGroup = "Compare and plan with many runs";
inline constexpr std::string_view kSchedulerGroup = "Understand a scheduler";
inline constexpr std::string_view kReliabilityGroup = "Reliability and monitoring";
inline constexpr std::string_view kFileGroup = "Files";
inline constexpr std::string_view kTeachingGroup = "Teaching";
inline constexpr std::string_view kReferenceGroup = "Reference";

std::vector<CommandRow> inGroup(std::string_view group, std::span<const CommandRow> rows);
// Null for an unknown name, and for an alias.
const CommandRow* findCommand(std::string_view name);

// Adds all commands. The one that runs stores its exit status in `status`.
// Only the command that `firstWord` names gets its options where that is enough, which saves a tenth of a short run.
void addCommands(CLI::App& program, std::string_view firstWord, int& status);

}  // namespace loom::cli

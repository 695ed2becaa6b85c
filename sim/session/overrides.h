// What the options of a command or a study change in a scenario.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/files/runfile/load_scenario.h"
#include "core/scenario/scenario.h"
#include "sim/session/caller.h"

namespace loom {

class ImportCache;
class Progress;
struct System;

// The setting that --anonymise stands for.
inline constexpr const char* kAnonymise = "anonymise=true";

// The policy of a longer log is not sought by simulation.
inline constexpr std::size_t kMaxJobsToFitPolicy = 10'000;

// Words that replace what stands in a scenario file.
struct Overrides {
    std::string platform;  // platform file or registry text
    std::string scheduler;
    std::string network;
    std::string compute;
    std::optional<std::uint64_t> seed;
    std::vector<std::string> assume;      // KEY=VALUE: what stands in for what a workload's file leaves out
    std::vector<std::string> settings{};  // PATH=VALUE, applied in order after the others
    bool variesCores = false;             // the caller warns of tasks that are wider than its nodes
    std::string system{};
    bool besideSystems = false;      // a run without a system gets the network and platform that one would have by default
    bool keepsFastestNodes = false;  // a smaller size that is set is that of settingsOfSize()
    std::shared_ptr<ImportCache> imports{};  // files that the command has read already; may be null

    // Whether some setting's path is this one, or begins with this key of the scenario file.
    [[nodiscard]] bool sets(std::string_view key) const;
    // Whether some setting does more than anonymise.
    [[nodiscard]] bool changesScenario() const;
};

// Refuses the name of a system that no scheduler shares.
Status checkIsNoSystem(const std::string& option, const Spec& scheduler, const Caller& caller);

// A link that leads nowhere counts: it is a file that cannot be opened.
bool isFile(const std::string& word);

// A scenario as it was read.
struct ScenarioInput {
    std::string path;           // what errors call it; may be empty
    std::string label;          // what rows and warnings call it
    Result<ScenarioFile> file;  // an error is reported when its turn comes
    NamedKeys named = {};
    std::shared_ptr<ImportCache> imports = {};  // files that were read to open it; may be null

    // Whether nobody has named a scheduler.
    [[nodiscard]] bool leavesSchedulerOpen(const Overrides& overrides) const;
    // Whether a study may choose a scheduler that suits its question. A scenario file that names none means the default.
    [[nodiscard]] bool letsStudyChoose(const Overrides& overrides) const;
    // Gives a log of jobs that stands alone its own cluster, and the batch policy that explains its starts best, unless others
    // are named. False for any other input. It sets `imports`.
    bool followJobLog(const Overrides& overrides, const Progress* progress = nullptr);
};

// Follows a log of jobs, applies the overrides and resolves the scenario, which is to run under each of `schedulers`, if there
// are any. A script is looked for from the current folder first, then from the scenario's; its name in `schedulers` becomes such
// that the scenario finds it.
Result<ScenarioPtr> resolveInput(ScenarioInput input, const Overrides& overrides, std::vector<Spec>& schedulers,
                                 const Caller& caller);

// Words of --assume into a file's reference to a workload; an error when the workload stands in no file of its own.
Status applyAssumptions(const std::vector<std::string>& words, ScenarioFile& file, const Caller& caller);
// Applies the values of --set.
Status applySettings(const Overrides& overrides, ScenarioFile& file, const Caller& caller);

// Registry text, the JSON object of a scenario's "platform", or the file of that name, which is not opened.
Result<PlatformSource> platformOfWord(const std::string& word);
// The same, but of a scenario file its platform. A file that is missing is found out by who reads it.
Result<PlatformSource> platformSource(const std::string& word);

// The system that wrote the input, if that is a log and neither the overrides nor the axes (PATH=VALUES) name a scheduler or a
// system; else null. A what-if on the log is asked under that system.
const System* systemTakenFromLog(const std::string& input, const Overrides& overrides, std::span<const std::string> vary);

}  // namespace loom

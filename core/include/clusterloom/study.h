// Many runs on all cores: the commands compare, sweep and tournament. Link clusterloom::sim.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "progress.h"
#include "result.h"
#include "scenario.h"
#include "table.h"

namespace clusterloom {

// What came of a study. It does not depend on the number of threads.
struct Study {
    Table rows = {};                           // the keys of nested objects are joined by dots
    std::string json = {};                     // what the command of the same name prints with --json
    std::vector<std::string> warnings = {};    // what was assumed, left out or has failed, a sentence each
    std::map<std::string, Table> tables = {};  // further ones, by name
    // The tests of the schedulers' differences as JSON, which `clusterloom figure` draws, and as LaTeX tables. Both are empty
    // unless there are 2 to 16 schedulers, all runs have the metric, and a sweep was given `rankBy`.
    std::string tests = {}, latex = {};
};

// Options mean what those of the command mean. A text in a list may hold several, separated by commas. Schedulers are text forms,
// scripts, "all", and `own:NAME` where every scenario was given that one by addScheduler(); no maker is called after the study
// has returned. Platforms are text forms, files, or the JSON of a scenario's "platform".
struct CompareOptions {
    std::vector<std::string> schedulers = {};  // none: a few that suit the work, or the systems if the scenario has one
    std::vector<std::string> systems = {};     // or "all"; on one scenario, platform and network
    std::vector<std::string> platforms = {};   // none: each scenario's own
    std::vector<std::string> networks = {};    // or "all"; none: each scenario's own
    std::vector<std::string> measures = {};    // more columns
    std::vector<std::string> settings = {};    // "PATH=VALUE" as of Scenario::setPaths(), made after all the above
    std::uint32_t repeat = 1;                  // seeds, from the scenario's on
    unsigned jobs = 0;                         // threads; 0: one a core
    Watcher watcher = {};                      // is called until the threads have ended
    std::string rankBy = {};                   // the metric of the standings; empty: one that suits the work
    std::vector<std::string> labels = {};      // of the schedulers in the tests, in their order
    std::string baseline = {};                 // the scheduler by whose results those of the tests are divided, or "none"
};

// A row for each scenario, platform, scheduler and network, with means over the seeds. One whose run failed says why under
// "failure". Its tables: "runs", a row for each row and seed, and "standings" of the schedulers, best first.
[[nodiscard]] Result<Study> compare(const std::vector<Scenario>& scenarios, const CompareOptions& options = {});

// A path as of Scenario::setPaths(), and the values that it takes.
struct Axis {
    std::string path = {};
    std::vector<std::string> values = {};
    std::string range = {};  // in their place: "2..64*2", "1Gbps..4Gbps:1Gbps", "a,b,c"
};

struct SweepOptions {
    std::vector<Axis> vary = {};               // the first changes slowest
    std::vector<std::string> schedulers = {};  // none: the scenario's
    std::vector<std::string> networks = {};
    std::vector<std::string> measures = {};
    std::vector<std::string> settings = {};
    std::uint32_t repeat = 1;
    std::string deadline = {};  // "6 h": adds the columns "median", "p95" and "inTime"
    std::string price = {};     // of a node for an hour: adds "cost" to these
    unsigned jobs = 0;
    Watcher watcher = {};
    std::string rankBy = {};               // the metric in which the schedulers are tested along the first axis
    std::vector<std::string> labels = {};  // of the schedulers in those tests, in their order
};

// A row for each combination of values, scheduler and network, and the table "runs". Varied quantities are numbers in SI units.
[[nodiscard]] Result<Study> sweep(const Scenario& scenario, const SweepOptions& options);

struct TournamentOptions {
    std::vector<std::string> schedulers = {};  // none: a few that suit the work
    std::vector<std::string> platforms = {};   // "own" is each scenario's, own[nodesFactor=2,bandwidthFactor=0.1] that scaled
    std::vector<std::string> settings = {};
    std::uint64_t seed = 1;  // the first; those of the scenarios do not count
    std::uint32_t repeat = 20;
    std::string name = {};     // a title for the citation
    std::string version = {};  // of Clusterloom, for the citation
    unsigned jobs = 0;
    Watcher watcher = {};
    std::string rankBy = {};  // a metric; empty: one that suits the work
};

// A ranking of schedulers with its question and all its results. Copies share it.
class Tournament {
public:
    // Told from the content.
    [[nodiscard]] static bool isFile(const std::string& path);
    // Computes the runs that the file lacks, and leaves it as it is. Of the options it takes version, jobs and watcher.
    [[nodiscard]] static Result<Tournament> read(const std::string& path, const TournamentOptions& options = {});

    // A row for each scheduler, best first. Its tables: "cases", the same for each scenario and platform, and "runs".
    [[nodiscard]] const Study& study() const;
    // Writes the file that the command line and the window open, whole or not at all, and never in the place of an input.
    [[nodiscard]] std::optional<Error> write(const std::string& path) const;

private:
    friend struct TournamentAccess;  // the library's own way in
    struct State;
    explicit Tournament(std::shared_ptr<const State> state);
    std::shared_ptr<const State> state_;
};

[[nodiscard]] Result<Tournament> tournament(const std::vector<Scenario>& scenarios, const TournamentOptions& options = {});

}  // namespace clusterloom

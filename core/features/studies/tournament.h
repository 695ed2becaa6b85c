// Which scheduler is best here: the question, and the results of its runs.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/features/studies/rank_metric.h"
#include "core/scenario/scenario.h"
#include "core/scenario/workload/named_files.h"

namespace loom {

inline constexpr std::size_t kMaxTournamentRuns = 200'000;
inline constexpr std::size_t kMaxTournamentSchedulers = 100;
inline constexpr std::size_t kMaxTournamentCases = 1000;
// The word for each workflow's own cluster.
inline constexpr const char* kOwnCluster = "own";
// The default contestants on a task graph.
inline constexpr const char* kUsualSchedulers = "heft,peft,cpop,min-min,fifo,round-robin";

struct TournamentCluster {
    std::optional<PlatformSource> platform{};     // none: each workflow's own
    double nodesFactor = 1, bandwidthFactor = 1;  // multiplies the size of the workflow's own cluster
    friend bool operator==(const TournamentCluster&, const TournamentCluster&) = default;
};

struct OwnCluster {
    std::string name{};
    std::vector<std::string> workflows{};  // names of the workflows that have this cluster
};

// A case is one workflow on one cluster; the cluster changes fastest.
struct TournamentCell {
    std::size_t caseIndex = 0;
    std::size_t scheduler = 0;
    std::size_t repetition = 0;  // its seed is the question's plus this
};

// Every scheduler runs every case under every seed. All paths are absolute.
struct TournamentQuestion {
    std::string name{};
    std::vector<Spec> schedulers{};
    std::vector<ScenarioFile> workflows{};  // with their failures, network and all else; see asTournamentWorkflow()
    std::vector<TournamentCluster> clusters{};
    std::uint64_t seed = 1;
    std::uint32_t seeds = 20;
    std::string rankBy = "makespan";  // a metric; if it is empty, prepareTournament() takes the one that suits the work

    [[nodiscard]] std::size_t cases() const { return workflows.size() * clusters.size(); }
    [[nodiscard]] std::size_t runs() const { return cases() * schedulers.size() * seeds; }
    // Runs are numbered seed by seed, so that an unfinished tournament has whole seeds to compare.
    [[nodiscard]] std::size_t runOf(const TournamentCell& cell) const;
    [[nodiscard]] TournamentCell cellOf(std::size_t run) const;
    // `rankBy` with its direction. The first case is resolved if only a scenario can declare that metric.
    [[nodiscard]] RankMetric metric() const;
    [[nodiscard]] Result<ScenarioFile> scenarioOf(const TournamentCell& cell) const;

    // A script is named without its folder.
    [[nodiscard]] std::string schedulerName(std::size_t scheduler) const;
    [[nodiscard]] const ScenarioFile& workflowOf(std::size_t caseIndex) const { return workflows[caseIndex / clusters.size()]; }
    [[nodiscard]] const TournamentCluster& clusterOf(std::size_t caseIndex) const {
        return clusters[caseIndex % clusters.size()];
    }
    [[nodiscard]] std::string caseName(std::size_t caseIndex) const;
};

struct TournamentResult {
    bool done = false;
    double makespan = 0;           // s; of a run that finished
    std::string fingerprint{};     // empty unless the run finished
    Message failure{};             // why it did not finish
    double value = 0;              // of the question's metric
    bool isBroken = false;         // it missed the deadline or the budget
    std::uint64_t unfinished = 0;  // tasks that were dropped or killed
    [[nodiscard]] bool finished() const { return done && failure.empty(); }
};

struct TournamentInput {
    std::string path{};
    std::string hash{};  // of the unpacked content without carriage returns
};

struct Tournament {
    TournamentQuestion question{};
    std::string version{};  // of the program that computed the results
    std::vector<TournamentInput> inputs{};
    std::vector<TournamentResult> results{};  // by run

    [[nodiscard]] std::size_t runsDone() const;
    [[nodiscard]] bool complete() const { return runsDone() == question.runs(); }
};

// "own", "own[nodesFactor=2,bandwidthFactor=0.1]", a builder's text, or a path that starts at `folder`.
Result<TournamentCluster> parseTournamentCluster(const std::string& word, const std::string& folder);
std::string clusterName(const TournamentCluster& cluster);
// What "own" stands for, each cluster once; empty where no case runs on it.
std::vector<OwnCluster> ownClusters(const TournamentQuestion& question);
// The scenario with absolute paths, and without the seed and the schedulers that a tournament replaces.
ScenarioFile asTournamentWorkflow(ScenarioFile file);
// Gives the workflow its one network model for all clusters. Unless the user chose it, links are shared if any cluster's are.
void followClusters(ScenarioFile& workflow, const std::vector<TournamentCluster>& clusters);
// Loads a workflow from a scenario, a workload's file, a saved run, or a generator's text. What names no cluster has a scenario's
// default.
Result<ScenarioFile> loadTournamentWorkflow(const std::string& word);

// Checks counts and registry texts, and spells these as the registries do. Opens no file.
Status settleQuestion(TournamentQuestion& question);
// The files that its runs read, each once.
std::vector<NamedFile> namedFiles(const TournamentQuestion& question);
Result<std::vector<TournamentInput>> hashInputs(const TournamentQuestion& question);
// An Error names the first input that is not what the results were computed from.
Status checkInputs(const Tournament& tournament);

}  // namespace loom

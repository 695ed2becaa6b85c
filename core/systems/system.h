// One system, such as Spark: its parameters and presets, the tasks that it makes of a job, and what can be said about a run under
// it. A system is one folder under core/systems, one row in registry.cpp, and a driver under sim/systems.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/evidence.h"
#include "core/base/result.h"
#include "core/base/spec.h"
#include "core/base/wall_time.h"
#include "core/crowd/given_answer.h"
#include "core/graph/task_graph.h"
#include "core/platform/message_cost.h"
#include "core/platform/platform.h"
#include "core/programs/program.h"
#include "core/systems/system_words.h"
#include "core/training/training_revision.h"

namespace loom {

struct GangCrashes;
struct System;
struct SystemJob;
struct SystemTotals;

// Figures by row: of every superstep, of every job of a log, the value of every vertex. A cell that is not a number is empty.
struct SystemTable {
    struct Column {
        FigureWords words;
        Dimension dimension = Dimension::number;
        std::string unit = {};  // of a number: kShareUnit or a currency
        // Of a column of text: a cell is the place of its text here. Without Chinese ones these serve in both languages.
        std::vector<std::string> texts = {}, chineseTexts = {};
    };
    FigureWords words;
    FigureWords key;  // what the rows are
    std::vector<Column> columns = {};
    std::vector<std::string> rows = {};
    std::vector<double> cells = {};  // row by row
    bool onRequest = false;          // too long to come with every run: it is given to who names it
};

// A node is rented from one time to another, and not for the whole run.
struct NodeStay {
    NodeId node;
    Time from, to;
};

// A job as one system runs it on one cluster. Immutable once made, shared by any number of runs.
class SystemPlan {
public:
    virtual ~SystemPlan() = default;

    // Figures beyond the counts of its rules, the peaks of its gauges and the sums by phase and purpose; see system_figures.h.
    [[nodiscard]] virtual std::vector<Figure> figures(const SystemTotals& totals) const = 0;
    // Tables beyond those of stages and jobs.
    [[nodiscard]] virtual std::vector<SystemTable> tables(const SystemTotals&) const { return {}; }
    // What closed forms say of figures of the same names, and of "makespan".
    [[nodiscard]] virtual std::vector<ExpectedFigure> laws() const = 0;
    // Its invariants, checked without the driver's code. They are shown every record.
    [[nodiscard]] virtual std::unique_ptr<RuleFold> rules() const = 0;
    // What its figures and tables need beyond the totals: it is shown every record, and is SystemTotals::own. May be null.
    [[nodiscard]] virtual std::shared_ptr<RecordSink> tally() const { return nullptr; }
    // Adds what has no records, such as steps that repeat an earlier one, to the totals of a SystemTally. Called once.
    virtual void amend(SystemTotals&) const {}
    // What a run came to, in a sentence or two, where its makespan (s) alone does not say it.
    [[nodiscard]] virtual std::string summary(std::span<const Figure>, double /*makespan*/, bool /*chinese*/) const { return {}; }
    // What {named} stands for in the sentence of a rule, by the `b` of its record, which may be any number.
    [[nodiscard]] virtual std::string named(std::uint32_t) const { return {}; }

    const System* system = nullptr;            // set by planSystem()
    std::shared_ptr<const Platform> platform;  // the same
    // Its kinds of task are the stages, supersteps or actors. An edge is a true dependency, but of a large shuffle only a few are
    // there. An attempt may begin before its parents have committed, and fetch while it runs.
    std::shared_ptr<const TaskGraph> graph;
    std::vector<std::string> jobs;  // the names of those that jobChanged records speak of
    std::vector<std::string> warnings;
    // The figures that runs are judged by, beside the makespan. Reports give them in the place of speed-up and critical path.
    std::vector<std::string> keyFigures;
    std::string currency;         // of what it pays; empty: it pays nothing
    std::vector<NodeStay> stays;  // at most one a node
    // Of a recorded job: a new real run takes a time within this factor of the simulated one. Only a what-if has evidence.
    double errorFactor = 1;
    Evidence evidence;
    bool ofRanks = false;  // task r is rank r, and an attempt of it lasts for as long as the rank stays on its node
};

// What a plan may ask of its scenario while it is made.
struct SystemSetting {
    NetworkFactors network = {};
    WallTime begins = {};
    std::span<const GivenAnswer> yourAnswers = {};
    // The text of the file that System::fileParameter names, by the path as written.
    std::function<Result<std::string>(const std::string& path)> read = {};
    // What the failure plan does to these nodes. Empty: there is none.
    std::function<GangCrashes(const std::vector<NodeId>&)> crashesOf = {};
    TrainingRevision trainingRevision = TrainingRevision::current;  // as in ScenarioFile
};

struct SystemInput {
    const Params& params;
    const SystemJob& job;
    const Platform& platform;  // outlives the plan
    std::uint64_t seed = 1;
    SystemSetting setting = {};
};

// Systems of one family can be compared on one job.
enum class SystemFamily : std::uint8_t { data, ranks, training, people };

struct System {
    RegistryEntry entry;
    SystemWords words;
    // Errors name what of the job or the cluster the system cannot take.
    Result<std::shared_ptr<SystemPlan>> (*plan)(const SystemInput& input) = nullptr;
    SystemFamily family = SystemFamily::data;
    const char* fileParameter = nullptr;  // one that may name a file: it does if namesJobFile() holds
};

const std::vector<System>& systemRegistry();
// The same as rows of help.
const std::vector<RegistryEntry>& systemEntries();

Result<std::shared_ptr<const SystemPlan>> planSystem(const Spec& spec, const SystemJob& job,
                                                     const std::shared_ptr<const Platform>& platform, std::uint64_t seed,
                                                     const SystemSetting& setting = {});

}  // namespace loom

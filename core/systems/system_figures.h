// The totals of a run under a system: time by phase, bytes by purpose, stages and jobs, and the metrics derived from them.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "core/base/message.h"
#include "core/base/special_members.h"
#include "core/model/record/trace.h"
#include "core/systems/system.h"

namespace loom {

// The totals of the tasks of one kind, of one job, or of all.
struct StageTotals {
    Time submitted = Time::never(), ended = Time::never();        // first and last, by stageChanged or jobChanged
    Time firstBegin = Time::never(), lastCommit = Time::never();  // times of its attempts; not of a job
    StageChange state = StageChange::submitted;                   // the latest change
    std::uint32_t submissions = 0;
    std::uint64_t attempts = 0, commits = 0, failed = 0, stopped = 0;
    std::uint64_t redone = 0;                                 // commits of tasks that had committed before
    std::uint64_t repeated = 0;                               // `redone`, plus commits of tasks that had failed before
    double busySeconds = 0, longestSeconds = 0;               // total and longest time of the attempts that committed
    double wastedSeconds = 0;                                 // time of the attempts that did not commit
    std::array<double, kAttemptPhases> phaseSeconds{};        // summed over all attempts
    std::array<double, kFlowPurposes> bytes{};                // bytes of the flows that arrived whole
    std::array<double, kFlowPurposes> remoteBytes{};          // the part of `bytes` that moved between two nodes
    std::array<Time, kFlowPurposes> firstFlow{}, lastFlow{};  // first begin and last end; zero without a flow

    [[nodiscard]] double seconds(AttemptPhase phase) const { return phaseSeconds[static_cast<std::size_t>(phase)]; }
    [[nodiscard]] double bytesOf(FlowPurpose purpose) const { return bytes[static_cast<std::size_t>(purpose)]; }
};

struct NodeTotals {
    std::vector<double> peaks, last;               // by gauge
    std::map<KindId, std::uint64_t> commits = {};  // on this node
};

struct SystemTotals {
    StageTotals all;
    std::vector<StageTotals> stages;     // by kind of task
    std::vector<StageTotals> jobs;       // as SystemPlan::jobs; times and states only
    std::vector<std::uint64_t> applied;  // by rule
    std::vector<double> peaks, last;     // by gauge
    std::vector<NodeTotals> nodes;
    std::vector<std::array<double, kAttemptPhases>> rankSeconds;  // by rank and phase; empty unless the plan holds idle cores
    std::shared_ptr<RecordSink> own;                              // the result of SystemPlan::tally()
    const std::vector<std::string>* wantedMetrics = nullptr;      // such as "system.cost"; null if all are wanted

    LOOM_DECLARE_SPECIAL_MEMBERS(SystemTotals);

    // Whether the system's metric `name` will be read. A costly one need not be computed otherwise.
    [[nodiscard]] bool wants(const std::string& name) const;

    // How often the rules from `lowest` to `highest`, inclusive, were applied.
    template <class Rule>
    [[nodiscard]] double timesApplied(Rule lowest, Rule highest) const {
        double sum = 0;
        for (auto rule = static_cast<std::size_t>(lowest); rule <= static_cast<std::size_t>(highest); ++rule)
            sum += static_cast<double>(applied[rule]);
        return sum;
    }
};

// Reads the records of a run in order. The plan must outlive it. Records that do not fit it are skipped.
class SystemTally {
public:
    explicit SystemTally(const SystemPlan& plan);
    void read(const Record& record);
    [[nodiscard]] const SystemTotals& totals() const { return totals_; }

private:
    struct OpenAttempt {
        Time begun, since;
        std::uint32_t phase = Record::kNone;
    };
    struct OpenFlow {
        std::uint32_t task = Record::kNone;
        double bytes = 0;
        std::size_t purpose = kFlowPurposes;  // kFlowPurposes while the flow is not open
        Time begun = {};
    };

    void readAttempt(const Record& record);
    void endAttempt(const Record& record, double seconds);
    void readFlow(const Record& record);
    template <class Change>
    void change(std::uint32_t task, Change apply);

    const SystemPlan& plan_;
    SystemTotals totals_;
    std::map<std::pair<std::uint32_t, std::uint16_t>, OpenAttempt> attempts_;  // by task and number
    std::vector<bool> committed_, failed_;                                     // by task: whether it ever did
    std::map<std::uint32_t, OpenFlow> flows_;
    OpenFlow next_;
    std::size_t records_ = 0;
};

// The totals of all records that the trace holds so far.
SystemTotals systemTotals(const SystemPlan& plan, const Trace& trace);

// The plan's own metrics; the counts of rules and the peaks of gauges that have a name; PHASESeconds and PURPOSEBytes.
std::vector<Figure> systemFigures(const SystemPlan& plan, const SystemTotals& totals);
// The declaration of a value of systemFigures() or of the plan's laws. Its name may refer to that of `figure`.
MeasureDef systemMetric(const SystemPlan& plan, const Figure& figure);
// The title of a metric of the system or its formulas; `name` itself if it has none.
// The declaration may refer to `name`.
std::optional<MeasureDef> findSystemMetric(const System& system, const std::string& name);
Message systemFigureTitle(const System& system, const std::string& name);
// The stages, the jobs if there are several, then the plan's own.
std::vector<ReportTable> systemTables(const SystemPlan& plan, const SystemTotals& totals);

}  // namespace loom

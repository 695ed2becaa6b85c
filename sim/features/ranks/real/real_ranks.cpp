#include "sim/features/ranks/real/real_ranks.h"

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <string>
#include <thread>

#include "core/base/function.h"
#include "core/base/os/process.h"
#include "core/base/packed_fields.h"
#include "core/systems/system.h"
#include "sim/features/ranks/real/machine_costs.h"
#include "sim/features/ranks/real/machine_scenario.h"
#include "sim/features/ranks/real/rank_work.h"
#include "sim/features/ranks/real/thread_group.h"
#include "sim/parallel/processes/process_group.h"

namespace loom {

namespace {

// Under mpirun every process makes the same calls, and has one rank. Else the one process has all of them, as threads.
class RankTeam {
public:
    // `processes` may be null; else it has `size` ranks.
    RankTeam(std::uint32_t size, ProcessGroup* processes) : size_(size), processes_(processes) {}

    [[nodiscard]] std::uint32_t size() const { return size_; }
    [[nodiscard]] std::uint32_t ranksHere() const { return processes_ != nullptr ? processes_->ranksHere() : size_; }
    [[nodiscard]] bool hasLibrary() const { return processes_ != nullptr && !processes_->library().empty(); }
    // Whether this process has rank 0.
    [[nodiscard]] bool leads() const { return processes_ == nullptr || processes_->rank() == 0; }

    // Calls `work` for each rank of this process.
    Status together(const Function<void(ProcessGroup&)>& work) const {
        if (processes_ == nullptr) return runThreadGroup(size_, work);
        work(*processes_);
        return Done{};
    }
    // As ProcessGroup's agree() and broadcast(), between the processes.
    Status agree(const Status& mine) const { return processes_ != nullptr ? processes_->agree(mine) : mine; }
    [[nodiscard]] std::string share(std::string bytes) const {
        return processes_ != nullptr ? processes_->broadcast(std::move(bytes)) : bytes;
    }

private:
    std::uint32_t size_;
    ProcessGroup* processes_;
};

constexpr double kSecondsOfRepeats = 1;
constexpr std::uint32_t kMaxOwnRepeats = 21;

// A job as it stands on this machine. The work refers to the scenario's plan.
struct MachineJob {
    RealScenario real;
    std::unique_ptr<RankWork> work;

    [[nodiscard]] std::uint32_t ranks() const { return static_cast<std::uint32_t>(real.scenario->graph->taskCount()); }
};

Result<MachineJob> machineJobOf(const RealRankJob& kind, const Scenario& scenario, const SameJobOptions& options,
                                const MachineCosts& costs) {
    Result<RealScenario> real = machineScenario(kind, scenario, options.processes, costs, options.oneIn);
    if (!real) return real.error();
    const SystemPlan& plan = *real->scenario->system;
    const double here =
        options.processes != nullptr ? options.processes->ranksHere() : static_cast<double>(plan.graph->taskCount());
    const double memory = physicalMemoryBytes() / 2 / here;
    Result<std::unique_ptr<RankWork>> work = kind.work(plan, memory, options.oneIn);
    if (!work) return work.error();
    if ((*work)->events() > kMaxRankEvents)
        return failure(
            "a real run logs every message and phase, at most two million, and this one has more; take fewer ranks, "
            "iterations or steps");
    return MachineJob{std::move(*real), std::move(*work)};
}

Result<MachineCosts> measureMachine(const RankTeam& team, const RankWork& work) {
    MachineCosts costs;
    const Status measured = team.together([&](ProcessGroup& group) {
        const MachineCosts found = measureMessages(group, work.usualBytes());
        if (group.rank() == 0) costs = found;
    });
    if (!measured) return measured.error();
    if (team.leads()) work.calibrate(costs);
    const auto fields = [&](auto use) {
        return use(costs.alpha, costs.beta, costs.gamma, costs.bytes, costs.sample, costs.update);
    };
    const std::string shared = team.share(fields([](auto&... each) { return packFields(each...); }));
    if (!fields([&](auto&... each) { return unpackFields(shared, each...); })) return failure("rank 0 has sent no measurements");
    return costs;
}

// What rank 0 decides from the simulation.
struct RepeatPlan {
    std::uint32_t repeats = 0;  // 0 if the job is not run
    double expected = 0;        // seconds of one repeat
    [[nodiscard]] bool warmsUp() const { return expected < kSecondsOfRepeats / 4; }
};

Result<RepeatPlan> simulateFirst(const MachineJob& machine, const RankTeam& team, const SameJobOptions& options,
                                 RunControl& control, SameJob& job) {
    const Result<RunPtr> simulated = simulate(machine.real.scenario, control);
    if (!simulated) return simulated.error();
    if (control.progress.cancelled()) return RepeatPlan{};
    if (!(*simulated)->complete())
        return failure("not run for real, as its simulation does not finish: %1", {(*simulated)->failure});
    job.simulated = *simulated;
    job.answers = modelledAnswers(**simulated);
    if (job.answers) job.workSeconds = job.answers->simulated.work;
    job.notes = job.real.notes = machine.real.notes;
    job.real.shareOfWork = 1.0 / options.oneIn;
    const double crowding =
        std::max(1.0, team.ranksHere() / std::max(1.0, static_cast<double>(std::thread::hardware_concurrency())));
    RepeatPlan plan{options.repeats, job.simulated->trace->end().seconds() * crowding};
    const double logged = kMaxRankEvents / std::max(1.0, machine.work->events());
    if (plan.repeats > logged)
        return failure("the logs of so many repeats are too large; take at most %1", {static_cast<int>(logged)});
    if (plan.repeats == 0) {
        const double fit = std::min({kSecondsOfRepeats / std::max(plan.expected, 1e-9), logged / 4, double{kMaxOwnRepeats}});
        plan.repeats = static_cast<std::uint32_t>(fit) | 1U;
    }
    if (plan.expected > options.longest) plan.repeats = 0;
    return plan;
}

struct RealRepeat {
    std::vector<RankLog> logs;
    std::vector<std::string> outcomes;
    double seconds = 0;
};

// On rank 0, returns the repeats sorted by their time.
std::vector<RealRepeat> repeatPart(RankPart& part, LoggedRank& rank, const RepeatPlan& plan, bool byLibrary, Progress& progress) {
    std::vector<RealRepeat> repeats;
    const bool leads = rank.group().rank() == 0;
    for (std::uint32_t round = plan.warmsUp() ? 0 : 1; round <= plan.repeats && rank.goesOn(); ++round) {
        part.reset();
        rank.start();
        byLibrary ? part.runByLibrary() : part.run();
        RealRepeat repeat;
        repeat.logs = rank.finish();
        repeat.outcomes = rank.group().gather(part.outcome());
        if (round == 0 || !leads) continue;
        repeat.seconds = loggedSeconds(repeat.logs);
        repeats.push_back(std::move(repeat));
        progress.add(1);
    }
    std::ranges::sort(repeats, {}, &RealRepeat::seconds);
    return repeats;
}

Status runRepeats(const MachineJob& machine, const RankTeam& team, const RepeatPlan& plan, Progress& progress, SameJob& job) {
    std::vector<RealRepeat> own, library;
    const bool hasReference = machine.work->hasLibraryForm() && team.hasLibrary();
    progress.begin(std::uint64_t{plan.repeats} * (hasReference ? 2 : 1));
    Status ran = team.together([&](ProcessGroup& group) {
        LoggedRank rank(group, progress, 60 + 50 * plan.expected);
        const std::unique_ptr<RankPart> part = machine.work->part(rank);
        std::vector<RealRepeat> repeats = repeatPart(*part, rank, plan, false, progress);
        if (group.rank() == 0) own = std::move(repeats);
        if (hasReference) library = repeatPart(*part, rank, plan, true, progress);
    });
    if (progress.cancelled() || !team.leads()) return Done{};
    if (!ran) return ran;

    RankFindings& findings = *job.findings.of<std::shared_ptr<RankFindings>>();
    for (const RealRepeat& repeat : own) findings.seconds.push_back(repeat.seconds);
    if (hasReference) findings.librarySeconds = library[(library.size() - 1) / 2].seconds;
    const RealRepeat& median = own[(own.size() - 1) / 2];
    RealReport& report = job.real;
    report.run = machine.work->script(median.logs).record(machine.real.scenario);
    machine.work->judge(median.outcomes, *report.run, *job.simulated, findings);
    report.predicted = job.simulated;
    report.measuredMakespan = report.run->trace->end().seconds();
    report.predictedMakespan = job.simulated->trace->end().seconds();
    if (report.measuredMakespan > 0) report.relativeError = report.predictedMakespan / report.measuredMakespan - 1;
    if (job.answers) job.answers->real = answerTimeOf(*report.run);
    return Done{};
}

template <class Value>
Status statusOfRank(const Result<Value>& result) {
    return result ? Status(Done{}) : result.error();
}

}  // namespace

Result<SameJob> measureRanks(const RealRankJob& kind, const Scenario& scenario, RunControl& control,
                             const SameJobOptions& options) {
    const Result<MachineJob> draft = machineJobOf(kind, scenario, options, {});
    const RankTeam team(draft ? draft->ranks() : 0, options.processes);
    if (const Status all = team.agree(statusOfRank(draft)); !all) return all.error();
    const Result<MachineCosts> costs = measureMachine(team, *draft->work);
    const Result<MachineJob> machine = costs ? machineJobOf(kind, scenario, options, *costs) : costs.error();
    SameJob job;
    Result<RepeatPlan> plan = machine ? Result(RepeatPlan{}) : machine.error();
    if (plan && team.leads()) plan = simulateFirst(*machine, team, options, control, job);
    if (const Status all = team.agree(statusOfRank(plan)); !all) return all.error();
    if (!unpackFields(team.share(packFields(plan->repeats, plan->expected)), plan->repeats, plan->expected))
        return failure("rank 0 has not said how often to run");
    if (job.simulated)
        job.findings.of<std::shared_ptr<RankFindings>>() = std::make_shared<RankFindings>(RankFindings{team.size(), *costs});
    if (plan->repeats == 0) return job;
    if (getloadavg(&job.load, 1) != 1) job.load = 0;
    if (const Status ran = runRepeats(*machine, team, *plan, control.progress, job); !ran) return ran.error();
    return job;
}

}  // namespace loom

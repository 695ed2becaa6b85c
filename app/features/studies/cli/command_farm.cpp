#include "app/features/studies/cli/command_farm.h"

#include <chrono>
#include <cstdio>
#include <exception>
#include <filesystem>
#include <set>
#include <system_error>
#include <utility>

#include "app/cli/common/arguments.h"
#include "app/cli/common/launched.h"
#include "app/cli/common/output.h"
#include "app/common/version.h"
#include "core/io/text/shell_text.h"
#include "core/results/measures/own_metric.h"
#include "core/scenario/own_system.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/variation.h"
#include "core/scenario/workload/job_sources.h"
#include "core/scenario/workload/named_files.h"
#include "core/schedule/python_files.h"
#include "core/workloads/system_job.h"
#include "sim/features/studies/farm/rank_dispatch.h"

namespace loom::cli {

namespace {

// What runs read beside the files that their scenario names.
class FurtherInputs {
public:
    explicit FurtherInputs(const FarmSubject& subject) : base_(subject.scenario.file) {
        if (subject.scenario.job != nullptr) addJob(*subject.scenario.job);
        const ScenarioVariation variation(base_);
        for (const Axis& axis : subject.axes)
            for (const std::string& value : axis.values) {
                if (!mayNameFile(value)) continue;
                if (Result<ScenarioFile> varied = variation.with(std::vector<Setting>{{axis.path, value}}))
                    addVaried(std::move(*varied));
            }
        for (const Spec& scheduler : subject.schedulers) {
            ScenarioFile file = base_;
            useScheduler(file, scheduler);
            addVaried(std::move(file));
        }
        for (const std::string& measure : subject.measures)
            if (const std::optional<OwnMetric> own = OwnMetric::named(measure)) paths.insert(fileOfScript(own->spec.name));
        for (const NamedFile& named : filesReadBeside(subject.scenario))
            if (subject.scenario.job == nullptr) paths.insert(named.path);
        for (const NamedFile& named : namedFiles(base_)) paths.erase(named.path);
    }

    std::set<std::string> paths;      // files named by the value of an axis, a listed scheduler or a metric
    std::vector<std::string> hashes;  // of the jobs' input files; an MPI trace has one per rank

private:
    static bool mayNameFile(const std::string& value) {
        return value.find_first_of("./\\") != std::string::npos && value.find_first_not_of("0123456789.e+-") != std::string::npos;
    }

    void addJob(const SystemJob& job) {
        for (const auto& [path, hash] : job.files) hashes.push_back(std::to_string(hash));
    }

    void addVaried(ScenarioFile file) {
        for (const NamedFile& named : namedFiles(file)) paths.insert(named.path);
        if (workloadPathOf(file.workload) == workloadPathOf(base_.workload)) return;
        recogniseJobFile(file);
        if (workloadPathOf(file.workload).empty() || !isJobSource(file.workload, true)) return;
        if (const Result<SystemJob> job = buildJobOf(file.workload, file.baseFolder, file.seed, "workload")) addJob(*job);
    }

    const ScenarioFile& base_;
};

FarmStudy studyOfCommand(const FarmSubject& subject) {
    const FurtherInputs inputs(subject);
    std::vector<std::string> terms{programVersion(), subject.ofPlan ? "plan" : "sweep"};
    terms.insert(terms.end(), subject.measures.begin(), subject.measures.end());
    terms.insert(terms.end(), inputs.hashes.begin(), inputs.hashes.end());
    std::error_code failed;
    return {studyKeyOf(subject.scenario.file, {inputs.paths.begin(), inputs.paths.end()}, terms), programVersion(),
            std::filesystem::current_path(failed).string(), typedWords(),
            std::chrono::duration<double>(std::chrono::system_clock::now().time_since_epoch()).count()};
}

}  // namespace

void addFarmOptions(CLI::App& command, FarmOptions& options) {
    const auto readShard = [&options](const std::string& word) {
        const Result<FarmShard> shard = parseShard(word);
        if (!shard) throw CLI::ValidationError("--shard", shard.error().cause.english());
        options.shard = *shard;
    };
    command.add_option_function<std::string>("--shard", readShard, "do one of n parts of the runs, for a job array; 0/n is n/n")
        ->type_name("I/N");
    command
        .add_option(
            "--results", options.results,
            "keep finished runs in this folder, and make none of them again (default for shards and mpirun: INPUT.results)")
        ->type_name("FOLDER")
        ->check(notEmpty());
}

CommandFarm::CommandFarm(FarmOptions options, const std::string& input)
    : options_(std::move(options)), usualFolder_(titleOf(input.substr(0, input.find('['))) + ".results") {}

// After an exception main() ends all ranks.
CommandFarm::~CommandFarm() {
    if (ranks_ != nullptr && !farm_.tally().cancelled && std::uncaught_exceptions() == 0) endRankDispatch(*ranks_);
}

Status CommandFarm::open(unsigned threads, const FarmSubject& subject) {
    const Result<ProcessGroup*> ranks = joinRanks();
    if (!ranks) return ranks.error();
    const bool keeps = *ranks != nullptr || options_.shard || !options_.results.empty();
    if (keeps && isFirstRank())
        results_.emplace(options_.results.empty() ? usualFolder_ : options_.results, options_.shard.value_or(FarmShard{}));
    if (threads == 0 && *ranks != nullptr && (*ranks)->size() > 1) threads = 1;
    farm_ = RunFarm({threads, results_ ? &*results_ : nullptr, *ranks, !options_.merges});
    Status opened = keeps ? farm_.open(studyOfCommand(subject)) : Done{};
    if (opened) ranks_ = *ranks;
    return opened;
}

std::optional<int> CommandFarm::reportPart(bool json) const {
    const FarmTally& tally = farm_.tally();
    const bool lacks = options_.merges && tally.missing() > 0;
    if (!lacks && !options_.shard) return std::nullopt;
    reportUnreadFiles();
    const std::string& folder = results_->path();
    if (lacks)
        return reportError(
            Error{folder,
                  {},
                  Message("%1 of %2%select{ runs are missing; start the shards again, or the sweep without --shard| runs are "
                          "missing: none has finished yet, or the input files have changed since}3",
                          {tally.missing(), tally.runs, tally.reused == 0})},
            kRunFailed);
    ReportSection section;
    section.line(Message(
        "Shard %1 has simulated %2 of %3 runs; %4 were there. For the table: %5",
        {options_.shard->text(), tally.simulated, tally.runs, tally.reused, shellLine({"clusterloom", "merge", folder})}));
    section.data = ReportValue::object({{"shard", options_.shard->number},
                                        {"shards", options_.shard->count},
                                        {"runs", tally.runs},
                                        {"simulated", tally.simulated},
                                        {"reused", tally.reused},
                                        {"results", folder}});
    printReport({section}, json);
    return tally.cancelled ? reportError(failure("interrupted; the same command does the rest"), kRunFailed) : kDone;
}

void CommandFarm::reportKept() const {
    if (!results_) return;
    reportUnreadFiles();
    const FarmTally& tally = farm_.tally();
    if (!options_.merges)
        std::fprintf(stderr, "%s: %zu runs were there, %zu were simulated\n", oneLine(results_->path()).c_str(), tally.reused,
                     tally.simulated);
}

void CommandFarm::reportUnreadFiles() const {
    for (const Message& warning : results_->warnings()) reportWarning(warning);
}

}  // namespace loom::cli

#include "sim/real/command_job.h"

#include <algorithm>
#include <filesystem>

#include "core/base/os/process.h"
#include "core/base/stable_sort.h"
#include "sim/loop/clocks.h"
#include "sim/real/real_run.h"
#include "sim/real/real_scenario.h"

namespace loom {

namespace {

constexpr std::size_t kUsualSample = 30;

// Equal tasks start in the order of the inputs' sizes, so all workers stay busy until the end.
Result<KernelResults> runInputs(const CommandSample& sample, const std::vector<std::uint32_t>& inputs, std::uint32_t workers,
                                RunControl& control) {
    ConfirmedCommand some{.script = sample.command.script, .folder = sample.command.folder, .isSample = true};
    for (const std::uint32_t input : inputs) {
        some.files.push_back(sample.command.files[input]);
        some.sizes.push_back(sample.command.sizes[input]);
    }
    ScenarioFile file = sample.file;
    file.real.workers = workers;
    file.scheduler = {"fifo", {}};
    file.workload = Spec{"items", {{"items", std::to_string(inputs.size())}}};
    const Result<ScenarioPtr> scenario = confirmedCommandJob(file, std::move(some));
    Result<RealReport> report = scenario ? runReal(*scenario, control) : scenario.error();
    if (!report) return report.error();
    if (!report->run->complete()) return failure("the measurement was stopped");
    stableSort(report->results.runs, {}, &ItemRun::item);
    return std::move(report->results);
}

std::vector<ItemRun> runsOfInputs(std::vector<ItemRun> runs, const std::vector<std::uint32_t>& inputs) {
    for (ItemRun& run : runs) run.item = inputs[run.item];
    return runs;
}

}  // namespace

Message CommandSample::announcement() const {
    Message first("The command really runs: once for each of %1 of the %2 inputs, on %3 %plural{worker|workers}3.",
                  {together.size(), command.files.size(), file.real.workers});
    if (file.real.workers < statedWorkers)
        first = joinSentences({first, Message("So few inputs cannot keep %1 workers busy, so all figures are for %2.",
                                              {statedWorkers, file.real.workers})});
    return alone.empty()
               ? first
               : joinSentences({first, Message("Then it runs a second time for %1 of these, on one worker.", {alone.size()})});
}

Result<CommandSample> planCommandSample(RealSpec real, std::size_t size, std::uint64_t seed) {
    Result<ConfirmedCommand> command = confirmedCommand(real.command, real.inputs);
    const Result<std::uint32_t> workers = command ? realWorkers(real, UINT32_MAX, nullptr) : command.error();
    if (!workers) return workers.error();
    CommandSample sample{.command = std::move(*command), .statedWorkers = real.workers};
    sample.together =
        sampleOfInputs(sample.command.sizes, size > 0 ? size : std::max(kUsualSample, 4 * std::size_t{*workers}), seed);
    real.kernel = {"command", {}};
    real.workers = std::min(*workers, static_cast<std::uint32_t>(sample.together.size()));
    const std::size_t step = (sample.together.size() + kUsualSample - 1) / kUsualSample;
    for (std::size_t i = 0; i < sample.together.size() && real.workers > 1; i += step) sample.alone.push_back(sample.together[i]);
    const std::string program = real.command.substr(0, real.command.find(' ', real.command.find_first_not_of(' ')));
    sample.file.name =
        std::filesystem::path(program).filename().string() + ", " +
        (std::filesystem::absolute(sample.command.folder) / "").lexically_normal().parent_path().filename().string();
    sample.file.seed = seed;
    sample.file.real = std::move(real);
    return sample;
}

Result<SampledCommand> measureCommandSample(const CommandSample& sample, RunControl& control) {
    const double begin = steadySeconds(), others = processorSecondsOfOthers();
    Result<KernelResults> together = runInputs(sample, sample.together, sample.file.real.workers, control);
    if (!together) return together.error();
    if (together->unreadable.size() == sample.together.size())
        return failure("every input of the sample failed; for %1, %2", {together->fileOf(0), together->unreadable.front().cause});
    ItemSample times{sample.command.sizes, sample.file.real.workers, runsOfInputs(together->runs, sample.together)};
    if (!sample.alone.empty()) {
        const Result<KernelResults> alone = runInputs(sample, sample.alone, 1, control);
        if (!alone) return alone.error();
        times.alone = runsOfInputs(alone->runs, sample.alone);
    }
    // The system counts the time of other programs in ticks, which are too coarse for a short run.
    if (const double span = steadySeconds() - begin; span > 0.5) times.otherCores = (processorSecondsOfOthers() - others) / span;
    SampledCommand sampled{itemJobOf(times, sample.file), std::move(*together)};
    double elapsed = 0;
    for (const ItemRun& run : times.together) elapsed += run.elapsed;
    if (elapsed < 0.04 * static_cast<double>(times.together.size()))
        sampled.job.warnings.push_back(
            Message("Starting the command from Clusterloom adds some milliseconds to each input. Such a short command may be "
                    "notably faster under xargs."));
    sampled.job.findings.append_range(sample.command.notes);
    return sampled;
}

Result<ScenarioPtr> confirmedCommandJob(const ScenarioFile& file, std::optional<ConfirmedCommand> command) {
    if (!command) {
        if (file.real.inputs.empty()) return failure("the scenario names no folder of inputs%hint{; --inputs does}");
        Result<ConfirmedCommand> listed =
            confirmedCommand(file.real.command, (std::filesystem::path(file.baseFolder) / file.real.inputs).string());
        if (!listed) return listed.error();
        command = std::move(*listed);
    }
    const Result<std::uint32_t> workers = realWorkers(file.real, UINT32_MAX, nullptr);
    const Result<ScenarioPtr> scenario = workers ? resolveScenario(onThisComputer(file, *workers)) : workers.error();
    if (!scenario) return scenario.error();
    const auto confirmed = std::make_shared<Scenario>(**scenario);
    confirmed->part<ConfirmedCommand>() = std::make_shared<const ConfirmedCommand>(std::move(*command));
    return ScenarioPtr(confirmed);
}

}  // namespace loom

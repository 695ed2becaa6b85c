// `clusterloom labels`: what a set of labels says of its items and workers.
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/cli/common/arguments.h"
#include "app/cli/common/output.h"
#include "app/cli/common/watched.h"
#include "app/cli/scenario_options.h"
#include "app/features/crowd/cli/commands.h"
#include "core/base/ranges.h"
#include "core/features/crowd/model/label_report.h"
#include "core/features/crowd/model/label_tables.h"
#include "core/features/crowd/system/crowd_ledger.h"
#include "core/features/crowd/system/crowd_plan.h"
#include "core/features/crowd/workload/guess_file.h"
#include "core/features/crowd/workload/label_file.h"
#include "core/features/crowd/workload/people_file.h"
#include "core/files/runfile/run_file.h"
#include "core/io/archive/run_file_open.h"
#include "core/io/report/write_data.h"

namespace loom::cli {

namespace {

constexpr const char* kPeopleTable = "people";

struct LabelsOptions {
    std::string input, table;
    LabelFileOptions file;
    LabelStudySettings settings;
    std::optional<double> pay, fee;
    std::vector<std::string> confusion;
    std::size_t rows = 20;
    bool json = false;
};

struct LabelsInput {
    LabelSet set;
    LabelStudySettings settings;
};

// The answers recorded in a saved run of a crowd, with that run's pay and fee.
Result<LabelsInput> labelsOfSavedRun(const LabelsOptions& options) {
    const LabelFileOptions& file = options.file;
    if (!(file.worker + file.item + file.label + file.truth + file.truthFile).empty() || file.wide || !file.models.empty())
        return Error{
            options.input, {}, Message("a saved run has its own workers, models and truths; such options are for tables")};
    const Result<RunPtr> run = loadRun(options.input);
    if (!run) return run.error();
    const CrowdPlan* plan = crowdPlanOf((*run)->scenario->system.get());
    if (plan == nullptr) return Error{options.input, {}, Message("this run has no labels: it is not one of the system 'crowd'")};
    const Trace& trace = *(*run)->trace;
    CrowdLedger ledger(*plan);
    for (std::size_t index = 0; index < trace.size(); ++index) ledger.read(index, trace[index]);
    LabelsInput labels{ledger.labelSet(true), options.settings};
    if (labels.set.votes.empty()) return Error{options.input, {}, Message("no answers are recorded in this run")};
    labels.set.truthIsModelLabelled = labels.set.truthIsModelLabelled || file.truthIsModelLabelled;
    double paid = 0, answers = 0;
    for (const CrowdAnswer& answer : ledger.answers) {
        paid += answer.paid;
        answers += answer.end == CrowdAnswer::End::answered;
    }
    if (answers > 0) labels.settings.pay = paid / answers;
    labels.settings.fee = plan->settings.fee;
    return labels;
}

Result<LabelsInput> labelsOfInput(const LabelsOptions& options) {
    if (looksLikeRun(options.input)) return labelsOfSavedRun(options);
    if (options.file.worker.empty() && !options.file.wide && isGuessFile(options.input) && !isLabelFile(options.input))
        return Error{
            options.input,
            {},
            Message("these are a model's predictions, for 'run' and 'frontier'; if a column has workers, name it with --worker")};
    Result<LabelSet> set = readLabelSet(options.input, options.file);
    if (!set) return set.error();
    return LabelsInput{std::move(*set), options.settings};
}

Result<std::vector<std::uint32_t>> workersCalled(const LabelSet& set, const std::vector<std::string>& names) {
    std::vector<std::uint32_t> workers;
    for (const std::string& name : names) {
        const auto found = ranges::find(set.workers, name, &Labeller::name);
        const auto nameOf = [&](std::size_t worker) { return set.workers[worker].name; };
        if (found == set.workers.end())
            return Error{"--confusion", {}, nothingCalled(name, "worker", set.workers.size(), nameOf)};
        workers.push_back(static_cast<std::uint32_t>(found - set.workers.begin()));
    }
    return workers;
}

// Computes only what `table` needs; an empty name stands for the whole report.
Result<LabelResults> studyWatched(LabelSet set, const LabelStudySettings& settings, const std::string& table) {
    Progress progress;
    const Watched watched(progress, "fitting workers and items");
    LabelStudy study = table == "answers" ? LabelStudy() : studyLabels(set, settings, &progress);
    LabelResults results{.settings = settings};
    if (table.empty() || table == "forecast")
        results.forecast = std::make_shared<const LabelForecast>(forecastAnswers(set, study, settings, &progress));
    if (progress.cancelled()) return failure("interrupted");
    results.labels = std::make_shared<const StudiedLabels>(std::move(set), std::move(study));
    return results;
}

void printLabelTable(const LabelResults& results, const std::string& name, bool json) {
    constexpr int kCsvDigits = 8;
    if (name == kPeopleTable) {
        const std::string csv = formatPeople(workersAsPeople(results));
        return json ? printData(ReportValue::object({{name, csv}})) : printRaw(csv);
    }
    const ReportTable table = labelTableNamed(results, name);
    if (json) return printData(ReportValue::object({{name, table.data()}}));
    printRaw(table.size() > 0 ? writeTableCsv(table, "\n", kCsvDigits) : "");
}

int runLabels(const LabelsOptions& options) {
    Result<LabelsInput> labels = labelsOfInput(options);
    if (!labels) return reportError(labels.error());
    for (const Message& warning : labels->set.warnings) reportWarning(Message("%1: %2", {options.input, warning}));
    const Result<std::vector<std::uint32_t>> shownWorkers = workersCalled(labels->set, options.confusion);
    if (!shownWorkers) return reportError(shownWorkers.error());
    labels->settings.pay = options.pay.value_or(labels->settings.pay);
    labels->settings.fee = options.fee.value_or(labels->settings.fee);
    const Result<LabelResults> results = studyWatched(std::move(labels->set), labels->settings, options.table);
    if (!results) return reportError(results.error(), kRunFailed);
    if (options.table.empty())
        printReport(labelReport(*results, options.rows, *shownWorkers), options.json);
    else
        printLabelTable(*results, options.table, options.json);
    return kDone;
}

// Accepts a number up to `most`, also written as "20%".
CLI::Validator amountUpTo(double most) {
    const auto toPlain = [most](std::string& word) -> std::string {
        const Result<double> value = parseQuantity(word, Dimension::number);
        if (!value) return value.error().cause.english();
        word = exactNumber(*value);
        return *value <= most ? "" : "must be at most " + formatNumber(most);
    };
    return {toPlain, ""};
}

void addLabelFileOptions(CLI::App& command, LabelFileOptions& file) {
    command.add_option("--truth", file.truthFile, "a table of item and truth")->transform(inputFile());
    addText(command, "--worker", file.worker, "the column of the workers, by title or by number from 1");
    addText(command, "--item", file.item, "the column of the items");
    addText(command, "--label", file.label, "the column of the labels");
    addText(command, "--truth-column", file.truth, "the column of the true labels");
    command.add_flag("--wide", file.wide, "a row is an item and a column a worker");
    command
        .add_option("--models", file.models,
                    "workers that are models, such as 'gpt*,bert'; their labels are called model-labelled")
        ->delimiter(',')
        ->allow_extra_args(false)
        ->check(notEmpty());
    command.add_flag("--model-truth", file.truthIsModelLabelled, "the truth is model-labelled");
}

}  // namespace

CommandAction declareLabels(CLI::App& command) {
    static LabelsOptions options;
    LabelStudySettings& settings = options.settings;
    command.add_option("FILE", options.input, "a table of worker, item, label and perhaps truth; or a saved run of a crowd")
        ->required()
        ->transform(inputFile());
    addLabelFileOptions(command, options.file);
    command.add_option("--smoothing", settings.dawidSkene.smoothing, "added to each count of a confusion matrix (default: 0.01)")
        ->transform(amountUpTo(1e6));
    command.add_option("--iterations", settings.dawidSkene.iterations, "maximum iterations of Dawid-Skene (default: 100)")
        ->transform(wholeNumber(1, 100'000));
    command.add_option("--more", settings.more, "further answers to each item, for the forecast (default: 2)")
        ->transform(wholeNumber(0, kMaxFurtherAnswers));
    command.add_option("--pay", options.pay, "pay per answer (default: 0.05)")->transform(amountUpTo(1e6));
    command.add_option("--fee", options.fee, "the platform's share on top of the pay (default: 20%)")->transform(amountUpTo(10));
    command.add_option("--seed", settings.seed, "random seed of the forecast (default: 1)")
        ->transform(wholeNumber(0, UINT64_MAX));
    command.add_option("--rows", options.rows, "maximum rows printed of each table (default: 20)")
        ->transform(wholeNumber(1, 1'000'000));
    command.add_option("--confusion", options.confusion, "also print the confusion matrix of this worker; repeatable")
        ->allow_extra_args(false);
    std::vector<std::string> tables = labelTableNames();
    tables.emplace_back(kPeopleTable);
    command.add_option("--table", options.table, "print one whole table as CSV; 'people' is a platform of these workers")
        ->check(CLI::IsMember(tables));
    addJson(command, options.json);
    return [](const CLI::App&) { return runLabels(options); };
}

}  // namespace loom::cli

// A log of jobs from a spreadsheet, a database or a script: a heading, then one row a job. See
// resources/manual/how-to/import-a-job-log.md.
#include <algorithm>
#include <cmath>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/jobs/log_formats.h"
#include "core/features/jobs/logs/job_log.h"
#include "core/features/readers/job_heading.h"
#include "core/features/readers/workload_draft.h"
#include "core/io/text/lines.h"

namespace loom {
namespace {

class JobTableReader {
public:
    JobTableReader(const SheetRows& heading, WorkloadDraft& draft)
        : draft_(draft),
          table_(heading, draft),
          heading_(heading.cells()),
          log_(draft, JobLog::Width::manyNodes),
          isSpaced_(heading.separator() == ' ') {}

    Status read() {
        takeRowOfUnits();
        const auto& columns = heading_.columns;
        table_.survey({columns.begin() + Field::allowance, columns.begin() + Field::id},
                      {columns.begin(), columns.begin() + Field::allowance});
        if (heading_.has(Field::deadline)) judgeDeadlines();
        if (queueHoldsWaits()) {
            draft_.tellRead(
                Message("'%1' is the time that each job waited", {table_.titles()[heading_.columns[Field::queue].index]}));
            heading_.columns[Field::queue] = {};
        }
        while (table_.next())
            if (table_.line() != lineOfUnits_) addRow();
        if (Status finished = log_.finish(); !finished) return finished;
        table_.setClock();
        draft_.keepZero();
        report();
        return Done{};
    }

private:
    using Field = JobHeading::Field;

    [[nodiscard]] std::string_view text(Field field) const { return table_.text(heading_.columns[field]); }
    double moment(Field field) { return heading_.has(field) ? table_.moment(heading_.columns[field]) : LoggedJob::kUnstated; }
    double quantity(Field field, Dimension dimension) {
        if (!heading_.has(field)) return LoggedJob::kUnstated;
        const double value = table_.quantity(heading_.columns[field], dimension);
        if (!withoutUnit_[field] && heading_.columns[field].unit.empty() && value > 0)
            withoutUnit_[field] = isBareNumber(text(field));
        return value;
    }

    // Reads an optional second heading row of units, such as ",s,-,min".
    void takeRowOfUnits() {
        const auto hasDigit = [](const std::string& cell) { return cell.find_first_of("0123456789") != std::string::npos; };
        if (table_.next() && ranges::none_of(table_.cells(), hasDigit)) {
            for (std::size_t field = 0; field <= Field::memory; ++field) {
                std::string unit(table_.cell(heading_.columns[field]));
                ranges::erase_if(unit, [](char c) { return std::string_view("()[]").find(c) != std::string_view::npos; });
                if (heading_.setUnit(static_cast<Field>(field), unit)) lineOfUnits_ = table_.line();
            }
        }
        table_.rewind();
    }

    // Deadlines are moments, unless some would have passed when their jobs are submitted: then all are lengths of time.
    void judgeDeadlines() {
        LogTable trial = table_;
        const LogTable::Column& deadline = heading_.columns[Field::deadline];
        while (!relative_ && trial.next()) {
            if (trial.line() == lineOfUnits_ || trial.text(deadline).empty()) continue;
            if (LogClock::looksLikeDate(trial.cell(deadline))) return;
            const LogTable::Column& submit = heading_.columns[Field::submit];
            if (LogClock::looksLikeDate(trial.cell(submit))) {
                relative_ = true;
            } else if (submit) {
                const double due = trial.quantity(deadline, Dimension::time);
                relative_ = due > 0 && due <= trial.quantity(submit, Dimension::time);
            }
        }
    }

    // The traces of Helios and Acme call the seconds from submission to start "queue".
    [[nodiscard]] bool queueHoldsWaits() const {
        if (!heading_.has(Field::queue) || !heading_.has(Field::submit) || !heading_.has(Field::start)) return false;
        bool anyWait = false;
        for (LogTable trial = table_; trial.next();) {
            if (trial.line() == lineOfUnits_ || trial.text(heading_.columns[Field::queue]).empty()) continue;
            const std::optional<double> stated = finiteNumber(trial.cell(heading_.columns[Field::queue]));
            if (!stated) return false;
            const double wait = trial.moment(heading_.columns[Field::start]) - trial.moment(heading_.columns[Field::submit]);
            if (std::fabs(wait - *stated) >= 1) return false;
            anyWait = anyWait || wait >= 1;
        }
        return anyWait;
    }

    double priority() {
        const std::optional<double> number = finiteNumber(table_.cell(heading_.columns[Field::priority]));
        if (!number && !text(Field::priority).empty()) wordy_.add(text(Field::priority));
        return number.value_or(0);
    }

    [[nodiscard]] bool isTotal() const {
        constexpr std::string_view kWords = "|total|totals|subtotal|grand total|sum|mean|average|summe|gesamt|合计|总计|";
        const std::string& first = *std::ranges::find_if_not(table_.cells(), &std::string::empty);
        return first.size() < 12 && !(first[0] >= '0' && first[0] <= '9') && text(Field::user) != first &&
               text(Field::queue) != first &&
               kWords.find("|" + lowerCase(first.substr(0, first.find(':'))) + "|") != std::string_view::npos &&
               (text(Field::submit).empty() || text(Field::id) == first || text(Field::submit) == first);
    }

    // Recognises the state names of Slurm, PBS, LSF and Batsim.
    [[nodiscard]] bool isUnfinished() const {
        const std::string_view state = text(Field::state);
        constexpr std::string_view kWords = "|running|pending|queued|waiting|held|suspended|rejected|run|pend|r|q|pd|";
        return !state.empty() && kWords.find("|" + lowerCase(state) + "|") != std::string_view::npos;
    }

    void addRow() {
        if (table_.cells().size() == 1 || isTotal()) return others_.add(std::to_string(table_.line()));
        if (isSpaced_ && table_.cells().size() != table_.titles().size())
            return draft_.fail(std::to_string(table_.line()),
                               Message("the row has %1 words, but the heading %2; separate the columns by commas or tabs",
                                       {table_.cells().size(), table_.titles().size()}));
        const std::string_view id = text(text(Field::id).empty() ? Field::name : Field::id);
        LoggedJob job;
        job.name = nameOfJob(id.empty() ? std::to_string(++unnamed_) : id);
        job.submit = moment(Field::submit);
        job.start = moment(Field::start);
        job.finish = moment(Field::finish);
        job.runtime = quantity(Field::runtime, Dimension::time);
        job.estimate = quantity(Field::estimate, Dimension::time);
        if (std::isnan(job.start)) job.start = job.submit + quantity(Field::wait, Dimension::time);
        if (!heading_.has(Field::runtime) && !heading_.has(Field::finish)) job.runtime = job.estimate;
        const bool timeless = std::isnan(job.runtime) && !(job.finish >= job.start);
        const bool unstarted = heading_.has(Field::start) && std::isnan(job.start) && job.runtime == 0;
        if (isUnfinished() || unstarted || (timeless && !draft_.assume().runtime)) return unfinished_.add(job.name);
        if (timeless) job.finish = LoggedJob::kUnstated;
        if (heading_.has(Field::submit) && std::isnan(job.submit) && std::isnan(job.start)) return unsubmitted_.add(job.name);
        addNeeds(job);
        log_.add(job);
    }

    void addNeeds(LoggedJob& job) {
        job.cores = quantity(Field::cores, Dimension::number);
        job.nodes = quantity(Field::nodes, Dimension::number);
        job.gpus = quantity(Field::gpus, Dimension::number);
        job.memory = quantity(Field::memory, Dimension::memory);
        job.priority = priority();
        job.user = text(Field::user);
        job.queue = text(Field::queue);
        if (!text(Field::kind).empty())
            job.kind = text(Field::kind);
        else if (!text(Field::name).empty())
            job.kind = kindOfName(std::string(text(Field::name)));
        else
            job.kind = !job.queue.empty() ? "queue " + job.queue : "job";
        job.deadline = quantity(relative_ ? Field::deadline : Field::allowance, Dimension::time);
        if (relative_ || !heading_.has(Field::deadline) || text(Field::deadline) == "0") return;
        const double release = std::fmin(job.submit, job.start);
        if (std::isnan(release) && LogClock::looksLikeDate(text(Field::deadline))) return overdue_.add(job.name);
        job.deadline = moment(Field::deadline) - (std::isnan(release) ? 0 : release);
        if (job.deadline <= 0) overdue_.add(job.name);
    }

    void report() {
        const auto title = [&](Field field) { return table_.titles()[heading_.columns[field].index]; };
        draft_.tellRead(Message("left out: dependencies and data, of which a table of jobs says nothing"));
        for (const Field field : {Field::runtime, Field::estimate, Field::memory}) {
            if (!withoutUnit_[field]) continue;
            const bool time = field != Field::memory;
            draft_.tellAssumed(
                Message("numbers under '%1' have no unit and count as %select{bytes|seconds}2; a heading such as '%1%select{ "
                        "(GB)| (min)}2' gives them one",
                        {title(field), time}));
        }
        if (!heading_.has(Field::submit) && !heading_.has(Field::start))
            draft_.tellAssumed(Message("no column says when the jobs were submitted: all are there from the beginning"));
        if (!heading_.has(Field::runtime) && !heading_.has(Field::finish))
            draft_.tellAssumed(Message("no column says how long the jobs ran: their estimates count, upper bounds"));
        if (heading_.has(Field::deadline))
            draft_.tellRead(Message("'%1%select{' is a point in time|' counts from each job's submission}2",
                                    {title(Field::deadline), relative_}));
        const std::string ignored = joinTexts(heading_.ignored, ", ");
        if (!ignored.empty()) draft_.tellDropped(Message("columns that are not read: '%1'", {ignored.substr(0, 400)}));
        draft_.tellDropped(others_,
                           Text("%1 %plural{line is a total or a note, not a job|lines are totals or notes, not jobs}1"));
        draft_.tellDropped(
            unfinished_,
            Text("%1 %plural{job did not run to an end and is no task|jobs did not run to an end and are no tasks}1"));
        draft_.tellDropped(unsubmitted_, Text("%1 %plural{job has neither submission nor start and is|jobs have neither "
                                              "submission nor start and are}1 ignored"));
        draft_.tellDropped(overdue_, Text("%1 %plural{deadline does not follow a submission and is|deadlines do not follow a "
                                          "submission and are}1 ignored"));
        draft_.tellDropped(wordy_, Text("%1 %plural{priority is no number and is|priorities are no numbers and are}1 ignored"));
    }

    WorkloadDraft& draft_;
    LogTable table_;
    JobHeading heading_;
    JobLog log_;
    bool isSpaced_;  // an empty cell, or a blank within one, would shift the columns
    std::size_t lineOfUnits_ = 0, unnamed_ = 0;
    bool relative_ = false;
    std::array<bool, Field::kFields> withoutUnit_{};
    CaseTally others_, unfinished_, unsubmitted_, overdue_, wordy_;
};

// Any sentence has blanks, so they separate columns only in a first line that says when jobs came.
std::optional<SheetRows> headingOfJobTable(std::string_view text) {
    if (std::optional<SheetRows> heading = findHeadingRow(text, &isJobHeading)) return heading;
    SheetRows rows(text.substr(text.starts_with('#') ? 1 : 0), ' ');
    if (!rows.next() || !isJobHeading(rows.cells())) return std::nullopt;
    const JobHeading heading(rows.cells());
    if (!heading.has(JobHeading::submit) && !heading.has(JobHeading::start)) return std::nullopt;
    SheetRows below = rows;
    const auto isValue = [](const std::string& cell) { return cell.find_first_of("0123456789") == 0; };
    return below.next() && below.cells().size() > 1 && ranges::any_of(below.cells(), isValue) ? std::optional(rows)
                                                                                              : std::nullopt;
}

bool looksLikeJobTable(std::string_view content) { return headingOfJobTable(startOfSheet(content)).has_value(); }

Status importJobTable(std::string_view content, WorkloadDraft& draft) {
    return withSheetText(content, draft, [&](std::string_view text) -> Status {
        const std::optional<SheetRows> heading = headingOfJobTable(text);
        if (!heading) return failure("a table of jobs needs a heading with the columns 'submit' and 'runtime'");
        return JobTableReader(*heading, draft).read();
    });
}

}  // namespace

const WorkloadImporter kJobTableImporter{
    .name = "table of jobs (CSV, .xlsx)", .recognises = looksLikeJobTable, .parse = byDraft<importJobTable>, .syntax = "table"};

}  // namespace loom

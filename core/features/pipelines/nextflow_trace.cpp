// Nextflow's trace.txt: a row for each attempt of a task, in the columns that the user chose. Names and units are those of
// nextflow.trace.TraceRecord; with trace.raw, times are milliseconds and sizes bytes.
#include <array>
#include <cmath>
#include <map>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/jobs/clusters/slurm_words.h"
#include "core/features/jobs/logs/job_log.h"
#include "core/features/pipelines/pipeline_files.h"
#include "core/features/pipelines/pipeline_formats.h"
#include "core/features/readers/table/log_table.h"
#include "core/features/readers/workload_draft.h"
#include "core/io/text/lines.h"

namespace loom {
namespace {

bool isNextflowHeading(const std::vector<std::string>& titles) {
    const auto has = [&](std::initializer_list<std::string_view> names) {
        return placeOfTitle(titles, names) != std::string::npos;
    };
    if (has({"depends on"})) return false;
    return has({"realtime", "native_id", "peak_rss"}) || (has({"hash"}) && has({"task_id", "exit", "process"})) ||
           (has({"complete"}) && has({"task_id", "process"}));
}

// Parses "1d 2h 3m 4.5s", "450ms".
std::optional<double> nextflowSeconds(std::string_view text) {
    static constexpr std::pair<std::string_view, double> kUnits[]{
        {"ms", 1}, {"s", 1e3}, {"m", 60e3}, {"h", 3600e3}, {"d", 86'400e3}};
    std::vector<std::string_view> pieces;
    splitWords(text, pieces);
    double milliseconds = 0;
    for (const std::string_view piece : pieces) {
        const auto* unit = ranges::find_if(kUnits, [&](const auto& each) { return piece.ends_with(each.first); });
        const auto number =
            unit == std::end(kUnits) ? std::nullopt : finiteNumber(piece.substr(0, piece.size() - unit->first.size()));
        if (!number || *number < 0) return std::nullopt;
        milliseconds += *number * unit->second;
    }
    return pieces.empty() ? std::nullopt : std::optional(std::round(milliseconds) / 1e3);
}

class NextflowReader {
public:
    NextflowReader(const SheetRows& heading, WorkloadDraft& draft)
        : draft_(draft), table_(heading, draft), log_(draft, JobLog::Width::oneNode) {}

    Status read() {
        if (!realtime_ && !duration_ && !(start_ && complete_) && !draft_.assume().runtime)
            return failure("the trace does not say how long the tasks ran; add 'realtime' to trace.fields");
        table_.survey({}, {submit_, start_, complete_});
        while (table_.next()) addRow();
        if (draft_.taskCount() == 0 && cached_.count() > 0 && !draft_.failed())
            return failure("no task ran: they were taken from the cache; open the trace of the run that computed them");
        if (Status finished = log_.finish(); !finished) return finished;
        table_.setClock();
        draft_.tellDropped(
            failed_,
            Text("%1 %plural{attempt failed or was aborted and is no task|attempts failed or were aborted and are no tasks}1"));
        draft_.tellAssumed(
            negative_, Text("%1 %plural{line has a negative time, which counts|lines have negative times, which count}1 as 0 s"));
        draft_.tellDropped(cached_, Text("%1 %plural{task was|tasks were}1 taken from the cache and did not run"));
        draft_.tellAssumed(queued_, Text("%1 %plural{task has no realtime; its duration counts,|tasks have no realtime; their "
                                         "durations count,}1 with the time in the queue"));
        draft_.tellAssumed(loaded_, Text("%1 %plural{task states no cpus and takes as many cores as it|tasks state no cpus and "
                                         "take as many cores as they}1 used"));
        return replayPipeline(nextflow(), tasks_, draft_, smallerUses(), failedSeconds_);
    }

private:
    using Column = LogTable::Column;
    struct Demand {
        double cores = 0, usedCores = 0, memory = 0, usedMemory = 0;
    };

    [[nodiscard]] Column timeColumn(std::string_view title) const { return {table_.column({title}).index, "ms", 1e-3}; }
    double seconds(const Column& column) {
        // The clocks of two machines can make a short time negative.
        if (const std::string_view cell = table_.cell(column);
            cell.starts_with('-') && (nextflowSeconds(cell.substr(1)) || finiteNumber(cell))) {
            negative_.add(std::to_string(table_.line()));
            return 0;
        }
        const std::optional<double> value = nextflowSeconds(table_.cell(column));
        return value ? *value : table_.quantity(column, Dimension::time);
    }
    // "1.2 GB" is in powers of 1024.
    double bytes(const Column& column) {
        std::string text(table_.text(column));
        std::erase(text, ' ');
        if (text.ends_with('B')) text.pop_back();
        const std::optional<double> value = slurmAmount(text);
        return value ? std::round(*value) : table_.quantity(column, Dimension::memory);
    }

    // A request keeps a margin above the peak of memory, which kills a task that exceeds it.
    [[nodiscard]] std::vector<RecordedUse> smallerUses() const {
        constexpr double kMemoryMargin = 1.25;
        std::vector<RecordedUse> uses;
        for (const auto& [kind, step] : demands_) {
            const double cores = std::ceil(step.usedCores - 0.1),
                         memory = std::ceil(kMemoryMargin * step.usedMemory / 0x1p20) * 0x1p20;
            const RecordedUse use{kind,
                                  step.usedCores > 0 && std::max(1.0, cores) < step.cores
                                      ? static_cast<std::uint32_t>(std::clamp(cores, 1.0, 1e6))
                                      : 0,
                                  memory < step.memory ? memory : 0};
            if (use.cores > 0 || use.memory > 0) uses.push_back(use);
        }
        return uses;
    }

    void addRow() {
        LoggedJob job;
        const std::string process(table_.text(process_)), id(table_.text(id_)), tag(table_.text(tag_));
        job.name = table_.text(name_);
        if (job.name.empty())
            job.name = (process.empty() ? "task" : process) + " (" +
                       (!tag.empty()  ? tag
                        : !id.empty() ? id
                                      : std::to_string(table_.line())) +
                       ")";
        job.kind = process.empty() ? job.name.substr(0, job.name.find(" (")) : process;
        const std::string_view status = table_.cell(status_), exit = table_.text(exit_);
        const auto is = [&](const char* word) { return sameWord(status, word); };
        if (is("CACHED")) return cached_.add(job.name);
        if (!ranges::any_of(std::array{"COMPLETED", "FAILED", "ABORTED", "NEW", "SUBMITTED", "RUNNING", "-", ""}, is))
            return table_.refuse(status_, Message("%1 is not a Nextflow status", {shown(status)}));
        if (status_ ? !is("COMPLETED") : !exit.empty() && exit != "0") {
            const std::string_view ran = table_.text(realtime_);
            failedSeconds_ += nextflowSeconds(ran).value_or(std::max(0.0, finiteNumber(ran).value_or(0)) / 1000);
            return failed_.add(job.name);
        }
        job.submit = table_.moment(submit_);
        job.start = table_.moment(start_);
        job.finish = table_.moment(complete_);
        job.runtime = seconds(realtime_);
        const double duration = seconds(duration_);  // from the submission to the end
        // A task holds its cores also while it stages files, before and after the script that `realtime` measures.
        if (job.finish - job.start > job.runtime) job.runtime = job.finish - job.start;
        if (std::isnan(job.finish)) job.finish = job.submit + duration;
        if (std::isnan(job.submit)) job.submit = job.finish - duration;
        if (std::isnan(job.runtime) && !(job.finish >= job.start) && !std::isnan(duration)) {
            job.runtime = duration;
            queued_.add(job.name);
        }
        // Times are written rounded, so that a task can seem to start before it was submitted.
        if (std::isnan(job.start) && job.finish - job.runtime < job.submit) job.start = job.submit;
        job.cores = table_.quantity(cpus_, Dimension::number);
        // The default fields lack the request, but say how much was used: 100 % is one core.
        const std::string_view load = table_.cell(load_);
        const double usedCores = finiteNumber(load.substr(0, load.find('%'))).value_or(0) / 100;
        if (!(job.cores > 0) && std::round(usedCores) > 1) {
            job.cores = std::round(usedCores);
            loaded_.add(job.name);
        }
        job.memory = bytes(table_.text(memory_).empty() ? peak_ : memory_);
        Demand& most = demands_[job.kind];
        most = {std::fmax(most.cores, table_.quantity(cpus_, Dimension::number)), std::fmax(most.usedCores, usedCores),
                std::fmax(most.memory, job.memory), std::fmax(most.usedMemory, bytes(peak_))};
        if (const std::string_view asked = table_.text(accelerators_); !asked.empty() && asked != "0")
            draft_.ignoreKey("accelerator");
        job.estimate = seconds(limit_);
        job.queue = table_.text(queue_);
        job.machine = table_.text(host_);
        log_.add(job);
        const std::size_t named = job.name.find(" (");
        tasks_.push_back({.step = job.kind, .pipeline = {}, .sample = named != std::string::npos ? job.name.substr(named) : tag});
    }

    WorkloadDraft& draft_;
    LogTable table_;
    JobLog log_;
    const Column id_ = table_.column({"task_id", "hash"}), name_ = table_.column({"name"}), process_ = table_.column({"process"});
    const Column tag_ = table_.column({"tag"}), status_ = table_.column({"status"}), exit_ = table_.column({"exit"});
    const Column submit_ = timeColumn("submit"), start_ = timeColumn("start"), complete_ = timeColumn("complete");
    const Column realtime_ = timeColumn("realtime"), duration_ = timeColumn("duration"), limit_ = timeColumn("time");
    const Column cpus_ = table_.column({"cpus"}), memory_ = table_.column({"memory"}), peak_ = table_.column({"peak_rss"});
    const Column queue_ = table_.column({"queue"}), host_ = table_.column({"hostname"}), load_ = table_.column({"%cpu"});
    const Column accelerators_ = table_.column({"accelerator"});
    std::vector<PipelineTask> tasks_;
    std::map<std::string, Demand> demands_;  // the most of each process
    CaseTally negative_, failed_, cached_, queued_, loaded_;
    double failedSeconds_ = 0;
};

std::optional<SheetRows> headingOfNextflow(std::string_view text) {
    return findHeadingRow(text, &isNextflowHeading, SheetRows::Quotes::endWithLine);
}

bool looksLikeNextflow(std::string_view content) { return headingOfNextflow(content).has_value(); }

Status importNextflow(std::string_view content, WorkloadDraft& draft) {
    return withSheetText(content, draft, [&](std::string_view text) -> Status {
        const std::optional<SheetRows> heading = headingOfNextflow(text);
        if (!heading) return failure("the heading of the trace is missing");
        return NextflowReader(*heading, draft).read();
    });
}

}  // namespace

const WorkloadImporter kNextflowImporter{.name = "Nextflow trace",
                                         .recognises = looksLikeNextflow,
                                         .parse = byDraft<importNextflow>,
                                         .recordsRun = true,
                                         .syntax = "table"};

}  // namespace loom

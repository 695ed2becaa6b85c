#include "core/features/formats/export/csv.h"

#include <array>
#include <filesystem>
#include <string_view>
#include <system_error>
#include <vector>

#include "core/io/archive/run_schema.h"
#include "core/base/file.h"
#include "core/base/units.h"
#include "core/model/graph/job_cores.h"
#include "core/results/measures/measures.h"
#include "core/io/text/text_escape.h"
#include "core/results/trace/committed_spans.h"
#include "core/results/trace/metrics/job_times.h"

namespace loom {

namespace {

class CsvSink final : public RowSink {
public:
    explicit CsvSink(std::string& out) : out_(out) {}
    void integer(std::int64_t value) override { cell(std::to_string(value)); }
    void real(double value) override { cell(exactNumber(value)); }
    void text(std::string_view value) override { cell(csvText(value)); }
    void null() override { cell(""); }
    Status endRow() override {
        out_ += "\r\n";
        first_ = true;
        return Done{};
    }

private:
    void cell(std::string_view text) {
        if (!first_) out_ += ',';
        first_ = false;
        out_ += text;
    }
    std::string& out_;
    bool first_ = true;
};

constexpr std::array kJobColumns{RunColumn{"submit", CellType::real, "s"}, RunColumn{"wait", CellType::real, "s"},
                                 RunColumn{"width", CellType::integer}};

// Puts what people look for in a table of jobs behind the columns of each task.
class JobColumnsSink final : public RowSink {
public:
    JobColumnsSink(RowSink& sink, const Run& run) : sink_(sink), graph_(*run.scenario->graph), spans_(committedSpans(run)) {}

    void integer(std::int64_t value) override { sink_.integer(value); }
    void real(double value) override { sink_.real(value); }
    void text(std::string_view value) override { sink_.text(value); }
    void null() override { sink_.null(); }
    Status endRow() override {
        const TaskId task(rows_++);
        const Time start = spans_[task.index()].start;
        real(graph_.release(task));
        if (start.isNever())
            null();
        else
            real((start - Time::fromSeconds(graph_.release(task))).seconds());
        if (graph_.slotScale().perCore > 1)
            real(exactJobCores(graph_, task));
        else
            integer(static_cast<std::int64_t>(jobCores(graph_, task)));
        return sink_.endRow();
    }

private:
    RowSink& sink_;
    const TaskGraph& graph_;
    std::vector<CommittedSpan> spans_;
    std::size_t rows_ = 0;
};

// Leaves out the last columns of each task, which only jobs fill.
class WithoutJobFactsSink final : public RowSink {
public:
    WithoutJobFactsSink(RowSink& sink, std::size_t kept) : sink_(sink), kept_(kept) {}

    void integer(std::int64_t value) override {
        if (column_++ < kept_) sink_.integer(value);
    }
    void real(double value) override {
        if (column_++ < kept_) sink_.real(value);
    }
    void text(std::string_view value) override {
        if (column_++ < kept_) sink_.text(value);
    }
    void null() override {
        if (column_++ < kept_) sink_.null();
    }
    Status endRow() override {
        column_ = 0;
        return sink_.endRow();
    }

private:
    RowSink& sink_;
    std::size_t kept_, column_ = 0;
};

bool isTableOfTasks(const RunTableDef& table) { return std::string_view(table.name) == "tasks"; }
bool tasksAreJobs(const Run& run) { return statesJobFacts(*run.scenario->graph) || hasJobTimes(*run.scenario); }

}  // namespace

std::vector<RunColumn> exportedColumns(const Run& run, const RunTableDef& table) {
    std::vector<RunColumn> columns(table.columns.begin(), table.columns.end());
    if (!isTableOfTasks(table)) return columns;
    if (tasksAreJobs(run))
        columns.insert(columns.end(), kJobColumns.begin(), kJobColumns.end());
    else
        columns.resize(table.columnsOf(kWithShapes).size());
    return columns;
}

Status writeExportedRows(const Run& run, const RunTableDef& table, RowSink& sink) {
    if (!isTableOfTasks(table)) return table.write(run, sink);
    if (tasksAreJobs(run)) {
        JobColumnsSink ofJobs(sink, run);
        return table.write(run, ofJobs);
    }
    WithoutJobFactsSink ofTasks(sink, table.columnsOf(kWithShapes).size());
    return table.write(run, ofTasks);
}

Result<std::string> csvTable(const Run& run, const RunTableDef& table) {
    std::string out;
    CsvSink sink(out);
    for (const RunColumn& column : exportedColumns(run, table)) {
        const std::string unit = column.unit;
        sink.text(unit.empty() ? column.name : std::string(column.name) + " [" + unit + "]");
    }
    if (Status status = sink.endRow(); !status) return status.error();
    if (Status status = writeExportedRows(run, table, sink); !status) return status.error();
    return out;
}

Status writeCsvFolder(const Run& run, const std::string& folder, Progress& progress) {
    namespace fs = std::filesystem;
    std::error_code failed;
    const bool made = fs::create_directories(folder, failed);
    if (failed) return Error{folder, {}, Message("cannot be made: %1", {failed.message()})};
    const auto giveUp = [&](Error error) {
        std::error_code ignored;
        if (made) fs::remove(folder, ignored);  // it is empty: what was written beside the tables goes first
        return error;
    };
    std::vector<ReplacementFile> files;
    progress.begin(runTableDefs().size());
    for (const RunTableDef& table : runTableDefs()) {
        const std::string path = (fs::path(folder) / (std::string(table.name) + ".csv")).string();
        Status status = Done{};
        if (progress.cancelled()) {
            status = Error{folder, {}, Message("not written: it was cancelled")};
        } else if (const Result<std::string> text = csvTable(run, table); !text) {
            status = text.error().in(path);
        } else if (Result<ReplacementFile> file = ReplacementFile::beside(path); !file) {
            status = file.error();
        } else {
            status = file->write(*text);
            files.push_back(std::move(*file));
        }
        if (!status) {
            files.clear();
            return giveUp(status.error());
        }
        progress.add(1);
    }
    for (ReplacementFile& file : files)
        if (Status written = file.commit(); !written) return written;
    return Done{};
}

}  // namespace loom

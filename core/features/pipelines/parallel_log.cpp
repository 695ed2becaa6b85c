// The --joblog of GNU parallel, as its script writes it: a row for each command when it ends. Tabs within the command stay, its
// line ends become NUL, and --resume-failed adds a further row with the same number and command.
#include <algorithm>
#include <cmath>
#include <map>

#include "core/base/trim.h"
#include "core/features/jobs/logs/job_log.h"
#include "core/features/pipelines/pipeline_formats.h"
#include "core/features/readers/table/log_table.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

bool isParallelHeading(std::string_view line) {
    const std::vector<std::string_view> heading{"Seq",     "Host",    "Starttime", "JobRuntime", "Send",
                                                "Receive", "Exitval", "Signal",    "Command"};
    return words(line, heading.size()) == heading;
}

struct ParallelCommand {
    double start = 0, runtime = 0;  // s; the start is a Unix time
    bool hasFailed = false;
    std::string text;
};

constexpr Text kParallelColumns("expected the nine columns of the heading, with numbers under Seq, Starttime and JobRuntime");

// A log that was aligned with blanks has no tabs.
std::optional<std::pair<std::uint64_t, ParallelCommand>> parseParallelRow(std::string_view line, char separator) {
    std::string_view fields[8];
    for (std::string_view& field : fields) {
        line = trim(line);
        field = line.substr(0, line.find(separator));
        line.remove_prefix(field.size());
    }
    const std::optional<std::uint64_t> number = wholeNumber(trim(fields[0]));
    const std::optional<double> start = finiteNumber(trim(fields[2])), runtime = finiteNumber(trim(fields[3]));
    if (!number || !start || !runtime || *runtime < 0 || fields[7].empty()) return {};
    return std::pair(
        *number, ParallelCommand{*start, *runtime, trim(fields[6]) != "0" || trim(fields[7]) != "0", std::string(trim(line))});
}

using ParallelRowSink = FunctionRef<void(std::uint64_t number, const ParallelCommand& command)>;

Status readParallelLines(std::string_view content, WorkloadDraft& draft, ParallelRowSink take) {
    Lines lines(content);
    char separator = '\t';
    for (std::string_view line; lines.next(line);) {
        if (isParallelHeading(line)) separator = line.find('\t') != std::string_view::npos ? '\t' : ' ';
        if (isParallelHeading(line) || trim(line).empty()) continue;
        if (const auto row = parseParallelRow(line, separator))
            take(row->first, row->second);
        else if (lines.unended())
            draft.tellDropped(Message("the last line is cut off and is ignored"));
        else
            return lines.wrong(line, Message(kParallelColumns));
    }
    return Done{};
}

// The log as a spreadsheet has saved it again.
std::optional<SheetRows> headingOfParallelSheet(std::string_view text) {
    return findHeadingRow(text, [](const std::vector<std::string>& titles) {
        return placeOfTitle(titles, {"seq"}) != std::string::npos &&
               placeOfTitle(titles, {"jobruntime", "job runtime"}) != std::string::npos;
    });
}

Status readParallelSheet(std::string_view text, WorkloadDraft& draft, ParallelRowSink take) {
    const std::optional<SheetRows> heading = headingOfParallelSheet(text);
    if (!heading) return failure(kParallelColumns);
    LogTable table(*heading, draft);
    const LogTable::Column seq = table.column({"seq"}), start = table.column({"starttime"}),
                           runtime = table.column({"jobruntime"});
    const LogTable::Column status = table.column({"exitval"}), command = table.column({"command"});
    table.survey({start, runtime}, {});
    while (table.next()) {
        const std::optional<std::uint64_t> number = wholeNumber(table.text(seq));
        const ParallelCommand row{table.quantity(start, Dimension::number), table.quantity(runtime, Dimension::time),
                                  status && table.text(status) != "0", std::string(table.text(command))};
        if (number && !std::isnan(row.start + row.runtime))
            take(*number, row);
        else
            table.refuse(seq, Message(kParallelColumns));
    }
    return Done{};
}

bool isPlainParallelLog(std::string_view content) {
    const std::vector<std::string_view> first = firstLines(content, 1);
    return !first.empty() && isParallelHeading(first.front());
}

Status importParallelLog(std::string_view content, WorkloadDraft& draft) {
    constexpr std::size_t kLongestName = 200;                                   // bytes, after which a name ends with its word
    std::map<std::pair<std::uint64_t, std::string>, ParallelCommand> commands;  // by Seq and text
    CaseTally repeated, failed;
    const auto take = [&](std::uint64_t number, const ParallelCommand& command) {
        if (!commands.insert_or_assign({number, command.text}, command).second) repeated.add(std::to_string(number));
    };
    const auto readSheet = [&](std::string_view text) { return readParallelSheet(text, draft, take); };
    if (Status read =
            isPlainParallelLog(content) ? readParallelLines(content, draft, take) : withSheetText(content, draft, readSheet);
        !read)
        return read;
    LogClock clock;
    JobLog log(draft, JobLog::Width::oneNode);
    UniqueNames names;
    double first = LoggedJob::kUnstated;
    for (auto& [key, command] : commands) first = std::fmin(first, command.start = clock.count(command.start, 1));
    for (const auto& [key, command] : commands) {
        std::string text = command.text.substr(0, command.text.find(' ', kLongestName));
        std::ranges::replace_if(
            text, [](char c) { return c == '\0' || c == '\t'; }, ' ');
        const std::string program = text.substr(0, text.find(' '));
        LoggedJob job;
        job.name = names.take(text.empty() ? nameOfJob(std::to_string(key.first)) : text);
        job.kind = program.substr(program.rfind('/') + 1);
        job.submit = first;
        job.start = command.start;
        job.runtime = command.runtime;
        job.cores = 1;
        log.add(job);
        if (command.hasFailed) failed.add(job.name);
    }
    if (const std::optional<WallTime> zero = clock.zero()) draft.setClock(*zero);
    if (const std::uint64_t last = commands.empty() ? 0 : commands.rbegin()->first.first; last > commands.size())
        draft.tellDropped(Message("only %1 of the first %2 commands are in the log", {commands.size(), last}));
    draft.tellDropped(repeated, Text("%1 %plural{row is|rows are}1 replaced by a later one with the same Seq"));
    draft.tellAssumed(failed,
                      Text("%1 %plural{command failed and counts with its time|commands failed and count with their times}1"));
    // The start and the run time are each rounded to milliseconds. Whenever no command runs, drain_job_queue() sleeps once more,
    // for up to about a second.
    draft.replayAs({.resolution = 0.002, .longestSleep = 1.1, .workersOption = "parallel -j"});
    return log.finish();
}

}  // namespace

const WorkloadImporter kParallelImporter{
    .name = "GNU parallel job log",
    .recognises = [](std::string_view content) { return isPlainParallelLog(content) || headingOfParallelSheet(content); },
    .parse = byDraft<importParallelLog>,
    .probeBytes = 1 << 12,
    .recordsRun = true,
    .syntax = "table"};

}  // namespace loom

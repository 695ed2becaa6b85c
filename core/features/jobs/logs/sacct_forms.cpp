// The layouts of sacct, "sacct --json" (the job of Slurm's REST API, dbv0.0.37 and later), and the log of job completions.
#include <algorithm>
#include <array>
#include <cctype>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/features/jobs/clusters/slurm_tables.h"
#include "core/features/readers/job_heading.h"
#include "core/features/readers/table/log_clock.h"
#include "core/features/readers/table/log_table.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

// The heading that the manual recommends, a shorter one, and those of Open XDMoD's Slurm shredder with and without QOS.
constexpr std::array<std::string_view, 4> kKnownSacctHeadings{
    "JobID|User|Account|QOS|Partition|Submit|Eligible|Start|End|Elapsed|Timelimit|ReqTRES|AllocTRES|State|NodeList",
    "JobID|User|Partition|Submit|Eligible|Start|End|Elapsed|Timelimit|AllocTRES|State|NodeList",
    "JobID|JobIDRaw|Cluster|Partition|QOS|Account|Group|GID|User|UID|Submit|Eligible|Start|End|Elapsed|ExitCode|State|NNodes|"
    "NCPUS|"
    "ReqCPUS|ReqMem|ReqTRES|AllocTRES|Timelimit|NodeList|JobName",
    "JobID|JobIDRaw|Cluster|Partition|Account|Group|GID|User|UID|Submit|Eligible|Start|End|Elapsed|ExitCode|State|NNodes|NCPUS|"
    "ReqCPUS|ReqMem|ReqGRES|ReqTRES|Timelimit|NodeList|JobName"};

bool isSlurmJobState(std::string_view cell) {
    constexpr std::array kStates{"COMPLETED", "CANCELLED", "FAILED",        "TIMEOUT",   "RUNNING",
                                 "PENDING",   "NODE_FAIL", "OUT_OF_MEMORY", "PREEMPTED", "REQUEUED"};
    return ranges::any_of(kStates, [&](const char* state) { return cell.starts_with(state); });
}

std::vector<std::string_view> firstCellsBetweenBars(std::string_view content) {
    std::vector<std::string_view> cells;
    for (const std::string_view line : firstLines(content.substr(0, 1 << 16), 1)) splitFields(line, '|', cells);
    return cells;
}

std::string slurmJsonResources(TreeValue list) {
    std::string text;
    for (const TreeValue& resource : list.items()) {
        if (!resource["count"]) continue;
        text.append(text.empty() ? "" : ",").append(resource["type"].text());
        if (!resource["name"].text().empty()) text.append("/").append(resource["name"].text());
        text.append("=").append(resource["count"].text());
    }
    return text;
}

// A table of jobs may say "JobID", "Submit" and "Start" as well, in units of its own.
bool isSacctHeading(const std::vector<std::string>& titles) {
    const auto has = [&](std::initializer_list<std::string_view> names) {
        return placeOfTitle(titles, names) != std::string::npos;
    };
    if (has({"runtime", "duration", "procs", "cores", "cpus", "depends on"})) return false;
    if (!has({"Submit"}) && JobHeading(titles).has(JobHeading::submit)) return false;
    if (has({"JobIDRaw", "AllocCPUS", "AllocTRES", "ElapsedRaw", "TimelimitRaw", "ReqTRES"})) return true;
    if (has({"Elapsed"}) && has({"JobID", "NNodes", "NCPUS"})) return true;
    return has({"JobID"}) &&
           has({"NNodes", "NCPUS", "ReqCPUS", "NodeList", "ExitCode", "Timelimit", "Partition", "State", "JobName"}) &&
           has({"Start", "End", "ExitCode"});
}

bool isLineOfDashes(std::string_view line) {
    return line.starts_with("--") && line.find_first_not_of("- ") == std::string_view::npos;
}

// The same lines with tabs between the columns that the dashes mark.
std::string fixedWidthsAsTabs(std::string_view text, std::string_view dashes) {
    std::vector<std::string_view> columns;
    splitWords(dashes, columns);
    std::string table;
    Lines lines(text);
    for (std::string_view line; lines.next(line); table += '\n') {
        for (const std::string_view column : columns) {
            const auto at = static_cast<std::size_t>(column.data() - dashes.data());
            if (at >= line.size()) break;
            table.append(trim(line.substr(at, column.size()))) += '\t';
        }
    }
    return table;
}

// What stands between "JobID" and the title beside it.
std::string_view delimiterBesideJobId(std::string_view line) {
    const auto isLetter = [](unsigned char c) { return std::isalnum(c) != 0; };
    const std::size_t id = line.find("JobID");
    if (id == std::string_view::npos) return {};
    const auto begin = std::find_if_not(line.begin() + static_cast<std::ptrdiff_t>(id), line.end(), isLetter);
    if (begin != line.end()) return {begin, std::find_if(begin, line.end(), isLetter)};
    const std::string_view before = line.substr(0, id);
    return {std::find_if(before.rbegin(), before.rend(), isLetter).base(), before.end()};
}

}  // namespace

std::optional<SheetRows> findSacctHeading(std::string_view text, std::string& table) {
    constexpr auto kQuotes = SheetRows::Quotes::endWithLine;
    if (std::optional<SheetRows> heading = findHeadingRow(text, &isSacctHeading, kQuotes)) return heading;
    const std::vector<std::string_view> first = firstLines(text, 20);
    if (const auto dashes = ranges::find_if(first, isLineOfDashes); dashes != first.end()) {
        table = fixedWidthsAsTabs(text, *dashes);
    } else {
        const std::string_view delimiter = first.empty() ? std::string_view() : delimiterBesideJobId(first[0]);
        if (trim(delimiter).empty()) return std::nullopt;
        for (std::size_t at = 0; at < text.size();) {
            const std::size_t end = std::min(text.find(delimiter, at), text.size());
            table.append(text.substr(at, end - at)) += '\t';
            at = end + delimiter.size();
        }
    }
    return findHeadingRow(table, &isSacctHeading, kQuotes);
}

// The output of "scontrol show job" begins in the same way, and has NumCPUs.
bool isJobCompletionLog(std::string_view content) {
    const std::vector<std::string_view> lines = firstLines(content.substr(0, 1 << 16), 1);
    return !lines.empty() && lines[0].starts_with("JobId=") && lines[0].find(" ProcCnt=") != std::string_view::npos;
}

// The keys are those of JOB_FORMAT in Slurm's jobcomp_filetxt.c. Older releases lack some, and have Gres in place of Tres.
std::string jobCompletionLogAsTable(std::string_view content) {
    std::string table =
        "JobID|User|JobName|State|Partition|TimelimitRaw|Start|End|NodeList|NNodes|NCPUS|Reservation|AllocGRES|AllocTRES|Account|"
        "QOS|Cluster|Submit|Eligible\n";
    Lines lines(content);
    for (std::string_view line; lines.next(line);) {
        // A job's name may look like any key, so those behind it are sought from the end.
        const auto value = [&](std::string_view key, bool isBehindName = true) {
            const std::size_t at = isBehindName ? line.rfind(key) : line.find(key);
            const std::string_view rest = at == std::string_view::npos ? "" : line.substr(at + key.size());
            return rest.substr(0, rest.find_first_of(" ("));
        };
        appendSlurmRow(table,
                       {value("JobId=", false), value(" UserId=", false), value(" Name=", false), value(" JobState="),
                        value(" Partition="), value(" TimeLimit="), value(" StartTime="), value(" EndTime="), value(" NodeList="),
                        value(" NodeCnt="), value(" ProcCnt="), value(" ReservationName="), value(" Gres="), value(" Tres="),
                        value(" Account="), value(" QOS="), value(" Cluster="), value(" SubmitTime="), value(" EligibleTime=")});
    }
    return table;
}

void appendSlurmRow(std::string& table, std::initializer_list<std::string_view> cells) {
    for (const std::string_view cell : cells) {
        for (const char c : cell) table += c == '|' || c == '"' || c == '\n' || c == '\r' ? ' ' : c;
        table += '|';
    }
    table.back() = '\n';
}

std::string slurmJsonText(TreeValue value) {
    if (value.isList()) return joinTexts(value.items(), ",", [](TreeValue item) { return std::string(item.text()); });
    if (!value.isMap()) return std::string(value.text());
    return std::string(value["set"].text() == "true" && value["infinite"].text() != "true" ? value["number"].text() : "");
}

bool isSacctJson(std::string_view content) {
    return !firstTopLevelKey(content, {"jobs"}).empty() && content.find("\"submission\"") != std::string_view::npos;
}

Result<std::string> sacctJsonAsTable(std::string_view content, const ImportLimits& limits) {
    const Result<DocumentTree> tree = DocumentTree::read(content, limits);
    if (!tree) return tree.error();
    std::string table =
        "JobID|User|Partition|QOS|Cluster|Constraints|Submit|Eligible|Start|End|ElapsedRaw|TimelimitRaw|AllocTRES|State|NodeList|"
        "JobName|Account|ReqTRES\n";
    for (const TreeValue& job : tree->firstDocument()["jobs"].items()) {
        const auto text = [&](const char* key) { return slurmJsonText(job[key]); };
        // 0 and the greatest numbers of 32 bits stand for "never" and "unlimited".
        const auto time = [&](const char* key) {
            constexpr double kSlurmNoValue = 0xfffffffe;
            const std::string written = slurmJsonText(job["time"][key]);
            const double number = finiteNumber(written).value_or(1);
            return number > 0 && number < kSlurmNoValue ? written : std::string();
        };
        appendSlurmRow(table,
                       {text("job_id"), text("user"), text("partition"), text("qos"), text("cluster"), text("constraints"),
                        time("submission"), time("eligible"), time("start"), time("end"), slurmJsonText(job["time"]["elapsed"]),
                        time("limit"), slurmJsonResources(job["tres"]["allocated"]), slurmJsonText(job["state"]["current"]),
                        text("nodes"), text("name"), text("account"), slurmJsonResources(job["tres"]["requested"])});
    }
    return table;
}

bool isSacctWithoutHeading(std::string_view content) {
    const std::vector<std::string_view> cells = firstCellsBetweenBars(content);
    return cells.size() > 3 && isWhole(cells[0].substr(0, 1)) && ranges::any_of(cells, isSlurmJobState);
}

std::string_view knownSacctHeading(std::string_view content) {
    const std::vector<std::string_view> cells = firstCellsBetweenBars(content);
    std::vector<std::string_view> titles;
    for (const std::string_view heading : kKnownSacctHeadings) {
        splitFields(heading, '|', titles);
        const auto under = [&](std::string_view title) {
            return cells[static_cast<std::size_t>(ranges::find(titles, title) - titles.begin())];
        };
        if ((cells.size() == titles.size() || (cells.size() > titles.size() && titles.back() == "JobName")) &&
            LogClock::looksLikeDate(under("Submit")) && isSlurmJobState(under("State")) &&
            under("Elapsed").find(':') != std::string_view::npos)
            return heading;
    }
    return {};
}

}  // namespace loom

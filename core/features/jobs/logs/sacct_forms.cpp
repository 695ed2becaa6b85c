// "sacct --json" (the job of Slurm's REST API, dbv0.0.37 and later) and "sacct -P --noheader".
#include <array>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/features/jobs/clusters/slurm_tables.h"
#include "core/features/jobs/import/table/log_clock.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

// The heading that the manual recommends, and those of Open XDMoD's Slurm shredder with and without QOS.
constexpr std::array<std::string_view, 3> kKnownSacctHeadings{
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

}  // namespace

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
        "JobName\n";
    for (const TreeValue& job : tree->firstDocument()["jobs"].items()) {
        const auto text = [&](const char* key) { return slurmJsonText(job[key]); };
        // 0 and the greatest numbers of 32 bits stand for "never" and "unlimited".
        const auto time = [&](const char* key) {
            constexpr double kSlurmNoValue = 0xfffffffe;
            const std::string written = slurmJsonText(job["time"][key]);
            const double number = finiteNumber(written).value_or(1);
            return number > 0 && number < kSlurmNoValue ? written : std::string();
        };
        appendSlurmRow(table, {text("job_id"), text("user"), text("partition"), text("qos"), text("cluster"), text("constraints"),
                               time("submission"), time("eligible"), time("start"), time("end"),
                               slurmJsonText(job["time"]["elapsed"]), time("limit"), slurmJsonResources(job["tres"]["allocated"]),
                               slurmJsonText(job["state"]["current"]), text("nodes"), text("name")});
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

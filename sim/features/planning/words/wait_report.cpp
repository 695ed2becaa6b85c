#include "sim/features/planning/words/wait_report.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/results/measures/task_statistic.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/words/sentence.h"

namespace loom {
namespace {

constexpr double kLeastNamedShare = 0.05;
constexpr std::size_t kMaxNamedCauses = 2;  // in a sentence; the table has all

struct CauseWords {
    WaitCause cause;
    const char* key;
    char mark;
    Text title, clause;
};
constexpr std::array<CauseWords, kWaitCauses> kCauseWords{
    {{WaitCause::full, "full", '#', Text("full", "cause of waiting"), Text("%1 came from full resources")},
     {WaitCause::limit, "limit", 'L', Text("limit", "cause of waiting"), Text("%1 came from limits on what runs at once")},
     {WaitCause::wideJob, "wideJob", 'W', Text("wide job", "cause of waiting"), Text("%1 came from making room for wide jobs")},
     {WaitCause::down, "down", 'D', Text("down", "cause of waiting"), Text("%1 came from downtime or draining")},
     {WaitCause::unexplained, "unexplained", '?', Text("unexplained", "cause of waiting"), Text("%1 is unexplained")}}};

Message wholePercent(double share) { return {kInPercent, {std::lround(100 * share)}}; }

double meanWaitOf(const GroupWaits& waits) { return waits.total() / static_cast<double>(waits.jobs); }

double shareBesideIdleNodes(const GroupWaits& waits) { return waits.total() > 0 ? waits.besideIdleNodes / waits.total() : 0; }

std::string barOfCauses(const GroupWaits& waits, double longestMean) {
    constexpr double kLongestBar = 24;
    std::string bar;
    double length = 0;
    for (const CauseWords& words : kCauseWords) {
        length += waits.share(words.cause) * meanWaitOf(waits) / longestMean * kLongestBar;
        bar.resize(static_cast<std::size_t>(std::lround(length)), words.mark);
    }
    return bar;
}

ReportValue groupWaitsData(const GroupWaits& waits) {
    ReportValue data;
    if (!waits.group.name.empty()) data = ReportValue::object({{"by", wordOf(waits.group.aspect)}, {"name", waits.group.name}});
    data.merge(ReportValue::object({{"jobs", waits.jobs}, {"meanWait", meanWaitOf(waits)}, {"p95Wait", waits.p95}}));
    for (const CauseWords& words : kCauseWords) data["shares"][words.key] = waits.share(words.cause);
    return data;
}

}  // namespace

Text titleOf(WaitCause cause) { return kCauseWords[static_cast<std::size_t>(cause)].title; }

Message titleOf(const GroupWaits& waits) { return waits.group.name.empty() ? Message("all jobs") : waits.group.title(); }

Message waitVerdict(const GroupWaits& waits) {
    auto causes = kCauseWords;
    stableSort(causes, {}, [&](const CauseWords& words) { return -waits.share(words.cause); });
    Messages clauses;
    for (const CauseWords& words : causes)
        if (waits.share(words.cause) >= kLeastNamedShare && clauses.size() < kMaxNamedCauses)
            clauses.push_back({words.clause, {wholePercent(waits.share(words.cause))}});
    const double ofSize = waits.share(WaitCause::full) + waits.share(WaitCause::wideJob) + shareBesideIdleNodes(waits);
    const int thirds = std::min(2, static_cast<int>(3 * ofSize));
    const bool isOpen =
        thirds == 0 && waits.share(WaitCause::unexplained) > waits.share(WaitCause::limit) + waits.share(WaitCause::down);
    return Message(
        "%select{More nodes are unlikely to help much|More nodes would help in part|More nodes would help|The log does not show "
        "whether more nodes would help}1: of the recorded waiting%2, %3",
        {isOpen ? 3 : thirds, waits.group.name.empty() ? Message() : Message(Text(" (%1)", "plan"), {waits.group.title()}),
         joinAsList(clauses)});
}

Messages waitSentences(const WaitSplit& split) {
    Messages all{Message("%1.", {waitVerdict(split.all)})};
    if (split.all.share(WaitCause::limit) >= kLeastNamedShare)
        all.push_back(Message("The limit that held jobs longest is %1.", {split.limits.front()}));
    if (const double share = shareBesideIdleNodes(split.all); share >= kLeastNamedShare)
        all.push_back(Message("For %1 of the waiting, the jobs would have fitted on nodes that ran nothing for a day or more.",
                              {wholePercent(share)}));
    if (!split.exceededLimit.empty()) all.push_back(exceededLimitSentence(split.exceededLimit));
    if (split.cancelledJobs > 0)
        all.push_back(Message("The split leaves out %1 %plural{job that was|jobs that were}1 cancelled in the queue.",
                              {split.cancelledJobs}));
    if (split.pendingJobs > 0)
        all.push_back(
            Message("The split leaves out %1 %plural{job that was|jobs that were}1 still pending.", {split.pendingJobs}));
    if (const std::size_t shown = split.shown().size(); shown < split.groups.size())
        all.push_back(
            Message("The table has the %1 of %2 groups that waited most%hint{; --json has all}.", {shown, split.groups.size()}));
    return all;
}

ReportTable waitCausesTable(const WaitSplit& split, ReportMedium medium) {
    ReportTable table({{.title = Text("group", "replay")},
                       {.title = Text("jobs")},
                       {.title = Text("mean wait"), .unit = "s"},
                       {.title = Text("p95 wait"), .unit = "s"}});
    for (const CauseWords& words : kCauseWords) table.columns.push_back({.title = words.title});
    if (medium == ReportMedium::terminal) table.columns.push_back({.title = Text("mean wait by cause")});
    std::vector<const GroupWaits*> rows = split.shown();
    rows.insert(rows.begin(), &split.all);
    double longestMean = 0;
    for (const GroupWaits* waits : rows) longestMean = std::max(longestMean, meanWaitOf(*waits));
    for (const GroupWaits* waits : rows) {
        ReportRow row{titleOf(*waits), waits->jobs};
        for (const double time : {meanWaitOf(*waits), waits->p95}) row.emplace_back(time, roughDuration(time));
        for (const CauseWords& words : kCauseWords)
            row.push_back(waits->total() > 0 ? ReportCell(waits->share(words.cause), wholePercent(waits->share(words.cause)))
                                             : ReportCell());
        row.emplace_back(barOfCauses(*waits, longestMean));
        table.add(std::move(row));
    }
    return table;
}

ReportSection waitCausesSection(const WaitSplit& split) {
    const Messages sentences = waitSentences(split);
    ReportSection section;
    section.lines(sentences);
    section.table(waitCausesTable(split, ReportMedium::terminal));
    section.line(Message("# resources full, L at a limit, W held back for a wide job, D down or draining, ? unexplained"));
    ReportValue data =
        ReportValue::object({{"sentence", sentences.front()}, {"limits", split.limits}, {"cancelledJobs", split.cancelledJobs}});
    data["pendingJobs"] = split.pendingJobs;
    data.merge(groupWaitsData(split.all));
    data["groups"] = ReportValue::list();
    for (const GroupWaits& waits : split.groups) data["groups"].add(groupWaitsData(waits));
    section.data["waiting"] = data;
    return section;
}

Message exceededLimitSentence(const Message& limit) {
    return Message("The log often exceeds the limit of %1, so it was recorded under other limits than those given.", {limit});
}

Message variationSentence(std::span<const PastJob> jobs) {
    constexpr double kFewestPeriods = 3;
    constexpr std::size_t kFewestJobs = 20;  // of a period
    const double begin = startOfWindow(jobs);
    int unit = 0;
    for (const double days : {30, 7, 1}) {
        const double periods = std::floor((jobs.back().recorded.ready - begin) / (days * kSecondsInDay));
        std::map<double, std::vector<JobTime>> byPeriod;
        for (const PastJob& job : jobs)
            if (const double period = std::floor((job.recorded.ready - begin) / (days * kSecondsInDay));
                period >= 0 && period < periods)
                byPeriod[period].push_back({job.recorded.wait()});
        std::vector<double> waits;
        for (const auto& [period, times] : byPeriod)
            if (times.size() >= kFewestJobs) waits.push_back(statisticOf(times, {TaskQuantity::wait, 0.95}).value_or(0));
        if (static_cast<double>(waits.size()) >= kFewestPeriods)
            return Message(
                "The plan is for these same jobs. Next month's will differ: from %select{month to month|week to week|day to "
                "day}1, the p95 wait varied between %2 and %3.",
                {unit, roughDuration(std::ranges::min(waits)), roughDuration(std::ranges::max(waits))});
        ++unit;
    }
    return Message("The plan is for these same jobs. Next month's will differ, and the log is too short to tell by how much.");
}

}  // namespace loom

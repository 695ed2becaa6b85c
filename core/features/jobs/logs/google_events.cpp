// The table task_events of Google's cluster data of 2011 (schema.csv and ClusterData2011_2.md of google/cluster-data): 13
// columns without a heading, one row for each change of a task's state.
#include <algorithm>
#include <map>

#include "core/base/stable_sort.h"
#include "core/features/jobs/log_formats.h"
#include "core/features/jobs/logs/job_log.h"
#include "core/features/readers/workload_draft.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

struct GoogleRow {
    enum Column : std::size_t { time, missing, job, index, machine, event, user, schedulingClass, priority, kColumns = 13 };
    // 7 and 8 update what a waiting or running task asks for.
    enum Event : std::uint64_t { submit, schedule, evict, fail, finish, kill, lost, kLast = 8 };
};

// Microseconds. Events before the recording have time 0, those after it the greatest number.
constexpr std::uint64_t kAfterGoogleTrace = (1ull << 63) - 1;
// Second 600 is 19:00 on 2011-05-01 beside the cluster.
constexpr WallTime kGoogleZero{1'304'276'400 - 600, true};

// Spreadsheets put empty cells at the end of every line.
void splitGoogleRow(std::string_view line, std::vector<std::string_view>& cells) {
    const std::size_t at = line.find_first_of(",;\t");
    splitFields(line, at == std::string_view::npos ? ',' : line[at], cells);
    while (cells.size() > GoogleRow::kColumns && cells.back().empty()) cells.pop_back();
}

bool isGoogleEvent(const std::vector<std::string_view>& cells) {
    return cells.size() == GoogleRow::kColumns && wholeNumber(cells[GoogleRow::time]) && wholeNumber(cells[GoogleRow::job]) &&
           wholeNumber(cells[GoogleRow::index]) && cells[GoogleRow::missing].size() <= 3 &&
           wholeNumber(cells[GoogleRow::event]).value_or(~0ull) <= GoogleRow::kLast;
}

// People add the names of schema.csv.
bool isGoogleHeading(const std::vector<std::string_view>& cells) {
    const auto begins = [&](std::size_t column, std::string_view rest) {
        return cells[column].size() > 1 && cells[column].substr(1).starts_with(rest);
    };
    return cells.size() == GoogleRow::kColumns && begins(GoogleRow::missing, "issing") && begins(GoogleRow::event, "vent");
}

class GoogleEventsReader {
public:
    GoogleEventsReader(std::string_view content, WorkloadDraft& draft)
        : content_(content), draft_(draft), log_(draft, JobLog::Width::oneNode) {}

    Status read() {
        if (Status collected = collect(); !collected) return collected;
        // Parts of the table may have been joined in any order.
        stableSort(events_, {}, &Event::time);
        for (const Event& event : events_) follow(event);
        stableSort(finished_, {}, &Attempt::submitted);
        for (const Attempt& attempt : finished_) add(attempt);
        if (Status done = log_.finish(); !done) return done;
        for (const auto& [id, attempt] : open_) (attempt.ended ? abandoned_ : unfinished_).add(nameOf(*attempt.last));
        draft_.setClock(kGoogleZero);
        draft_.tellAssumed(
            Message("requests for CPU and memory are shares of an unknown machine and are left out: each task takes one core"));
        draft_.tellDropped(interrupted_, Text("%1 %plural{attempt was evicted, failed or was killed and is no task|attempts were "
                                              "evicted, failed or were killed and are no tasks}1"));
        draft_.tellDropped(
            abandoned_, Text("%1 %plural{task ended without finishing and is|tasks ended without finishing and are}1 ignored"));
        draft_.tellDropped(unfinished_, Text("%1 %plural{task waits or runs when the file ends and is|tasks wait or run when the "
                                             "file ends and are}1 ignored"));
        draft_.tellDropped(
            earlier_,
            Text("%1 %plural{task began before the file does and is|tasks began before the file does and are}1 ignored"));
        return Done{};
    }

private:
    static constexpr std::uint64_t kNever = ~0ull;
    struct Event {
        std::uint64_t time, job, index, kind;
        std::string_view line;
    };
    // A task, from its first submission through the attempts that were cut short.
    struct Attempt {
        std::uint64_t submitted = kNever, scheduled = kNever;
        const Event* last = nullptr;
        bool ended = false;
    };

    static std::string nameOf(const Event& event) {
        return "job" + std::to_string(event.job) + "_" + std::to_string(event.index);
    }

    Status collect() {
        Lines lines(content_);
        for (std::string_view line; lines.next(line);) {
            if (line.find_first_not_of(" ,;\t") == std::string_view::npos) continue;
            splitGoogleRow(line, cells_);
            if (isGoogleHeading(cells_)) continue;
            if (!isGoogleEvent(cells_) && lines.unended()) {
                draft_.tellDropped(Message("the last line is cut off and ignored"));
                break;
            }
            if (!isGoogleEvent(cells_))
                return lines.wrong(line, Message("a task event has 13 columns, with numbers for time, job, task and event"));
            const auto whole = [&](std::size_t column) { return wholeNumber(cells_[column]).value_or(0); };
            if (whole(GoogleRow::event) <= GoogleRow::lost && whole(GoogleRow::time) < kAfterGoogleTrace)
                events_.push_back(
                    {whole(GoogleRow::time), whole(GoogleRow::job), whole(GoogleRow::index), whole(GoogleRow::event), line});
        }
        return Done{};
    }

    void follow(const Event& event) {
        const auto place = open_.try_emplace({event.job, event.index}).first;
        Attempt& attempt = place->second;
        attempt.last = &event;
        attempt.ended = event.kind > GoogleRow::schedule;
        if (event.kind == GoogleRow::submit && attempt.submitted == kNever && event.time > 0) attempt.submitted = event.time;
        if (event.kind == GoogleRow::schedule) attempt.scheduled = event.time;
        if (!attempt.ended) return;
        if (event.kind != GoogleRow::finish) {
            if (attempt.scheduled != kNever) interrupted_.add(nameOf(event));
            attempt.scheduled = kNever;
            return;
        }
        attempt.submitted = std::min(attempt.submitted, attempt.scheduled);
        if (attempt.scheduled == kNever || attempt.scheduled == 0)
            earlier_.add(nameOf(event));
        else
            finished_.push_back(attempt);
        open_.erase(place);
    }

    void add(const Attempt& attempt) {
        const auto seconds = [](std::uint64_t microseconds) { return static_cast<double>(microseconds) / 1e6; };
        const Event& end = *attempt.last;
        splitGoogleRow(end.line, cells_);
        LoggedJob job;
        job.name = nameOf(end);
        job.kind = "class " + std::string(cells_[GoogleRow::schedulingClass].empty() ? "0" : cells_[GoogleRow::schedulingClass]);
        job.user = cells_[GoogleRow::user];
        job.machine = cells_[GoogleRow::machine];
        job.priority = finiteNumber(cells_[GoogleRow::priority]).value_or(0);
        job.submit = seconds(attempt.submitted);
        job.start = seconds(attempt.scheduled);
        job.finish = seconds(end.time);
        job.runtime = seconds(end.time - attempt.scheduled);
        job.cores = 1;
        log_.add(job);
    }

    std::string_view content_;
    WorkloadDraft& draft_;
    JobLog log_;
    std::vector<std::string_view> cells_;
    std::vector<Event> events_;
    std::map<std::pair<std::uint64_t, std::uint64_t>, Attempt> open_;  // by job and index
    std::vector<Attempt> finished_;
    CaseTally interrupted_, abandoned_, unfinished_, earlier_;
};

bool looksLikeGoogleEvents(std::string_view content) {
    std::vector<std::string_view> cells;
    for (const std::string_view line : firstLines(content.substr(0, 1 << 16), 1)) splitGoogleRow(line, cells);
    return isGoogleEvent(cells) || isGoogleHeading(cells);
}

Status importGoogleEvents(std::string_view content, WorkloadDraft& draft) { return GoogleEventsReader(content, draft).read(); }

}  // namespace

const WorkloadImporter kGoogleEventsImporter{"Google 2011 task events", looksLikeGoogleEvents, byDraft<importGoogleEvents>};

}  // namespace loom

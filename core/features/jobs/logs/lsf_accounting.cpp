// LSF's lsb.acct: a JOB_FINISH record a line, with its fields between blanks and its texts in quotes (IBM Spectrum LSF
// Configuration Reference, "lsb.acct").
#include <algorithm>
#include <cmath>
#include <cstdint>

#include "core/base/ranges.h"
#include "core/features/jobs/log_formats.h"
#include "core/features/jobs/logs/accounting_log.h"
#include "core/features/readers/workload_draft.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

constexpr std::string_view kLsfJobRecord = "\"JOB_FINISH\" ";

// The fields before the two lists of hosts, and those that count from the end of the second.
struct LsfField {
    enum : std::uint8_t {
        end = 2,
        id = 3,
        processors = 6,
        submit = 7,
        begin = 8,
        start = 10,
        user = 11,
        queue = 12,
        dependency = 14,
        askedHosts = 22
    };
    enum : std::uint8_t { nameAfterHosts = 2, indexAfterHosts = 29 };
};

// A quote within a text is doubled.
void splitLsfRecord(std::string_view line, std::vector<std::string_view>& fields) {
    fields.clear();
    while (!(line = withoutLeadingBlanks(line)).empty()) {
        const bool quoted = line[0] == '"';
        std::size_t end = line.find(quoted ? '"' : ' ', 1);
        while (quoted && end < line.size() - 1 && line[end + 1] == '"') end = line.find('"', end + 2);
        end = std::min(end, line.size());
        fields.push_back(quoted ? line.substr(1, end - 1) : line.substr(0, end));
        line.remove_prefix(std::min(end + 1, line.size()));
    }
}

// "rusage[ngpus_physical=2.00]" counts for each host, unless "/task" follows.
double lsfGpus(std::string_view line, const LoggedJob& job) {
    constexpr std::string_view kKey = "ngpus_physical=";
    const std::size_t at = line.rfind(kKey);
    if (at == std::string_view::npos) return 0;
    const std::string_view rest = line.substr(at + kKey.size()), count = rest.substr(0, rest.find_first_not_of("0123456789."));
    return loggedNumber(count) *
           (rest.substr(count.size()).starts_with("/task") ? job.cores : static_cast<double>(job.hosts.size()));
}

Status readLsfAccounting(std::string_view content, WorkloadDraft& draft) {
    AccountingLog log(draft, JobLog::Width::manyNodes);
    std::vector<std::string_view> fields;
    Lines lines(content);
    for (std::string_view line; lines.next(line);) {
        if (!line.starts_with(kLsfJobRecord)) continue;
        splitLsfRecord(line, fields);
        const auto behindList = [&](std::size_t at) {
            const std::uint64_t count = at < fields.size() ? wholeNumber(fields[at]).value_or(fields.size()) : fields.size();
            return at + 1 + std::min<std::size_t>(count, fields.size());
        };
        const std::size_t hosts = behindList(LsfField::askedHosts), rest = behindList(hosts);
        if (rest + LsfField::indexAfterHosts >= fields.size())
            return lines.wrong(line, Message("the JOB_FINISH record is cut off"));
        LoggedJob job;
        job.name = nameOfJob(fields[LsfField::id]);
        if (const std::string_view index = fields[rest + LsfField::indexAfterHosts]; loggedNumber(index) > 0)
            job.name += "[" + std::string(index) + "]";
        job.kind = fields[rest + LsfField::nameAfterHosts];
        job.user = fields[LsfField::user];
        job.queue = fields[LsfField::queue];
        job.submit = log.moment(fields[LsfField::submit], job);
        job.start = log.moment(fields[LsfField::start], job);
        job.finish = log.moment(fields[LsfField::end], job);
        if (const double begin = loggedNumber(fields[LsfField::begin]) > 0 && !std::isnan(job.start)
                                     ? log.moment(fields[LsfField::begin], job)
                                     : job.submit;
            begin <= job.start)
            job.submit = std::fmax(job.submit, begin);
        double slots = 0;
        for (std::size_t i = hosts + 1; i < rest; ++i) {  // "16*host", or the host once for each slot
            const std::size_t times = fields[i].find('*');
            slots += times == std::string_view::npos ? 1 : loggedNumber(fields[i].substr(0, times));
            log.addHost(job, fields[i].substr(times + 1));
        }
        job.cores = std::fmax(slots, loggedNumber(fields[LsfField::processors]));
        job.gpus = lsfGpus(line, job);
        if (!fields[LsfField::dependency].empty()) draft.ignoreKey("dependCond");
        log.add(std::move(job));
    }
    draft.tellAssumed(Message("run limits and requests for memory are not read from lsb.acct; estimates are exact"));
    return log.finish();
}

// A file may begin with records of other events, such as "EVENT_ADRSV_FINISH".
bool isLsfAccounting(std::string_view content) {
    return ranges::any_of(firstLines(content, 50), [](std::string_view line) { return line.starts_with(kLsfJobRecord); });
}

}  // namespace

const WorkloadImporter kLsfImporter{"LSF lsb.acct", isLsfAccounting, byDraft<readLsfAccounting>, kAccountingProbeBytes};

}  // namespace loom

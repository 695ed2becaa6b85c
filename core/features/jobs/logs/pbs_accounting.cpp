// server_priv/accounting of OpenPBS, PBS Professional and Torque: "date;type;id;key=value key=value", one record a line (PBS
// Professional Reference Guide, "Accounting Log"; Torque Administrator Guide, "Accounting Records").
#include <algorithm>
#include <cmath>
#include <map>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/jobs/clusters/pbs_nodes.h"
#include "core/features/jobs/clusters/slurm_words.h"
#include "core/features/jobs/log_formats.h"
#include "core/features/jobs/logs/accounting_log.h"
#include "core/features/readers/workload_draft.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

constexpr std::size_t kPbsTypeAt = 20;  // offset after "03/02/2026 09:00:10;"

bool isPbsRecord(std::string_view line) {
    return line.size() > kPbsTypeAt + 2 && line[2] == '/' && line[5] == '/' && line[kPbsTypeAt - 1] == ';' &&
           line[kPbsTypeAt + 1] == ';';
}

// A value with blanks stands in quotes.
std::map<std::string_view, std::string_view> pbsValues(std::string_view text) {
    std::map<std::string_view, std::string_view> values;
    for (std::size_t equals = text.find('='); equals != std::string_view::npos; equals = text.find('=')) {
        const std::string_view before = text.substr(0, equals), key = before.substr(before.rfind(' ') + 1);
        text.remove_prefix(equals + 1);
        const char closing = text.starts_with('"') || text.starts_with('\'') ? text[0] : ' ';
        if (closing != ' ') text.remove_prefix(1);
        text.remove_prefix(values.insert_or_assign(key, text.substr(0, text.find(closing))).first->second.size());
    }
    return values;
}

// What follows the slash in exec_host: "0", "0*13" (PBS), "0-7,9" (Torque).
double pbsSlots(std::string_view slots) {
    if (const std::size_t times = slots.find('*'); times != std::string_view::npos) return loggedNumber(slots.substr(times + 1));
    double count = 0;
    for (const std::string_view range : slurmList(slots)) {
        const std::size_t dash = range.find('-');
        count +=
            dash == std::string_view::npos ? 1 : loggedNumber(range.substr(dash + 1)) - loggedNumber(range.substr(0, dash)) + 1;
    }
    return count;
}

LoggedJob pbsJob(std::string_view id, std::string_view text, AccountingLog& log, WorkloadDraft& draft) {
    std::map<std::string_view, std::string_view> values = pbsValues(text);
    LoggedJob job;
    job.name = nameOfJob(id);
    job.kind = values["jobname"];
    job.user = values["user"];
    job.queue = values["queue"];
    job.submit = log.moment(values["qtime"], job);
    job.submit = std::fmax(job.submit, log.moment(values["etime"], job));  // the time when the job became eligible
    job.start = log.moment(values["start"], job);
    job.finish = log.moment(values["end"], job);
    const std::string_view limit = values["Resource_List.walltime"];
    job.estimate = slurmSeconds(limit).value_or(loggedNumber(limit));
    job.memory = pbsBytes(values["Resource_List.mem"]);
    job.nodes = loggedNumber(values["Resource_List.nodect"]);
    std::vector<std::string_view> hosts;
    const auto slotsOf = [&](std::string_view list, bool areHosts) {
        double slots = 0;
        splitFields(list, '+', hosts);
        for (const std::string_view host : hosts) {
            const std::size_t slash = host.find('/');
            if (areHosts) log.addHost(job, host.substr(0, slash));
            if (slash != std::string_view::npos) slots += pbsSlots(host.substr(slash + 1));
        }
        return slots;
    };
    job.gpus = std::fmax(loggedNumber(values["Resource_List.ngpus"]), slotsOf(values["exec_gpus"], false));
    job.cores = std::fmax(loggedNumber(values["Resource_List.ncpus"]), slotsOf(values["exec_host"], true));
    // Torque's "nodes=2:ppn=8:gpus=1" counts for each node.
    const std::string_view nodes = values["Resource_List.nodes"];
    if (const std::size_t at = nodes.find(":gpus="); job.gpus == 0 && at != std::string_view::npos) {
        const std::string_view each = nodes.substr(at + 6);
        job.gpus = loggedNumber(each.substr(0, each.find_first_of(":+"))) * std::fmax(job.nodes, 1);
    }
    if (values["Resource_List.place"].find("excl") != std::string_view::npos) draft.ignoreKey("place=excl");
    return job;
}

Status readPbsAccounting(std::string_view content, WorkloadDraft& draft) {
    AccountingLog log(draft, JobLog::Width::manyNodes);
    std::map<std::string_view, std::string_view> started;  // start records of running jobs, by id
    CaseTally others;
    Lines lines(content);
    for (std::string_view line; lines.next(line);) {
        if (!isPbsRecord(line)) {
            if (!withoutLeadingBlanks(line).empty()) others.add(line);
            continue;
        }
        const std::string_view rest = line.substr(kPbsTypeAt + 2), id = rest.substr(0, rest.find_first_of(".;"));
        const std::string_view text = rest.substr(std::min(rest.find(';'), rest.size() - 1) + 1);
        const char type = line[kPbsTypeAt];
        if (id.ends_with("[]")) continue;  // the parent of an array, whose members have records of their own
        if (type == 'S') started[id] = text;
        if (type == 'E' || type == 'R' || type == 'A') started.erase(id);  // ended, requeued, aborted
        if (type != 'E') continue;
        LoggedJob job = pbsJob(id, text, log, draft);
        if (!std::isnan(job.start) && std::isnan(job.finish))
            return lines.wrong(line, Message("the record of a job's end lacks 'end='"));
        log.add(std::move(job));
    }
    for (const auto& [id, text] : started) log.add(pbsJob(id, text, log, draft));
    draft.tellDropped(others, Text("%1 %plural{line is no record and is|lines are no records and are}1 ignored"));
    return log.finish();
}

bool isPbsAccounting(std::string_view content) { return ranges::any_of(firstLines(content, 5), isPbsRecord); }

}  // namespace

const WorkloadImporter kPbsImporter{"PBS or Torque accounting", isPbsAccounting, byDraft<readPbsAccounting>,
                                    kAccountingProbeBytes};

}  // namespace loom

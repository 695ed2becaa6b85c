// HTCondor's history file, and what condor_history prints with -long or -json (HTCondor Manual, "Job ClassAd Attributes").
#include <algorithm>
#include <cmath>
#include <map>

#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/features/jobs/log_formats.h"
#include "core/features/jobs/logs/accounting_log.h"
#include "core/features/readers/document_tree.h"
#include "core/features/readers/workload_draft.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

// Attributes by name in lower case, since ClassAds ignore the case.
using ClassAd = std::map<std::string, std::string_view>;

void addCondorJob(ClassAd& ad, AccountingLog& log, WorkloadDraft& draft) {
    constexpr double kSchedulerUniverse = 7, kLocalUniverse = 12, kIdle = 1, kRunning = 2, kMebibyte = 1 << 20;
    if (ad["clusterid"].empty() && ad["qdate"].empty()) return;
    // A request may be an expression; what was provisioned is a number.
    const auto first = [&](const char* key, const char* other) { return ad[loggedNumber(ad[key]) > 0 ? key : other]; };
    const double universe = loggedNumber(ad["jobuniverse"]), status = loggedNumber(ad["jobstatus"]);
    if (universe == kSchedulerUniverse || universe == kLocalUniverse) return;  // DAGMan and its like take no slot
    LoggedJob job;
    job.name = nameOfJob(std::string(ad["clusterid"]) + "." + std::string(ad["procid"]));
    job.kind = ad["cmd"].substr(ad["cmd"].rfind('/') + 1);
    job.user = ad["owner"];
    job.submit = log.moment(ad["qdate"], job);
    if (status != kIdle) job.start = log.moment(first("jobcurrentstartdate", "jobstartdate"), job);
    if (status != kRunning) job.finish = log.moment(first("completiondate", "enteredcurrentstatus"), job);
    // A job that was evicted, and removed later, held its slot only for its last run.
    if (!(loggedNumber(ad["completiondate"]) > 0) && status != kRunning)
        job.finish = std::fmin(job.finish, job.start + loggedNumber(first("lastremotewallclocktime", "remotewallclocktime")));
    job.cores = loggedNumber(first("cpusprovisioned", "requestcpus"));
    job.gpus = loggedNumber(first("gpusprovisioned", "requestgpus"));
    job.memory = kMebibyte * loggedNumber(first("memoryprovisioned", "requestmemory"));
    const std::string_view slot = ad[ad["lastremotehost"].empty() ? "remotehost" : "lastremotehost"];
    log.addHost(job, slot.substr(slot.rfind('@') + 1));
    if (loggedNumber(ad["maxhosts"]) > 1) draft.ignoreKey("MaxHosts");
    log.add(std::move(job));
}

Status readCondorHistory(std::string_view content, WorkloadDraft& draft) {
    AccountingLog log(draft, JobLog::Width::oneNode);
    ClassAd ad;
    const auto close = [&] {
        addCondorJob(ad, log, draft);
        ad.clear();
    };
    draft.tellRead(Message("left out: requirements, priorities, earlier attempts, and jobs that run on the access point"));
    if (withoutLeadingBlanks(content).starts_with('[')) {
        const Result<DocumentTree> tree = DocumentTree::read(content, draft.limits());
        if (!tree) return tree.error();
        for (const TreeValue& job : tree->firstDocument().items()) {
            for (const TreeValue& attribute : job.items()) ad[lowerCase(attribute.key())] = attribute.text();
            close();
        }
        return log.finish();
    }
    Lines lines(content);
    for (std::string_view line; lines.next(line);) {
        if (line.starts_with("***") || trim(line).empty()) {
            close();
        } else if (const std::size_t equals = line.find('='); equals != std::string_view::npos) {
            const std::string_view value = trim(line.substr(equals + 1));
            const bool quoted = value.size() > 1 && value.starts_with('"') && value.ends_with('"');
            ad[lowerCase(trim(line.substr(0, equals)))] = quoted                 ? value.substr(1, value.size() - 2)
                                                          : value == "undefined" ? ""
                                                                                 : value;
        }
    }
    close();
    return log.finish();
}

bool isCondorHistory(std::string_view content) {
    const auto has = [&](const char* part) { return content.find(part) != std::string_view::npos; };
    return withoutLeadingBlanks(content).starts_with('[') ? has("\"ClusterId\"") && has("\"QDate\"")
                                                          : has("ClusterId = ") && has("QDate = ");
}

}  // namespace

const WorkloadImporter kCondorImporter{"HTCondor history", isCondorHistory, byDraft<readCondorHistory>, kAccountingProbeBytes};

}  // namespace loom

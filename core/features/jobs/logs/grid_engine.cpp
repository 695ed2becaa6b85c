// Grid Engine's accounting file: a job a line, with its fields between colons (accounting(5)). Univa's and Altair's count in ms.
#include <cmath>
#include <cstdint>

#include "core/base/ranges.h"
#include "core/features/jobs/clusters/slurm_words.h"
#include "core/features/jobs/log_formats.h"
#include "core/features/jobs/logs/accounting_log.h"
#include "core/features/readers/workload_draft.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

struct GridEngineField {
    enum : std::uint8_t {
        queue = 0,
        host = 1,
        owner = 3,
        name = 4,
        id = 5,
        submit = 8,
        start = 9,
        end = 10,
        slots = 34,
        task = 35,
        category = 39,
        parallelTask = 41,
        fewest = 43
    };
};

bool isGridEngineRecord(const std::vector<std::string_view>& fields) {
    using Place = GridEngineField;
    return fields.size() >= Place::fewest && isWhole(fields[Place::id]) && isWhole(fields[Place::submit]) &&
           isWhole(fields[Place::slots]);
}

// The category has the job's requests: "-u ada -l gpu=1,h_rt=3600 -pe smp 4".
std::string_view gridEngineRequests(std::string_view category) {
    const std::size_t at = category.find("-l ");
    return at == std::string_view::npos ? std::string_view() : category.substr(at + 3, category.find(' ', at + 3) - at - 3);
}

Status readGridEngineAccounting(std::string_view content, WorkloadDraft& draft) {
    using Place = GridEngineField;
    AccountingLog log(draft, JobLog::Width::manyNodes);
    std::vector<std::string_view> fields;
    Lines lines(content);
    for (std::string_view line; lines.next(line);) {
        if (line.starts_with('#') || withoutLeadingBlanks(line).empty()) continue;
        splitFields(line, ':', fields);
        if (!isGridEngineRecord(fields))
            return lines.wrong(line, Message("the line is not a complete record of Grid Engine's accounting"));
        // A task of a parallel job, "1.host", runs within the slots of that job's own record.
        if (const std::string_view task = fields[Place::parallelTask];
            task.find('.') != std::string_view::npos && !isNumber(task))
            continue;
        LoggedJob job;
        job.name = nameOfJob(fields[Place::id]);
        if (loggedNumber(fields[Place::task]) > 0) job.name += "." + std::string(fields[Place::task]);
        job.kind = fields[Place::name];
        job.user = fields[Place::owner];
        job.queue = fields[Place::queue];
        job.submit = log.moment(fields[Place::submit], job);
        job.finish = log.moment(fields[Place::end], job);
        if (!std::isnan(job.finish)) job.start = log.moment(fields[Place::start], job);
        job.cores = loggedNumber(fields[Place::slots]);
        if (job.cores == 1) log.addHost(job, fields[Place::host]);  // of a parallel job, only the first host is named
        const std::string_view requests = gridEngineRequests(fields[Place::category]);
        job.estimate = loggedNumber(trackedResource(requests, "h_rt"));
        job.gpus = loggedNumber(trackedResource(requests, "gpu"));
        for (const std::string_view request : slurmList(requests))
            if (const std::string_view key = request.substr(0, request.find('=')); key != "h_rt" && key != "gpu")
                draft.ignoreKey(key);
        log.add(std::move(job));
    }
    return log.finish();
}

bool isGridEngineAccounting(std::string_view content) {
    std::vector<std::string_view> fields;
    return ranges::any_of(firstLines(content, 10), [&](std::string_view line) {
        splitFields(line, ':', fields);
        return isGridEngineRecord(fields);
    });
}

}  // namespace

const WorkloadImporter kGridEngineImporter{"Grid Engine accounting", isGridEngineAccounting, byDraft<readGridEngineAccounting>,
                                           kAccountingProbeBytes};

}  // namespace loom

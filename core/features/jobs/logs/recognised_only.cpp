// Formats that are told apart only to say what is wrong with giving them as a workload.
#include "core/features/jobs/log_formats.h"
#include "core/io/text/json_fault.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

bool isPlatform(std::string_view content) { return xmlRoot(content) == "platform"; }

bool isScenario(std::string_view content) { return firstTopLevelKey(content, {"clusterloom"}) == "clusterloom"; }

// "JOB name submitfile" and "PARENT a CHILD b" of HTCondor; "TASK id command..." of Pegasus-MPI-cluster.
bool isDagman(std::string_view content) {
    for (const std::string_view line : firstLines(content, 50)) {
        const auto row = words(line, 4);
        if (row[0].starts_with("#")) continue;
        return (row[0] == "JOB" && row.size() >= 3) || (row[0] == "PARENT" && row.size() >= 3) || (row[0] == "TASK" && row.size() >= 3);
    }
    return false;
}

// Hadoop's EventWriter begins with the name of its encoding and the schema.
bool isHadoopHistory(std::string_view content) {
    return content.starts_with("Avro-") && content.substr(0, 1 << 16).find("mapreduce.jobhistory") != std::string_view::npos;
}

// torch.profiler.ExecutionTraceObserver writes "schema" and "pid" before "nodes".
bool isExecutionTrace(std::string_view content) {
    return firstTopLevelKey(content, {"schema", "nodes"}) == "schema" && firstTopLevelKey(content, {"pid", "nodes"}) == "pid";
}

// Slurm's daemons begin each line with a time such as "[2022-06-01T01:02:35.148]".
bool isSlurmDaemonLog(std::string_view content) {
    if (!content.starts_with('[') || meansJson(content)) return false;
    const auto has = [head = content.substr(0, 1 << 16)](const char* word) { return head.find(word) != std::string_view::npos; };
    return has("slurm") || has("JobId=");
}

}  // namespace

std::span<const WorkloadImporter> recognisedOnly() {
    static constexpr WorkloadImporter all[]{
        {.name = "SimGrid platform XML", .recognises = isPlatform,
         .refusal = Text("describes a platform, not a workload: give it as the platform")},
        {.name = "clusterloom scenario", .recognises = isScenario,
         .refusal = Text("describes a whole run, not a workload: open it by itself, unpacked and no larger than 32 MB")},
        {.name = "HTCondor DAGMan or Pegasus-MPI-cluster .dag", .recognises = isDagman,
         .refusal = Text("names programs to run but no runtimes, so there is nothing to simulate")},
        {.name = "Hadoop job history", .recognises = isHadoopHistory,
         .refusal = Text("is not read; 'mapred job -history all FILE' prints the times of its tasks, for a table with the columns "
                       "'task', 'start' and 'end'")},
        {.name = "PyTorch execution trace (Chakra)", .recognises = isExecutionTrace,
         .refusal = Text("has no durations; give the trace that torch.profiler's export_chrome_trace() writes")},
        {.name = "slurmctld or slurmd log", .recognises = isSlurmDaemonLog,
         .refusal = Text("is not read; give the output of 'sacct -a -X -P -S YYYY-MM-DD -o "
                         "JobID,User,Partition,Submit,Eligible,Start,End,Elapsed,Timelimit,AllocTRES,State,NodeList'")},
    };
    return all;
}

}  // namespace loom

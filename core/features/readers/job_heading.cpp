#include "core/features/readers/job_heading.h"

#include <optional>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/readers/column_matcher.h"
#include "core/features/readers/task_heading.h"

namespace loom {
namespace {

bool isJobWord(std::string_view word) { return word == "job"; }

// A recorded time may carry the name of what recorded it: "easy start", "actual end".
bool mayNameRecorder(std::string_view word) {
    return !isListedWord(word, " planned expected estimated est earliest latest requested req max min mean avg ");
}

constexpr ColumnDef recordedJobTime(std::string_view synonyms) {
    return {.synonyms = synonyms, .unitSuffix = UnitSuffix::word, .isQualifier = &mayNameRecorder};
}
constexpr ColumnDef jobColumn(std::string_view synonyms) {
    return {.synonyms = synonyms, .unitSuffix = UnitSuffix::word, .isQualifier = &isJobWord};
}

// "CPU hours" and "gpu_seconds" are times, and so are not the number of cores or GPUs.
constexpr ColumnDef unitlessJobColumn(std::string_view synonyms) { return {.synonyms = synonyms, .isQualifier = &isJobWord}; }

// Indexed by field. Among the synonyms are the names of SWF's definition, of Batsim's out_jobs.csv and of the accounting of PBS,
// LSF and Grid Engine.
constexpr ColumnDef kJobHeadingColumns[JobHeading::kFields]{
    recordedJobTime(" submit submittime submissiontime submission submitted submittedat submittedtime submitdate submissiondate"
                    " timesubmit subtime arrival arrivaltime arrived arrive release releasetime releasedate queued queuedat"
                    " qtime created createdat ctime 提交时间 提交 到达时间 eingereicht einreichung ankunft ankunftszeit"
                    " soumission "),
    recordedJobTime(" start starttime startingtime started startedat startdate timestart begin begintime 开始时间 开始 beginn"
                    " startzeit début "),
    recordedJobTime(" end endtime finish finishtime finished finishedat ended endedat enddate timeend completiontime completion"
                    " completed completedat stop stoptime 结束时间 结束 完成时间 ende endzeit fin "),
    jobColumn(" deadline due duedate duetime dueat dueby 截止时间 截止 期限 frist termin échéance "),
    jobColumn(" relativedeadline deadlineaftersubmit duein duewithin within "),
    recordedJobTime(" wait waittime waitingtime waited queuewait queuetime 等待时间 排队时间 wartezeit "),
    jobColumn(" runtime run actualruntime executiontime exectime elapsed elapsedtime duration actualduration ruwallclock"
              " wallclock usedwalltime walltimeused resourcesusedwalltime servicetime processingtime bursttime length"
              " seconds minutes hours 运行时间 运行时长 执行时间 耗时 时长 laufzeit dauer durée duración "),
    jobColumn(" estimate requestedtime reqtime timereq timerequested timelimit estimatedruntime runtimeestimate"
              " userestimate estimatedtime estimatedduration estruntime estimated est requestedwalltime reqwalltime"
              " wallclockreq walltimereq walltimerequested walltimelimit resourcelistwalltime requestedruntime"
              " wallclocklimit runlimit limit maxtime 预计时间 预估时间 申请时间 时限 schätzung zeitlimit "),
    jobColumn(" walltime "),
    jobColumn(" memory mem ram reqmem memreq requestedmemory usedmemory maxrss 内存 speicher arbeitsspeicher mémoire"
              " memoria "),
    unitlessJobColumn(" procs processors nprocs nproc numprocs numprocessors numberofprocessors allocatedprocessors"
                      " numberofallocatedprocessors width cores ncores numcores numberofcores cpucores corecount cpus ncpus"
                      " numcpus alloccpus cpu vcpus slots requestednumberofresources requestednumberofprocessors"
                      " requestedprocessors reqprocs processorsreq coresreq cpusreq cpunum reqcpus res ntasks threads 核数 核心数"
                      " cpu核数 处理器数 kerne prozessoren cpukerne "),
    unitlessJobColumn(" nodes nnodes numnodes nodecount numberofnodes allocnodes nodesalloc reqnodes nodesreq nodenum nodect"
                      " 节点数 knoten nœuds nodos "),
    unitlessJobColumn(" gpus gpu ngpus numgpus numgpu gpunum gpusreq reqgpus gpucount gpu数 "),
    unitlessJobColumn(" priority prio 优先级 priorität priorité prioridad "),
    unitlessJobColumn(" jobid jobnumber jobno jobnr id job taskid no nr 作业号 作业编号 作业id 编号 作业 "),
    unitlessJobColumn(" jobname name task taskname 作业名 作业名称 名称 任务 "),
    unitlessJobColumn(" kind type jobtype category application app program executable profile 类别 类型 "),
    unitlessJobColumn(" user username userid uid owner 用户 用户名 benutzer nutzer utilisateur usuario "),
    unitlessJobColumn(" queue queuename qname queuenumber queueid partition class 队列 分区 warteschlange "),
    unitlessJobColumn(" state status finalstate jobstate 状态 ")};

}  // namespace

JobHeading::JobHeading(const std::vector<std::string>& titles) {
    std::vector<std::string> candidates = titles;
    // In the tables of Batsim and OAR (evalys/jobset.py) this column lists which processors a job got, not how many.
    const std::size_t listed = placeOfTitle(titles, {"allocated_processors"});
    if (listed != std::string::npos && placeOfTitle(titles, {"starting_time"}) != std::string::npos &&
        placeOfTitle(titles, {"requested_number_of_processors", "requested_number_of_resources"}) != std::string::npos)
        candidates[listed].clear();
    const MatchedColumns matched = matchColumns(candidates, kJobHeadingColumns);
    for (std::size_t field = 0; field < kFields; ++field) {
        columns[field].index = matched.columns[field].index;
        setUnit(static_cast<Field>(field), matched.columns[field].unit);
    }
    // "walltime" is the time asked for where the time taken is known otherwise.
    const bool timed = has(runtime) || hasStartAndFinish();
    if (const Field meant = timed ? estimate : runtime; !has(meant)) columns[meant] = columns[walltime];
    columns[walltime] = {};
    for (std::size_t index = 0; index < titles.size(); ++index)
        if (!titles[index].empty() && ranges::find(columns, index, &LogTable::Column::index) == columns.end())
            ignored.push_back(titles[index]);
}

bool JobHeading::setUnit(Field field, std::string_view unit) {
    return field <= memory &&
           columns[field].setUnit(unit, field == memory ? Dimension::memory : Dimension::time, field <= deadline);
}

bool isJobHeading(const std::vector<std::string>& titles) {
    const JobHeading jobs(titles);
    const bool timed = jobs.has(JobHeading::runtime) || jobs.hasStartAndFinish();
    if (!timed && !jobs.has(JobHeading::estimate)) return false;
    const std::string line = joinTexts(titles, "\t");
    const std::optional<TaskHeading> tasks = findTaskHeading(line);
    if (tasks && tasks->has(TaskHeading::parents)) return false;
    if (jobs.has(JobHeading::submit)) return true;
    if (!tasks) return timed && (jobs.has(JobHeading::start) || jobs.has(JobHeading::cores) || jobs.has(JobHeading::nodes));
    const auto namesJobs = [](const std::string& title) {
        return lowerCase(title).starts_with("job") || title.starts_with("作业");
    };
    const auto has = [&](JobHeading::Field field) { return jobs.has(field); };
    const bool wide = jobs.has(JobHeading::cores) && !tasks->has(TaskHeading::cores);
    return timed && ranges::any_of(titles, namesJobs) && !tasks->has(TaskHeading::output) &&
           (wide || ranges::any_of(std::array{JobHeading::start, JobHeading::estimate, JobHeading::deadline, JobHeading::nodes,
                                              JobHeading::user, JobHeading::queue},
                                   has));
}

bool namesComputing(const std::vector<std::string>& titles) {
    const JobHeading jobs(titles);
    for (const JobHeading::Field field : {JobHeading::cores, JobHeading::nodes, JobHeading::gpus, JobHeading::memory})
        if (jobs.has(field)) return true;
    const std::string line = joinTexts(titles, "\t");
    const std::optional<TaskHeading> tasks = findTaskHeading(line);
    return tasks && tasks->has(TaskHeading::parents);
}

}  // namespace loom

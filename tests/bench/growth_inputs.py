"""Input files of any size for growth.py.

They are written in pieces, because Linux counts the script's peak memory as that of the programs it starts.
"""
import json
import time
from collections.abc import Callable, Iterator
from string import Template

Writer = Callable[[int], Iterator[str]]


def rows(*parts: str, between: str = "\n") -> Writer:
    """A part with $i is repeated for $i from 1 to the size $n. Row $i depends on row $parent, and other parts give row 0."""
    def write(size: int) -> Iterator[str]:
        for part in map(Template, parts):
            count = size if "$i" in part.template else 1
            for i in range(1, count + 1):
                submit = 1_772_442_000 + 10 * i
                text = part.substitute(n=size, i=i, parent=i // 2, few=i % 2, group=i // 10, submit=submit, start=submit + 5,
                                       end=submit + 65, date=time.strftime("%Y-%m-%dT%H:%M", time.gmtime(submit)))
                yield text + (between if i < count else "\n")
    return write


def scenario(keys: Callable[[int], dict[str, object]]) -> Writer:
    return lambda size: iter([json.dumps({"clusterloom": 1, **keys(size)})])


def programs(*runs: str, nodes: str = "3", **keys: object) -> Writer:
    """The programs are called p0, p1 and so on; {n} is the size."""
    return scenario(lambda n: {"platform": f"star[nodes={nodes.format(n=n)},latency=5ms]", **keys,
                               "programs": [{"name": f"p{i}", "run": run.format(n=n)} for i, run in enumerate(runs)]})


def halves(run: str) -> Writer:
    return scenario(lambda n: {
        "platform": f"star[nodes={n},latency=5ms]", "programs": [{"name": "p", "run": run}], "until": "120 s",
        "failures": {"partitions": [{"at": "5 s", "duration": "60 s",
                                     "groups": [[f"n{i}" for i in range(h, n, 2)] for h in (0, 1)]}]}})


def tasks(keys: str) -> Writer:
    return rows('{"clusterloom": 1, "workload": {"tasks": [', '{"id": "t$i", "work": 1.${i}e9, ' + keys + "}", "]}}",
                between=",\n")


PINNED = tasks('"on": "n$few"')
LARGE = tasks('"memory": 3.${i}e9')  # a node of 4 GB holds one at a time
LABELS = rows("worker,item,label", "a$few,$i,cat\nb$group,$i,c$few\nc,$i,c$few")
HISTORY = rows("\n".join(f'{{"process": {process}, "type": "{step}", "f": "{call}", "value": [0, $i]}}'
                         for step in ("invoke", "ok") for process, call in enumerate(("write", "read"))))

# The formats that the program cannot write itself.
FORMATS = {
    "Pegasus DAX": rows('<adag version="2.1"><job id="t0" name="x" runtime="1"/>',
                        '<job id="t$i" name="x" runtime="1"><uses file="f$i" link="output" size="9"/>'
                        '<uses file="f$parent" link="input" size="9"/></job>',
                        '<child ref="t$i"><parent ref="t$parent"/></child>', "</adag>"),
    "Cloud Workflow Simulator .dag": rows("FILE f0 9", "FILE f$i 9", "TASK t0 x 1", "TASK t$i x 1", "OUTPUTS t$i f$i",
                                          "INPUTS t$i f$parent", "EDGE t$parent t$i"),
    "Mermaid flowchart": rows("flowchart LR", "t$parent -->|9 MB| t$i"),
    "Standard Task Graph": lambda n: rows("$n\n0 0 0", "$i 4 1 $parent", f"{n + 1} 0 1 $n")(n),
    "Alibaba batch_task": rows("M1,2,j_$i,1,Terminated,$submit,$start,100,0.3\nR2_1,1,j_$i,1,Terminated,$start,$end,100,0.3"),
    "Spark event log": rows(
        '{"Event":"SparkListenerLogStart","Spark Version":"3.1.1"}',
        '{"Event":"SparkListenerExecutorAdded","Timestamp":1,"Executor ID":"1","Executor Info":{"Host":"h","Total Cores":8}}',
        '{"Event":"SparkListenerJobStart","Job ID":$i,"Submission Time":$submit,"Stage IDs":[$i],'
        '"Stage Infos":[{"Stage ID":$i}]}\n'
        '{"Event":"SparkListenerTaskEnd","Stage ID":$i,"Task Info":{"Index":0,"Launch Time":$submit,"Finish Time":$start}}'),
    "Dask task stream": rows("[", '{"key":"inc-$i","worker":"w$group","thread":1,"status":"OK","nbytes":9,'
                             '"startstops":[{"action":"compute","start":$submit,"stop":$start}]}', "]", between=",\n"),
    "Chrome trace": rows('{"traceEvents":[', '{"ph":"X","pid":1,"tid":$group,"ts":$start,"dur":5,"name":"t$i"}', "]}",
                         between=",\n"),
    "Batsim workload": rows('{"nb_res":4,"jobs":[', '{"id":"$i","subtime":$i,"walltime":99,"res":1,"profile":"p$i"}',
                            '],"profiles":{',
                            '"p$i":{"type":"delay","delay":60}', "}}", between=",\n"),
    "Pegasus 5 workflow": rows("pegasus: '5.0'\nname: w\njobs:",
                               "- {type: job, name: x, id: t$i, profiles: {pegasus: {runtime: '6'}}, "
                               "uses: [{lfn: f$parent, type: input}, {lfn: f$i, type: output}]}"),
    "Kubernetes pods": rows("apiVersion: v1\nkind: List\nitems:",
                            '- kind: Pod\n  metadata: {name: p$i, creationTimestamp: "$date:00Z"}\n'
                            "  spec: {nodeName: h$group, containers: [{resources: {requests: {cpu: 1}}}]}\n"
                            '  status: {phase: Succeeded, startTime: "$date:05Z", '
                            'containerStatuses: [{state: {terminated: {finishedAt: "$date:55Z"}}}]}'),
    "Argo workflow": rows("apiVersion: argoproj.io/v1alpha1\nkind: Workflow\nspec:\n  entrypoint: all\n  templates:",
                          "  - {name: s$i, container: {image: alpine}}",
                          "  - name: all\n    dag:\n      tasks:\n      - {name: t0, template: s1}",
                          "      - {name: t$i, template: s$i, depends: t$parent}"),
    "Google 2011 task events": rows("\n".join(f"${{{at}}}000,,$i,0,7,{event},u$group,2,4,0.06,0.01,0.01,0"
                                              for at, event in (("submit", 0), ("start", 1), ("end", 4)))),
    "PBS or Torque accounting": rows("03/02/2026 10:00:10;E;$i.head;user=u$group queue=q qtime=$submit start=$start "
                                     "exec_host=h$group/0 end=$end"),
    "LSF lsb.acct": rows('"JOB_FINISH" "10.1" $end $i 1000 0 1 $submit 0 0 $start "u$group" "q" "" "" "" '
                         '"login" "" "" "" "" "f" 0 1 '
                         '"h$group" 64 60.0 "x" "x"' + " 0" * 19 + ' "" "default" 0 1 "" "" 0 2048 0'),
    "Grid Engine accounting": rows("q:h$group:lab:u$group:x:$i:sge:0:$submit:$start:$end" + ":0" * 20 +
                                   ":NONE:dept:smp:1:0:0:0:0:NONE:0.0:NONE:0:0:0"),
    "HTCondor history": rows('ClusterId = $i\nProcId = 0\nOwner = "u$group"\nQDate = $submit\nJobStatus = 4\n'
                             "JobCurrentStartDate = $start\nCompletionDate = $end\nRequestCpus = 1\n"),
    "GitHub Actions or GitLab CI jobs": rows('{"jobs": [', '{"id": $i, "name": "x", "created_at": "$date:00Z", '
                                             '"started_at": "$date:05Z", "completed_at": "$date:55Z"}', "]}", between=",\n"),
    "Airflow task instances": rows("task_id,dag_id,queued_dttm,start_date,end_date", "t$i,d,$date:00,$date:05,$date:55"),
    "Alibaba pod list": rows("name,cpu_milli,memory_mib,num_gpu,gpu_milli,gpu_spec,qos,pod_phase,creation_time,deletion_time,"
                             "scheduled_time", "p$i,8000,1024,1,1000,,LS,Running,$submit,$end,$start"),
    "Slurm sacct": rows("JobID|JobName|User|Partition|Submit|Start|End|AllocCPUS|NNodes|State|NodeList",
                        "$i|x$i|u$group|q|$date:00|$date:05|$date:55|8|1|COMPLETED|h$group"),
    "Nextflow trace": rows("task_id\thash\tname\tstatus\texit\tsubmit\tduration\trealtime",
                           "$i\t11/$i\tP$few (s$parent)\tCOMPLETED\t0\t${submit}000\t9s\t8s"),
    "Ninja log": rows("# ninja log v5", "$i\t${i}9\t0\tt$i.o\t$i"),
    "GNU parallel job log": rows("Seq\tHost\tStarttime\tJobRuntime\tSend\tReceive\tExitval\tSignal\tCommand",
                                 "$i\t:\t$start\t60\t0\t0\t0\t0\tgzip f$i"),
    "JUnit XML": rows('<testsuite name="pytest">', '<testcase classname="t.f$group" name="t$i" time="1.$i"/>', "</testsuite>"),
    "test durations of pytest-split": rows("{", '"f$group.py::t$i": 1.$i', "}", between=",\n"),
    "dbt run results": rows('{"metadata": {"dbt_schema_version": "https://schemas.getdbt.com/dbt/run-results/v6.json"},',
                            '"results": [',
                            '{"unique_id": "model.p.m$i", "execution_time": 50, "thread_id": "T$few", '
                            '"timing": [{"started_at": "$date:05Z", "completed_at": "$date:55Z"}]}', "]}", between=",\n"),
    "table of jobs": rows("Job ID,User,Submitted,Started,Runtime (min),CPU cores", "$i,u$group,$date:00,$date:05,2,4"),
    "table of tasks": rows("Task,Duration,Depends on\nt0,0:30:00,", "t$i,0:30:00,t$parent"),
    "matrix of run times": rows("task,P1,P2,P3", "t$i,14,16,9"),
}

# Above, a build has nearly as many workers as steps, and each task of Spark is a job. That tries the importers. These are the
# shapes of real files, for growth.py --waits.
USUAL_SHAPES: dict[str, Writer] = FORMATS | {
    "Ninja log": rows("# ninja log v5", "$submit\t$end\t0\tt$i.o\t$i"),
    "Spark event log": rows(
        '{"Event":"SparkListenerLogStart","Spark Version":"3.1.1"}',
        '{"Event":"SparkListenerExecutorAdded","Timestamp":1,"Executor ID":"1","Executor Info":{"Host":"h","Total Cores":8}}',
        '{"Event":"SparkListenerJobStart","Job ID":0,"Submission Time":$submit,"Stage IDs":[0],"Stage Infos":[{"Stage ID":0}]}',
        '{"Event":"SparkListenerTaskEnd","Stage ID":0,"Task Info":{"Index":$i,"Launch Time":$submit,"Finish Time":$end}}'),
}

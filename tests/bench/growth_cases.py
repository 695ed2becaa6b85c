"""What growth.py runs, and how fast the cost of each case may grow."""
from typing import NamedTuple

from growth_inputs import FORMATS, HISTORY, LABELS, LARGE, PINNED, Writer, halves, programs, scenario


class Need(NamedTuple):
    """The powers of the size that the algorithm itself needs."""
    reason: str = ""
    time: float = 1
    memory: float = 1


class Case(NamedTuple):
    grows: str
    size: int
    command: str  # {n} is the size; commands before an && only prepare
    file: Writer | None = None  # writes the file `input`
    need: Need = Need()


NOT_MEASURED = {
    ("protocol", "external"): "its cost is that of the user's processes",
    ("study", "run"): "the cases of schedulers, systems and protocols use it",
    ("study", "real"): "it runs in real time",
    ("study", "test"): "it runs in real time",
    ("study", "answers"): "it includes a real run",
    ("study", "answer"): "it waits for a person",
}

STAR = "--platform star[nodes=8,cores=2]"
NODES = "--platform star[nodes={n}]"
DEEP = "layered[tasks={n},width=32,deps=2]"
WIDE = "layered[tasks={n},width={quarter},deps=2]"
ALL_PAIRS = Need("as each one sends to all others, and every message is recorded", 2, 2)
ALL_READY = Need("as WBA draws from all ready tasks in each step", 2)
ALL_RESERVED = Need("as every waiting job is reserved again when one ends off its estimate", 2)
ALL_PARENTS = Need("as the lookahead of each task reads all parents of its child", 2)
ALL_NODES = Need("as the lookahead tries each child on all nodes, for each node of its parent", 2)
ALL_SHAPES = Need("as Ray has a queue for each distinct request, and each draws a node whenever the raylets learn more", 2)
ALL_ON_NODE = Need("as HBMCT schedules a node's share of a layer again whenever a task joins it", 2)
ALL_TIMES = Need("as IC-PCP updates the times of all tasks after each path", 2)
ALL_COPIED = Need("as MOHEFT copies a plan whenever it keeps two of its extensions", 2)
DEEP_NEEDS = {"ic-pcp": ALL_TIMES, "moheft": ALL_COPIED}
WIDE_NEEDS = {**DEEP_NEEDS, "wba": ALL_READY, "portfolio": ALL_READY, "hbmct": ALL_ON_NODE,
              "conservative-count": ALL_RESERVED, "conservative-machines": ALL_RESERVED}
JOIN_NEEDS = {**WIDE_NEEDS, "lookahead-heft": ALL_PARENTS}


def scheduler_cases(name: str, family: str) -> list[Case]:
    searches = family in ("searches", "exact") or name == "pso"
    size = 100 if family == "choosers among others" else 300 if searches else 2500
    scheduler = f"--network unshared --scheduler {name}" + ("[budget=200]" if searches else "")
    options = f"{STAR} {scheduler}"
    shapes = [("tasks in more layers", DEEP, DEEP_NEEDS), ("tasks in wider layers", WIDE, WIDE_NEEDS),
              ("parents of one task", "fork-join[width={n}]", JOIN_NEEDS)]
    quadratic_size = size if name == "hbmct" else 150
    cases = [Case(grows, quadratic_size if name in needs else size, f"run {workload} {options}",
                  need=needs.get(name, Need())) for grows, workload, needs in shapes]
    cases.append(Case("nodes", 50, f"run layered[tasks={size // 4}] {NODES} {scheduler}",
                      need=ALL_NODES if name == "lookahead-heft" else Need()))
    if family in ("online policies", "named systems", "batch queues") and name not in WIDE_NEEDS:
        cases.append(Case("pinned tasks", 2000, f"run input {options}", PINNED))
        cases.append(Case("tasks that wait for memory", 100 if name == "ray" else 1000,
                          f"run input --platform star[cores=4,memory=4GB] {scheduler}", LARGE,
                          ALL_SHAPES if name == "ray" else Need()))
    if family == "batch queues":
        cases.append(Case("jobs", 1000, f"run jobs[tasks={{n}},load=0.7,capacity=16,estimates=too-long] {options}"))
    if family == "offloading policies":
        cases.append(Case("requests of a device", 100, f"run requests[count={{n}}] --platform edge-fog-cloud --scheduler {name}"))
        cases.append(Case("devices", 200, f"run requests[devices={{n}},count=10,input=100kB] --scheduler {name}"))
    return cases


DATAFLOW = [Case("maps", 500, f"sort[bytes={{n}}GB,maps={{n}},reduces=4] {STAR}"),
            Case("nodes and maps", 100, f"grep[bytes={{n}}GB,maps={{n}}] {NODES}"),
            Case("iterations", 30, f"iterate[iterations={{n}}] {STAR}")]
TASKS = [Case("tasks in more layers", 1000, f"{DEEP} {STAR}"), Case("tasks in wider layers", 1000, f"{WIDE} {STAR}"),
         Case("pinned tasks", 2000, f"input {STAR}", PINNED),
         Case("nodes and tasks", 100, f"layered[tasks={{n}},deps=0] {NODES}")]
TRAINING = [Case("workers", 200, f"training[steps=10] {NODES}"), Case("steps", 100, f"training[steps={{n}}] {STAR}")]
ASYNC = "--set system.consistency=async"
SYSTEMS = {
    "mapreduce": DATAFLOW,
    "spark": DATAFLOW,
    "dask": TASKS,
    "ray": [*TASKS, Case("calls of actors", 2000, f"actor-calls[count={{n}},actors=4] {STAR}")],
    "pregel": [Case("vertices", 10000, f"pagerank[vertices={{n}}] {STAR}"),
               Case("supersteps", 50, f"pagerank[iterations={{n}}] {STAR}"),
               Case("workers", 10, f"pagerank[vertices=10000,iterations=5] {NODES}", need=ALL_PAIRS)],
    "mpi": [Case("ranks of a stencil", 64, "stencil[ranks={n}]"), Case("ranks of an all-reduce", 200, "collective[ranks={n}]"),
            Case("steps", 50, "stencil[ranks=16,steps={n},imbalance=0.1]")],
    "megatron": [Case("servers", 16, "transformer[model=llama3-8b,steps=10,batch=2560] --platform gpu-cluster[servers={n}]"),
                 Case("steps", 10000, "transformer[model=llama3-8b,steps={n},batch=64] --platform gpu-cluster")],
    "ddp": TRAINING,
    "parameter-server": [
        *TRAINING, Case("asynchronous workers", 100, f"training[steps=3] {NODES} {ASYNC}"),
        Case("few asynchronous workers", 6, f"training[steps=5] {NODES} {ASYNC}",
             need=Need("as up to 64 workers each have a recorded flow to every shard; more share 4,096 flows", 2, 2))],
    "federated": TRAINING,
    "crowd": [Case("items", 1000, "labelling[items={n}] --platform crowd"),
              Case("people and items", 500, "labelling[items={n}] --platform crowd[people={n}]")],
    "streaming": [Case("hours", 5, f"stream[duration={{n}}h,swing=0.5] {STAR}"),
                  Case("parallelism", 50, "stream[parallelism={n}] --platform star[nodes={n},cores=4]")],
    "quantum": [Case("iterations", 1000, "variational[iterations={n}]")],
    "serving": [Case("requests", 2000, "llm[model=llama3-8b,rate=20,count={n}]"),
                Case("waiting requests", 2000, "llm[model=llama3-8b,rate=10000,count={n}]")],
    "service": [Case("seconds", 20, "service[rate=400,pool=64,query=100ms,duration={n}]"),
                Case("requests a second", 400, "service[rate={n},duration=10]")],
}


def members(run: str, size: int, need: Need = Need()) -> Case:
    return Case("members", size, f"run {run} --platform star[nodes={{n}},latency=5ms]", need=need)


def operations(run: str, workload: str, need: Need = Need()) -> Case:
    return Case("operations", 50 if need.reason else 300, "run input",
                programs(run, f"clients[to=p0,workload={workload},count={{n}},rate=10]"), need)


def counted(grows: str, size: int, run: str, need: Need = Need()) -> Case:
    return Case(grows, size, "run input", programs(run, until="1 d"), need)


PROTOCOLS = {
    "gossip": [members("gossip", 500)],
    **{name: [members(name, 10, ALL_PAIRS), Case("seconds", 200, f"run {name} --set until={{n}}")]
       for name in ("heartbeat", "phi")},
    "swim": [members("swim", 200), Case("members split in halves", 25, "run input", halves("swim"),
                                        Need("as each member suspects each one of the other half", 2, 2))],
    "raft": [members("raft", 6)],
    "raft-client": [Case("commands", 300, "run input", programs("raft", "raft-client[to=p0,count={n}]"))],
    "load": [members("load", 500)],
    "clients": [Case("clients and operations", 50, "run input", programs("echo", "clients[count={n}]", nodes="{n}"),
                     Need("as Maelstrom's init message names every node", 2, 2))],
    **{name: [operations(name, "lin-kv,check=false")] for name in ("lin-kv", "seq-kv", "lww-kv", "lin-tso")},
    "blockchain": [counted("blocks", 100, "blockchain[stop={n}]")],
    **{name: [counted("messages", 300, name + "[count={n}]")] for name in ("lamport-clocks", "vector-clocks", "snapshot")},
    "causal-broadcast": [counted("messages", 20, "causal-broadcast[count={n}]",
                                 Need("as each delivery shows all earlier ones", 2, 2))],
    "consistent-hashing": [counted("keys", 300, "consistent-hashing[count={n}]")],
    "double-spend": [Case("attacks", 100, "run double-spend[count={n}]")],
    "leader-election": [members("leader-election", 30)],
    "paxos": [members("paxos", 5, ALL_PAIRS)],
    "crdt-set": [operations("crdt-set", "g-set", Need("as each message carries the whole set", 2, 2))],
    "reliable-broadcast": [operations("reliable-broadcast", "broadcast", Need("as each read returns all messages", 2, 2))],
    "two-phase-commit": [operations("two-phase-commit", "atomic-commit,reads=0",
                                    Need("as the program saves its whole log each time", 2))],
    **{name: [operations(name, workload)] for name, workload in {
        "crdt-counter": "pn-counter", "echo": "echo", "mutex": "mutex", "primary-backup": "lin-kv", "quorum": "lin-kv,cas=0",
        "rpc": "g-counter,reads=0"}.items()},
}

IMPORTERS = {
    **{name: [Case("rows", 2000, "info input --assume runtime=1s", file)] for name, file in FORMATS.items()},
    **{name: [Case("tasks", 3000, f"generate {WIDE} tasks.txt && convert tasks.txt input --to {to} && info input")]
       for name, to in {"wfformat": "wfformat", "DOT": "dot", "GraphML": "graphml", "task list": "tasklist"}.items()},
    "Standard Workload Format": [Case("jobs", 5000, "generate jobs[tasks={n}] jobs.swf && info jobs.swf")],
}

TINY = "layered[tasks=10,width=4]"
STUDIES = {
    "analyze": [Case("tasks", 5000, f"analyze {DEEP}"), Case("recorded commands", 5000, "analyze input", FORMATS["Ninja log"])],
    "formulas": [Case("tasks", 2000, f"formulas {DEEP}")],
    "replay": [Case("tasks", 1000, f"run {DEEP} --save saved.loom && replay saved.loom --check")],
    "search": [Case("trials", 15, "search paxos --trials {n}")],
    "history": [Case("operations", 1000, "history input", HISTORY)],
    "compare": [Case("seeds", 50, f"compare {TINY} --repeat {{n}}")],
    "sweep": [Case("points", 300, f"sweep {TINY} --vary seed=1..{{n}}")],
    "merge": [Case("points", 200, f"sweep {TINY} --vary seed=1..{{n}} --shard 1/1 --results shard{{n}} && merge shard{{n}}")],
    "tournament": [Case("seeds", 50, f"tournament {TINY} --repeat {{n}}")],
    "plan": [Case("tasks", 50, "plan fork-join[width={n}] --deadline {quarter}s --vary nodes=1..16")],
    "schedule": [Case("tasks", 2000, f"schedule {DEEP} --scheduler heft")],
    "explain": [Case("tasks", 2000, f"explain {DEEP} --task t{{quarter}}")],
    "diverge": [Case("tasks", 1000, f"diverge {DEEP} heft cpop")],
    "ties": [Case("tasks", 500, f"ties {DEEP} --orders 5")],
    "adversary": [Case("evaluations", 500, "adversary heft cpop --evaluations {n}")],
    "failures": [Case("nodes", 200, "failures input --until 1y", scenario(lambda n: {
        "platform": f"star[nodes={n}]", "workload": "chain",
        "failures": {"random": [{"nodes": "*", "mttf": "30 d", "mttr": "1 d"}]}}))],
    "durability": [Case("nodes and blocks", 100, "durability --nodes {n} --blocks {n}00 --layout 3 --trials 100")],
    "alerts": [Case("tasks", 2000, "alerts arrivals[tasks={n}] --scheduler fifo --goal 99%")],
    "labels": [Case("items", 1000, "labels input", LABELS)],
    "frontier": [Case("items", 100, "frontier labelling[items={n}] --repeat 1")],
}


def cases_of(kind: str, name: str, family: str) -> list[Case]:
    if kind == "scheduler":
        return scheduler_cases(name, family)
    if kind == "system":
        return [case._replace(command=f"run --system {name} {case.command}") for case in SYSTEMS.get(name, [])]
    if kind == "store":
        return [Case("files", 500, f"run input {STAR} --scheduler fifo",
                     scenario(lambda n: {"workload": f"map-reduce[maps={n},reduces=1]", "storage": {"use": name}}))]
    return {"protocol": PROTOCOLS, "importer": IMPORTERS, "study": STUDIES}[kind].get(name, [])

"""The random inputs of audit.py, each with what is known of it without the product. A new kind of plan adds a row to KINDS,
unless it has laws of its own, as services do."""
import heapq
import itertools
import json
import math
import shlex
import subprocess
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from pathlib import Path
from random import Random
from typing import Any, Callable, Optional, Sequence

Args, Json, Parents = list[str], dict[str, Any], Sequence[list[int]]
OFFERS = {"date": "2026-03", "currency": "EUR", "nodes": [{"name": "big", "cores": 64, "memory": "256 GiB", "perHour": 2}]}


@dataclass
class Work:
    """An input, and what is known of it without the product. Sizes are in nodes and times in seconds."""

    given: Args
    twin: Args  # the same in other units or with its rows shuffled
    more: Args  # the same with more demand; empty if there is none
    today: int
    metric: str  # of the goal; empty for pods
    limit: float  # of the goal; 0 leaves it to the product
    twists: str  # the complications that suit it
    load: float = 0  # nodes that it keeps busy for ever
    room: float = math.inf  # a size at which nothing waits
    best: float = math.inf  # the metric at that size
    floor: Callable[[float], float] = lambda nodes: 0  # no schedule has a lower metric
    exact: Optional[Callable[[int], float]] = None  # the metric by a replay or a formula
    record: Optional[float] = None  # the metric as it was recorded on today's size
    alive: Callable[[int], int] = lambda nodes: nodes
    bits: float = 0  # of its input, which take `transfer` if they come from storage
    transfer: float = 0
    price: float = 0

    def least(self, nodes: int) -> float:
        return 0.97 * self.floor(max(self.alive(nodes), 0.1))  # 3 % for what crashing nodes did before


@dataclass
class Product:
    binary: str
    folder: Path
    warnings: str = ""
    refused: Optional[bool] = None  # the first command, which is the question itself

    def save(self, name: str, content: Any) -> str:
        (self.folder / name).write_text(content if isinstance(content, str) else json.dumps(content))
        return name

    def ask(self, args: Args) -> Json:
        """The answer, which is empty after a refusal."""
        done = subprocess.run([self.binary, *args, "--json"], cwd=self.folder, capture_output=True, text=True, timeout=300)
        if done.returncode not in (0, 1, 2):
            raise subprocess.CalledProcessError(done.returncode, args)
        self.warnings = done.stderr
        if self.refused is None:
            self.refused = done.returncode == 2
        return json.loads(done.stdout) if done.returncode < 2 and done.stdout else {}


def schedule(times: list[float], slots: int, parents: Parents = (), ready: Sequence[float] = ()) -> list[float]:
    """The starts of tasks that take the first free slot in the order in which they become ready. `ready` ascends."""
    free, starts = [0.0] * slots, {}
    queue = [(ready[task] if ready else 0.0, task) for task in range(len(times)) if not (parents and parents[task])]
    while queue:
        due, task = heapq.heappop(queue)
        starts[task] = max(due, free[0])
        heapq.heapreplace(free, starts[task] + times[task])
        for child in (child for child, own in enumerate(parents) if task in own and all(each in starts for each in own)):
            heapq.heappush(queue, (max(starts[each] + times[each] for each in parents[child]), child))
    return [starts[task] for task in range(len(times))]


def end(times: list[float], slots: int, parents: Parents = ()) -> float:
    return max(start + time for start, time in zip(schedule(times, slots, parents), times))


def peak(starts: list[float], times: list[float]) -> int:
    steps = sorted([(start, 1) for start in starts] + [(start + time, -1) for start, time in zip(starts, times)])
    return max(itertools.accumulate(step for _, step in steps))


def erlang_p99(load: float, servers: int) -> float:
    """The 99th percentile of the response time of M/M/c, in mean run times. The load is not a whole number."""
    blocked, drain = 1.0, servers - load
    for count in range(1, servers + 1):
        blocked = load * blocked / (count + load * blocked)
    waits = blocked / (1 - load / servers * (1 - blocked))
    return (
        math.inf
        if drain < 0
        else next(
            t
            for t in (4.6 * 1.01**step for step in itertools.count())
            if 0.01 >= ((1 - waits) * math.exp(-t) + waits * (drain * math.exp(-t) - math.exp(-drain * t)) / (drain - 1))
        )
    )


def tasks(rng: Random, product: Product, kind: str) -> Work:
    """A bag of tasks, a task graph, a recorded run or a report of tests, with a deadline."""
    count, slots, cores = rng.randint(20, 150), rng.randint(2, 10), rng.choice([1, 2, 4, 8]) if kind in ("bag", "graph") else 1
    spread, width, named = rng.choice([0.1, 0.5, 1]), rng.randint(6, count // 2), rng.random() < 0.7
    times = [float(math.ceil(rng.lognormvariate(5, spread))) for _ in range(count)]
    parents = [
        rng.sample(range((i // width - 1) * width, i // width * width), 2) if i >= width and kind in ("graph", "recorded") else []
        for i in range(count)
    ]
    starts = schedule(times, slots, parents)

    def write(name: str, factor: float, rows: Sequence[int], unit: str = "Gflop") -> Args:
        if kind == "shards":
            suite = (
                '<testsuite name="s{0}" time="{1}"><testcase classname="s{0}" name="t" file="s{0}.py" time="{1}"/></testsuite>\n'
            )
            return [
                product.save(
                    name + ".xml", f"<testsuites>{''.join(suite.format(i, times[i] * factor) for i in rows)}</testsuites>"
                )
            ]
        if kind == "recorded":
            lines = [
                f"t{i},{starts[i] * factor},{(starts[i] + times[i]) * factor},{';'.join(f't{p}' for p in parents[i])}\n"
                for i in rows
            ]
            return [product.save(name + ".csv", "task,start,end,depends on\n" + "".join(lines))]
        graph = {
            "tasks": [
                {"id": f"t{i}", "work": f"{t * factor * (1 if unit == 'Gflop' else 1000)}{unit}"} for i, t in enumerate(times)
            ],
            "edges": [{"from": f"t{p}", "to": f"t{i}", "bytes": 0} for i in range(count) for p in parents[i]],
        }
        return [
            product.save(
                name + ".json",
                {
                    "clusterloom": 1,
                    "platform": f"star[nodes={slots},cores={cores},latency=0]",
                    "workload": graph,
                    **({"scheduler": "fifo"} if named else {}),
                },
            )
        ]

    chain, listed = end(times, count, parents), sorted(times, reverse=True) if kind == "shards" else times
    return Work(
        write("in", 1, range(count)),
        write("twin", 1, rng.sample(range(count), count), "Mflop"),
        write("more", 1.5, range(count)),
        {"shards": 1, "recorded": peak(starts, times)}.get(kind, slots),
        "makespan",
        round(max(chain * rng.uniform(0.95, 1.5), sum(times) / cores / slots * rng.uniform(0.2, 1.6))),
        "price setup faster random" + ("" if kind == "shards" else " crash half outage"),
        best=chain,
        room=math.ceil(peak(schedule(times, count, parents), times) / cores),
        floor=lambda n: max(chain, sum(times) / cores / n),
        exact=(lambda nodes: end(listed, nodes * cores)) if kind == "shards" or (kind == "bag" and named) else None,
        record=end(times, slots, parents) if kind == "recorded" else None,
    )


def arrivals(rng: Random, product: Product, kind: str) -> Work:
    load, time, cores = round(3 * 60 ** rng.random()) + 0.5, rng.choice([0.05, 0.2, 1, 30, 600]), rng.choice([2, 4, 8, 16])
    today, span = (
        math.ceil(load / cores * rng.uniform(0.8, 2)),
        f",span={150 * time:g}s" if load < 20 and rng.random() < 0.6 else "",
    )
    rates = f"per-hour={3600 * load / time:.9g}", f"gap={1000 * time / load:.9g}ms", f"per-hour={5400 * load / time:.9g}"
    given, twin, more = (
        [f"jobs[{rate},time={time:g}s,width=1,times=exponential{span}]", "--platform", f"star[nodes={today},cores={cores}]"]
        for rate in rates
    )
    return Work(
        given,
        twin,
        more,
        today,
        "p99(response)",
        round(time * rng.uniform(6, 15), 2),
        "price crash half autoscaler",
        load=load / cores,
        best=4.7 * time,
        exact=lambda nodes: time * erlang_p99(load, nodes * cores),
    )


def log(rng: Random, product: Product, kind: str) -> Work:
    """Jobs of one node each, served as they come. In a third of the logs, some were held for a reason that the log lacks."""
    count, today, busy, held = rng.randint(200, 400), rng.randint(4, 16), rng.uniform(0.8, 0.98), rng.choice([0, 0, 0.2])
    times = [float(60 + int(rng.expovariate(1 / 7200))) for _ in range(count)]
    due = [float(t) for t in itertools.accumulate(1 + int(rng.expovariate(busy * today / 7260)) for _ in times)]
    ready, due = map(list, zip(*sorted((t + (int(rng.expovariate(1 / 20000)) if rng.random() < held else 0), t) for t in due)))
    free, rows = [0.0] * today, []
    for submit, start, time in zip(due, schedule(times, today, ready=ready), times):
        free[node := free.index(min(free))] = start + time
        stamps = "|".join((datetime(2026, 4, 6) + timedelta(seconds=t)).isoformat() for t in (submit, start, start + time))
        rows.append(f"{submit:.0f}|main|{stamps}|32|COMPLETED|c{node:02}\n")
    given, twin = (
        [product.save(name, "JobID|Partition|Submit|Start|End|NCPUS|State|NodeList\n" + "".join(each))]
        for name, each in (("in.sacct", rows), ("twin.sacct", rng.sample(rows, count)))
    )

    def p95(nodes: int) -> float:
        return sorted(start - t for start, t in zip(schedule(times, nodes, ready=ready), due))[math.ceil(0.95 * count) - 1]

    limit = 0 if rng.random() < 0.3 else 60 + round(p95(today) * rng.uniform(0.1, 1.2))
    return Work(
        given,
        twin,
        given + ["--assume", "demand=1.5"],
        today,
        "p95(wait)",
        limit,
        "price offers crash growth faster",
        load=0.9 * sum(times) / max(due),  # less a tenth, as the log is short
        room=max(today, peak(due, times), peak(ready, times)),
        best=math.inf if held else 0,
        exact=None if held else p95,
        record=p95(today),
    )


def pods(rng: Random, product: Product, kind: str) -> Work:
    cpus, count = rng.choice([4, 8, 16]), rng.randint(30, 100)
    asks = sorted(
        ((rng.choice([100, 250, 500, 1000, 2000]), rng.choice([256, 1024, 2048, 4096])) for _ in range(count)), reverse=True
    )
    made, free, homes = (
        [f"2026-04-{rng.randint(1, 28):02}T{rng.randint(0, 23):02}:00:00Z" for _ in asks],
        [(cpus * 1000, cpus * 4096)] * count,
        [],
    )
    for cpu, memory in asks:  # first fit decreasing
        homes.append(next(node for node, left in enumerate(free) if left[0] >= cpu and left[1] >= memory))
        free[homes[-1]] = (free[homes[-1]][0] - cpu, free[homes[-1]][1] - memory)
    status = {
        "conditions": [{"type": "Ready", "status": "True"}],
        "allocatable": {"cpu": str(cpus), "memory": f"{4 * cpus}Gi", "pods": "110"},
    }
    nodes = [{"kind": "Node", "metadata": {"name": f"w{i}"}, "status": status} for i in range(max(homes) + rng.randint(1, 4))]

    def write(name: str, rows: Sequence[int], wants: list[Json]) -> Args:
        items = [
            {
                "kind": "Pod",
                "metadata": {"name": f"p{i}", "creationTimestamp": made[i]},
                "status": {"phase": "Running", "startTime": made[i]},
                "spec": {"nodeName": f"w{homes[i]}", "containers": [{"name": "a", "resources": {"requests": wants[i]}}]},
            }
            for i in rows
        ]
        return [
            product.save(name, {"apiVersion": "v1", "kind": "List", "items": items}),
            "--platform",
            product.save("nodes.json", {"apiVersion": "v1", "kind": "List", "items": nodes}),
        ]

    return Work(
        write("in.json", range(count), [{"cpu": f"{c}m", "memory": f"{m}Mi"} for c, m in asks]),
        write(
            "twin.json", rng.sample(range(count), count), [{"cpu": f"{c / 1000:g}", "memory": f"{m * 1024}Ki"} for c, m in asks]
        ),
        [],
        len(nodes),
        "",
        0,
        "price offers crash growth",
        room=max(homes) + 1,
        best=0,
        load=max(sum(c for c, _ in asks) / 1000, sum(m for _, m in asks) / 4096) / cpus,
    )


def pictures(rng: Random, product: Product, kind: str) -> Work:
    """A scenario as `real --keep-as` writes it, for more pictures than were measured."""
    count, cores, work = (
        rng.choice([10**5, 5 * 10**5, 10**6, 5 * 10**6]),
        rng.choice([2, 4, 8]),
        rng.choice([14, 40, 120]),
    )
    job = product.save(
        "in.json",
        {
            "clusterloom": 1,
            "scheduler": "fifo",
            "platform": f"star[nodes=1,cores={cores}]",
            "workload": "image-recognition[images=200,max-partitions=2000,tensor=0,result=0,reduce-work=0,"
            f"work={work} Mflop,load-work=5 Mflop]",
            "measured": {"model": "net.onnx", "computer": "a desktop", "images": 200, "work": f"{work} Mflop"},
        },
    )
    given, twin, more = ([job, "--set", f"workload.images={each}"] for each in (count, f"{count // 1000}k", count * 3 // 2))
    alone = count * (work + 5) / 1000 / cores
    return Work(
        given,
        twin,
        more,
        1,
        "makespan",
        round(alone / (2 * 20 ** rng.random())),
        "price setup storage",
        room=2000 / cores,
        best=alone * cores / 2000,
        floor=lambda nodes: alone / nodes,
        bits=count * 110000 * 8,
    )


def twisted(work: Work, twist: str, product: Product) -> Work:
    """The work with a complication, and without the knowledge that no longer holds."""
    vague, floor, limit = replace(work, room=math.inf, best=math.inf, exact=None, record=None), work.floor, work.limit
    options, new = {
        "plain": ("", work),
        "price": ("--price '0.5 EUR'", replace(work, price=0.5)),
        "offers": ("--prices " + product.save("offers.json", OFFERS), replace(vague, load=0, room=work.room + work.today)),
        "crash": ("--fail '2 nodes crash at 1 s'", replace(vague, alive=lambda nodes: nodes - 2, room=work.room + 2)),
        "half": ("--fail 'half of the nodes crash at 1 s'", replace(vague, alive=lambda nodes: (nodes + 1) // 2)),
        "outage": (
            f"--fail 'all nodes crash at 1 s and are back at {limit // 4} s'",
            replace(vague, floor=lambda n: floor(n) + limit // 4),
        ),
        "random": (f"--fail 'a node fails every {20 * limit} s, back after {limit // 20} s'", vague),
        "setup": ("--setup 40s", replace(vague, floor=lambda nodes: floor(nodes) + 40)),
        "faster": ("--speedup *=2", replace(vague, floor=lambda nodes: floor(nodes) / 2, load=work.load / 2)),
        "storage": ("--set platform.storage=true --set platform.bandwidth=1Gbps", replace(vague, transfer=work.bits / 1e9)),
        "autoscaler": (f"--set autoscaler=hpa[target=70,min={work.today},startup={limit:g}s]", vague),
        "growth": ("--assume growth=3% --assume months=12", replace(vague, load=work.load * 1.03**12)),
    }[twist]
    extra = shlex.split(options)
    return replace(
        new,
        given=work.given + extra,
        twin=work.twin + extra,
        more=work.given if twist == "faster" else work.more and work.more + extra,
    )


def sampled_inputs(rng: Random, product: Product, kind: str) -> Work:
    """A scenario as `real --command --keep-as` writes it, for more inputs than the folder had."""
    count, cores, time = rng.choice([10**4, 10**5, 10**6]), rng.choice([2, 4, 8]), rng.choice([0.2, 1.5, 12])
    job = product.save(
        "in.json",
        {
            "clusterloom": 1,
            "scheduler": "fifo",
            "platform": f"star[nodes=1,cores={cores}]",
            "workload": f"items[items=200,time={time} s,spread=0.8,longest=4,max-partitions=2000]",
            "real": {"workers": cores},
            "measured": {"computer": "a desktop", "items": 30, "work": f"{time} s", "error": 0.09},
        },
    )
    given, twin, more = ([job, "--set", f"workload.items={each}"] for each in (count, f"{count // 1000}k", count * 3 // 2))
    alone = count * time / cores
    limit = round(alone / (2 * 20 ** rng.random()))
    return Work(given, twin, more, 1, "makespan", limit, "price setup", room=2000 / cores, best=alone * cores / 2000,
                floor=lambda nodes: alone / nodes)


KINDS = {
    "bag": tasks,
    "graph": tasks,
    "arrivals": arrivals,
    "log": log,
    "recorded": tasks,
    "shards": tasks,
    "pods": pods,
    "pictures": pictures,
}

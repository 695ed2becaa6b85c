#!/usr/bin/env python3
"""combinations.py PROGRAM [--python] [--write]: tries every kind of work with every feature, and checks or writes the page.

A cell must show the feature's effect, or be refused with a message, which the page quotes. The window is tried if it lies beside
PROGRAM, and the module on PYTHONPATH with --python. Neither may refuse anything, so the page is the same without them.
"""
import contextlib
import difflib
import json
import math
import os
import re
import shlex
import subprocess
import sys
import tempfile
import warnings
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from reference import REFERENCE, Row, code, escaped, page, table

sys.path.append(str(Path(__file__).resolve().parents[1] / "support"))
from sweeps import IS_QUICK, quick_sample  # noqa: E402

PROGRAM = Path(sys.argv[1]).absolute()
WINDOW = PROGRAM.with_name("clusterloom-gui")
Json = dict[str, Any]


@dataclass
class Kind:
    name: str
    scenario: Json
    rivals: str = "--schedulers=fifo,random"
    axis: str = "cluster.nodes=4,8"
    victim: str = "n1"  # the node that crashes
    managed: str = "*"  # the nodes of the autoscaler
    question: str = "--no-assumptions --runs=2 --vary=cluster.nodes=4,8"  # options of `plan`


def tasks(workload: str, **keys: Any) -> Json:
    return {"workload": workload, "scheduler": "fifo", **keys}


def system(spec: str, workload: str, rival: str, platform: str = "", **options: Any) -> Kind:
    scenario = {"system": spec, "workload": workload, **({"platform": platform} if platform else {})}
    return Kind(f"system `{spec.partition('[')[0]}`", scenario, f"--systems={spec},{rival}", **options)


GRAPH = "fork-join[width=12,work=20Gflop]"
JOBS = "jobs[tasks=30,capacity=4,load=2,width=1,time=1min]"
MAPS = "map-reduce[maps=8,reduces=2]"
GOSSIP = [{"name": "news", "run": "gossip"}]
GPU_NODES = {"nodes": [{"id": f"n{i}", "accelerators": [{"kind": "gpu", "speed": "1Tf"}]} for i in range(4)],
             "links": {"star": {"bandwidth": "1Gbps"}}}
KINDS = [
    Kind("task graph", tasks(GRAPH)),
    Kind("task graph, static scheduler", tasks(GRAPH, scheduler="heft")),
    Kind("growing graph", tasks("chain[tasks=2]", additions=[{"name": "more", "at": "1 s", "workload": GRAPH}])),
    Kind("several workloads", {"workloads": [{"name": name, "workload": GRAPH} for name in "ab"], "scheduler": "fifo"}),
    Kind("batch jobs", tasks(JOBS, scheduler="easy-count"), "--schedulers=fcfs,sjf"),
    Kind("job log", tasks("jobs.swf", scheduler="easy-count", platform="star[nodes=4]"), "--schedulers=fcfs,sjf"),
    Kind("edge requests", tasks("requests[devices=4,count=5]", scheduler="offload-cut", edgeDevices=[{"wattHours": 1}],
                                platform="edge-fog-cloud[fogs=2,devices=2]"),
         axis="workload.count=3,5", victim="device1", managed="fog0..cloud1", question="--no-assumptions --runs=2"),
    Kind("accelerators", tasks("kernels[work=1Tflop]", scheduler="device-eft", platform=GPU_NODES)),
    Kind("several sites", tasks(GRAPH, platform={"sites": [{"name": name, "nodes": 2, "cores": 1} for name in ("east", "west")]}),
         victim="east-1"),
    Kind("protocol", {"programs": GOSSIP}, managed="n1..n3"),  # a lone member would end at once
    Kind("protocol with a time limit", {"programs": GOSSIP, "until": 3}),
    Kind("protocol beside tasks", tasks("chain", programs=[{"name": "log", "run": "raft"}]), victim="n0"),
    Kind("stored data alone", {"storage": {"use": "hdfs", "files": [{"name": "a", "size": "1 GB"}]}, "until": 3600}),
    Kind("store `hdfs`", tasks(MAPS, storage={"use": "hdfs[replicas=2]", "on": "n0 n1", "outputs": "all"})),
    Kind("store `object`", tasks(MAPS, storage={"use": "object", "outputs": "all"})),
    system("mapreduce", "sort", "spark"),
    system("spark", "sort", "dask"),
    system("dask", GRAPH, "ray"),
    system("ray", "tree-search[depth=2]", "dask"),
    system("pregel", "pagerank[vertices=100,iterations=5]", "spark"),
    system("mpi", "stencil[steps=4,compute=5s]", "mpi[overhead=1ms]"),
    system("megatron", "transformer[model=llama3-8b,steps=2,batch=8]", "ddp", axis="cluster.nodes=8,16", question=""),
    system("ddp", "training[steps=4]", "parameter-server"),
    system("parameter-server", "training[steps=4]", "ddp"),
    system("crowd", "labelling[items=20]", "crowd[redundancy=lead]", "crowd[people=6]", victim="p1",
           question="--no-assumptions --runs=2 --accuracy=60%"),
    system("federated", "training[steps=20]", "federated[mode=pooled]"),
    system("service", "service[backlog=200,instances=4,workers=1]", "service[balancer=random]"),
    system("streaming", "stream[duration=2min]", "streaming[checkpointInterval=5s]"),
    system("quantum", "variational[iterations=3,circuits=4]", "quantum[mode=session]", "quantum[hosts=3]", victim="qpu0"),
    system("serving[replicas=2]", "llm[model=llama3-8b,rate=40,count=40]", "serving[replicas=3]",
           axis="system.replicas=2,3", question="--runs=1"),
]
# Variants of a cell that must bring a message: the kind, the command and its options.
VARIANTS = [
    ("protocol", "run", "--fail=5 % of attempts fail"),
    ("protocol", "sweep", "--vary=seed=1,2", "--deadline=1s"),
    ("system `spark`", "run", "--fail=1 % of results are corrupt"),
    ("system `crowd`", "run", "--fail=isolate p1 from 1 s until 9 s"),
    ("system `crowd`", "plan", "--prices=example:cloud", "--set=system.currency=EUR"),
    ("system `streaming`", "run", "--fail=5 % of attempts fail"),
    ("system `serving`", "run", "--fail=5 % of attempts fail"),
    ("system `serving`", "run", "--set=autoscaler=dask"),
]
INTRODUCTION = """\
"Yes" means that the effect below was seen on a small example. "No" means that the program refuses, or warns that there is no
effect. The numbers refer to its [errors and warnings](#messages), many of which say what to change.

"""


class Refused(Exception):
    pass


class Trial:
    """The cells of one kind. The docstring of each is its line on the page."""

    def __init__(self, kind: Kind) -> None:
        self.kind = kind
        self.messages: list[str] = []
        self.accepted: Json = {}  # the features that have worked so far
        self.plain = self.data("run", {})
        self.seconds = self.plain["makespan"] or kind.scenario.get("until", 2)

    def text(self, command: str, keys: Json, *options: str, statuses: tuple[int, ...] = (0,)) -> str:
        Path("case.json").write_text(json.dumps({"clusterloom": 1, **self.kind.scenario, **keys}))
        done = subprocess.run([PROGRAM, command, "case.json", *options], capture_output=True, text=True)
        self.messages += re.findall(r"^(?:warning|error): (?:case\.json: ?)?(.*)", done.stderr, re.M)
        if done.returncode == 2 and self.messages:
            raise Refused(done.stderr)
        assert done.returncode in statuses, done
        return done.stdout

    def data(self, command: str, keys: Json, *options: str, statuses: tuple[int, ...] = (0,)) -> Json:
        return json.loads(self.text(command, keys, *options, "--json", statuses=statuses))

    def failures(self) -> None:
        """A crash changes the results, and not just the downtime."""
        failures = {"crashes": [{"node": self.kind.victim, "at": self.seconds / 3, "repair": self.seconds}]}
        assert results(self.data("run", {"failures": failures})) != results(self.plain)
        self.accepted["failures"] = failures

    def prices(self) -> None:
        """The nodes cost the price of a node times the node time."""
        prices = {"currency": "USD", "nodes": [{"perHour": 3600}]}
        metrics = ("--metric=cost", "--metric=nodeCost", "--metric=nodeSeconds")
        cost, of_nodes, seconds = map(float, self.text("run", {"prices": prices}, *metrics).split())
        paid = sum(item["cost"] for item in self.data("run", {"prices": prices})["bill"]["items"] if item["part"] == "system")
        assert of_nodes > 0 and math.isclose(of_nodes, seconds) and math.isclose(cost, of_nodes + paid)
        self.accepted["prices"] = prices

    def autoscaling(self) -> None:
        """The run ends, and uses fewer nodes on average."""
        delay = f"{self.seconds / 20:.3f}s"
        rule = f"queue[nodes={self.kind.managed},min=1,startup={delay},period={delay}]"
        fixed, scaled = (float(self.text("run", keys, "--metric=meanNodes")) for keys in ({}, {"autoscaler": rule}))
        assert 0 < scaled < fixed
        self.accepted["autoscaler"] = rule

    def study(self, command: str, option: str) -> None:
        keys = {key: self.accepted[key] for key in ("failures", "prices")}
        known = set(self.messages)
        if len({row["fingerprint"] for row in self.data(command, keys, option)["rows"]}) < 2:
            assert set(self.messages) > known
            raise Refused()
        plain = self.text(command, {}, option)
        assert "-----" in plain, "no table"
        assert self.text(command, keys, option).count("USD") >= plain.count("USD") + 2

    def compare(self) -> None:
        """Two schedulers or systems give different runs, with their costs."""
        self.study("compare", self.kind.rivals)

    def sweep(self) -> None:
        """Two values of a parameter give different runs, with their costs."""
        self.study("sweep", f"--vary={self.kind.axis}")

    def plan(self) -> None:
        """A generous deadline is met, and an impossible one is not."""
        for factor, status in ((1000, 0), (0.01, 1)):
            self.text("plan", self.accepted, f"--deadline={self.seconds * factor:f}s", *self.kind.question.split(),
                      statuses=(status,))

    def saving(self) -> None:
        """A run with those of the first three features that work is saved, and passes `replay --check` with the same results."""
        self.saved = self.data("run", self.accepted, "--save=case.loom")
        replayed = json.loads(output("replay", "case.loom", "--check", "--json"))
        assert results(replayed) == results(self.saved)
        assert all(replayed[key] == self.saved[key] for key in ("fingerprint", "bill"))

    def python(self) -> None:
        """The module simulates and loads that run, with the same fingerprint and cost."""
        if "--python" in sys.argv:
            import clusterloom
            warnings.simplefilter("ignore", clusterloom.ResultWarning)
            for run in (clusterloom.run("case.json"), clusterloom.load("case.loom")):
                assert (run.fingerprint, run.metric("cost")) == (self.saved["fingerprint"], self.saved["metrics"]["cost"])

    def window(self) -> None:
        """The window simulates and draws that run, with the same number of events."""
        if WINDOW.exists():
            variables = {name: value for name, value in os.environ.items() if not name.startswith("XDG_")}
            variables.update(HOME=os.getcwd(), QT_QPA_PLATFORM="offscreen")
            subprocess.run([WINDOW, "case.json", "--lang=en", "--view=log", "--screenshot=case.svg"], env=variables,
                           capture_output=True, check=True)
            assert re.search(rf"event [\d,]+ of {self.saved['records']:,}\b", Path("case.svg").read_text())


COLUMNS = {"failures": Trial.failures, "prices": Trial.prices, "autoscaling": Trial.autoscaling, "`compare`": Trial.compare,
           "`sweep`": Trial.sweep, "`plan`": Trial.plan, "saving": Trial.saving, "Python": Trial.python, "window": Trial.window}


def output(*words: str) -> str:
    return subprocess.run([PROGRAM, *words], capture_output=True, text=True, check=True).stdout


def results(run: Json) -> list[Any]:
    metrics = ("attempts", "meanResponse", "exposedSeconds")
    return [run["makespan"], run.get("programs"), *map(run["metrics"].get, metrics)]


def row_of(kind: Kind, notes: dict[str, int]) -> Row:
    trial = Trial(kind)
    cells = [kind.name]
    for title, attempt in COLUMNS.items():
        known = set(trial.messages)
        try:
            attempt(trial)
            verdict, said = "yes", [message for message in dict.fromkeys(trial.messages) if message not in known]
        except Refused:
            verdict, said = "**no**", trial.messages[-1:]
        except Exception as error:
            raise AssertionError(f"{kind.name}, {title}: {Path('case.json').read_text()}") from error
        numbers = ", ".join(str(notes.setdefault(escaped(message), len(notes) + 1)) for message in said)
        cells.append(f"{verdict} ({numbers})" if numbers else verdict)
    return tuple(cells)


def variant_row(name: str, command: str, *options: str) -> Row:
    trial = Trial(next(kind for kind in KINDS if kind.name == name))
    with contextlib.suppress(Refused):
        trial.text(command, {}, *options)
    assert trial.messages, (name, options)
    words = [word for option in options for word in option.split("=", 1)]
    return name, code(shlex.join([command, *words])), escaped(trial.messages[-1])


def main() -> None:
    listed = {f"{noun} `{entry['name']}`" for noun in ("system", "store")
              for entry in json.loads(output(f"{noun}s", "--json"))[f"{noun}s"]}
    if missing := listed - {kind.name for kind in KINDS}:
        sys.exit(f"KINDS lacks {', '.join(sorted(missing))}")
    path = REFERENCE / "combinations.md"
    is_sample = IS_QUICK and "--write" not in sys.argv
    kinds = quick_sample(KINDS, "kinds of work") if is_sample else KINDS
    # A sample meets only some of the messages, so it takes their numbers from the page.
    numbered = re.findall(r"^(\d+)\. (.*)", path.read_text(), re.M) if is_sample else []
    notes = {message: int(number) for number, message in numbered}
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        output("generate", JOBS, "jobs.swf")
        rows = [row_of(kind, notes) for kind in kinds]
        variants = [variant_row(*variant) for variant in VARIANTS]
    text = page("Combinations", "runs of every kind of work with every feature.",
                INTRODUCTION + table(("kind of work", *COLUMNS), rows)
                + table(("feature", "effect"), [(title, str(attempt.__doc__)) for title, attempt in COLUMNS.items()])
                + "## Messages\n\n" + "".join(f"{number}. {message}\n" for message, number in notes.items())
                + "\n## Further limits\n\n" + table(("kind of work", "command", "message"), variants))
    if "--write" in sys.argv:
        path.write_text(text)
        return
    lines = text.splitlines()
    expected = [line for line in path.read_text().splitlines() if line in lines or not is_sample]
    if changes := "\n".join(difflib.unified_diff(expected, lines, n=0, lineterm="")):
        sys.exit(f"{changes}\nif these changes are intended, run {sys.argv[0]} {PROGRAM} --write")


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
"""facts_test.py PROGRAM [TEST...]: all commands and pages agree on a run, and no run beats what is claimed of it.

The cases are every kind of work of the manual's matrix, files that stand alone, and small random graphs on unequal nodes.
LOOM_PROPERTY_SEED draws others, and LOOM_PROPERTY_ALL=1 takes everything.
"""
import json
import os
import random
import re
import shlex
import subprocess
import sys
import unittest
from dataclasses import dataclass

from corpus import FOLDER, PROGRAM, inline, kinds
from properties_test import TAKES_ALL, sample, with_tasks

SEED = os.environ.get("LOOM_PROPERTY_SEED", 1)
WINDOW = PROGRAM.with_name("clusterloom-gui")
SECONDS = {"us": 1e-6, "µs": 1e-6, "ms": 1e-3, "s": 1, "min": 60, "h": 3600, "d": 86400, "days": 86400}
RIVALS = ("heft", "fifo", "fastest-node", "min-min", "branch-and-bound")


def random_graph(number):
    """It names no scheduler. In every other one, the first task sends much data to the others through shared links."""
    draw = random.Random(f"{SEED} {number}")
    count, sends = draw.randint(4, 7), number % 2
    pairs = [(a, b) for b in range(count) for a in range(b) if (a == 0 if sends else draw.random() < 0.2)]
    return inline(f"random graph {number}", {
        "plan": {"goals": "end within 1 h"},
        "network": "max-min" if sends else "unshared",
        "workload": {"tasks": [{"id": f"t{i}", "work": draw.randint(1, 12) * 5e9} for i in range(count)],
                     "edges": [{"from": f"t{a}", "to": f"t{b}", "bytes": 1e9 if sends else 0} for a, b in pairs]},
        "platform": {"nodes": [{"id": f"n{i}", "speed": draw.choice((1, 1, 2) if sends else (1, 2, 5)) * 1e9}
                               for i in range(draw.randint(3, 5))],
                     "links": {"star": {"bandwidth": 1e8, "latency": 0}}}})


def random_graphs(count):
    return [random_graph(number) for number in range(10 * count if TAKES_ALL else count)]


@dataclass(frozen=True)
class LoneFile:
    """A workload without a scenario, with the interface of corpus.Case. Its name's ending chooses the format."""
    name: str
    generator: str

    def write(self):
        subprocess.run([PROGRAM, "generate", self.generator, self.name], cwd=FOLDER, capture_output=True, check=True)
        return FOLDER / self.name

    def command(self, verb, *options):
        return subprocess.run([PROGRAM, verb, self.write(), *options], cwd=FOLDER, capture_output=True, text=True)


LOG = LoneFile("alone.swf", "jobs[tasks=60,capacity=16,load=1.5,time=5min]")
WORKFLOW = LoneFile("alone.dot", "fork-join[width=9,work=20Gflop,bytes=500MB]")


def data_of(case, verb, *options):
    """None if the command does not apply to this work."""
    done = case.command(verb, "--json", *options)
    return json.loads(done.stdout) if done.stdout else None


def durations_on_page(case, *options):
    picture = FOLDER / "facts.svg"
    variables = {name: value for name, value in os.environ.items() if not name.startswith("XDG_")}
    subprocess.run([WINDOW, case.write(), "--lang=en", *(option.format(picture) for option in options)], check=True,
                   capture_output=True, env={**variables, "HOME": str(FOLDER), "QT_QPA_PLATFORM": "offscreen"})
    text = " ".join(re.findall(r">([^<]+)</text>", picture.read_text()))
    return [float(number) * SECONDS[unit] for number, unit in re.findall(rf"(\d+\.?\d*)\s({'|'.join(SECONDS)})\b", text)]


class Facts(unittest.TestCase):
    def assert_same(self, value, expected, where):
        self.assertAlmostEqual(value, expected, delta=1e-9 * expected, msg=where)

    def assert_shown(self, case, view, seconds):
        if WINDOW.exists():
            shown = durations_on_page(case, f"--view={view}", "--size=1920x1080", "--screenshot={}")
            self.assertTrue(any(abs(each - seconds) <= 0.006 * seconds for each in shown), f"{view}: {seconds} in {shown}")

    def check_own_size(self, case, *options):
        run = data_of(case, "run", *options)
        for verb, more in (("sweep", [f"--vary=seed={run['seed']}"]), ("compare", [])):
            if "system" not in run and not options:
                row = data_of(case, verb, *more, f"--schedulers={run['scheduler']}")["rows"][0]
                self.assert_same(row["makespan"], run["makespan"], verb)
        analysis = data_of(case, "analyze")
        if analysis:
            self.assert_same(analysis["time"], {**run["metrics"], **run}[analysis["metric"]], "analyze")
        if "system" not in run:
            metrics = run["metrics"]
            self.assert_shown(case, "watch", metrics.get("meanRequestTime") or metrics.get("meanWait") or run["makespan"])
        return analysis

    def check_other_sizes(self, case, analysis):
        smaller = {point["workers"]: point["time"] for point in analysis["curve"] if point["workers"] < analysis["workers"]}
        plan = data_of(case, "plan", "--deadline=1h", "--no-assumptions", "--vary=cluster.nodes=1.." + str(analysis["workers"]))
        planned = {cell["nodes"]: cell["time"] for cell in plan["cells"]}
        for size, time in smaller.items():
            self.assert_same(planned[size], time, f"plan on {size} nodes")
            self.assert_same(data_of(case, "analyze", f"--workers={size}")["time"], time, f"analyze on {size} nodes")
        self.assertTrue(smaller)
        # Today's cluster may be a part of the file's, and a failure may name a node that a smaller one lacks.
        for option in ("--workers=2", "--fail=n0 crashes at 3 s for 4 s"):
            cells = data_of(case, "plan", "--deadline=1h", "--no-assumptions", "--vary=cluster.nodes=1..4", option)["cells"]
            for cell in cells:
                again = subprocess.run([PROGRAM, *shlex.split(cell["command"])[1:], "--metric=makespan"], cwd=FOLDER,
                                       capture_output=True, text=True, check=True)
                self.assert_same(float(again.stdout), cell["time"], cell["command"])
            self.assert_same(cells[1]["time"], data_of(case, "analyze", *dict.fromkeys((option, "--workers=2")))["time"], option)
        self.assert_shown(case, "plan", planned[1])
        self.assert_shown(case, "compare", analysis["time"])

    def test_commands_and_pages_give_the_same_number(self):
        cases = with_tasks(sample(kinds(), 6, "kinds of work in all commands"))
        for case in (*cases, LOG):
            with self.subTest(case.name):
                self.check_own_size(case)
        with self.subTest(WORKFLOW.name):
            self.check_own_size(WORKFLOW, "--scheduler=fifo")
        for case in random_graphs(3):
            with self.subTest(case.name):
                self.check_other_sizes(case, self.check_own_size(case))
        self.assertTrue(cases)

    def claims_of(self, case, run):
        """The makespans that the run's report says cannot be beaten, after checking its laws of speed-up."""
        for name in ("amdahl", "gustafson"):
            if (law := run["laws"].get(name)) and not law["violated"]:
                self.assertLessEqual(run["metrics"]["speedup"], law["value"] * (1 + 1e-6), name)
        claims = {name: run["metrics"][name] for name in ("criticalPath", "areaBound")}
        if run.get("search", {}).get("optimal"):
            claims["proved optimal"] = run["makespan"]
        return claims

    def test_no_scheduler_beats_a_bound_or_an_optimum(self):
        others = [case for case in with_tasks(sample(kinds(), 16, "bounds of kinds of work")) if "system" not in case.scenario]
        equal = inline("equal nodes", {"workload": "layered[tasks=7,width=7,deps=0]", "seed": int(SEED),
                                       "platform": "full[nodes=4,latency=0]"})
        proofs = 0
        for case in (*random_graphs(12), equal, *others):
            with self.subTest(case.name):
                runs = {name: data_of(case, "run", f"--scheduler={name}") for name in RIVALS[:5 if case not in others else 4]}
                runs = {name: run for name, run in runs.items() if run and run["outcome"] == "finished"}
                claims = {claim: value for run in runs.values() for claim, value in self.claims_of(case, run).items()}
                proofs += "proved optimal" in claims
                if len(runs) > 1:
                    pair = list(runs)[-2:]
                    sentence = data_of(case, "compare", "--rank-by=makespan", "--schedulers=" + ",".join(pair))["sentence"]
                    self.assertTrue("no scheduler can be faster" in sentence or "proved optimal" not in claims, sentence)
                    if "no scheduler can be faster" in sentence:
                        claims["compare"] = min(runs[name]["makespan"] for name in pair)
                for name, run in runs.items():
                    for claim, value in claims.items():
                        self.assertGreaterEqual(run["makespan"], value * (1 - 1e-6), f"{name} beats: {claim}")
        self.assertGreater(proofs, 2)


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]])

#!/usr/bin/env python3
"""Speed of the Python module, by wall time: medians of rounds in which the contenders take turns.

usage: PYTHONPATH=BUILD/python python_speed.py BUILD/bin [ROUNDS]

BUILD is a release. The row of C++ needs own_locality there (preset bench). Needs pandas.
"""
import json
import runpy
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any, Callable

import pandas

import clusterloom
from clusterloom.learning import Env, VectorEnv

EXAMPLES = Path(__file__).resolve().parents[2] / "examples"
SCENARIO = {"clusterloom": 1, "workload": "layered[tasks=1000,width=32]", "platform": "star[nodes=8]"}
TASKS = 1000
Contenders = dict[str, Callable[[], float]]  # each does its work and returns how much of it in a second


def rate(count: int, work: Callable[[], object]) -> float:
    begun = time.perf_counter()
    work()
    return count / (time.perf_counter() - begun)


def race(title: str, contenders: Contenders, rounds: int) -> None:
    rates = [[contender() for contender in contenders.values()] for _ in range(rounds)]
    print(f"{title}: median, best, and median share of the first row")
    for at, name in enumerate(contenders):
        share = statistics.median(each[at] / each[0] for each in rates)
        own = [each[at] for each in rates]
        print(f"  {name:36}{statistics.median(own):10,.0f}{max(own):10,.0f}{share:8.0%}")


def built_in(programs: Path, path: Path, scheduler: str, runs: int = 200) -> Contenders:
    """A sweep records totals alone for all seeds but the first."""
    command = [str(programs / "clusterloom"), "sweep", str(path), f"--scheduler={scheduler}", f"--repeat={runs}", "--jobs=1"]

    def loop(**options: Any) -> float:
        return rate(runs, lambda: [clusterloom.run(SCENARIO, scheduler, seed=seed, **options).makespan for seed in range(runs)])

    return {
        "clusterloom sweep --jobs 1": lambda: rate(runs, lambda: subprocess.run(command, check=True, capture_output=True)),
        "sweep(jobs=1)": lambda: rate(runs, lambda: clusterloom.sweep(path, scheduler=scheduler, repeat=runs, jobs=1)),
        "run(record='none') in a loop": lambda: loop(record="none"),
        "run() in a loop, with all records": loop,
    }


def languages(programs: Path, path: Path, runs: int = 40) -> Contenders:
    fingerprints: set[str] = set()

    def under(scheduler: clusterloom.Scheduler) -> float:
        fingerprints.add(clusterloom.run(path, scheduler).fingerprint)
        if len(fingerprints) > 1:
            sys.exit(f"error: the runs differ: {fingerprints}")
        return rate(runs, lambda: [clusterloom.run(path, scheduler).makespan for _ in range(runs)])

    def compiled() -> float:
        fingerprint, seconds = subprocess.check_output([str(programs / "own_locality"), str(path), str(runs)], text=True).split()
        fingerprints.add(fingerprint)
        return runs / float(seconds)

    locality = runpy.run_path(str(EXAMPLES / "42-from-python/schedulers.py"))["locality"]
    contenders: Contenders = {"C++": compiled} if (programs / "own_locality").exists() else {}
    return contenders | {"Lua": lambda: under(EXAMPLES / "10-write-your-own/locality.lua"), "Python": lambda: under(locality)}


def decisions(scenario: dict[str, Any], runs: int = 32, side_by_side: int = 16) -> Contenders:
    """Each decision places one task. Every run has a graph of its own, which is built within the time."""
    def first(view: clusterloom.View) -> None:
        for task in view.ready:
            node = view.nodes.first_fitting(task)
            if node is None:
                return
            view.place(task, node)

    def episodes() -> None:
        env = Env(scenario)
        for seed in range(runs):
            env.reset(seed=seed)
            while env.run is None:
                env.step(env.action_masks().argmax())

    def vector() -> None:
        envs = VectorEnv(scenario, side_by_side)
        envs.reset(seed=0)
        for _ in range(runs * TASKS // side_by_side):
            envs.step(envs.action_masks().argmax(axis=1))

    def under(scheduler: clusterloom.Scheduler) -> float:
        return rate(runs * TASKS, lambda: [clusterloom.run(scenario, scheduler, seed=seed).makespan for seed in range(runs)])

    return {
        "fifo, built in": lambda: under("fifo"),
        "a scheduler function": lambda: under(first),
        "Env.step": lambda: rate(runs * TASKS, episodes),
        f"VectorEnv.step of {side_by_side}": lambda: rate(runs * TASKS, vector),
    }


def seconds_into_pandas() -> float:
    run = clusterloom.run("layered[tasks=1000000]", "fifo", platform="star[nodes=64]")
    begun = time.perf_counter()
    frame = run.tasks.to_pandas()
    seconds = time.perf_counter() - begun
    assert isinstance(frame, pandas.DataFrame) and len(frame) == 1_000_000
    return seconds


def main() -> None:
    if not 2 <= len(sys.argv) <= 3:
        sys.exit(__doc__)
    programs, rounds = Path(sys.argv[1]), int(sys.argv[2]) if sys.argv[2:] else 21
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "scenario.json"
        path.write_text(json.dumps(SCENARIO))
        for scheduler in ("heft", "fifo"):
            race(f"runs of {TASKS:,} tasks a second under {scheduler}", built_in(programs, path, scheduler), rounds)
        race("runs a second under the rule of locality.lua, with one fingerprint", languages(programs, path), rounds)
    for platform in ("star[nodes=8]", "star[nodes=64]"):
        race(f"decisions a second on {platform}, always the first", decisions(SCENARIO | {"platform": platform}), rounds)
    print(f"a million tasks into pandas: {statistics.median(seconds_into_pandas() for _ in range(min(rounds, 5))):.2f} s")


if __name__ == "__main__":
    main()

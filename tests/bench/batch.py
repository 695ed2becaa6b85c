#!/usr/bin/env python3
"""Batch policies on a year of a 1,000-node cluster, read from SWF, and a plan over a day's log.

usage: batch.py PROGRAM [--repeat N]

Figures are medians over whole processes, reading the log included.
"""
import argparse
import statistics
import tempfile
import time
from pathlib import Path

from regression import measure

JOBS = 300_000
HABITS = "daily=0.5,estimates=too-long-rounded,users=100,whole-seconds=true"
INPUTS = {
    "year.swf": f"jobs[tasks={JOBS},span=1y,capacity=1000,load=0.8,max-width=128,{HABITS}]",
    "day.swf": f"jobs[tasks=1000,span=1d,capacity=150,load=0.8,max-width=64,{HABITS}]",
}
POLICIES = ["fcfs", "easy-count", "easy-machines", "conservative-count", "conservative-machines", "multifactor"]
PLAN = "plan day.swf --goal p95(wait)<10min --vary nodes=151..250 --vary scheduler=fcfs,easy-count"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=Path)
    parser.add_argument("--repeat", type=int, default=3)
    options = parser.parse_args()
    program = options.program.resolve()
    with tempfile.TemporaryDirectory() as scratch:
        folder = Path(scratch)
        for name, workload in INPUTS.items():
            measure(program, f"generate {workload} {name}", folder)
        print("| policy | processor s | bytes a job |\n| --- | --- | --- |")
        for policy in POLICIES:
            costs = [measure(program, f"run year.swf --platform star[nodes=1000] --scheduler {policy}", folder)
                     for _ in range(options.repeat)]
            seconds = statistics.median(cost.work for cost in costs) / 1e3
            print(f"| `{policy}` | {seconds:.1f} | {max(cost.memory for cost in costs) * 1e6 / JOBS:.0f} |", flush=True)
        begin = time.monotonic()
        cost = measure(program, PLAN, folder)
        print(f"\nplan, 200 cells: {time.monotonic() - begin:.1f} s, {cost.work / 1e3:.1f} s of processor time")


if __name__ == "__main__":
    main()

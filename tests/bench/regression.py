#!/usr/bin/env python3
"""Two builds of the command line on the same work: processor time, peak memory and size of what is written.

usage: regression.py OLD NEW [--repeat N] [--instructions] [--only NAME,...]

Figures are medians over whole processes. The two builds run at the same time on one core, so that both meet the same speed of the
machine. --instructions counts by valgrind instead, which other load does not disturb.
"""
import argparse
import os
import re
import resource
import statistics
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

STAR = "--platform star[nodes=64,bandwidth=1.25GBps,latency=50us]"
INPUTS = {
    "bag.txt": "layered[tasks=1000000,deps=0]",
    "large.txt": "layered[tasks=100000,width=256]",
    "large.json": "layered[tasks=100000,width=256]",
    "large.dot": "layered[tasks=100000,width=256]",
    "medium.txt": "layered[tasks=10000,width=256]",
    "small.txt": "layered[tasks=1000,width=32]",
}
# A file called out.* is measured. Each build works in a folder of its own.
WORKS = {
    "start": "--version",
    "bag": f"run ../bag.txt {STAR} --scheduler fifo --json",
    "unshared": f"run ../large.txt {STAR} --scheduler fifo --network unshared --json",
    "fair-share": f"run ../large.txt {STAR} --scheduler fifo --network fair-share --json",
    "lv08": f"run ../large.txt {STAR} --scheduler fifo --network max-min[tcp=lv08] --json",
    "multicore": "run ../large.txt --platform star[nodes=16,cores=4] --scheduler fifo --network unshared --json",
    **{name: f"run ../large.txt {STAR} --scheduler {name} --network unshared --json" for name in ("heft", "round-robin")},
    **{name: f"run ../medium.txt {STAR} --scheduler {name} --network unshared --json"
       for name in ("min-min", "peft", "dask", "work-stealing")},
    "sweep": f"sweep ../small.txt {STAR} --schedulers fifo,heft --vary seed=1..50 --jobs 1 --json",
    "read-scenario": "info ../large.json --json",
    "read-wfformat": "info ../wfformat.json --json",
    "read-dot": "info ../large.dot --json",
    "save": f"run ../medium.txt {STAR} --scheduler fifo --save out.loom",
    "replay": "replay saved.loom --check",
    "trace": f"run ../medium.txt {STAR} --scheduler fifo --trace out.json",
    "report": f"run ../medium.txt {STAR} --scheduler fifo --report out.html",
}


class Cost(NamedTuple):
    work: float  # ms of processor time, or millions of instructions
    memory: float  # MB at the peak
    written: float  # kB


class CommandFailed(SystemExit):
    """Ends the script with the command's error message, unless it is caught."""


def measure(program: Path, command: str, folder: Path, instructions: bool = False, limit: int = 0,
            statuses: tuple[int, ...] = (0,)) -> Cost:
    """A `limit` gives the program that many processor seconds, and 4 GiB. It must exit with one of the `statuses`."""
    counter = ["valgrind", "--tool=cachegrind", "--cache-sim=no", "--cachegrind-out-file=counts"] if instructions else []
    with open(folder / "errors", "w") as errors:
        child = subprocess.Popen([*counter, str(program), *command.split()], cwd=folder, stdout=subprocess.DEVNULL, stderr=errors)
        if limit:
            resource.prlimit(child.pid, resource.RLIMIT_CPU, (limit, limit))
            resource.prlimit(child.pid, resource.RLIMIT_DATA, (4 << 30, 4 << 30))
        _, status, usage = os.wait4(child.pid, 0)
    if os.waitstatus_to_exitcode(status) not in statuses:
        ending = f"status {os.waitstatus_to_exitcode(status)} after {usage.ru_utime + usage.ru_stime:.0f} s"
        raise CommandFailed(f"error: {program.name} {command}: {ending}\n{(folder / 'errors').read_text()}")
    written = 0
    for file in folder.glob("out.*"):
        written += file.stat().st_size
        file.unlink()
    if instructions:
        return Cost(int(re.findall(r"summary: (\d+)", (folder / "counts").read_text())[0]) / 1e6, 0, written / 1e3)
    return Cost((usage.ru_utime + usage.ru_stime) * 1e3, usage.ru_maxrss * 1024 / 1e6, written / 1e3)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs", nargs=2, type=Path)
    parser.add_argument("--repeat", type=int, default=5)
    parser.add_argument("--instructions", action="store_true")
    parser.add_argument("--only", default=",".join(WORKS))
    options = parser.parse_args()
    if not options.instructions:
        os.sched_setaffinity(0, {min(os.sched_getaffinity(0))})
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(2) as pool:
        builds = [(program.resolve(), Path(scratch, name)) for program, name in zip(options.programs, ("old", "new"))]
        for name, workload in INPUTS.items():
            measure(builds[0][0], f"generate {workload} {name}", Path(scratch))
        measure(builds[0][0], "convert large.txt wfformat.json", Path(scratch))
        for program, folder in builds:
            folder.mkdir()
            measure(program, WORKS["save"].replace("out.", "saved."), folder)
        print(f"| work | {'M instructions' if options.instructions else 'ms'} | peak MB | kB written |\n" + "| --- " * 4 + "|")
        for name in options.only.split(","):
            rounds = [list(pool.map(lambda build: measure(build[0], WORKS[name], build[1], options.instructions), builds))
                      for _ in range(1 if options.instructions else options.repeat)]
            old, new = ([statistics.median(values) for values in zip(*costs)] for costs in zip(*rounds))
            cells = [f"{before:.0f} → {after:.0f} ({after / before:.2f})" if before else "" for before, after in zip(old, new)]
            print("|", " | ".join([name, *cells]), "|", flush=True)


if __name__ == "__main__":
    main()

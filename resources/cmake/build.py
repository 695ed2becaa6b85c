#!/usr/bin/env python3
"""Builds targets in a configured folder with Ninja, and shows the progress and the remaining time.

usage: build.py FOLDER [TARGET...]

Counting Ninja's steps would mislead, because one unit takes a second and another two minutes. So each unit is weighed by its
source, and the speed of the machine is taken from the units that are done. All that Ninja prints goes into FOLDER/build.log.
FOLDER/progress tells the minimal window the remaining seconds, and at the end "done" or "failed".
"""
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
COMPILING = re.compile(r"Building CXX object (\S+)")

# Seconds of g++ 12 on a 2.45 GHz core. Only their ratios matter once the first unit is done.
SECONDS_A_FILE = 4.0
SECONDS_A_UNIT = 5.0
SECONDS_A_KILOBYTE = 0.09
HOT_FACTOR = 1.7
TEST_FACTOR = 1.8


def expected_seconds(folder: Path, output: str) -> float:
    """How long the object file `output` takes to compile."""
    unit = folder / re.sub(r"CMakeFiles/[^/]+\.dir/", "", output).removesuffix(".o")
    if unit.parent.name != "Unity":
        return SECONDS_A_FILE
    sources: list[str] = re.findall(r'"(.+)"', unit.read_text(encoding="utf-8"))
    kilobytes = sum((ROOT / path).stat().st_size for path in sources) / 1000
    factor = HOT_FACTOR if unit.stem.endswith("_hot") else TEST_FACTOR if output.startswith("tests/") else 1
    return SECONDS_A_UNIT + SECONDS_A_KILOBYTE * kilobytes * factor


def pending_objects(folder: Path, targets: list[str]) -> list[str]:
    # Ninja ends a dry run at the step that might regenerate build.ninja. Under another name the file has no such step.
    with tempfile.NamedTemporaryFile() as copy:
        shutil.copyfile(folder / "build.ninja", copy.name)
        plan = subprocess.run(["ninja", "-n", "-f", copy.name, *targets], cwd=folder, capture_output=True, text=True).stdout
    return COMPILING.findall(plan)


def parallel_jobs(folder: Path) -> int:
    """The cores that we may use, or fewer where unity.cmake found too little memory for them."""
    pool = re.search(r"pool large_units\n +depth = (\d+)", (folder / "CMakeFiles/rules.ninja").read_text(encoding="utf-8"))
    cores = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    return min(cores, int(pool[1])) if pool else cores


def remaining_seconds(expected: dict[str, float], took: dict[str, float], elapsed: float, jobs: int) -> float:
    """`expected` has the object files to build, and `took` the seconds of all steps that are done. `jobs` steps run at a time."""
    compiled = [output for output in expected if took.get(output, 0) > expected[output] / 10]  # the others came from the cache
    # A minute at the assumed speed keeps the first unit from deciding alone.
    slowness = (sum(took[output] for output in compiled) + 60) / (sum(expected[output] for output in compiled) + 60)
    pending = [slowness * seconds for output, seconds in expected.items() if output not in took]
    begun = min(max(0, elapsed * jobs - sum(took.values())), sum(sorted(pending)[-jobs:]) * 0.9)
    return (sum(pending) - begun) / max(1, min(jobs, len(pending)))


def finished_steps(folder: Path, since: float) -> dict[str, float]:
    """The seconds of each step that wrote its file after `since` (time.time()), from Ninja's log."""
    log = folder / ".ninja_log"
    steps = {}
    for line in log.read_text(encoding="utf-8").splitlines() if log.exists() else []:
        fields = line.split("\t")  # start and end in ms, time of the file in ns, its name, a hash of the command
        if len(fields) == 5 and int(fields[2]) >= since * 1e9 and not fields[3].startswith("/"):
            steps[fields[3]] = (int(fields[1]) - int(fields[0])) / 1000
    return steps


def progress_text(elapsed: float, remaining: float) -> str:
    minutes = round(remaining / 60)
    left = f"about {minutes} min left" if minutes > 1 else "about a minute left"
    return f"{min(99, int(100 * elapsed / (elapsed + remaining + 1e-9))):2d} % built, {left}"


def build(folder: Path, targets: list[str]) -> bool:
    """A terminal gets one line of progress that is kept up to date, and a log a line every half minute."""
    jobs = parallel_jobs(folder)
    expected = {output: expected_seconds(folder, output) for output in pending_objects(folder, targets)}
    terminal, begin, pause = sys.stdout.isatty(), time.time(), 3
    with open(folder / "build.log", "w") as log:
        ninja = subprocess.Popen(["ninja", "-j", str(jobs), *targets], cwd=folder, stdout=log, stderr=subprocess.STDOUT)
    try:
        while True:
            try:
                return ninja.wait(pause) == 0
            except subprocess.TimeoutExpired:
                elapsed = time.time() - begin
                remaining = remaining_seconds(expected, finished_steps(folder, begin), elapsed, jobs)
                (folder / "progress").write_text(str(round(remaining)))
                text = progress_text(elapsed, remaining)
                print(f"\r{text}\033[K" if terminal else text, end="" if terminal else "\n", flush=True)
                pause = 1 if terminal else 30
    finally:
        ninja.terminate()
        (folder / "progress").write_text("done" if ninja.wait() == 0 else "failed")
        if terminal:
            print("\r\033[K", end="", flush=True)


def main() -> int:
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    folder = Path(sys.argv[1])
    try:
        if build(folder, sys.argv[2:]):
            return 0
    except KeyboardInterrupt:
        print("The build was interrupted. The same command goes on where it stopped.", file=sys.stderr)
        return 130
    lines = (folder / "build.log").read_text(encoding="utf-8", errors="replace").splitlines()
    print(*[line[:300] for line in lines if re.search(r"error\b|FAILED|Killed", line)][:20], sep="\n", file=sys.stderr)
    print(f"error: the build failed; {folder / 'build.log'} has all messages", file=sys.stderr)
    return 1


if __name__ == "__main__":
    sys.exit(main())

#!/usr/bin/env python3
"""Records Ninja, GNU parallel and CTest on one worker, predicts 2, 4 and 8 workers, and runs those for real.

usage: own_runs.py PROGRAM

The tasks sleep, so the number of processors does not matter. It takes about three minutes.
"""
import random
import subprocess
import sys
import tempfile
import time
from pathlib import Path

TASKS = 40


def write_projects(folder: Path) -> None:
    draw = random.Random(1)
    sleeps = [f"{min(draw.lognormvariate(-1, 0.9), 3):.2f}" for _ in range(TASKS)]
    builds = [f"build t{i}: sleep {' '.join(f't{parent}' for parent in draw.sample(range(i), min(i, draw.randrange(3))))}\n"
              f"  time = {sleep}\n" for i, sleep in enumerate(sleeps)]
    (folder / "build.ninja").write_text("rule sleep\n  command = sleep $time && touch $out\n" + "".join(builds))
    (folder / "sleeps").write_text("\n".join(sleeps) + "\n")
    (folder / "CTestTestfile.cmake").write_text("".join(f"add_test(t{i} sleep {sleep})\n" for i, sleep in enumerate(sleeps)))


# The command for a number of workers, and the record that it leaves. Each run has a fresh folder, so no tool knows earlier times.
TOOLS = {
    "Ninja": ("ninja -j{}", "."),
    "GNU parallel": ("parallel --will-cite -j{} --joblog log.tsv sleep :::: sleeps", "log.tsv"),
    "CTest": ("ctest -j{} --output-junit junit.xml", "junit.xml"),
}


def real_seconds(command: str, folder: Path) -> float:
    folder.mkdir()
    write_projects(folder)
    start = time.monotonic()
    subprocess.run(command.split(), cwd=folder, check=True, capture_output=True)
    return time.monotonic() - start


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    print("| tool | workers | predicted s | real s | error |\n| --- | --- | --- | --- | --- |")
    for tool, (command, record) in TOOLS.items():
        with tempfile.TemporaryDirectory() as scratch:
            real_seconds(command.format(1), Path(scratch, "1"))
            for workers in (2, 4, 8):
                predicted = float(subprocess.check_output(
                    [sys.argv[1], "run", str(Path(scratch, "1", record)), "--workers", str(workers), "--metric", "makespan"]))
                real = real_seconds(command.format(workers), Path(scratch, str(workers)))
                print(f"| {tool} | {workers} | {predicted:.2f} | {real:.2f} | {100 * (predicted / real - 1):+.1f} % |")


if __name__ == "__main__":
    main()

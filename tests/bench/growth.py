#!/usr/bin/env python3
"""Every scheduler, system, protocol, importer and study at one size and at ten times that size.

usage: growth.py PROGRAM [--only REGEX] [--all] [--scale FACTOR] [--limit SECONDS] [--keep FOLDER] [--waits ROWS]

Prints the cases whose processor time or peak memory grows more than the work needs, and whatever the program lists that has
no case in growth_cases.py. The exit status is then 1. The cost of starting the program is subtracted.

With --waits, it instead writes a file of that many rows in each format, and times `run`, `analyze`, `compare`, `plan` and
the window's first picture on it. Each must end within the limit on time, and within 1 GB.
"""
import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from growth_cases import NOT_MEASURED, Case, cases_of
from growth_inputs import USUAL_SHAPES
from regression import CommandFailed, Cost, measure

FACTOR = 10
SLACK = 2.5  # assumed: a logarithmic factor, cache misses and noise
MOST_MEMORY = 1000  # MB
RESOLUTION = Cost(work=10, memory=2, written=0)  # smaller costs are lost in the noise of the start


def listed(program: Path, folder: Path) -> list[tuple[str, str, str]]:
    """Kind, name and family of all that the program lists."""
    def output(*arguments: str) -> str:
        return subprocess.run([program, *arguments], cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              text=True).stdout

    rows = [(kind, row["name"], row.get("family", "")) for kind in ("scheduler", "system", "protocol", "store")
            for row in json.loads(output(kind + "s", "--json"))[kind + "s"]]
    sources = "".join(path.read_text() for path in sorted((Path(__file__).parents[2] / "core").rglob("*.cpp")))
    formats = re.findall(r'WorkloadImporter k\w+Importer\s*\{\s*(?:\.name = )?"([^"]+)"', sources)  # no command lists them
    rows += [("importer", name.partition(" (")[0], "") for name in formats]
    commands = output("--help").split("\nFiles:")[0]  # those below convert, teach and list
    return rows + [("study", name, "") for name in re.findall(r"^  ([a-z]+)", commands, re.MULTILINE)]


class Bench:
    def __init__(self, program: Path, folder: Path, limit: int) -> None:
        self.program, self.folder, self.limit = program, folder, limit
        self.start = min(measure(program, "run chain[tasks=1]", folder) for _ in range(5))

    def cost(self, case: Case, size: int) -> Cost:
        if case.file:
            with open(self.folder / "input", "w") as file:
                file.writelines(case.file(size))
        *preparations, command = case.command.format(n=size, quarter=size // 4).split(" && ")
        for preparation in preparations:
            measure(self.program, preparation, self.folder, limit=self.limit)
        whole = measure(self.program, command, self.folder, limit=self.limit)
        return Cost(*(max(total - start, least) for total, start, least in zip(whole, self.start, RESOLUTION)))

    def judge(self, case: Case, size: int) -> tuple[bool, list[str]]:
        """Whether the case grows as it should, and its cells of the table."""
        try:
            small, large = self.cost(case, size), self.cost(case, size * FACTOR)
        except CommandFailed as error:
            return False, ["", "", " ".join(str(error).split())]
        time, memory = large.work / small.work, large.memory / small.memory
        good = time <= SLACK * FACTOR**case.need.time and memory <= SLACK * FACTOR**case.need.memory
        return good, [f"{small.work:.0f} → {large.work:.0f} (×{time:.0f})",
                      f"{small.memory:.0f} → {large.memory:.0f} (×{memory:.0f})",
                      f"×{FACTOR**case.need.time:.0f} {case.need.reason}".strip()]

    def waits(self, rows: int, only: str) -> bool:
        """Prints the table of --waits. A command may refuse a kind of input, but it must do so in time."""
        window = self.program.with_name("clusterloom-gui")
        commands = [(self.program, f"{name} input --assume runtime=1s") for name in ("run", "analyze", "compare", "plan")]
        commands.append((window, "input --screenshot out.png"))
        os.environ.update(QT_QPA_PLATFORM="offscreen", XDG_CONFIG_HOME=str(self.folder), XDG_DATA_HOME=str(self.folder))
        print("| format | run | analyze | compare | plan | window |\n" + "| --- " * 6 + "|")
        good = True
        for name in (name for name in USUAL_SHAPES if re.search(only, name)):
            with open(self.folder / "input", "w") as file:
                file.writelines(USUAL_SHAPES[name](rows))
            cells = []
            for program, command in commands:
                try:
                    cost = measure(program, command, self.folder, limit=self.limit, statuses=(0, 1, 2))
                    refused = "error:" in (self.folder / "errors").read_text()
                    cells.append(f"{cost.work / 1e3:.1f} s, {cost.memory:.0f} MB" + ", refused" * refused +
                                 ": FAILS" * (cost.memory > MOST_MEMORY))
                except CommandFailed as error:
                    cells.append("FAILS with " + str(error).splitlines()[0].rpartition(": ")[2])
            good = good and not any("FAILS" in cell for cell in cells)
            print("|", " | ".join([name, *cells]), "|", flush=True)
        return good


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=Path)
    parser.add_argument("--only", default="", help="the cases whose title matches, such as 'system dask'")
    parser.add_argument("--all", action="store_true", help="also print the cases that grow as they should")
    parser.add_argument("--scale", type=float, default=1, help="multiplies both sizes")
    parser.add_argument("--limit", type=int, default=20, help="processor seconds after which a run counts as failed")
    parser.add_argument("--keep", type=Path, help="work in this folder, which keeps the last input for a profile")
    parser.add_argument("--waits", type=int, metavar="ROWS", help="time the usual commands on each format instead")
    options = parser.parse_args()
    verdicts = []
    with tempfile.TemporaryDirectory() as scratch:
        bench = Bench(options.program.resolve(), options.keep or Path(scratch), options.limit)
        if options.waits:
            sys.exit(not bench.waits(options.waits, options.only))
        print("| case | size | ms | MB | the work needs | verdict |\n" + "| --- " * 6 + "|")
        for kind, name, family in listed(bench.program, bench.folder):
            cases = cases_of(kind, name, family)
            if not cases:
                reason = NOT_MEASURED.get((kind, name))
                if not reason:
                    verdicts.append(False)
                if not reason or (options.all and re.search(options.only, f"{kind} {name}")):
                    print(f"| {kind} {name} | | | | | {'not measured: ' + reason if reason else 'NO CASE'} |")
            for case in cases:
                title, size = f"{kind} {name}: {case.grows}", round(case.size * options.scale)
                if not re.search(options.only, title):
                    continue
                good, cells = bench.judge(case, size)
                verdicts.append(good)
                if options.all or not good:
                    print("|", " | ".join([title, f"{size} → {size * FACTOR}", *cells, "ok" if good else "FAILS"]), "|",
                          flush=True)
    print(f"\n{sum(verdicts)} of {len(verdicts)} cases grow no faster than their work.")
    sys.exit(not all(verdicts))


if __name__ == "__main__":
    main()

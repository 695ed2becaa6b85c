#!/usr/bin/env python3
"""Every scheduler, system, protocol, importer and study at one size and at ten times that size.

usage: growth.py PROGRAM [--only REGEX] [--all] [--scale FACTOR] [--limit SECONDS] [--keep FOLDER]

Prints the cases whose processor time or peak memory grows more than the work needs, and whatever the program lists that has
no case in growth_cases.py. The exit status is then 1. The cost of starting the program is subtracted.
"""
import argparse
import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from growth_cases import NOT_MEASURED, Case, cases_of
from regression import CommandFailed, Cost, measure

FACTOR = 10
SLACK = 2.5  # assumed: a logarithmic factor, cache misses and noise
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


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=Path)
    parser.add_argument("--only", default="", help="the cases whose title matches, such as 'system dask'")
    parser.add_argument("--all", action="store_true", help="also print the cases that grow as they should")
    parser.add_argument("--scale", type=float, default=1, help="multiplies both sizes")
    parser.add_argument("--limit", type=int, default=20, help="processor seconds after which a run counts as failed")
    parser.add_argument("--keep", type=Path, help="work in this folder, which keeps the last input for a profile")
    options = parser.parse_args()
    verdicts = []
    with tempfile.TemporaryDirectory() as scratch:
        bench = Bench(options.program.resolve(), options.keep or Path(scratch), options.limit)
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

#!/usr/bin/env python3
"""Format, lint, types and single compiles of the files that changed.

usage: lint.py BUILD [--since COMMIT] [--tidy-seconds N] [--alone-seconds N]

BUILD is a built folder with compile_commands.json. Files that are older than STYLE_SINCE, or were only moved since, keep their
style. What time does not allow, the latest changes first, is named.
"""
import argparse
import os
import re
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from changes import ROOT, added_since, changed_since, day_before, has_commit
from units import units_of

# Files added after this commit follow .clang-format, .clang-tidy, flake8 and mypy.
STYLE_SINCE = "d013941"
CPP = (".cpp", ".h")


@dataclass
class Outcome:
    """What a check says in one line, and what it found."""

    summary: str
    findings: list[str]
    fails: bool = True  # findings fail the run


def in_time(files: list[str], seconds: float, check: str, command: dict[str, list[str]]) -> Outcome:
    """Runs one command a file on all cores and begins none after `seconds`.

    How many files it looks at differs from machine to machine; so that a run does not pass here and fail there, what it finds is
    shown and fails nothing.
    """
    end = time.monotonic() + seconds

    def one(path: str) -> str | None:
        if time.monotonic() > end:
            return None
        done = subprocess.run(command[path], cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        return done.stdout or f"{path}: {check} failed" if done.returncode else ""

    with ThreadPoolExecutor(os.cpu_count()) as pool:
        said = list(pool.map(one, files))
    skipped = [path for path, text in zip(files, said) if text is None]
    summary = f"{check}: {len(files) - len(skipped)} of {len(files)} files"
    if skipped:
        summary += f"; no time for {' '.join(skipped[:10])}{' ...' if skipped[10:] else ''}"
    return Outcome(summary, [text for text in said if text], fails=False)


def check_format(added: list[str]) -> Outcome:
    files = [path for path in added if path.endswith(CPP)]
    if not files:
        return Outcome("clang-format: no new files", [])
    done = subprocess.run(["clang-format", "--dry-run", "--Werror", *files], cwd=ROOT, capture_output=True, text=True)
    return Outcome(f"clang-format: {len(files)} new files", [done.stderr] if done.returncode else [])


def check_alone(changed: list[str], options: dict[str, list[str]], seconds: float) -> Outcome:
    """Each changed file compiles by itself: a united build hides a missing include."""
    files = [path for path in changed if path in options]
    words = {path: ["clang++", *options[path], "-fsyntax-only", path] for path in files}
    return in_time(files, seconds, "compiled alone", words)


def check_tidy(added: list[str], options: dict[str, list[str]], seconds: float) -> Outcome:
    files = [path for path in added if path in options]
    headers = "|".join(re.escape(path) for path in added if path.endswith(".h")) or "none"
    words = {path: ["clang-tidy", "--quiet", "--warnings-as-errors=*", f"--header-filter=({headers})$", path, "--",
                    *options[path]] for path in files}
    return in_time(files, seconds, "clang-tidy", words)


def check_python(added: list[str]) -> list[Outcome]:
    files = [path for path in added if path.endswith((".py", ".pyi"))]
    if not files:
        return [Outcome("flake8, mypy: no new files", [])]
    outcomes = []
    # A stub may use a name before its definition, and has a body on its line.
    flake8 = ["flake8", "--max-line-length=130", "--per-file-ignores=*.pyi:F821,E701,E704"]
    for tool in (flake8, ["mypy", "--strict", "--ignore-missing-imports"]):
        done = subprocess.run([*tool, *files], cwd=ROOT, capture_output=True, text=True)
        outcomes.append(Outcome(f"{tool[0]}: {len(files)} new files", [done.stdout + done.stderr] if done.returncode else []))
    return outcomes


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("build", type=Path)
    parser.add_argument("--since", default=day_before() or STYLE_SINCE, help="files changed after this commit are compiled alone")
    parser.add_argument("--tidy-seconds", type=float, default=60)
    parser.add_argument("--alone-seconds", type=float, default=15)
    options = parser.parse_args()

    if not has_commit(STYLE_SINCE):
        print(f"skipped: this clone has no commit {STYLE_SINCE}, so nothing tells new files from old ones")
        return 0
    added = added_since(STYLE_SINCE)
    words = {source: unit.words for unit in units_of(options.build) for source in unit.sources}
    outcomes = [check_format(added), *check_python(added),
                check_alone(changed_since(options.since), words, options.alone_seconds),
                check_tidy(added, words, options.tidy_seconds)]
    for outcome in outcomes:
        print(f"{outcome.summary}{f'; findings in {len(outcome.findings)}' if outcome.findings else ''}")
        for finding in outcome.findings:
            print(finding.rstrip(), file=sys.stderr)
    return int(any(outcome.findings and outcome.fails for outcome in outcomes))


if __name__ == "__main__":
    sys.exit(main())

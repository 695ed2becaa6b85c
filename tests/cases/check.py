#!/usr/bin/env python3
"""Runs the commands of a topic's cases.json in a copy of its files, and prints those whose result is wrong.

usage: check.py PROGRAM TOPIC [NAME...]

A case expects that its output `says` a regular expression, or that it is `json` whose keys lie in given ranges. `why` derives
the right result, and tells what an earlier release gave instead.
"""
import json
import math
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path


def holds(expected, done):
    if "says" in expected:
        return re.search(expected["says"], done.stdout + done.stderr, re.MULTILINE) is not None
    result = json.loads(done.stdout) if done.returncode == 0 else {}
    return all(low <= result.get(key, math.nan) <= high for key, (low, high) in expected["json"].items())


def main():
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    topic = Path(__file__).parent / sys.argv[2]
    cases = {case["name"]: case for case in json.loads((topic / "cases.json").read_text(encoding="utf-8"))}
    chosen = [cases[name] for name in sys.argv[3:] or cases]
    wrong = 0
    with tempfile.TemporaryDirectory() as scratch:
        files = shutil.copytree(topic / "files", Path(scratch, "files"))
        Path(scratch, "clusterloom").symlink_to(Path(sys.argv[1]).resolve())
        environment = {**os.environ, "PATH": scratch + os.pathsep + os.environ["PATH"]}
        for case in chosen:
            done = subprocess.run(["bash", "-c", case["command"]], cwd=files, env=environment, capture_output=True, text=True)
            if not holds(case["expect"], done):
                wrong += 1
                print(f"{case['name']}: expected {case['expect']}", case["why"], done.stdout[:500] + done.stderr[:500], sep="\n")
    print(f"{len(chosen) - wrong} of {len(chosen)} cases right")
    return int(wrong > 0)


if __name__ == "__main__":
    sys.exit(main())

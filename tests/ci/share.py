#!/usr/bin/env python3
"""Prints which third of the tests of a built folder CI runs under the address sanitizer, as the argument of ctest -I.

usage: share.py BUILD

Half of that share goes to the tests of the folders that changed last. The other half is drawn by the hash of the commit, so that
a commit always gets the same tests and every test has its turn.
"""
import hashlib
import json
import re
import subprocess
import sys
from pathlib import PurePosixPath

from changes import git, latest_changes


def tests_of(path: str, names: list[str]) -> list[str]:
    """The tests of a file's folder, or of the nearest folder above it that has some. The one named after the file comes first."""
    # The tests of app/cli and app/features/NAME/cli are in cli, and likewise those of course.
    file = PurePosixPath(re.sub(r"^app/(features/\w+/|common/)?", "", path.removeprefix("tests/")))
    for folder in file.parents:
        if near := [name for name in names if name.startswith(f"{folder}/")]:
            return sorted(near, key=lambda name: not name.endswith((f"/{file.stem}", f"/{file.stem}_test")))
    return []


def share_of(names: list[str], changed: list[str], commit: str) -> list[str]:
    """`changed` has the latest change first."""
    size = (len(names) + 2) // 3
    drawn = sorted(names, key=lambda name: hashlib.sha256((commit + name).encode()).digest())
    near = list(dict.fromkeys(name for path in changed if path.endswith((".cpp", ".h")) for name in tests_of(path, drawn)))
    return list(dict.fromkeys(near[:size // 2] + drawn))[:size]


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    listed = subprocess.run(["ctest", "--test-dir", sys.argv[1], "--show-only=json-v1"], capture_output=True, check=True)
    names = [test["name"] for test in json.loads(listed.stdout)["tests"]]
    share = share_of(names, latest_changes(), "".join(git("rev-parse", "HEAD")))
    print("0,0,0," + ",".join(str(names.index(name) + 1) for name in share))


if __name__ == "__main__":
    main()

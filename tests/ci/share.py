#!/usr/bin/env python3
"""Prints which third of the tests of a built folder CI runs under the address sanitizer, as the argument of ctest -I.

usage: share.py BUILD

Half of that share goes to the tests of the folders that changed last. The other half is drawn by the hash of the commit, so that
a commit always gets the same tests and every test has its turn.
"""
import hashlib
import json
import posixpath
import subprocess
import sys

from changes import STYLE_SINCE, changed_since, git


def folder_of_tests(path: str) -> str:
    """The tests of core/graph/csr.cpp have names that begin with core/graph/, and those of app/cli with cli/."""
    return posixpath.dirname(path).removeprefix("tests/").removeprefix("app/") + "/"


def share_of(names: list[str], changed: list[str], commit: str) -> list[str]:
    """`changed` has the latest change first."""
    size = (len(names) + 2) // 3
    drawn = sorted(names, key=lambda name: hashlib.sha256((commit + name).encode()).digest())
    folders = dict.fromkeys(folder_of_tests(path) for path in changed if path.endswith((".cpp", ".h")))
    near = list(dict.fromkeys(name for folder in folders for name in drawn if name.startswith(folder)))
    return list(dict.fromkeys(near[:size // 2] + drawn))[:size]


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    listed = subprocess.run(["ctest", "--test-dir", sys.argv[1], "--show-only=json-v1"], capture_output=True, check=True)
    names = [test["name"] for test in json.loads(listed.stdout)["tests"]]
    share = share_of(names, changed_since(STYLE_SINCE), "".join(git("rev-parse", "HEAD")))
    print("0,0,0," + ",".join(str(names.index(name) + 1) for name in share))


if __name__ == "__main__":
    main()

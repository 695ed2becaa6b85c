#!/usr/bin/env python3
"""Prints the test rooms of a preset that the last day's commits can reach, as a list for CMake.

usage: rooms.py PRESET [--all]

A room depends on the rooms whose headers its files include, and on what these depend on. Standard error says what is left out.
"""
import json
import re
import sys

from changes import ROOT, changed_since, day_before

HOUSES = ("include", "core", "sim", "course", "app", "tests")
INCLUDE = re.compile(r'^#include "((?:include|core|sim|course|app|tests)/[^"]+)"', re.MULTILINE)


def room_of(path: str) -> str:
    return path.rpartition("/")[0]


def includes() -> dict[str, set[str]]:
    """For each room the rooms that it includes."""
    uses: dict[str, set[str]] = {}
    for house in HOUSES:
        for file in (ROOT / house).rglob("*"):
            if file.suffix in (".h", ".cpp"):
                room = room_of(file.relative_to(ROOT).as_posix())
                found = INCLUDE.findall(file.read_text(encoding="utf-8"))
                uses.setdefault(room, set()).update(room_of(path) for path in found)
    return uses


def reached_from(room: str, uses: dict[str, set[str]]) -> set[str]:
    reached, todo = {room}, [room]
    while todo:
        for used in uses.get(todo.pop(), set()) - reached:
            reached.add(used)
            todo.append(used)
    return reached


def rooms_of(preset: str) -> list[str]:
    presets = json.loads((ROOT / "CMakePresets.json").read_text(encoding="utf-8"))["configurePresets"]
    rooms: str = next(p for p in presets if p["name"] == preset)["cacheVariables"]["LOOM_TEST_ROOMS"]
    return rooms.split(";")


def reached(rooms: list[str], files: list[str]) -> list[str]:
    """The rooms that a change of `files` can reach. What all are built by changes all."""
    if any(path.endswith(("CMakeLists.txt", "CMakePresets.json", ".cmake")) for path in files):
        return rooms
    uses = includes()
    uses.setdefault("tests/cli", set()).add("app/cli")  # its tests run the program
    changed = {room_of(path) for path in files}
    return [room for room in rooms if reached_from("tests/" + room, uses) & changed]


def main() -> int:
    if len(sys.argv) < 2 or sys.argv[2:] not in ([], ["--all"]):
        print(__doc__, file=sys.stderr)
        return 2
    preset, since = sys.argv[1], day_before()
    every = rooms_of(preset)
    chosen = every if sys.argv[2:] or not since else reached(every, changed_since(since))
    if chosen != every:
        what = "only " + " ".join(chosen) if chosen else "nothing"
        print(f"== {preset}: {what}, as far as changes since {since[:7]} reach; LOOM_ALL=1 tests all", file=sys.stderr)
    print(";".join(chosen))
    return 0


if __name__ == "__main__":
    sys.exit(main())

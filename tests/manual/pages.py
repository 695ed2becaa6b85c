#!/usr/bin/env python3
"""pages.py PROGRAM FOLDER [PAGE...]: runs the commands of the manual, and rewrites the outputs that are stale.

A page's commands run in order, in a folder that holds the examples. A block after "Save this as `NAME`:" becomes that file.
Of a command that needs mpirun or a file of the user's, named in capitals, only the options are checked.

A block fenced as `output` is an excerpt of what the command before it prints, in which a line "…" stands for lines left out.
Each other line must be in what was printed, apart from its spacing. To add an excerpt, copy some lines that hold no wall time
and no path of your computer. A block fenced as `printed` shows what a page's Python code prints, and
tests/python/test_manuals.py checks it.

A PAGE is a file's name without ".md", and the default is all pages. Each runs in FOLDER/PAGE, where its nth `clusterloom run`
is saved as n.loom, so that pictures.sh draws the very runs that the page describes.
"""
import difflib
import os
import re
import subprocess
import sys
import textwrap
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
MANUAL = ROOT / "resources/manual"
PAGES = sorted(MANUAL.rglob("*.md"))
ENGLISH = [page for page in [ROOT / "README.md", *PAGES] if not page.name.endswith(".zh.md")]
BLOCK = re.compile(r"(?:(?:Save this as|保存为) `(?P<file>[^`]+)`[:：])?\n\n"
                   r"(?:```(?P<language>\w*)\n(?P<fenced>(?s:.*?))\n```|(?P<indented>    .*(?:\n+    .*)*))")
GAP = "…"


def steps_of(page: Path) -> list[tuple[str, str]]:
    """Pairs of "command", "output" or a file's name, and the text."""
    steps = []
    for block in BLOCK.finditer(re.sub(r"Save\s+this\s+as\s+", "Save this as ", page.read_text())):
        text = block["fenced"] or textwrap.dedent(block["indented"])
        if block["file"] or block["language"] == "output":
            steps.append((block["file"] or "output", text))
        elif block["indented"]:
            lines = re.sub(r"\\\n| +#.*", "", text).splitlines()
            steps += [("command", line) for line in lines if re.match(r"(mpirun .* |echo .* )?clusterloom(-gui)? |mkdir ", line)]
    return steps


def translation_of(page: Path) -> Path:
    return (MANUAL if page.name == "README.md" else page.parent) / f"{page.stem}.zh.md"


def squeezed(text: str) -> str:
    return " ".join(text.split())


def missing_lines(shown: str, printed: str) -> list[str]:
    """A line may be a part of a printed one, but it may not begin or end within a word or a number."""
    return [line for line in shown.splitlines() if line.strip() not in ("", GAP)
            and not re.search(rf"(?<!\w)(?<!\d\.){re.escape(squeezed(line))}(?!\w|\.\d)", squeezed(printed))]


def refreshed(shown: str, printed: str) -> str:
    """The excerpt with today's spacing, and with the most similar printed line in the place of each stale one."""
    # An excerpt may leave out the last columns of a table.
    today = {squeezed(line[:gap.start()]): line[:gap.start()]
             for line in printed.splitlines() for gap in re.finditer(r"(?<=\S)(  +|\s*$)", line)}

    def fresh(line: str) -> str:
        if missing_lines(line, printed):
            return today[difflib.get_close_matches(squeezed(line), today, n=1, cutoff=0)[0]]
        return today.get(squeezed(line), line)
    return "\n".join(map(fresh, shown.splitlines()))


class Reader:
    """Does in an empty folder what a page tells its reader to do."""

    def __init__(self, program: Path, folder: Path, saves_runs: bool = False) -> None:
        self.program, self.folder, self.saves_runs = program, folder, saves_runs
        self.runs = 0
        (folder / "examples").symlink_to(ROOT / "examples")

    def shell(self, command: str) -> str:
        variables = {name: value for name, value in os.environ.items() if not name.startswith("XDG_")}
        variables.update(PATH=f"{self.program.parent}:{os.environ['PATH']}", HOME=str(self.folder), QT_QPA_PLATFORM="offscreen")
        done = subprocess.run(["bash", "-c", command], cwd=self.folder, env=variables, stdin=subprocess.DEVNULL,
                              capture_output=True, text=True)
        assert done.returncode == 0, f"{command}\n{done.stderr}"
        return done.stdout

    def execute(self, command: str) -> str:
        if re.search(r"mpirun|[ =](?!EUR|USD)[A-Z]{3,}\b", command):
            words = re.findall(r"clusterloom (?:lesson )?\w+", command)[0]
            unknown = set(re.findall(r"--[\w-]+", command)) - set(re.findall(r"--[\w-]+", self.shell(f"{words} --help")))
            assert not unknown, f"{command}\nunknown options: {unknown}"
            return ""
        if command.startswith("clusterloom-gui"):
            if not self.program.with_name("clusterloom-gui").exists():
                return ""
            if "--out" not in command:
                command += " --screenshot window.png"
        if command.startswith("clusterloom run "):
            self.runs += 1
            if self.saves_runs and "--save" not in command:
                command = command.replace("run ", f"run --save {self.runs}.loom ", 1)
        return self.shell(command)

    def follow(self, page: Path) -> Iterator[tuple[str, str]]:
        """Gives each excerpt of the page, and all that its command has printed."""
        printed = ""
        for kind, text in steps_of(page):
            if kind == "command":
                printed = self.execute(text)
            elif kind == "output":
                yield text, printed
            else:
                (self.folder / kind).write_text(text + "\n")


def main() -> None:
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    names = sys.argv[3:]
    if unknown := set(names) - {page.stem for page in ENGLISH}:
        sys.exit(f"no such page: {', '.join(sorted(unknown))}")
    for page in ENGLISH:
        if not steps_of(page) or (names and page.stem not in names):
            continue
        folder = Path(sys.argv[2], page.stem).absolute()
        folder.mkdir(parents=True)
        for shown, printed in Reader(Path(sys.argv[1]).absolute(), folder, saves_runs=True).follow(page):
            old, new = (f"```output\n{text}\n```" for text in (shown, refreshed(shown, printed)))
            for file in filter(Path.exists, (page, translation_of(page))):
                file.write_text(file.read_text().replace(old, new))
            for line in missing_lines(shown, printed):
                print(f"{page.relative_to(ROOT)}: replaced '{squeezed(line)}'; check the numbers in the text around it")


if __name__ == "__main__":
    main()

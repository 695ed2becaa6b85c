#!/usr/bin/env python3
"""pages_test.py PROGRAM: runs the commands of the manual and the README, and follows their links.

A page's commands run in order in a folder that holds the examples. A block after "Save this as `NAME`:" becomes that file.
Each line of a block fenced as `output` must be in what the command before it printed. Of a command that needs mpirun or a file
of the user's, named in capitals, only the options are checked.
"""
import os
import re
import subprocess
import sys
import tempfile
import textwrap
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "support"))
from sweeps import quick_sample  # noqa: E402

ROOT = Path(__file__).resolve().parents[2]
MANUAL = ROOT / "resources/manual"
PAGES = sorted(MANUAL.rglob("*.md"))
PROGRAM = Path(sys.argv.pop(1)).absolute()
BLOCK = re.compile(r"(?:(?:Save this as|保存为) `(?P<file>[^`]+)`[:：])?\n\n"
                   r"(?:```(?P<language>\w*)\n(?P<fenced>(?s:.*?))\n```|(?P<indented>    .*(?:\n+    .*)*))")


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


def links_of(page: Path) -> list[tuple[Path, str]]:
    prose = re.sub(r"`[^`\n]*`", "", BLOCK.sub("", page.read_text()))
    return [((page.parent / path).resolve() if path else page, anchor)
            for path, anchor in re.findall(r"(?<!\\)\]\(([^)#:]*)#?([^):]*)\)", prose)]


def anchors_of(page: Path) -> list[str]:
    return [re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-")
            for title in re.findall(r"^#+ (.*)", page.read_text(), re.M)]


class Manual(unittest.TestCase):
    def shell(self, command: str, folder: str) -> str:
        variables = {name: value for name, value in os.environ.items() if not name.startswith("XDG_")}
        variables.update(PATH=f"{PROGRAM.parent}:{os.environ['PATH']}", HOME=folder, QT_QPA_PLATFORM="offscreen")
        done = subprocess.run(["bash", "-c", command], cwd=folder, env=variables, stdin=subprocess.DEVNULL,
                              capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, f"{command}\n{done.stderr}")
        return done.stdout

    def execute(self, command: str, folder: str) -> str:
        if re.search(r"mpirun|[ =](?!EUR|USD)[A-Z]{3,}\b", command):
            words = re.findall(r"clusterloom (?:lesson )?\w+", command)[0]
            self.assertLessEqual(set(re.findall(r"--[\w-]+", command)),
                                 set(re.findall(r"--[\w-]+", self.shell(f"{words} --help", folder))))
            return ""
        if command.startswith("clusterloom-gui"):
            if not PROGRAM.with_name("clusterloom-gui").exists():
                return ""
            if "--out" not in command:
                command += " --screenshot window.png"
        return self.shell(command, folder)

    def test_commands_work(self) -> None:
        english = [page for page in [ROOT / "README.md", *PAGES] if not page.name.endswith(".zh.md")]
        self.assertGreater(sum(len(steps_of(page)) for page in english), 100)
        for page in quick_sample([page for page in english if steps_of(page)], "pages with commands"):
            with self.subTest(page.name), tempfile.TemporaryDirectory() as folder:
                Path(folder, "examples").symlink_to(ROOT / "examples")
                printed = ""
                for kind, text in steps_of(page):
                    if kind == "command":
                        printed = self.execute(text, folder)
                    elif kind == "output":
                        for line in text.splitlines():
                            self.assertIn(" ".join(line.split()), " ".join(printed.split()))
                    else:
                        Path(folder, kind).write_text(text + "\n")

    def test_translations_have_the_same_commands(self) -> None:
        for page in MANUAL.rglob("*.zh.md"):
            english = (ROOT if page.name == "README.zh.md" else page.parent) / page.name.replace(".zh", "")
            self.assertEqual([(kind, text.replace(" --lang zh", "")) for kind, text in steps_of(page)], steps_of(english))

    def test_links_stay_inside_and_reach_their_headings(self) -> None:
        broken = [f"{page.name}: {target}#{anchor}" for page in PAGES for target, anchor in links_of(page)
                  if MANUAL not in target.parents or not target.is_file() or (anchor and anchor not in anchors_of(target))]
        self.assertEqual(broken, [])

    def test_every_page_is_in_an_index_and_every_picture_on_a_page(self) -> None:
        listed = {target for index in MANUAL.glob("index*.md") for target, _ in links_of(index)}
        self.assertEqual(set(PAGES), listed)
        shown = {target for page in [ROOT / "README.md", *PAGES] for target, _ in links_of(page)}
        self.assertLessEqual(set(MANUAL.glob("pictures/*")), shown)


if __name__ == "__main__":
    unittest.main()

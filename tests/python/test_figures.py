"""A run shows itself as the figure that the window exports. CLUSTERLOOM_GUI names the desktop program of the same build."""
import base64
import os
import re
import runpy
import signal
import subprocess
import tempfile
import time
import unittest
from pathlib import Path
from unittest import mock
from xml.etree import ElementTree

import clusterloom
from clusterloom import Error
from support import EXAMPLES, scratch

CRASH = EXAMPLES / "05-node-crash/scenario.json"
FIFO = runpy.run_path(str(EXAMPLES / "42-from-python/schedulers.py"))["fifo"]
WINDOW = os.environ.get("CLUSTERLOOM_GUI", "")


def environment(test: unittest.TestCase, **variables: object) -> None:
    patch = mock.patch.dict(os.environ, {name: str(value) for name, value in variables.items()})
    patch.start()
    test.addCleanup(patch.stop)


def stand_in(test: unittest.TestCase, script: str) -> Path:
    """Puts a shell script in the program's place. Returns its folder, which it knows as $HERE."""
    folder = scratch(test)
    (folder / "window").write_text(f"#!/bin/sh\n{script}\n")
    (folder / "window").chmod(0o700)
    environment(test, CLUSTERLOOM_GUI=folder / "window", HERE=folder)
    return folder


@unittest.skipUnless(os.path.isfile(WINDOW), "needs clusterloom-gui")
class WithTheWindow(unittest.TestCase):
    def test_a_figure_is_the_windows_file(self) -> None:
        folder, run = scratch(self), clusterloom.run(CRASH)
        run.save(folder / "run.loom")
        subprocess.run([os.path.abspath(WINDOW), "run.loom", "--figure", "timeline", "--out", "figure.svg", "--at", "30",
                        "--width", "800px", "--range", "10..40", "--color-by", "kind", "--dark", "--caption", "-<1>"],
                       cwd=folder, env={**os.environ, "QT_QPA_PLATFORM": "offscreen"}, check=True)
        figure = run.figure(width=800, at=30, range=(10, "40 s"), color_by="kind", dark=True, caption="-<1>")
        figure.save(folder / "ours.svg")
        self.assertEqual((folder / "ours.svg").read_bytes(), (folder / "figure.svg").read_bytes())
        self.assertEqual(repr(figure), "<Figure: -<1>>")

    def test_a_run_under_a_python_scheduler_shows_itself_and_leaves_nothing(self) -> None:
        settings = scratch(self)
        environment(self, XDG_CONFIG_HOME=settings, XDG_DATA_HOME=settings, XDG_STATE_HOME=settings)
        run = clusterloom.run(CRASH, FIFO)
        svg = run._repr_svg_() or ""
        self.assertIn("own:fifo", "".join(ElementTree.fromstring(svg).itertext()))
        self.assertNotIn(tempfile.gettempdir() + os.sep, svg)
        self.assertIn(base64.b64encode(svg.encode()).decode(), run._repr_html_() or "")
        self.assertIsNone(run._repr_png_())
        self.assertEqual(list(settings.iterdir()), [])

    def test_a_mistake_names_its_argument(self) -> None:
        with self.assertRaises(Error) as raised:
            clusterloom.run(CRASH).figure(color_by="colour")
        self.assertEqual(raised.exception.place, "color_by")


class WithoutIt(unittest.TestCase):
    def test_a_run_shows_the_reports_timeline(self) -> None:
        environment(self, CLUSTERLOOM_GUI=scratch(self) / "none")
        runs = [clusterloom.run(CRASH, scheduler) for scheduler in ("fifo", "heft")]
        pages = [run._repr_html_() or "" for run in runs]
        self.assertIsNone(runs[0]._repr_svg_())
        self.assertRegex(pages[0], "(?s)<svg.*map_0.*CLUSTERLOOM_GUI")
        ids = [set(re.findall(' id="([^"]*)"', page)) for page in pages]
        self.assertTrue(ids[0] and ids[0].isdisjoint(ids[1]))
        with self.assertRaisesRegex(Error, "CLUSTERLOOM_GUI"):
            runs[0].figure()

    def test_ctrl_c_ends_the_program(self) -> None:
        self.addCleanup(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, signal.default_int_handler))
        # The stand-in writes more than a pipe holds, so it sends the signal only once Python is reading from it.
        # It never ends by itself.
        folder = stand_in(self, 'echo $$ > "$HERE/id"; pwd > "$HERE/folder"; head -c 2000000 /dev/zero >&2; '
                                'kill -INT $PPID; exec sleep infinity')
        with self.assertRaises(KeyboardInterrupt):
            clusterloom.run(CRASH).figure()
        self.assertFalse(os.path.exists((folder / "folder").read_text().strip()))
        with self.assertRaises(ProcessLookupError):
            os.kill(int((folder / "id").read_text()), 0)

    def test_show_returns_while_the_window_is_open(self) -> None:
        folder = stand_in(self, 'echo "$1" > "$HERE/path"')
        os.mkfifo(folder / "path")
        environment(self, QT_QPA_PLATFORM="offscreen")
        clusterloom.run(CRASH).show()
        path = Path((folder / "path").read_text().strip())  # lets the stand-in end
        deadline = time.monotonic() + 300
        while path.parent.exists() and time.monotonic() < deadline:
            time.sleep(0.01)
        self.assertFalse(path.parent.exists())
